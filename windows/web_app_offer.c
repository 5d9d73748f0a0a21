/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Saves the app beside safelight.exe when the window cannot open, for users without a terminal.
 */
#include <safelight.h>

#include <stdio.h>
#include <string.h>

#include "base/message.h"
#include "publish/app_page.h"
#include "user_files/files.h"
#include "web/system.h"

#define NAMES_TRIED 9u

/* A file with other content is neither replaced nor recommended: it may have been altered. */
static bool ensure_app_file(struct sl *sl, const char *path)
{
    const struct sl_view app = sl_view_of(sl_app_page_text);
    struct sl_buf found = { .limit = app.len };
    struct sl_app_page page;
    struct sl_err ignored;

    const bool same = app.len > 0 && sl_file_read(sl, path, "", &found, &ignored) == SL_OK &&
                      found.len == app.len && memcmp(found.at, app.at, app.len) == 0;
    sl_buf_clear(&found);
    return same || sl_app_page_write(sl, path, &page, &ignored) == SL_OK;
}

/* If both do not fit, the new advice takes the place of the old. */
static void add_advice(struct sl_err *err, const char *advice)
{
    size_t used = strlen(err->text);

    if (used + strlen(advice) + sizeof "\n  " > sizeof err->text)
        used = strcspn(err->text, "\n");
    (void)snprintf(err->text + used, sizeof err->text - used, "\n  %s", advice);
}

void web_system_offer_app(struct sl *sl, const char *program, struct sl_err *err)
{
    const char *slash = strrchr(program, '/');
    const int folder_len = slash != NULL ? (int)(slash + 1 - program) : 0;
    char name[WEB_NAME_TEXT] = "app.html", path[SL_PATH_MAX + 1], advice[256];

    for (unsigned i = 1; i <= NAMES_TRIED; i++) {
        (void)snprintf(path, sizeof path, "%.*s%s", folder_len, program, name);
        if (ensure_app_file(sl, path)) {
            (void)snprintf(advice, sizeof advice,
                           _("or use the app: double-click '%s', which is beside this program"),
                           name);
            add_advice(err, advice);
            return;
        }
        (void)snprintf(name, sizeof name, "app-%u.html", i + 1);
    }
    add_advice(
        err, _("to get the app instead, copy this program to a writable disk, and start it there"));
}
