/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Tracks which entries authors have seen of each other. Every entry carries a list of heads. The
 * heads in a trusted entry name entries that must exist, whether or not a keeper returns them.
 * missing_entries.c counts the absent ones.
 */
#include <assert.h>
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "format/field_writer.h"
#include "journal/internal.h"
#include "journal/roles.h"

#define LISTS_LOOKED_AT 8u /* a session's entries have one list of heads, or few */

static struct heads_list list_at(const struct journal_tables *t, size_t index)
{
    struct heads_list l;

    sl_table_get(&t->lists, index, &l);
    return l;
}

static struct seen_head head_at(const struct journal_tables *t, size_t index)
{
    struct seen_head h;

    sl_table_get(&t->heads, index, &h);
    return h;
}

/* Whether the session has a list of that hash, kind and fate among its newest; it is that of this
 * entry, too, then. */
static bool has_list(struct sl_journal *j, const struct opened_slip *s,
                     const struct sl_journal_entry *e)
{
    size_t at = sl_session_loading(j, e->session).newest_heads;

    for (unsigned tries = 0; at > 0 && tries < LISTS_LOOKED_AT; tries++) {
        struct heads_list l = list_at(j->told, at - 1);
        if (l.kind == e->kind && l.malformed == e->malformed &&
            memcmp(l.hash, s->record.heads, sizeof l.hash) == 0) {
            l.number = e->number < l.number ? e->number : l.number;
            sl_table_set(&j->told->lists, at - 1, &l);
            return true;
        }
        at = l.older;
    }
    return false;
}

/* ---- each head once: sessions of one time have seen much the same ---- */

static sl_rc add_head(struct journal_tables *t, const struct sl_head *head, struct sl_err *err)
{
    struct sl_places_key key = sl_places_key_of(head->hash);
    const size_t count = t->heads.count;

    key.other += head->number + sl_places_key_of(head->session).one;
    struct sl_places_look look = sl_places_look(&t->head_places, key);
    for (size_t at = 0; sl_places_next(&look, &at);) {
        const struct sl_head x = head_at(t, at).head;
        if (x.number == head->number && memcmp(x.hash, head->hash, sizeof x.hash) == 0 &&
            memcmp(x.session, head->session, sizeof x.session) == 0)
            return sl_table_add_number(&t->seen, at, err);
    }
    SL_TRY(sl_table_add(&t->heads, &(struct seen_head){ *head, BY_NOBODY }, err));
    SL_TRY(sl_places_add(&t->head_places, key, count, err));
    return sl_table_add_number(&t->seen, count, err);
}

sl_rc sl_journal_add_heads(struct sl_journal *j, struct sl_view list, struct heads_at *ret,
                           struct sl_err *err)
{
    struct sl_head heads[SL_HEADS_MAX];
    struct journal_tables *t = j->told;
    size_t count = 0;

    SL_TRY(sl_heads_read(list, heads, &count, err));
    *ret = (struct heads_at){ .from = t->seen.count };
    if (count > HEADS_KEPT_MAX - t->heads.count) {
        ret->over = count;
        return SL_OK;
    }
    for (size_t i = 0; i < count; i++)
        SL_TRY(add_head(t, &heads[i], err));
    ret->count = count;
    return SL_OK;
}

static sl_rc add_list(struct sl_journal *j, const struct opened_slip *s,
                      const struct sl_journal_entry *e, const struct heads_at *heads,
                      struct sl_err *err)
{
    struct loading_session loading = sl_session_loading(j, e->session);
    struct heads_list new = { .session = e->session,
                              .number = e->number,
                              .kind = e->kind,
                              .malformed = e->malformed,
                              .from = heads->from,
                              .count = heads->count,
                              .older = loading.newest_heads };

    memcpy(new.hash, s->record.heads, sizeof new.hash);
    SL_TRY(sl_table_add(&j->told->lists, &new, err));
    loading.newest_heads = (uint32_t)j->told->lists.count;
    sl_table_set(&j->told->loading, e->session, &loading);
    return SL_OK;
}

sl_rc sl_journal_note_heads(struct sl_journal *j, const struct opened_slip *s,
                            const struct sl_journal_entry *e, struct sl_err *err)
{
    struct heads_at heads = s->heads != NULL ? *s->heads : (struct heads_at){ 0 };

    if ((s->heads != NULL && heads.count + heads.over == 0) || has_list(j, s, e))
        return SL_OK;
    if (s->heads == NULL)
        SL_TRY(sl_journal_add_heads(j, s->slip.heads, &heads, err));
    j->heads_over += heads.over;
    return heads.count > 0 ? add_list(j, s, e, &heads, err) : SL_OK;
}

