/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Warns about files of folder keepers that were renamed, moved or replaced with placeholders, and
 * says what to do.
 */
#include "keeper_changes/misplaced_files.h"

#include "base/message.h"
#include "keeper/other_copies.h"

static void warn_of_misplaced_files(struct sl *sl, const char *alias,
                                    const struct sl_misplaced_files *found)
{
    if (found->readable.count > 0)
        sl_warn(sl, SL_TAG("keeper-files-moved", .keeper = alias),
                _("keeper '%s' has renamed or moved files (%ju), such as '%s'\n"
                  "  they do not count as copies: keep them until 'safelight repair' finds nothing "
                  "to repair"),
                alias, (uintmax_t)found->readable.count, found->readable.example);
    if (found->placeholders.count > 0)
        sl_warn(sl, SL_TAG("keeper-not-downloaded", .keeper = alias),
                _("keeper '%s' has placeholders or partial downloads instead of stored files "
                  "(%ju), such as '%s'\n"
                  "  the data may still be in the cloud: make the sync program download the whole "
                  "folder\n"
                  "  give any complete file its original name again, then run: safelight repair"),
                alias, (uintmax_t)found->placeholders.count, found->placeholders.example);
    if (found->unsearched.count > 0)
        sl_warn(sl, SL_TAG("keeper-files-moved", .keeper = alias),
                _("keeper '%s' has too many unexpected files and folders to search, such as '%s'\n"
                  "  move any stored files in them back to their original folders"),
                alias, found->unsearched.example);
}

void sl_misplaced_files_warn(struct sl *sl, const struct sl_journal *j)
{
    for (size_t i = 0; i < j->keeper_count && sl_check_cancelled(sl, NULL) == SL_OK; i++) {
        SL_AUTO_FREE(keeper) *k = NULL;
        struct sl_misplaced_files found;
        if (j->keepers[i].unreachable || sl_keeper_is_server_url(j->keepers[i].info->url) ||
            sl_vault_open_keeper(j->os, j->vault, i, false, &k, NULL) != SL_OK)
            continue;
        if (k->duplicate_path[0] != '\0')
            sl_warn(sl, SL_TAG("keeper-duplicated"),
                    _("'%s' and '%s' are copies of the same keeper, so neither can be repaired\n"
                      "  name the one to keep: safelight keeper choose %s FOLDER"),
                    k->display_name, k->duplicate_path,
                    sl_shell_quoted(j->keepers[i].info->alias).text);
        sl_keeper_count_misplaced_files(k, &found);
        warn_of_misplaced_files(sl, j->keepers[i].info->alias, &found);
    }
}
