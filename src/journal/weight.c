/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * How much memory a journal takes once it is read: whoever moves packs beside it has what is left.
 */
#include "journal/inside.h"

#define ENTRY_MORE_BYTES   24u  /* for each: in indices */
#define SESSION_MORE_BYTES 400u /* its key, its roll */

void sl_journal_weigh(struct sl_journal *j)
{
    j->bytes = j->entry_count * (sizeof *j->entries + ENTRY_MORE_BYTES) +
               j->session_count * (sizeof *j->sessions + SESSION_MORE_BYTES) +
               sl_rows_memory(j->told->rows);
    for (size_t i = 0; i < j->entry_count; i++) {
        const struct sl_journal_entry *e = &j->entries[i];
        j->bytes += sl_entry_has_row(e) ? 0 : sizeof(struct sl_entry_says);
        j->packs += e->kind == SL_ENTRY_PART ? e->pack_count : 0;
    }
    for (size_t i = 0; i < j->keeper_count; i++)
        if (j->keepers[i].listing != NULL)
            j->bytes += j->entry_count + sl_listing_memory(j->keepers[i].listing);
}

size_t sl_journal_leaves(const struct sl_journal *j, size_t budget)
{
    return budget > j->bytes ? budget - j->bytes : 0;
}

bool sl_journal_is_long(const struct sl_journal *j)
{
    return j->roll_count + j->shut_count + j->revoked_count > SL_THRIFTY_ROLLS_MAX ||
           j->entry_count > SL_THRIFTY_ENTRIES_MAX;
}
