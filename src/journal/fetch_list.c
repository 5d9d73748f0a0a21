/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Where things are: a keeper's list of slips, kept sorted, and the index of known entries by
 * session and number. See load.h.
 */
#include <stdlib.h>
#include <string.h>

#include "base/say.h"
#include "journal/inside.h"

static sl_rc note_object(void *who, const struct sl_object *name, uint64_t bytes,
                         struct sl_err *err)
{
    struct listing *l = who;
    void *at = l->at;

    SL_TRY(sl_grow(&at, l->count, &l->room, sizeof *l->at, err));
    l->at = at;
    l->at[l->count] =
        (struct listed){ .odd_size = bytes != SL_SLIP_BYTES, .unsaid = bytes == UINT64_MAX };
    memcpy(l->at[l->count].name, name->name, SL_NAME_BYTES);
    l->count++;
    return SL_OK;
}

static sl_rc ask_for_unsaid(struct sl_keeper *k, struct listing *l, struct sl_err *err)
{
    for (size_t i = 0; i < l->count; i++) {
        struct sl_object o = { .kind = SL_OBJECT_SLIP };
        bool whole = false;
        if (!l->at[i].unsaid)
            continue;
        memcpy(o.name, l->at[i].name, sizeof o.name);
        SL_TRY(sl_keeper_holds(k, &o, &whole, err));
        l->at[i].odd_size = !whole;
    }
    return SL_OK;
}

sl_rc sl_listing_read(struct sl_journal_keeper *k, struct sl_err *err)
{
    struct listing *l = k->listing = calloc(1, sizeof *l);

    SL_TRY(sl_have(l, err));
    sl_rc rc = sl_keeper_list(k->handle, SL_OBJECT_SLIP, note_object, l, NULL, err);
    if (rc == SL_OK)
        rc = ask_for_unsaid(k->handle, l, err);
    l->listed = l->count;
    sl_fronts_sort(&l->fronts, l->at, l->count, sizeof *l->at);
    return rc;
}

struct listed *sl_listing_find(struct sl_journal_keeper *k, const uint8_t name[SL_NAME_BYTES])
{
    const struct listing *l = k->listing;

    return l != NULL ? sl_fronts_find(&l->fronts, l->at, l->count, sizeof *l->at, name) : NULL;
}

uint64_t sl_journal_listed(const struct sl_journal *j, size_t place)
{
    return j->keepers[place].listing != NULL ? j->keepers[place].listing->listed : 0;
}

void sl_listing_free(struct listing *l)
{
    if (l == NULL)
        return;
    free(l->at);
    free(l->usual);
    sl_fronts_clear(&l->fronts);
    free(l);
}

sl_rc sl_listing_thin(struct listing *l, size_t entries, struct sl_err *err)
{
    size_t kept = 0;

    l->usual = calloc(entries + 1, sizeof *l->usual);
    SL_TRY(sl_have(l->usual, err));
    for (size_t i = 0; i < l->count; i++) {
        const struct listed *at = &l->at[i];
        if (at->state == LISTED_OPENED && at->first && at->entry > 0 && !at->doubted)
            l->usual[at->entry - 1] = LISTED_OPENED;
        else
            l->at[kept++] = *at;
    }
    void *fitting = realloc(l->at, (kept + 1) * sizeof *l->at);
    if (fitting != NULL) {
        l->at = fitting;
        l->room = kept + 1;
    }
    l->count = kept;
    sl_fronts_of_sorted(&l->fronts, l->at, l->count, sizeof *l->at);
    return SL_OK;
}

/* ---- the name of an entry ---- */

void sl_listed_is(struct listed *at, size_t index)
{
    at->entry = (index < LISTED_ENTRY_MAX ? index + 1 : 0) & LISTED_ENTRY_MAX;
}

bool sl_listed_may_be_right(const struct listed *at)
{
    return at != NULL && at->state != LISTED_WRONG && !at->odd_size;
}

static struct listed *find_first(struct sl_journal_keeper *k, size_t entry,
                                 const uint8_t name[SL_NAME_BYTES], struct listed *room)
{
    const uint8_t *usual = k->listing != NULL ? k->listing->usual : NULL;
    struct listed *at = room;

    if (usual == NULL || usual[entry] == LISTED_UNKNOWN) {
        at = sl_listing_find(k, name);
    } else {
        *room = (struct listed){ .stands_in = true };
        room->state = usual[entry] == LISTED_WRONG ? LISTED_WRONG : LISTED_OPENED;
        memcpy(room->name, name, SL_NAME_BYTES);
        sl_listed_is(room, entry);
    }
    if (at != NULL && usual == NULL)
        at->first = true;
    return at;
}

struct listed *sl_journal_where(const struct sl_journal *j, struct sl_journal_keeper *k,
                                const struct sl_journal_entry *e, struct sl_mac *names,
                                struct listed *room)
{
    const struct sl_name_key *key = &j->sessions[e->session].names;
    struct listed *wrong = NULL;

    for (uint32_t attempt = 0; attempt < SL_ATTEMPTS_MAX; attempt++) {
        struct sl_object o;
        if (names != NULL)
            sl_object_by(names, SL_OBJECT_SLIP, &k->info->id, e->number, 0, attempt, &o);
        else
            sl_object_of(key, SL_OBJECT_SLIP, &k->info->id, e->number, 0, attempt, &o);
        struct listed *at = attempt == 0 ? find_first(k, (size_t)(e - j->entries), o.name, room)
                                         : sl_listing_find(k, o.name);
        if (sl_listed_may_be_right(at))
            return at;
        wrong = wrong == NULL ? at : wrong;
    }
    return wrong;
}

bool sl_journal_is_at(const struct sl_journal *j, const struct errand *errand,
                      const struct sl_journal_entry *e)
{
    struct listed room;
    const struct listed *at = sl_journal_where(j, errand->k, e, NULL, &room);

    return at != NULL && memcmp(at->name, errand->at->name, SL_NAME_BYTES) == 0;
}

void sl_listing_wrong(struct sl_journal_keeper *k, struct listed *at)
{
    at->state = LISTED_WRONG;
    if (at->stands_in)
        k->listing->usual[at->entry - 1] = LISTED_WRONG;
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
