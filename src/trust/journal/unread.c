/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Records and reports that part of the journal could not be read.
 */
#include "journal/unread.h"

void sl_unread_mark_keeper(struct sl_journal_keeper *k, const struct sl_reporter *reporter)
{
    if (!k->partly_read)
        sl_reporter_warn(
            reporter, SL_TAG("keeper-failed", .keeper = k->info->alias, .cause = &k->first_error),
            _("part of the journal cannot be read at keeper '%s': %s"), k->info->alias,
            k->first_error.text);
    k->partly_read = true;
}

uint32_t sl_unread_keepers(const struct sl_journal *j)
{
    uint32_t keepers = 0;

    for (size_t i = 0; i < j->keeper_count; i++)
        keepers |= j->keepers[i].partly_read ? 1u << i : 0;
    return keepers;
}

bool sl_unread_may_hide_entries(const struct sl_journal *j)
{
    return sl_unread_keepers(j) != 0 || j->home_partly_read;
}
