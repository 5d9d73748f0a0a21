/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * What authors have seen of each other. Heads travel with every entry; those of entries that are
 * believed name entries that exist, whether keepers give them or not. missing.c counts.
 */
#include <assert.h>
#include <stdlib.h>
#include <string.h>

#include "base/say.h"
#include "format/pen.h"
#include "journal/inside.h"
#include "journal/who.h"

#define LISTS_LOOKED_AT 8u /* a session's entries have one list of heads, or few */

/* The list of that hash, kind and fate among the newest of the session, or NULL. */
static struct heads_list *find_list(struct sl_journal *j, const struct opened_slip *s,
                                    const struct sl_journal_entry *e)
{
    size_t at = j->told->loading[e->session].newest_heads;

    for (unsigned tries = 0; at > 0 && tries < LISTS_LOOKED_AT; tries++) {
        struct heads_list *l = &j->told->lists[at - 1];
        if (l->kind == e->kind && l->malformed == e->malformed &&
            memcmp(l->hash, s->record.heads, sizeof l->hash) == 0)
            return l;
        at = l->older;
    }
    return NULL;
}

/* ---- each head once: sessions of one time have seen much the same ---- */

/* Where the head stands, or would. Others choose its bytes: see sessions.c. */
static size_t head_place(const struct told *t, const struct sl_head *head)
{
    uint64_t some;

    memcpy(&some, head->hash, sizeof some);
    size_t p = (size_t)((some * t->factors[0] + head->number * t->factors[1]) >> 32);
    for (p &= t->head_place_room - 1; t->head_places[p] != 0;
         p = (p + 1) & (t->head_place_room - 1)) {
        const struct sl_head *x = &t->heads[t->head_places[p] - 1].head;
        if (x->number == head->number && memcmp(x->hash, head->hash, sizeof x->hash) == 0 &&
            memcmp(x->session, head->session, sizeof x->session) == 0)
            break;
    }
    return p;
}

static sl_rc make_places(struct told *t, struct sl_err *err)
{
    size_t room = t->head_place_room > 0 ? t->head_place_room * 4 : 1024;
    uint32_t *old = t->head_places, *places = calloc(room, sizeof *places);

    SL_TRY(sl_have(places, err));
    t->head_places = places;
    t->head_place_room = room;
    for (uint32_t i = 0; i < t->head_count; i++)
        t->head_places[head_place(t, &t->heads[i].head)] = i + 1;
    free(old);
    return SL_OK;
}

static sl_rc add_head(struct told *t, const struct sl_head *head, uint32_t *ret, struct sl_err *err)
{
    void *at = t->heads;

    if (t->head_count * 2 >= t->head_place_room)
        SL_TRY(make_places(t, err));
    size_t place = head_place(t, head);
    if (t->head_places[place] == 0) {
        SL_TRY(sl_grow(&at, t->head_count, &t->head_room, sizeof *t->heads, err));
        t->heads = at;
        t->heads[t->head_count++] = (struct seen_head){ *head, BY_NOBODY };
        t->head_places[place] = (uint32_t)t->head_count;
    }
    *ret = t->head_places[place] - 1;
    return SL_OK;
}

sl_rc sl_journal_add_heads(struct sl_journal *j, struct sl_view list, struct heads_at *ret,
                           struct sl_err *err)
{
    struct sl_head heads[SL_HEADS_MAX];
    struct told *t = j->told;
    size_t count = 0;

    SL_TRY(sl_heads_read(list, heads, &count, err));
    *ret = (struct heads_at){ .from = t->seen_count };
    if (count > HEADS_KEPT_MAX - t->head_count) {
        ret->over = count;
        return SL_OK;
    }
    for (size_t i = 0; i < count; i++) {
        void *at = t->seen;
        SL_TRY(sl_grow(&at, t->seen_count, &t->seen_room, sizeof *t->seen, err));
        t->seen = at;
        SL_TRY(add_head(t, &heads[i], &t->seen[t->seen_count], err));
        t->seen_count++;
    }
    ret->count = count;
    return SL_OK;
}