/* Whether an entry is believed that brings the list. */
static bool counts(const struct sl_journal *j, const struct heads_list *l)
{
    const struct sl_journal_session s = sl_session_at(j, l->session);

    return s.believed && l->number < s.believed_below && sl_journal_may(s.role, l->kind) &&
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
    struct journal_tables *t = j->told;

    for (size_t i = 0; i < t->lists.count; i++) {
        const struct heads_list l = list_at(t, i);
        for (size_t k = counts(j, &l) ? 0 : l.count; k < l.count; k++) {
            const size_t index = sl_table_number(&t->seen, l.from + k);
            struct seen_head h = head_at(t, index);
            if (h.by <= l.session)
                continue;
            h.by = l.session;
            sl_table_set(&t->heads, index, &h);
        }
    }
    for (size_t i = 0; i < t->heads.count; i++) {
        const struct seen_head h = head_at(t, i);
        if (h.by != BY_NOBODY)
            SL_TRY(name_seen(j, &h, err));
    }
    for (size_t i = 0; i < t->kept_count; i++) /* who takes a key back has seen what stays */
        if (sl_session_at(j, t->kept[i].word.session).believed)
            SL_TRY(sl_journal_name(j, &t->kept[i].head, t->kept[i].word.session, err));
    return sl_journal_count_missing(j, err);
}

static struct sl_head head_in(const struct journal_tables *t, const struct heads_list *l,
                              size_t number)
{
    return head_at(t, sl_table_number(&t->seen, l->from + number)).head;
}

void sl_journal_each_seen(const struct sl_journal *j, seen_session *each, void *who)
{
    for (size_t i = 0; i < j->told->lists.count; i++) {
        const struct heads_list l = list_at(j->told, i);
        for (size_t k = counts(j, &l) ? 0 : l.count; k < l.count; k++)
            each(who, j, head_in(j->told, &l, k).session, l.session);
    }
}

/* ---- what this journal has seen ---- */

struct newest {
    struct sl_journal_entry entry;
    uint8_t session[SL_SESSION_BYTES];
};

static bool wrote_later(const struct newest *a, const struct newest *b)
{
    if (a->entry.claimed != b->entry.claimed)
        return a->entry.claimed > b->entry.claimed;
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
        const struct sl_journal_session s = sl_session_at(j, i);
        if (s.newest == SIZE_MAX || s.outranked)
            continue;
        struct newest new = { .entry = sl_entry_at(j, s.newest) };
        memcpy(new.session, s.explained.session, sizeof new.session);
        size_t at = found;
        for (; at > 0 && wrote_later(&new, &top[at - 1]); at--)
            top[at] = top[at - 1];
        top[at] = new;
        found += found < SL_HEADS_MAX ? 1 : 0;
    }
    for (size_t i = 0; i < found; i++) {
        ret[i].number = top[i].entry.number;
        memcpy(ret[i].session, top[i].session, sizeof ret[i].session);
        SL_TRY(sl_journal_hash(j, &top[i].entry, ret[i].hash, err));
    }
    qsort(ret, found, sizeof *ret, by_session);
    *count = found;
    return sl_journal_sound(j, err);
}

int64_t sl_seen_since(const struct sl_table *since, size_t session)
{
    int64_t when = 0;

    sl_table_get(since, session, &when);
    return when;
}

/* When who wrote that list had seen what stands in it, as far as anybody else can tell: a maker's
 * own word counts from when others saw the maker's session. */
static int64_t time_of(const struct sl_journal *j, const struct heads_list *l,
                       const struct sl_table *since)
{
    char alias[SL_ALIAS_MAX + 1];
    size_t entry = sl_journal_find(j, l->session, l->number);

    if (!sl_session_at(j, l->session).believed || entry == j->entry_count)
        return INT64_MAX;
    return sl_journal_is_maker(j, sl_session_at(j, l->session).explained.author, alias)
               ? sl_seen_since(since, l->session)
               : sl_entry_at(j, entry).claimed;
}

sl_rc sl_journal_seen_since(const struct sl_journal *j, struct sl_table *ret, struct sl_err *err)
{
    const struct journal_tables *t = j->told;
    bool more = true;

    assert(!t->heads_forgotten);
    *ret = sl_table_new(j->pager, sizeof(int64_t));
    for (size_t i = 0; i < j->session_count; i++)
        SL_TRY(sl_table_add(ret, &(int64_t){ INT64_MAX }, err));
    while (more) {
        more = false;
        for (size_t i = 0; i < t->lists.count; i++) {
            const struct heads_list l = list_at(t, i);
            const int64_t when = time_of(j, &l, ret);
            for (size_t k = 0; when < INT64_MAX && k < l.count; k++) {
                size_t session = sl_journal_session(j, head_in(t, &l, k).session);
                if (session == j->session_count || sl_seen_since(ret, session) <= when)
                    continue;
                sl_table_set(ret, session, &when);
                more = true;
            }
        }
    }
    return sl_journal_sound(j, err);
}

void sl_journal_forget_heads(struct journal_tables *t)
{
    sl_table_clear(&t->lists);
    sl_table_clear(&t->heads);
    sl_table_clear(&t->seen);
    sl_places_clear(&t->head_places);
    t->heads_forgotten = true;
}
