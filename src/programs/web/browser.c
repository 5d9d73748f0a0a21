/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Manages the profile of the window's private browser. Its network proxy is our own server,
 * which refuses requests for other hosts, so the browser cannot contact its vendor or anyone else.
 */
#include "web/browser.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <string.h>

#include "base/message.h"
#include "context/context.h"

static sl_rc write_profile_file(const struct web_browser *browser, const char *file,
                                const char *text, struct sl_err *err)
{
    char name[2 * WEB_NAME_TEXT];

    (void)snprintf(name, sizeof name, "%s/%s", browser->folder, file);
    return web_runtime_write_file(browser->runtime, name, sl_view_of(text), err);
}

sl_rc web_browser_create_profile(struct web_browser *browser, const struct web_runtime *runtime,
                                 unsigned port, const char *address, struct sl_err *err)
{
    const struct sl_os *os = runtime->dir.os;
    char random_id[WEB_TOKEN_TEXT], text[1024];

    browser->runtime = runtime;
    web_token_generate(random_id);
    (void)snprintf(browser->folder, sizeof browser->folder, "window-%.8s", random_id);
    /* If this fails, the open below fails too, and that is reported. */
    (void)os->mkdirat(os->self, browser->runtime->dir.fd, browser->folder, 0700);
    browser->folder_lock = (struct sl_fd){ os, os->open(os->self, browser->runtime->dir.fd,
                                                        browser->folder, O_RDONLY, 0, 0) };
    if (browser->folder_lock.fd < 0 || os->lock(os->self, browser->folder_lock.fd) != 0)
        return sl_fail_errno(err, _("cannot write to the folder '%s'"),
                             sl_printable(runtime->path).text);
    (void)snprintf(text, sizeof text,
                   "<!doctype html><title>Safelight</title><body bgcolor=\"#150e0c\">"
                   "<meta http-equiv=\"refresh\" content=\"0;url=%s\">\n",
                   address);
    SL_TRY(write_profile_file(browser, "start.html", text, err));
    (void)snprintf(text, sizeof text,
                   "user_pref(\"browser.privatebrowsing.autostart\", true);\n"
                   "user_pref(\"browser.privatebrowsing.forceMediaMemoryCache\", true);\n"
                   "user_pref(\"browser.cache.disk.enable\", false);\n"
                   "user_pref(\"browser.shell.checkDefaultBrowser\", false);\n"
                   "user_pref(\"browser.aboutwelcome.enabled\", false);\n"
                   "user_pref(\"browser.preonboarding.enabled\", false);\n"
                   "user_pref(\"datareporting.policy.dataSubmissionEnabled\", false);\n"
                   "user_pref(\"signon.rememberSignons\", false);\n"
                   "user_pref(\"network.proxy.type\", 1);\n"
                   "user_pref(\"network.proxy.failover_direct\", false);\n"
                   "user_pref(\"network.proxy.http\", \"127.0.0.1\");\n"
                   "user_pref(\"network.proxy.http_port\", %u);\n"
                   "user_pref(\"network.proxy.ssl\", \"127.0.0.1\");\n"
                   "user_pref(\"network.proxy.ssl_port\", %u);\n",
                   port, port);
    return browser->is_firefox ? write_profile_file(browser, "user.js", text, err) : SL_OK;
}

bool web_browser_poll_running(struct web_browser *browser)
{
    int group = browser->child.process.id;

    if (group <= 0)
        return false;
    if (sl_child_wait(&browser->child, 0) < 0 && errno == EAGAIN)
        return true;
    /* The browser has exited, but its helper processes would keep writing to the profile. */
    (void)browser->child.os->kill(browser->child.os->self, group);
    return false;
}

void sl_web_browser_clear(struct web_browser *browser)
{
    sl_child_clear(&browser->child);
    if (browser->folder[0] == '\0')
        return;
    web_runtime_delete_or_unmount(browser->runtime, browser->folder);
    sl_fd_clear(&browser->folder_lock);
    browser->folder[0] = '\0';
}
