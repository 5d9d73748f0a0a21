/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Creates the folder for the local copy of an offload's report.
 */
#include "api/report_folder.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>

#include "base/message.h"
#include "context/context.h"
#include "user_files/files.h"
#include "user_files/private_path.h"

/* The result ends with a dot, so that it exists only if it is a folder. */
static void parent_of(const char *path, char ret[SL_PATH_MAX + 1])
{
    size_t len = strlen(path);

    while (len > 0 && path[len - 1] == '/')
        len--;
    while (len > 0 && path[len - 1] != '/')
        len--;
    (void)snprintf(ret, SL_PATH_MAX + 1, "%.*s.", (int)len, path);
}

sl_rc sl_report_folder_create(struct sl *sl, struct sl_offload *job, const char *const *cards,
                              size_t card_count, char parent[SL_PATH_MAX + 1], struct sl_err *err)
{
    const struct sl_os *os = sl_context_os(sl);
    const char *dir = job->report.dir;
    struct stat st;

    if (dir == NULL || dir[0] == '\0' || strlen(dir) > SL_PATH_MAX ||
        os->fstatat(os->self, SL_OS_CWD, dir, &st) == 0 || errno != ENOENT)
        return SL_OK;
    parent_of(dir, parent);
    if (os->fstatat(os->self, SL_OS_CWD, parent, &st) != 0)
        return SL_OK;
    for (size_t i = 0; i < card_count; i++) {
        bool is_on_card = false;
        SL_TRY(sl_file_is_within_folder(os, parent, cards[i], &is_on_card, err));
        if (is_on_card)
            return SL_OK;
    }
    SL_TRY(sl_private_path_check(sl, dir, err));
    if (job->dry_run)
        job->report.dir = parent;
    else if (os->mkdirat(os->self, SL_OS_CWD, dir, 0700) != 0)
        return sl_fail(err, SL_E_USAGE,
                       _("cannot write the report: '%s' is not an accessible folder"),
                       sl_printable(dir).text);
    return SL_OK;
}
