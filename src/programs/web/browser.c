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

static sl_rc write_file(const struct web_browser *b, const char *file, const char *text,
                        struct sl_err *err)
{
    char name[2 * WEB_NAME_TEXT];

    (void)snprintf(name, sizeof name, "%s/%s", b->folder, file);
    return web_place_write(b->place, name, sl_view_of(text), err);
}

sl_rc web_browser_prepare(struct web_browser *b, const struct web_place *place, unsigned port,
                          const char *address, struct sl_err *err)
{
    const struct sl_os *os = place->dir.os;
    char drawn[WEB_TOKEN_TEXT], text[1024];

    b->place = place;
    web_token_draw(drawn);
    (void)snprintf(b->folder, sizeof b->folder, "window-%.8s", drawn);
    (void)os->mkdirat(os->self, b->place->dir.fd, b->folder, 0700); /* else it does not open */
    b->held = (struct sl_fd){ os, os->open(os->self, b->place->dir.fd, b->folder, O_RDONLY, 0, 0) };
    if (b->held.fd < 0 || os->lock(os->self, b->held.fd) != 0)
        return sl_fail_memory(err);
    (void)snprintf(text, sizeof text,
                   "<!doctype html><title>Safelight</title><body bgcolor=\"#150e0c\">"
                   "<meta http-equiv=\"refresh\" content=\"0;url=%s\">\n",
                   address);
    SL_TRY(write_file(b, "start.html", text, err));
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
    return b->firefox ? write_file(b, "user.js", text, err) : SL_OK;
}

bool web_browser_runs(struct web_browser *b)
{
    int group = b->child.is.id;

    if (group <= 0)
        return false;
    if (sl_child_wait(&b->child, 0) < 0 && errno == EAGAIN)
        return true;
    (void)b->child.os->kill(b->child.os->self, group); /* its helpers would go on writing */
    return false;
}

void sl_web_browser_clear(struct web_browser *b)
{
    sl_child_clear(&b->child);
    if (b->folder[0] == '\0')
        return;
    web_place_remove(b->place, b->folder);
    sl_fd_clear(&b->held);
    b->folder[0] = '\0';
}
