/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * A damaged copy stays at its keeper after a repair has replaced it. Its name still shows which
 * entry it was, so it is not counted.
 */
#include "journal/unknown_files.h"

#include "journal/internal.h"

uint64_t sl_unknown_files_count(const struct sl_journal *j, size_t keeper_index)
{
    const struct sl_journal_keeper *k = &j->keepers[keeper_index];
    uint64_t count = k->unrecognised > 0 ? k->unrecognised + k->lied : 0;

    for (size_t i = 0; i < j->entry_count && count > 0; i++) {
        const struct sl_journal_entry e = sl_journal_entry_at(j, i);
        const struct sl_wrapped_key key = sl_journal_session_at(j, e.session).name_key;
        for (uint32_t attempt = 0; attempt < SL_ATTEMPTS_MAX && count > 0; attempt++) {
            struct listing_row listed;
            struct sl_object o;
            sl_object_derive_name_wrapped(&key, SL_OBJECT_ENTRY, &k->info->id, e.number, 0, attempt,
                                          &o);
            if (sl_listing_find(k->listing, o.name, &listed) && listed.state == LISTED_WRONG)
                count--;
        }
    }
    return count;
}
