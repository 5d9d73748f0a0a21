/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Finds, configures and starts the window's private browser. Its network proxy is our own server,
 * which refuses requests for other hosts, so the browser cannot contact its vendor or anyone else.
 */
#include "web/browser.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <string.h>

#include "base/message.h"

#define WORD_TEXT (WEB_PATH_TEXT + 32u)

static const char *const CHROMIUMS[] = { "chromium", "chromium-browser", "google-chrome", NULL };
static const char *const FIREFOXES[] = { "firefox-esr", "firefox", NULL };

static const char *find_in(const struct sl_os *os, const char *path, const char *const *names)
{
    char file[SL_PATH_MAX + 1];

    for (; *names != NULL; names++)
        for (struct sl_view rest = sl_view_of(path); rest.len > 0;) {
            struct sl_view folder = sl_view_until(&rest, ':');
            (void)snprintf(file, sizeof file, "%.*s/%s", (int)folder.len, folder.at, *names);
            SL_AUTO_FD f = { os, os->open(os->self, SL_OS_CWD, file, O_PATH, 0, 0) };
            if (f.fd >= 0)
                return *names;
        }
    return NULL;
}

sl_rc web_browser_find(const struct sl_os *os, const struct sl_web *job, struct web_browser *ret,
                       struct sl_err *err)
{
    const char *path = job->path != NULL ? job->path : "/usr/bin";
    const char *chromium = find_in(os, path, CHROMIUMS);
    const char *program = chromium != NULL ? chromium : find_in(os, path, FIREFOXES);

    if (!job->display)
        return sl_fail(
            err, SL_E_MISSING,
            _("there is no display to open a window on\n"
              "  start it from the desktop; or back up a card here with: safelight offload"));
    if (program == NULL)
        return sl_fail(err, SL_E_MISSING,
                       _("there is no browser to show the window\n"
                         "  install one: sudo apt install chromium"));
    *ret = (struct web_browser){ .program = program, .firefox = chromium == NULL };
    return SL_OK;
}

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

sl_rc web_browser_start(struct web_browser *b, unsigned port, struct sl_err *err)
{
    const struct web_place *place = b->place;
    char folder[WEB_PATH_TEXT], tmp[WORD_TEXT], cache[WORD_TEXT], config[WORD_TEXT];
    char profile[WORD_TEXT], start[WORD_TEXT], proxy[48];

    (void)snprintf(folder, sizeof folder, "%s/%s", place->path, b->folder);
    (void)snprintf(tmp, sizeof tmp, "TMPDIR=%s", folder);
    (void)snprintf(cache, sizeof cache, "XDG_CACHE_HOME=%s", folder);
    (void)snprintf(config, sizeof config, "XDG_CONFIG_HOME=%s", folder); /* dumps of a crash */
    (void)snprintf(profile, sizeof profile, "--user-data-dir=%s", folder);
    (void)snprintf(start, sizeof start, "%sfile://%s/start.html",
                   b->firefox ? "" : "--app=", folder);
    (void)snprintf(proxy, sizeof proxy, "--proxy-server=127.0.0.1:%u", port);
    const char *const chromium[] = { "env",
                                     tmp,
                                     cache,
                                     config,
                                     b->program,
                                     profile,
                                     proxy,
                                     "--incognito",
                                     "--no-first-run",
                                     "--no-default-browser-check",
                                     "--disable-extensions",
                                     "--disable-background-networking",
                                     "--disable-component-update",
                                     "--disable-sync",
                                     "--disable-features=Translate",
                                     "--password-store=basic",
                                     "--class=safelight",
                                     "--start-maximized",
                                     start,
                                     NULL };
    const char *const firefox[] = {
        "env",      tmp,           cache,       config, "MOZ_CRASHREPORTER_DISABLE=1",
        b->program, "--no-remote", "--profile", folder, start,
        NULL
    };
    const struct sl_os_start how = { .argv = b->firefox ? firefox : chromium, .quiet = true };
    if (sl_child_start(place->dir.os, &how, &b->child) != 0)
        return sl_fail_errno(err, _("cannot start the browser '%s'"), b->program);
    return SL_OK;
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
