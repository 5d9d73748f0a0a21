/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Lookups in a journal: finds an entry's stored copy in a keeper's listing (listing.h), and finds
 * known entries by session and number.
 */
#include <string.h>

#include "base/message.h"
#include "journal/internal.h"

uint64_t sl_journal_listed(const struct sl_journal *j, size_t place)
{
    return j->keepers[place].listing != NULL ? j->keepers[place].listing->listed : 0;
}

/* ---- the name of an entry ---- */

/* The first that may be right; else the first that is there. */
bool sl_journal_where(const struct sl_journal *j, struct sl_journal_keeper *k,
                      const struct sl_journal_entry *e, struct sl_mac *names,
                      struct entry_request *ret)
{
    const struct sl_wrapped_key key = sl_session_at(j, e->session).names;
    bool any = false;

    *ret = (struct entry_request){ .k = k };
    for (uint32_t attempt = 0; attempt < SL_ATTEMPTS_MAX; attempt++) {
        struct sl_object o;
        struct listed at;
        if (names != NULL)
            sl_object_by(names, SL_OBJECT_SLIP, &k->info->id, e->number, 0, attempt, &o);
        else
            sl_object_by_wrapped(&key, SL_OBJECT_SLIP, &k->info->id, e->number, 0, attempt, &o);
        if (!(attempt == 0 ? sl_listing_find_first(k->listing, e->index, o.name, &at)
                           : sl_listing_find(k->listing, o.name, &at)))
            continue;
        if (!any || sl_listed_may_be_right(&at))
            ret->at = at;
        any = true;
        if (sl_listed_may_be_right(&at))
            break;
    }
    return any;
}

bool sl_journal_is_at(const struct sl_journal *j, const struct entry_request *errand,
                      const struct sl_journal_entry *e)
{
    struct entry_request its;

    return sl_journal_where(j, errand->k, e, NULL, &its) &&
           memcmp(its.at.name, errand->at.name, SL_NAME_BYTES) == 0;
}

void sl_journal_wrong_at(const struct entry_request *e)
{
    sl_listing_mark(e->k->listing, &e->at, LISTED_WRONG);
}

/* ---- entries by session and number ---- */

static size_t find_settled(const struct sl_journal *j, size_t session, uint64_t number)
{
    for (struct sl_session_walk w = sl_session_walk(j, session); w.next < w.end;) {
        const size_t middle = w.next + (w.end - w.next) / 2;
        const struct of_session o = sl_journal_sorted(j, middle);
        if (o.number == number)
            return o.entry;
        if (o.number < number)
            w.next = middle + 1;
        else
            w.end = middle;
    }
    return j->entry_count;
}

size_t sl_journal_find(const struct sl_journal *j, size_t session, uint64_t number)
{
    const struct sl_places_key key = { number, session };

    if (session >= j->session_count)
        return j->entry_count;
    if (j->told->settled)
        return find_settled(j, session, number);
    struct sl_places_look look = sl_places_look(&j->told->entry_places, key);
    for (size_t at = 0; sl_places_next(&look, &at);) {
        const struct sl_journal_entry e = sl_entry_at(j, at);
        if (e.session == session && e.number == number)
            return at;
    }
    return j->entry_count;
}

sl_rc sl_journal_index(struct sl_journal *j, const struct sl_journal_entry *e, struct sl_err *err)
{
    const struct sl_places_key key = { e->number, e->session };

    return sl_places_add(&j->told->entry_places, key, e->index, err);
}
