/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Finds and starts Microsoft Edge. Replaces src/programs/web/browser_start.c.
 *
 * UNTRIED with Edge itself: the tests check only the command line that a stand-in receives.
 */
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "web/browser.h"

#define ARGUMENT_TEXT (3u * WEB_PATH_TEXT + 32u)

sl_rc web_browser_find(const struct sl_os *os, const struct sl_web *, struct web_browser *ret,
                       struct sl_err *err)
{
    static const char *const FOLDERS[] = { "ProgramFiles(x86)", "ProgramFiles", "LOCALAPPDATA" };
    static char program[SL_PATH_MAX + 1];
    struct stat st;

    for (size_t i = 0; i < sizeof FOLDERS / sizeof *FOLDERS; i++) {
        const char *folder = getenv(FOLDERS[i]);
        if (folder == NULL)
            continue;
        (void)snprintf(program, sizeof program, "%s/Microsoft/Edge/Application/msedge.exe", folder);
        if (os->fstatat(os->self, SL_OS_CWD, program, &st) == 0) {
            *ret = (struct web_browser){ .program = program };
            return SL_OK;
        }
    }
    return sl_fail(err, SL_E_MISSING,
                   _("the window needs Microsoft Edge, which was not found\n"
                     "  to use another browser: safelight web --print"));
}

/* The path contains the user's name, which may have any character. */
static void escape_for_url(const char *path, char ret[3u * WEB_PATH_TEXT])
{
    for (const unsigned char *at = (const unsigned char *)path; *at != '\0'; at++)
        ret += snprintf(ret, 4, *at < '-' || *at > 'z' ? "%%%02X" : "%c", *at);
}

sl_rc web_browser_start(struct web_browser *browser, unsigned port, struct sl_err *err)
{
    const char *drive = browser->runtime->path + strlen("/media/");
    char folder[WEB_PATH_TEXT], url[3u * WEB_PATH_TEXT];
    char profile[ARGUMENT_TEXT], start[ARGUMENT_TEXT], proxy[48];

    (void)snprintf(folder, sizeof folder, "%c:%s/%s", drive[0], drive + 1, browser->folder);
    escape_for_url(folder, url);
    (void)snprintf(profile, sizeof profile, "--user-data-dir=%s", folder);
    (void)snprintf(start, sizeof start, "--app=file:///%s/start.html", url);
    (void)snprintf(proxy, sizeof proxy, "--proxy-server=127.0.0.1:%u", port);
    const char *const argv[] = { browser->program,
                                 profile,
                                 proxy,
                                 "--inprivate",
                                 "--no-first-run",
                                 "--no-default-browser-check",
                                 "--disable-extensions",
                                 "--disable-background-networking",
                                 "--disable-component-update",
                                 "--disable-sync",
                                 "--start-maximized",
                                 start,
                                 NULL };
    const struct sl_os_start_args start_args = { .argv = argv, .discard_stderr = true };
    if (sl_child_start(browser->runtime->dir.os, &start_args, &browser->child) != 0)
        return sl_fail_errno(err, _("cannot start the browser '%s'"), browser->program);
    return SL_OK;
}
