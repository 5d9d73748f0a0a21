/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Sessions by their bytes, and the entries of each. A journal of many years has tens of thousands,
 * and whoever seized a kit can write as many more: nothing here looks at all of them for one.
 */
#include <assert.h>
#include <stdalign.h>
#include <stdlib.h>
#include <string.h>

#include "base/say.h"
#include "journal/inside.h"

/* ---- by their bytes ---- */

/* Others choose these bytes. A factor that they cannot know keeps them from meeting together. */
static size_t first_place(const struct told *t, const uint8_t session[SL_SESSION_BYTES])
{
    uint64_t some;

    memcpy(&some, session, sizeof some);
    return (size_t)(some * t->factors[0] >> 32) & (t->place_room - 1);
}

/* Where the session stands, or would. */
static size_t place_of(const struct sl_journal *j, const uint8_t session[SL_SESSION_BYTES])
{
    const struct told *t = j->told;
    size_t p = first_place(t, session);

    while (t->places[p] != 0 &&
           memcmp(j->sessions[t->places[p] - 1].explained.session, session, SL_SESSION_BYTES) != 0)
        p = (p + 1) & (t->place_room - 1);
    return p;
}

size_t sl_journal_session(const struct sl_journal *j, const uint8_t session[SL_SESSION_BYTES])
{
    size_t at = j->told->place_room > 0 ? j->told->places[place_of(j, session)] : 0;

    return at > 0 ? at - 1 : j->session_count;
}

sl_rc sl_journal_index_sessions(struct sl_journal *j, struct sl_err *err)
{
    struct told *t = j->told;
    size_t room = 256;

    while (room < j->session_count * 4)
        room *= 2;
    uint32_t *places = calloc(room, sizeof *places);
    SL_TRY(sl_have(places, err));
    free(t->places);
    t->places = places;
    t->place_room = room;
    for (uint32_t i = 0; i < j->session_count; i++)
        t->places[place_of(j, j->sessions[i].explained.session)] = i + 1;
    return SL_OK;
}

sl_rc sl_journal_keep_session(struct sl_journal *j, const struct sl_session *s,
                              struct session_kept *ret, struct sl_err *err)
{
    const struct sl_view seats = { (const uint8_t *)s->seats, s->seat_count * sizeof *s->seats };
    struct told *t = j->told;
    const char *kept = NULL;

    static_assert(alignof(struct sl_seat) == 1, "seats are kept as bytes");
    SL_TRY(sl_once_keep(&t->once, seats, &kept, err));
    ret->brief = (struct sl_session_brief){ .need = s->need,
                                            .seat_count = s->seat_count,
                                            .seats = (const struct sl_seat *)kept };
    memcpy(ret->brief.session, s->session, sizeof s->session);
    memcpy(ret->brief.author, s->author, sizeof s->author);
    if (t->names == NULL)
        SL_TRY(sl_keyring_new(SL_SESSION_KEY_BYTES, &t->names, err));
    return sl_keyring_add(t->names, (struct sl_view){ s->name_key, SL_SESSION_KEY_BYTES },
                          &ret->names.bytes, err);
}

sl_rc sl_journal_add_session(struct sl_journal *j, const struct session_kept *s, struct sl_err *err)
{
    struct told *t = j->told;
    void *at = j->sessions, *loading = t->loading;

    SL_TRY(sl_grow(&at, j->session_count, &j->session_room, sizeof *j->sessions, err));
    j->sessions = at;
    SL_TRY(sl_grow(&loading, j->session_count, &t->loading_room, sizeof *t->loading, err));
    t->loading = loading;
    t->loading[j->session_count] = (struct loading_session){ 0 };
    j->sessions[j->session_count++] = (struct sl_journal_session){ .explained = s->brief,
                                                                   .names = s->names,
                                                                   .author = "",
                                                                   .believed_below = UINT64_MAX,
                                                                   .newest = SIZE_MAX };
    if (j->session_count * 2 > t->place_room)
        return sl_journal_index_sessions(j, err);
    t->places[place_of(j, s->brief.session)] = (uint32_t)j->session_count;
    return SL_OK;
}

/* ---- the entries of each ---- */

sl_rc sl_journal_sort_entries(struct sl_journal *j, struct sl_err *err)
{
    struct told *t = j->told;
    uint32_t *first = calloc(j->session_count + 2, sizeof *first);
    uint32_t *entries = calloc(j->entry_count + 1, sizeof *entries);

    free(t->first_entry);
    free(t->entries);
    t->first_entry = first;
    t->entries = entries;
    if (first == NULL || entries == NULL)
        return sl_fail_memory(err);
    for (size_t i = 0; i < j->entry_count; i++)
        first[j->entries[i].session + 2]++;
    for (size_t i = 2; i < j->session_count + 2; i++)
        first[i] += first[i - 1];
    for (uint32_t i = 0; i < j->entry_count; i++) /* first[s + 1] ends where s + 1 begins */
        entries[first[j->entries[i].session + 1]++] = i;
    return SL_OK;
}

static int by_number(const void *a, const void *b, void *who)
{
    const struct sl_journal *j = who;
    uint64_t x = j->entries[*(const uint32_t *)a].number;
    uint64_t y = j->entries[*(const uint32_t *)b].number;

    return (x > y) - (x < y);
}

sl_rc sl_journal_settle_entries(struct sl_journal *j, struct sl_err *err)
{
    SL_TRY(sl_journal_sort_entries(j, err));
    const uint32_t *first = j->told->first_entry;
    for (size_t i = 0; i < j->session_count; i++)
        qsort_r(j->told->entries + first[i], first[i + 1] - first[i], sizeof *first, by_number, j);
    free(SL_TAKE(j->places));
    j->told->settled = true;
    return SL_OK;
}

const uint32_t *sl_journal_entries_of(const struct sl_journal *j, size_t session, size_t *count)
{
    const uint32_t *first = j->told->first_entry;

    *count = first[session + 1] - first[session];
    return j->told->entries + first[session];
}
