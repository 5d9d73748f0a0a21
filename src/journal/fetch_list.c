/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Where things are: an entry's slip in a keeper's list (listing.h), and the index of known entries
 * by session and number. See load.h.
 */
#include <stdlib.h>
#include <string.h>

#include "base/say.h"
#include "journal/inside.h"

uint64_t sl_journal_listed(const struct sl_journal *j, size_t place)
{
    return j->keepers[place].listing != NULL ? j->keepers[place].listing->listed : 0;
}

/* ---- the name of an entry ---- */

static struct listed *find_first(struct listing *l, size_t entry, const uint8_t name[SL_NAME_BYTES],
                                 struct listed *stand_in)
{
    const uint8_t *usual = l != NULL ? l->usual : NULL;
    struct listed *at = stand_in;

    if (usual == NULL || usual[entry] == LISTED_UNKNOWN) {
        at = sl_listing_find(l, name);
    } else {
        *at = (struct listed){ .stands_in = true };
        at->state = usual[entry] == LISTED_WRONG ? LISTED_WRONG : LISTED_OPENED;
        sl_listed_is(at, entry);
    }
    if (at != NULL && usual == NULL)
        at->first = true;
    return at;
}

/* The first that may be right; else the first that is there. */
bool sl_journal_where(const struct sl_journal *j, struct sl_journal_keeper *k,
                      const struct sl_journal_entry *e, struct sl_mac *names, struct errand *ret)
{
    const struct sl_name_key *key = &j->sessions[e->session].names;
    const size_t entry = (size_t)(e - j->entries);

    *ret = (struct errand){ .k = k };
    for (uint32_t attempt = 0; attempt < SL_ATTEMPTS_MAX && !sl_listed_may_be_right(ret->at);
         attempt++) {
        struct sl_object o;
        if (names != NULL)
            sl_object_by(names, SL_OBJECT_SLIP, &k->info->id, e->number, 0, attempt, &o);
        else
            sl_object_of(key, SL_OBJECT_SLIP, &k->info->id, e->number, 0, attempt, &o);
        struct listed *at = attempt == 0 ? find_first(k->listing, entry, o.name, &ret->stand_in)
                                         : sl_listing_find(k->listing, o.name);
        if (ret->at != NULL && !sl_listed_may_be_right(at))
            continue;
        ret->at = at;
        memcpy(ret->name, o.name, sizeof ret->name);
    }
    return ret->at != NULL;
}

bool sl_journal_is_at(const struct sl_journal *j, const struct errand *errand,
                      const struct sl_journal_entry *e)
{
    struct errand its;

    return sl_journal_where(j, errand->k, e, NULL, &its) &&
           memcmp(its.name, errand->name, SL_NAME_BYTES) == 0;
}

void sl_journal_wrong_at(const struct errand *e)
{
    e->at->state = LISTED_WRONG;
    if (e->at->stands_in)
        e->k->listing->usual[e->at->entry - 1] = LISTED_WRONG;
}

/* ---- entries by session and number ---- */

/* Others choose these numbers: see sessions.c. */
static size_t first_place(const struct sl_journal *j, size_t session, uint64_t number)
{
    const uint64_t *factors = j->told->factors;

    return (size_t)((number * factors[0] + session * factors[1]) >> 32) & (j->place_room - 1);
}

static size_t find_settled(const struct sl_journal *j, size_t session, uint64_t number)
{
    size_t from = 0, to = 0;
    const uint32_t *entries = sl_journal_entries_of(j, session, &to);

    while (from < to) {
        size_t middle = from + (to - from) / 2;
        if (j->entries[entries[middle]].number == number)
            return entries[middle];
        if (j->entries[entries[middle]].number < number)
            from = middle + 1;
        else
            to = middle;
    }
    return j->entry_count;
}

size_t sl_journal_find(const struct sl_journal *j, size_t session, uint64_t number)
{
    if (j->place_room == 0 || session >= j->session_count)
        return j->entry_count;
    if (j->told->settled)
        return find_settled(j, session, number);
    for (size_t p = first_place(j, session, number); j->places[p] != 0;
         p = (p + 1) & (j->place_room - 1)) {
        const struct sl_journal_entry *e = &j->entries[j->places[p] - 1];
        if (e->session == session && e->number == number)
            return j->places[p] - 1;
    }
    return j->entry_count;
}

static void take_place(struct sl_journal *j, size_t entry)
{
    size_t p = first_place(j, j->entries[entry].session, j->entries[entry].number);

    while (j->places[p] != 0)
        p = (p + 1) & (j->place_room - 1);
    j->places[p] = (uint32_t)entry + 1;
}

sl_rc sl_journal_index(struct sl_journal *j, struct sl_err *err)
{
    if (j->entry_count > j->place_room / 3 * 2)
        return sl_journal_index_all(j, err);
    take_place(j, j->entry_count - 1);
    return SL_OK;
}

sl_rc sl_journal_index_all(struct sl_journal *j, struct sl_err *err)
{
    size_t room = 256;

    while (room / 3 * 2 <= j->entry_count)
        room *= 2;
    uint32_t *places = j->entry_count < UINT32_MAX / 4 ? calloc(room, sizeof *places) : NULL;
    SL_TRY(sl_have(places, err));
    free(j->places);
    j->places = places;
    j->place_room = room;
    for (size_t i = 0; i < j->entry_count; i++)
        take_place(j, i);
    return SL_OK;
}