static sl_rc add_list(struct sl_journal *j, const struct opened_slip *s,
                      const struct sl_journal_entry *e, const struct heads_at *heads,
                      struct sl_err *err)
{
    struct told *t = j->told;
    struct heads_list new = { .session = e->session,
                              .number = e->number,
                              .kind = e->kind,
                              .malformed = e->malformed,
                              .from = heads->from,
                              .count = heads->count,
                              .older = j->told->loading[e->session].newest_heads };
    void *at = t->lists;

    memcpy(new.hash, s->record.heads, sizeof new.hash);
    SL_TRY(sl_grow(&at, t->list_count, &t->list_room, sizeof new, err));
    t->lists = at;
    t->lists[t->list_count++] = new;
    j->told->loading[e->session].newest_heads = (uint32_t)t->list_count;
    return SL_OK;
}

sl_rc sl_journal_note_heads(struct sl_journal *j, const struct opened_slip *s,
                            const struct sl_journal_entry *e, struct sl_err *err)
{
    struct heads_list *known = find_list(j, s, e);
    struct heads_at heads = { 0 };

    if (known != NULL) {
        if (e->number < known->number)
            known->number = e->number;
        return SL_OK;
    }
    if (s->heads != NULL)
        heads = *s->heads;
    else
        SL_TRY(sl_journal_add_heads(j, s->slip.heads, &heads, err));
    j->heads_over += heads.over;
    return heads.count > 0 ? add_list(j, s, e, &heads, err) : SL_OK;
}

/* Whether an entry is believed that brings the list. */
static bool counts(const struct sl_journal *j, const struct heads_list *l)
{
    const struct sl_journal_session *s = &j->sessions[l->session];

    return s->believed && l->number < s->believed_below && sl_journal_may(s->role, l->kind) &&
           !l->malformed;
}

/* Heads give the number of an entry; here it counts entries. */
static sl_rc name_seen(struct sl_journal *j, const struct seen_head *seen, struct sl_err *err)
{
    struct sl_head head = seen->head;

    if (head.number < UINT64_MAX)
        head.number++;
    return sl_journal_name(j, &head, seen->by, err);
}

sl_rc sl_journal_compare_heads(struct sl_journal *j, struct sl_err *err)
{
    struct told *t = j->told;

    for (size_t i = 0; i < t->list_count; i++) {
        const struct heads_list *l = &t->lists[i];
        for (size_t k = 0; k < l->count && counts(j, l); k++) {
            struct seen_head *h = &t->heads[t->seen[l->from + k]];
            h->by = l->session < h->by ? l->session : h->by;
        }
    }
    for (size_t i = 0; i < t->head_count; i++)
        if (t->heads[i].by != BY_NOBODY)
            SL_TRY(name_seen(j, &t->heads[i], err));
    for (size_t i = 0; i < t->kept_count; i++) /* who takes a key back has seen what stays */
        if (j->sessions[t->kept[i].word.session].believed)
            SL_TRY(sl_journal_name(j, &t->kept[i].head, t->kept[i].word.session, err));
    return sl_journal_count_missing(j, err);
}

void sl_journal_each_seen(const struct sl_journal *j, seen_session *each, void *who)
{
    const struct told *t = j->told;

    for (size_t i = 0; i < t->list_count; i++) {
        const struct heads_list *l = &t->lists[i];
        for (size_t k = 0; k < l->count && counts(j, l); k++)
            each(who, j, t->heads[t->seen[l->from + k]].head.session, l->session);
    }
}

/* ---- what this journal has seen ---- */

struct newest {
    const struct sl_journal_entry *entry;
    const uint8_t *session;
};

