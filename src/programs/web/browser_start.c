/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Finds and starts Chromium or Firefox. On Windows, windows/web_edge.c replaces this file.
 */
#include <fcntl.h>
#include <stdio.h>

#include "base/message.h"
#include "web/browser.h"

#define ARG_BYTES (WEB_PATH_TEXT + 32u)

static const char *const CHROMIUM_NAMES[] = { "chromium", "chromium-browser", "google-chrome",
                                              NULL };
static const char *const FIREFOX_NAMES[] = { "firefox-esr", "firefox", NULL };

static const char *find_program_in_path(const struct sl_os *os, const char *path,
                                        const char *const *names)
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

sl_rc web_browser_find(const struct sl_os *os, const struct sl_web *options,
                       struct web_browser *ret, struct sl_err *err)
{
    const char *path = options->path != NULL ? options->path : "/usr/bin";
    const char *chromium = find_program_in_path(os, path, CHROMIUM_NAMES);
    const char *program =
        chromium != NULL ? chromium : find_program_in_path(os, path, FIREFOX_NAMES);

    if (!options->display)
        return sl_fail(
            err, SL_E_MISSING,
            _("there is no display to open a window on\n"
              "  start it from the desktop; or back up a card here with: safelight offload"));
    if (program == NULL)
        return sl_fail(err, SL_E_MISSING,
                       _("there is no browser to show the window\n"
                         "  install one: sudo apt install chromium"));
    *ret = (struct web_browser){ .program = program, .is_firefox = chromium == NULL };
    return SL_OK;
}

sl_rc web_browser_start(struct web_browser *browser, unsigned port, struct sl_err *err)
{
    const struct web_runtime *runtime = browser->runtime;
    char folder[WEB_PATH_TEXT], tmp[ARG_BYTES], cache[ARG_BYTES], config[ARG_BYTES];
    char profile[ARG_BYTES], start[ARG_BYTES], proxy[48];

    (void)snprintf(folder, sizeof folder, "%s/%s", runtime->path, browser->folder);
    (void)snprintf(tmp, sizeof tmp, "TMPDIR=%s", folder);
    (void)snprintf(cache, sizeof cache, "XDG_CACHE_HOME=%s", folder);
    /* The browser writes its crash dumps below XDG_CONFIG_HOME. */
    (void)snprintf(config, sizeof config, "XDG_CONFIG_HOME=%s", folder);
    (void)snprintf(profile, sizeof profile, "--user-data-dir=%s", folder);
    (void)snprintf(start, sizeof start, "%sfile://%s/start.html",
                   browser->is_firefox ? "" : "--app=", folder);
    (void)snprintf(proxy, sizeof proxy, "--proxy-server=127.0.0.1:%u", port);
    const char *const chromium[] = { "env",
                                     tmp,
                                     cache,
                                     config,
                                     browser->program,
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
    const char *const firefox[] = { "env",
                                    tmp,
                                    cache,
                                    config,
                                    "MOZ_CRASHREPORTER_DISABLE=1",
                                    browser->program,
                                    "--no-remote",
                                    "--profile",
                                    folder,
                                    start,
                                    NULL };
    const struct sl_os_start_args start_args = { .argv = browser->is_firefox ? firefox : chromium,
                                                 .discard_stderr = true };
    if (sl_child_start(runtime->dir.os, &start_args, &browser->child) != 0)
        return sl_fail_errno(err, _("cannot start the browser '%s'"), browser->program);
    return SL_OK;
}
