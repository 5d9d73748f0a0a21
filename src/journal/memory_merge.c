/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Of many sheets one. Large ones stay, so that each entry is written anew only a few times. What
 * the journal left out of a flood goes; what no keeper lists at this moment stays.
 */
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>

#include "base/say.h"
#include "journal/memory_inside.h"

#define FEW (SL_MEMORY_SHEETS / 2u) /* large ones that may stay */

struct copied { /* a session or a list of heads of the sheet that is read */
    struct sl_row_place at;
    size_t session;  /* index in the journal */
    uint32_t number; /* of its row in the new sheet, and 1; 0: none yet */
};

struct copies {
    struct copied *at;
    size_t count, room;
};

struct merging {
    struct sl_memory *m; /* as it is now, under the folder's lock */
    const struct sl_journal *j;
    bool *there; /* by entry of the journal */
    struct sl_sheet *from;
    struct copies sessions, heads;
};

static sl_rc note(struct copies *c, const struct copied *new, struct sl_err *err)
{
    void *at = c->at;

    SL_TRY(sl_grow(&at, c->count, &c->room, sizeof *c->at, err));
    c->at = at;
    c->at[c->count++] = *new;
    return SL_OK;
}

static void forget_numbers(struct copies *c)
{
    for (size_t i = 0; i < c->count; i++)
        c->at[i].number = 0;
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

static sl_rc copy_once(struct merging *g, struct copied *c, struct sl_err *err)
{
    struct sl_row row;

    if (c->number > 0)
        return SL_OK;
    SL_TRY(sl_sheet_again(g->from, &c->at, &row, err));
    SL_TRY(sl_sheet_add(g->m->out, &row, (struct sl_view){ 0 }, &c->number, err));
    c->number++;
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
    *ret = same ? g->there[at] : g->j->sessions[session].left_out;
    g->there[at] |= same;
    return SL_OK;
}

static sl_rc copy_entry(struct merging *g, struct sl_row *row, struct sl_err *err)
{
    struct sl_view body = { 0 };
    bool over = false;

    if (row->session >= g->sessions.count || row->heads > g->heads.count)
        return sl_fail(err, SL_E_BROKEN, _("it has an entry of a session that it does not have"));
    struct copied *session = &g->sessions.at[row->session];
    SL_TRY(is_over(g, row, session->session, &over, err));
    if (over)
        return SL_OK;
    SL_TRY(make_ready(g, err));
    SL_TRY(copy_once(g, session, err));
    row->session = session->number - 1;
    if (row->heads > 0) {
        struct copied *heads = &g->heads.at[row->heads - 1];
        SL_TRY(copy_once(g, heads, err));
        row->heads = heads->number;
    }
    if (row->body.bytes > 0)
        SL_TRY(sl_sheet_body(g->from, &row->body, &body, err));
    return sl_sheet_add(g->m->out, row, body, NULL, err);
}

static sl_rc copy_sheet(struct merging *g, struct sl_sheet *from, struct sl_err *err)
{
    struct sl_row row = { .kind = SL_ROW_SESSION };

    g->from = from;
    g->sessions.count = g->heads.count = 0;
    while (row.kind != SL_ROW_END) {
        struct copied new = { 0 };
        SL_TRY(sl_sheet_next(from, &row, &new.at, err));
        new.session = row.kind == SL_ROW_SESSION ? sl_journal_session(g->j, row.key) : 0;
        if (row.kind == SL_ROW_ENTRY)
            SL_TRY(copy_entry(g, &row, err));
        else if (row.kind != SL_ROW_END)
            SL_TRY(note(row.kind == SL_ROW_SESSION ? &g->sessions : &g->heads, &new, err));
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
    struct merging g = { .m = now, .j = j, .there = calloc(j->entry_count + 1, sizeof *g.there) };

    if (now != NULL) {
        *now = (struct sl_memory){
            .os = os, .vault = m->vault, .voice = m->voice, .locker = SL_SHEET_OF_HOME
        };
        now->file = (struct sl_fd){ os, -1 };
        now->dir =
            (struct sl_fd){ os, os->open(os->self, m->dir.fd, ".", O_RDONLY | O_DIRECTORY, 0, 0) };
    }
    if (now != NULL && g.there != NULL && now->dir.fd >= 0 &&
        os->lock(os->self, now->dir.fd) == 0 && sl_memory_look(now, NULL) == SL_OK)
        merge(&g);
    free(g.there);
    free(g.sessions.at);
    free(g.heads.at);
}
