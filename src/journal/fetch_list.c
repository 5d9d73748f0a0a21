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
    return j->keepers[place].listing != NULL ? j->keepers[place].listing->count : 0;
}

void sl_listing_free(struct listing *l)
{
    if (l == NULL)
        return;
    free(l->at);
    sl_fronts_clear(&l->fronts);
    free(l);
}

/* ---- entries by session and number ---- */

/* Others choose these numbers: see sessions.c. */
static size_t first_place(const struct sl_journal *j, size_t session, uint64_t number)
{
    const uint64_t *factors = j->told->factors;

    return (size_t)((number * factors[0] + session * factors[1]) >> 32) & (j->place_room - 1);
}

size_t sl_journal_find(const struct sl_journal *j, size_t session, uint64_t number)
{
    if (j->place_room == 0)
        return j->entry_count;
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
    if (j->entry_count * 2 > j->place_room)
        return sl_journal_index_all(j, err);
    take_place(j, j->entry_count - 1);
    return SL_OK;
}

sl_rc sl_journal_index_all(struct sl_journal *j, struct sl_err *err)
{
    size_t room = 256;

    while (room <= j->entry_count * 2)
        room *= 2;
    uint32_t *places = j->entry_count < UINT32_MAX / 2 ? calloc(room, sizeof *places) : NULL;
    SL_TRY(sl_have(places, err));
    free(j->places);
    j->places = places;
    j->place_room = room;
    for (size_t i = 0; i < j->entry_count; i++)
        take_place(j, i);
    return SL_OK;
}
