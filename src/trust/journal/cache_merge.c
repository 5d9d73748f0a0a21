/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Merges journal cache files into one. Large files are left alone, so each entry is rewritten only
 * a few times. Entries dropped by the flood limit are removed; entries that no keeper currently
 * lists are kept.
 */
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "journal/cache_internal.h"

#define FEW (SL_MEMORY_SHEETS / 2u) /* large ones that may stay */

struct copied { /* a session or a list of heads of the sheet that is read */
    struct sl_row_place at;
    size_t session;  /* index in the journal */
    uint32_t number; /* of its row in the new sheet, and 1; 0: none yet */
};

struct merging {
    struct sl_memory *m; /* as it is now, under the folder's lock */
    const struct sl_journal *j;
    struct sl_table there; /* a byte for each entry of the journal */
    struct sl_sheet *from;
    struct sl_table sessions, heads; /* copied */
};

static struct copied copied_at(const struct sl_table *t, size_t row)
{
    struct copied c;

    sl_table_get(t, row, &c);
    return c;
}

static void forget_numbers(struct sl_table *t)
{
    for (size_t i = 0; i < t->count; i++) {
        struct copied c = copied_at(t, i);
        c.number = 0;
        sl_table_set(t, i, &c);
    }
}

static sl_rc make_ready(struct merging *g, struct sl_err *err)
{
    bool new = false;

    SL_TRY(sl_memory_make_ready(g->m, &new, err));
    if (new) {
        forget_numbers(&g->sessions);
        forget_numbers(&g->heads);
    }
    return SL_OK;
}

/* *ret: the number of its row in the new sheet, and 1. */
static sl_rc copy_once(struct merging *g, struct sl_table *t, size_t which, uint32_t *ret,
                       struct sl_err *err)
{
    struct copied c = copied_at(t, which);
    struct sl_row row;

    SL_TRY(sl_journal_sound(g->j, err));
    if (c.number == 0) {
        SL_TRY(sl_sheet_again(g->from, &c.at, &row, err));
        SL_TRY(sl_sheet_add(g->m->out, &row, (struct sl_view){ 0 }, &c.number, err));
        c.number++;
        sl_table_set(t, which, &c);
    }
    *ret = c.number;
    return SL_OK;
}

/* Of a flood, or copied already: two runs at once learn the same. */
static sl_rc is_over(struct merging *g, const struct sl_row *row, size_t session, bool *ret,
                     struct sl_err *err)
{
    bool same = false;

    if (session == g->j->session_count)
        return SL_OK;
    size_t at = sl_journal_find(g->j, session, row->record.number);
    SL_TRY(sl_journal_has_hash(g->j, at, row->key, &same, err));
    if (same) {
        sl_table_get(&g->there, at, ret);
        sl_table_set(&g->there, at, &same);
    } else {
        *ret = sl_session_at(g->j, session).left_out;
    }
    return SL_OK;
}

static sl_rc copy_entry(struct merging *g, struct sl_row *row, struct sl_err *err)
{
    struct sl_view body = { 0 };
    bool over = false;

    if (row->session >= g->sessions.count || row->heads > g->heads.count)
        return sl_fail(err, SL_E_BROKEN,
                       _("the journal's cache file is damaged: an entry in it refers to data that "
                         "is missing from the file"));
    SL_TRY(is_over(g, row, copied_at(&g->sessions, row->session).session, &over, err));
    if (over)
        return SL_OK;
    SL_TRY(make_ready(g, err));
    SL_TRY(copy_once(g, &g->sessions, row->session, &row->session, err));
    row->session--;
    if (row->heads > 0)
        SL_TRY(copy_once(g, &g->heads, row->heads - 1, &row->heads, err));
    if (row->body.bytes > 0)
        SL_TRY(sl_sheet_body(g->from, &row->body, &body, err));
    return sl_sheet_add(g->m->out, row, body, NULL, err);
}

static size_t session_of(const struct sl_journal *j, const struct sl_row *row)
{
    uint8_t block[SL_SHA256_BYTES];

    sl_sha256_of(row->bytes, block);
    return sl_journal_claim(j, row->key, block);
}

static sl_rc copy_sheet(struct merging *g, struct sl_sheet *from, struct sl_err *err)
{
    struct sl_row row = { .kind = SL_ROW_SESSION };

    g->from = from;
    sl_table_clear(&g->sessions);
    sl_table_clear(&g->heads);
    while (row.kind != SL_ROW_END) {
        struct copied new = { 0 };
        SL_TRY(sl_sheet_next(from, &row, &new.at, err));
        new.session = row.kind == SL_ROW_SESSION ? session_of(g->j, &row) : 0;
        if (row.kind == SL_ROW_ENTRY)
            SL_TRY(copy_entry(g, &row, err));
        else if (row.kind != SL_ROW_END)
            SL_TRY(sl_table_add(row.kind == SL_ROW_SESSION ? &g->sessions : &g->heads, &new, err));
    }
    return SL_OK;
}

static int by_bytes(const void *a, const void *b)
{
    const struct held *x = a, *y = b;

    return x->bytes < y->bytes ? -1 : x->bytes > y->bytes ? 1 : 0;
}

/* How many of them, the smallest first: up to one that is larger than all before it together, if
 * few are left by then. */
static size_t choose(const struct sl_memory *m)
{
    uint64_t sum = 0;
    size_t count = 0;

    while (count < m->held_count &&
           (m->held[count].bytes <= sum || m->held_count - count > FEW || count < 2))
        sum += m->held[count++].bytes;
    return count;
}

static void merge(struct merging *g)
{
    struct sl_memory *m = g->m;
    struct sl_err why = { 0 };

    if (m->held_count > 0)
        qsort(m->held, m->held_count, sizeof *m->held, by_bytes);
    size_t count = choose(m);
    for (uint32_t i = 0; i < count; i++) {
        if (m->held[i].sheet == NULL || copy_sheet(g, m->held[i].sheet, &why) == SL_OK)
            continue;
        if (why.rc == SL_E_BROKEN)
            sl_memory_give_up(m, i, &why);
        return;
    }
    if (m->out != NULL && sl_memory_end_sheet(m, NULL) != SL_OK)
        return;
    for (size_t i = 0; i < count; i++)
        (void)m->os->unlinkat(m->os->self, m->dir.fd, m->held[i].name, 0);
}

void sl_memory_merge(const struct sl_memory *m, const struct sl_journal *j)
{
    const struct sl_os *os = m->os;
    SL_AUTO_FREE(memory) *now = calloc(1, sizeof *now);
    struct merging g = { .m = now,
                         .j = j,
                         .there = sl_table_new(j->pager, sizeof(bool)),
                         .sessions = sl_table_new(j->pager, sizeof(struct copied)),
                         .heads = sl_table_new(j->pager, sizeof(struct copied)) };

    if (now != NULL) {
        *now = (struct sl_memory){
            .os = os, .vault = m->vault, .voice = m->voice, .locker = SL_SHEET_OF_HOME
        };
        now->file = (struct sl_fd){ os, -1 };
        now->dir =
            (struct sl_fd){ os, os->open(os->self, m->dir.fd, ".", O_RDONLY | O_DIRECTORY, 0, 0) };
    }
    if (now != NULL && sl_table_grow(&g.there, j->entry_count, NULL) == SL_OK && now->dir.fd >= 0 &&
        os->lock(os->self, now->dir.fd) == 0 && sl_memory_look(now, NULL) == SL_OK)
        merge(&g);
    sl_table_clear(&g.there);
    sl_table_clear(&g.sessions);
    sl_table_clear(&g.heads);
}
