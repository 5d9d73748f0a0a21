/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Where what entries say is kept. See entry.h.
 */
#include "journal/entry.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>

#include "base/say.h"
#include "journal/inside.h"

static const struct sl_entry_says NOTHING;

bool sl_entry_has_row(const struct sl_journal_entry *e)
{
    return e->kind == SL_ENTRY_PART || e->kind == SL_ENTRY_VERDICT || e->kind == SL_ENTRY_OPENED ||
           e->kind == SL_ENTRY_CLOSED;
}

/* ---- asked for ---- */

sl_rc sl_journal_part_says(const struct sl_journal *j, const struct sl_journal_entry *e,
                           struct sl_part_says *ret, struct sl_err *err)
{
    static_assert(sizeof *ret == sizeof(union entry_row), "a part has the longest row");
    assert(e->kind == SL_ENTRY_PART);
    return sl_rows_get(j->told->rows, e->row, ret, err);
}

sl_rc sl_journal_link(const struct sl_journal *j, const struct sl_journal_entry *e,
                      struct entry_link *ret, struct sl_err *err)
{
    union entry_row row;

    if (!sl_entry_has_row(e)) {
        memcpy(ret->hash, e->says->hash, sizeof ret->hash);
        memcpy(ret->previous, e->says->previous, sizeof ret->previous);
        ret->remembered = e->says->remembered;
        return SL_OK;
    }
    SL_TRY(sl_rows_get(j->told->rows, e->row, &row, err));
    *ret = row.link;
    return SL_OK;
}

sl_rc sl_journal_hash(const struct sl_journal *j, const struct sl_journal_entry *e,
                      uint8_t ret[SL_SHA256_BYTES], struct sl_err *err)
{
    struct entry_link link;

    SL_TRY(sl_journal_link(j, e, &link, err));
    memcpy(ret, link.hash, sizeof link.hash);
    return SL_OK;
}

sl_rc sl_journal_has_hash(const struct sl_journal *j, size_t entry,
                          const uint8_t hash[SL_SHA256_BYTES], bool *ret, struct sl_err *err)
{
    uint8_t own[SL_SHA256_BYTES];

    *ret = false;
    if (entry == j->entry_count)
        return SL_OK;
    SL_TRY(sl_journal_hash(j, &j->entries[entry], own, err));
    *ret = memcmp(own, hash, sizeof own) == 0;
    return SL_OK;
}

/* ---- kept ---- */

struct kept_says { /* in a chain of their own, for entries may be put aside */
    struct sl_entry_says says;
    struct kept_says *newer, *older;
};

static sl_rc keep_says(struct told *t, struct sl_journal_entry *e, const struct sl_entry_says *says,
                       struct sl_err *err)
{
    struct kept_says *own = malloc(sizeof *own);

    SL_TRY(sl_have(own, err));
    *own = (struct kept_says){ .says = *says, .older = t->says };
    if (t->says != NULL)
        t->says->newer = own;
    t->says = own;
    e->says = &own->says;
    return SL_OK;
}

sl_rc sl_entry_has_now(struct told *t, struct sl_journal_entry *e,
                       const uint8_t hash[SL_SHA256_BYTES], struct sl_err *err)
{
    struct sl_entry_says says = { 0 };

    assert(e->unread);
    memcpy(says.hash, hash, sizeof says.hash);
    sl_entry_clear(t, e);
    return keep_says(t, e, &says, err);
}

void sl_entry_clear(struct told *t, struct sl_journal_entry *e)
{
    if (sl_entry_has_row(e) || e->says == &NOTHING)
        return;
    struct kept_says *own = (struct kept_says *)(uintptr_t)e->says;
    *(own->newer != NULL ? &own->newer->older : &t->says) = own->older;
    if (own->older != NULL)
        own->older->newer = own->newer;
    free(own);
    e->says = &NOTHING;
}

void sl_journal_free_says(struct told *t)
{
    while (t->says != NULL) {
        struct kept_says *own = t->says;
        t->says = own->older;
        free(own);
    }
}

sl_rc sl_journal_append(struct sl_journal *j, const struct entry_read *read, struct sl_err *err)
{
    struct sl_journal_entry e = read->is;
    struct sl_journal_session *s = &j->sessions[e.session];
    void *at = j->entries;

    SL_TRY(sl_grow(&at, j->entry_count, &j->entry_room, sizeof *j->entries, err));
    j->entries = at;
    if (sl_entry_has_row(&e))
        SL_TRY(sl_rows_add(j->told->rows, &read->row, &e.row, err));
    else if (e.unread)
        e.says = &NOTHING;
    else
        SL_TRY(keep_says(j->told, &e, &read->says, err));
    j->entries[j->entry_count++] = e;
    if (s->entries <= e.number)
        s->entries = e.number + (e.number < UINT64_MAX ? 1 : 0);
    return sl_journal_index(j, err);
}
