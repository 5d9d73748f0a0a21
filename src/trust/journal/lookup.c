/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Lookups in a journal: finds an entry's stored copy in a keeper's listing (listing.h), and finds
 * known entries by session and number.
 */
#include <string.h>

#include "base/message.h"
#include "journal/internal.h"

uint64_t sl_journal_count_listed_entries(const struct sl_journal *j, size_t keeper_index)
{
    return j->keepers[keeper_index].listing != NULL
               ? j->keepers[keeper_index].listing->original_count
               : 0;
}

/* ---- finding an entry in a keeper's listing ---- */

enum copy_rank { COPY_NONE, COPY_WRONG, COPY_UNREADABLE, COPY_USABLE };

static enum copy_rank rank_listed_copy(const struct listing_row *listed)
{
    if (!sl_listing_row_may_be_valid(listed))
        return COPY_WRONG;
    return listed->state == LISTED_UNREADABLE ? COPY_UNREADABLE : COPY_USABLE;
}

/* An entry can be listed under the names of several upload attempts. This chooses the first of the
 * best rank. */
bool sl_journal_find_untried_copy(const struct sl_journal *j, struct sl_journal_keeper *k,
                                  const struct sl_journal_entry *e, struct sl_mac *name_mac,
                                  uint32_t *tried, struct entry_request *ret)
{
    const struct sl_wrapped_key key = sl_journal_session_at(j, e->session).name_key;
    enum copy_rank best = COPY_NONE;
    uint32_t chosen = 0;

    *ret = (struct entry_request){ .keeper = k };
    for (uint32_t attempt = 0; attempt < SL_ATTEMPTS_MAX && best != COPY_USABLE; attempt++) {
        struct sl_object o;
        struct listing_row listed;
        if ((*tried >> attempt & 1) != 0)
            continue;
        if (name_mac != NULL)
            sl_object_derive_name_with_mac(name_mac, SL_OBJECT_ENTRY, &k->info->id, e->number, 0,
                                           attempt, &o);
        else
            sl_object_derive_name_wrapped(&key, SL_OBJECT_ENTRY, &k->info->id, e->number, 0,
                                          attempt, &o);
        if (!(attempt == 0 ? sl_listing_find_first_attempt(k->listing, e->index, o.name, &listed)
                           : sl_listing_find(k->listing, o.name, &listed)))
            continue;
        if (rank_listed_copy(&listed) > best) {
            best = rank_listed_copy(&listed);
            chosen = 1u << attempt;
            ret->listed = listed;
        }
    }
    *tried |= chosen;
    return best != COPY_NONE;
}

bool sl_journal_find_in_listing(const struct sl_journal *j, struct sl_journal_keeper *k,
                                const struct sl_journal_entry *e, struct sl_mac *name_mac,
                                struct entry_request *ret)
{
    return sl_journal_find_untried_copy(j, k, e, name_mac, &(uint32_t){ 0 }, ret);
}

bool sl_journal_is_fetch_request_for_entry(const struct sl_journal *j,
                                           const struct entry_request *request,
                                           const struct sl_journal_entry *e)
{
    struct entry_request expected;

    return sl_journal_find_in_listing(j, request->keeper, e, NULL, &expected) &&
           memcmp(expected.listed.name, request->listed.name, SL_NAME_BYTES) == 0;
}

void sl_journal_mark_copy_wrong(const struct entry_request *request)
{
    sl_listing_set_state(request->keeper->listing, &request->listed, LISTED_WRONG);
}

/* ---- finding an entry by session and number ---- */

static size_t find_in_sorted_index(const struct sl_journal *j, size_t session, uint64_t number)
{
    for (struct sl_journal_walk w = sl_journal_begin_session_walk(j, session); w.next < w.end;) {
        const size_t middle = w.next + (w.end - w.next) / 2;
        const struct sorted_entry sorted = sl_journal_sorted_entry_at(j, middle);
        if (sorted.number == number)
            return sorted.entry;
        if (sorted.number < number)
            w.next = middle + 1;
        else
            w.end = middle;
    }
    return j->entry_count;
}

size_t sl_journal_find_entry(const struct sl_journal *j, size_t session, uint64_t number)
{
    const struct sl_hash_index_key key = { number, session };

    if (session >= j->session_count)
        return j->entry_count;
    if (j->tables->index_final)
        return find_in_sorted_index(j, session, number);
    struct sl_hash_index_lookup lookup = sl_hash_index_begin_lookup(&j->tables->entry_index, key);
    for (size_t at = 0; sl_hash_index_next_candidate(&lookup, &at);) {
        const struct sl_journal_entry e = sl_journal_entry_at(j, at);
        if (e.session == session && e.number == number)
            return at;
    }
    return j->entry_count;
}

sl_rc sl_journal_index_entry(struct sl_journal *j, const struct sl_journal_entry *e,
                             struct sl_err *err)
{
    const struct sl_hash_index_key key = { e->number, e->session };

    return sl_hash_index_add(&j->tables->entry_index, key, e->index, err);
}
