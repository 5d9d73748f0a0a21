/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * A damaged copy stays at its keeper after a repair has replaced it. Its name still shows which
 * entry it was, so it is not counted.
 */
#include "journal/unknown_files.h"

#include "journal/internal.h"

static bool is_bad_copy(const struct listing_row *listed, bool unreadable_too)
{
    return listed->state == LISTED_WRONG || (unreadable_too && listed->state == LISTED_UNREADABLE);
}

/* The keeper has `count` bad copies. Returns how many of them have the name of no known entry. */
static uint64_t count_unknown(const struct sl_journal *j, const struct sl_journal_keeper *k,
                              uint64_t count, bool unreadable_too)
{
    for (size_t i = 0; i < j->entry_count && count > 0; i++) {
        const struct sl_journal_entry e = sl_journal_entry_at(j, i);
        const struct sl_wrapped_key key = sl_journal_session_at(j, e.session).name_key;
        for (uint32_t attempt = 0; attempt < SL_ATTEMPTS_MAX && count > 0; attempt++) {
            struct listing_row listed;
            struct sl_object o;
            sl_object_derive_name_wrapped(&key, SL_OBJECT_ENTRY, &k->info->id, e.number, 0, attempt,
                                          &o);
            if (sl_listing_find(k->listing, o.name, &listed) &&
                is_bad_copy(&listed, unreadable_too))
                count--;
        }
    }
    return count;
}

uint64_t sl_unknown_files_count(const struct sl_journal *j, size_t keeper_index)
{
    const struct sl_journal_keeper *k = &j->keepers[keeper_index];

    return k->unrecognised > 0 ? count_unknown(j, k, k->unrecognised + k->lied, false) : 0;
}

bool sl_unknown_files_may_be_unread(const struct sl_journal *j, const struct sl_journal_keeper *k)
{
    uint64_t count = 0;

    for (size_t i = 0; k->fetch_failed && i < k->listing->rows.count; i++) {
        const struct listing_row listed = sl_listing_row_at(k->listing, i);
        count += is_bad_copy(&listed, true) ? 1 : 0;
    }
    return count_unknown(j, k, count, true) > 0;
}