static bool wrote_later(const struct newest *a, const struct newest *b)
{
    if (a->entry->claimed != b->entry->claimed)
        return a->entry->claimed > b->entry->claimed;
    return memcmp(a->session, b->session, SL_SESSION_BYTES) < 0;
}

static int by_session(const void *a, const void *b)
{
    return memcmp(((const struct sl_head *)a)->session, ((const struct sl_head *)b)->session,
                  SL_SESSION_BYTES);
}

sl_rc sl_journal_heads(const struct sl_journal *j, struct sl_head ret[SL_HEADS_MAX], size_t *count,
                       struct sl_err *err)
{
    struct newest top[SL_HEADS_MAX + 1]; /* the latest first, and one to fall off */
    size_t found = 0;

    for (size_t i = 0; i < j->session_count; i++) {
        const struct sl_journal_session *s = &j->sessions[i];
        if (s->newest == SIZE_MAX)
            continue;
        const struct newest new = { &j->entries[s->newest], s->explained.session };
        size_t at = found;
        for (; at > 0 && wrote_later(&new, &top[at - 1]); at--)
            top[at] = top[at - 1];
        top[at] = new;
        found += found < SL_HEADS_MAX ? 1 : 0;
    }
    for (size_t i = 0; i < found; i++) {
        ret[i].number = top[i].entry->number;
        memcpy(ret[i].session, top[i].session, sizeof ret[i].session);
        SL_TRY(sl_journal_hash(j, top[i].entry, ret[i].hash, err));
    }
    qsort(ret, found, sizeof *ret, by_session);
    *count = found;
    return SL_OK;
}

/* When who wrote that list had seen what stands in it, as far as anybody else can tell: a maker's
 * own word counts from when others saw the maker's session. */
static int64_t time_of(const struct sl_journal *j, const struct heads_list *l, const int64_t *since)
{
    char alias[SL_ALIAS_MAX + 1];
    size_t entry = sl_journal_find(j, l->session, l->number);

    if (!j->sessions[l->session].believed || entry == j->entry_count)
        return INT64_MAX;
    return sl_journal_is_maker(j, j->sessions[l->session].explained.author, alias)
               ? since[l->session]
               : j->entries[entry].claimed;
}

void sl_journal_seen_since(const struct sl_journal *j, int64_t *ret)
{
    const struct told *t = j->told;
    bool more = true;

    assert(!t->heads_forgotten);
    for (size_t i = 0; i < j->session_count; i++)
        ret[i] = INT64_MAX;
    while (more) {
        more = false;
        for (size_t i = 0; i < t->list_count; i++) {
            int64_t when = time_of(j, &t->lists[i], ret);
            for (size_t k = 0; when < INT64_MAX && k < t->lists[i].count; k++) {
                const struct seen_head *seen = &t->heads[t->seen[t->lists[i].from + k]];
                size_t session = sl_journal_session(j, seen->head.session);
                if (session == j->session_count || ret[session] <= when)
                    continue;
                ret[session] = when;
                more = true;
            }
        }
    }
}

void sl_journal_forget_heads(struct told *t)
{
    free(SL_TAKE(t->lists));
    free(SL_TAKE(t->heads));
    free(SL_TAKE(t->head_places));
    free(SL_TAKE(t->seen));
    t->heads_forgotten = true;
}

void sl_journal_free_told(struct told *t)
{
    if (t == NULL)
        return;
    free(t->loading);
    sl_scratch_free(t->aside);
    free(t->resting);
    free(t->authors);
    free(t->taken);
    free(t->kept);
    sl_journal_forget_heads(t);
    free(t->named);
    free(t->places);
    free(t->first_entry);
    free(t->entries);
    free(t->verdicts);
    free(t->put_off);
    free(t->passed);
    free(t->unread);
    sl_rows_free(t->rows);
    sl_journal_free_says(t);
    sl_hashes_clear(&t->by_hash);
    sl_keyring_free(t->names);
    sl_once_clear(&t->once);
    sl_orders_free(t->orders);
    free(t);
}
