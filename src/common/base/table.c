/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Paged tables of fixed-size rows. Sorting first builds runs that fit in memory, then merges many
 * runs at a time into a new table, so each page is read and written sequentially and only a few
 * times.
 */
#include "base/table.h"

#include <assert.h>
#include <stdalign.h>
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "base/own.h"

#define RUN_BYTES (128u << 10) /* qsort() takes as much again */
#define WAYS      31u          /* runs that become one; each has its share of that memory */

struct any_row {
    alignas(max_align_t) uint8_t bytes[SL_TABLE_ROW_MAX];
};

struct sl_table sl_table_new(struct sl_pager *pager, size_t row_bytes)
{
    assert(row_bytes > 0 && row_bytes <= SL_TABLE_ROW_MAX);
    return (struct sl_table){ .bytes.pager = pager, .row_bytes = row_bytes };
}

void sl_table_clear(struct sl_table *t)
{
    sl_paged_clear(&t->bytes);
    t->count = 0;
}

sl_rc sl_table_add_rows(struct sl_table *t, const void *rows, size_t count, struct sl_err *err)
{
    SL_TRY(sl_paged_put(&t->bytes, rows, count * t->row_bytes, err));
    t->count += count;
    return SL_OK;
}

sl_rc sl_table_add(struct sl_table *t, const void *row, struct sl_err *err)
{
    return sl_table_add_rows(t, row, 1, err);
}

sl_rc sl_table_grow(struct sl_table *t, size_t count, struct sl_err *err)
{
    if (count <= t->count)
        return SL_OK;
    SL_TRY(sl_paged_grow(&t->bytes, (count - t->count) * t->row_bytes, err));
    t->count = count;
    return SL_OK;
}

void sl_table_cut(struct sl_table *t, size_t count)
{
    if (count >= t->count)
        return;
    sl_paged_cut(&t->bytes, count * t->row_bytes);
    t->count = count;
}

/* ---- of numbers ---- */

struct sl_table sl_table_of_numbers(struct sl_pager *pager)
{
    return sl_table_new(pager, sizeof(uint32_t));
}

sl_rc sl_table_add_number(struct sl_table *t, size_t number, struct sl_err *err)
{
    const uint32_t row = (uint32_t)number;

    assert(t->row_bytes == sizeof row && row == number);
    return sl_table_add(t, &row, err);
}

uint32_t sl_table_number(const struct sl_table *t, size_t row)
{
    uint32_t number = 0;

    assert(t->row_bytes == sizeof number);
    sl_table_get(t, row, &number);
    return number;
}

void sl_table_set_number(struct sl_table *t, size_t row, size_t number)
{
    const uint32_t to = (uint32_t)number;

    assert(t->row_bytes == sizeof to && to == number);
    sl_table_set(t, row, &to);
}

/* ---- sorting ---- */

struct run {
    size_t next, end;  /* its rows that were not read yet */
    uint8_t *room;     /* for some of them */
    size_t at, filled; /* bytes there */
};

struct sorting {
    struct sl_table *t;
    sl_row_order *order;
    void *who;
    uint8_t *memory;
    size_t some; /* rows that each run has room for, and what comes of them */
    struct run heap[WAYS];
    size_t count;
};

static size_t least(size_t a, size_t b)
{
    return a < b ? a : b;
}

static void sort_runs(const struct sorting *s, size_t rows)
{
    const size_t bytes = s->t->row_bytes;

    for (size_t from = 0; from < s->t->count; from += rows) {
        const size_t count = least(rows, s->t->count - from);
        sl_paged_read(&s->t->bytes, from * bytes, s->memory, count * bytes);
        qsort_r(s->memory, count, bytes, s->order, s->who);
        sl_paged_write(&s->t->bytes, from * bytes, s->memory, count * bytes);
    }
}

/* False: it is at its end. */
static bool read_on(const struct sorting *s, struct run *r)
{
    const size_t count = least(s->some, r->end - r->next);

    r->at = 0;
    r->filled = count * s->t->row_bytes;
    sl_paged_read(&s->t->bytes, r->next * s->t->row_bytes, r->room, r->filled);
    r->next += count;
    return count > 0;
}

static bool is_before(const struct sorting *s, const struct run *a, const struct run *b)
{
    const int order = s->order(a->room + a->at, b->room + b->at, s->who);

    return order != 0 ? order < 0 : a->end < b->end;
}

static void sink(struct sorting *s, size_t at)
{
    const struct run r = s->heap[at];

    for (size_t below = 2 * at + 1; below < s->count; at = below, below = 2 * at + 1) {
        below += below + 1 < s->count && is_before(s, &s->heap[below + 1], &s->heap[below]);
        if (!is_before(s, &s->heap[below], &r))
            break;
        s->heap[at] = s->heap[below];
    }
    s->heap[at] = r;
}

/* The runs of so many rows each from row `from` on, WAYS of them at most. */
static sl_rc merge(struct sorting *s, size_t from, size_t rows, struct sl_table *to,
                   struct sl_err *err)
{
    const size_t bytes = s->t->row_bytes;
    uint8_t *const out = s->memory + WAYS * s->some * bytes;
    size_t waiting = 0;

    for (s->count = 0; s->count < WAYS && from < s->t->count; s->count++, from += rows) {
        s->heap[s->count] = (struct run){ .next = from,
                                          .end = least(from + rows, s->t->count),
                                          .room = s->memory + s->count * s->some * bytes };
        (void)read_on(s, &s->heap[s->count]);
    }
    for (size_t i = s->count / 2; i > 0; i--)
        sink(s, i - 1);
    while (s->count > 0) {
        struct run *first = &s->heap[0];
        memcpy(out + waiting++ * bytes, first->room + first->at, bytes);
        first->at += bytes;
        if (first->at == first->filled && !read_on(s, first))
            *first = s->heap[--s->count];
        sink(s, 0);
        if (waiting < s->some && s->count > 0)
            continue;
        SL_TRY(sl_table_add_rows(to, out, waiting, err));
        waiting = 0;
    }
    return SL_OK;
}

static sl_rc merge_runs(struct sorting *s, size_t rows, struct sl_err *err)
{
    for (; rows < s->t->count; rows *= WAYS) {
        SL_AUTO_CLEAR(table) merged = sl_table_new(s->t->bytes.pager, s->t->row_bytes);
        for (size_t from = 0; from < s->t->count; from += rows * WAYS)
            SL_TRY(merge(s, from, rows, &merged, err));
        const struct sl_table runs = *s->t;
        *s->t = merged;
        merged = runs;
    }
    return SL_OK;
}

sl_rc sl_table_sort(struct sl_table *t, sl_row_order *order, void *who, struct sl_err *err)
{
    if (t->count < 2)
        return SL_OK;
    const size_t rows = least(t->count, RUN_BYTES / t->row_bytes);
    struct sorting s = { .t = t,
                         .order = order,
                         .who = who,
                         .memory = malloc(rows * t->row_bytes),
                         .some = rows / (WAYS + 1) };

    SL_TRY(sl_have(s.memory, err));
    sort_runs(&s, rows);
    sl_rc rc = merge_runs(&s, rows, err);
    explicit_bzero(s.memory, rows * t->row_bytes);
    free(s.memory);
    return rc != SL_OK ? rc : sl_pager_sound(t->bytes.pager, err);
}

/* ---- sorted ---- */

size_t sl_table_seek(const struct sl_table *t, const void *key, sl_row_order *order, void *who)
{
    size_t from = 0, to = t->count;
    struct any_row row;

    while (from < to) {
        const size_t middle = from + (to - from) / 2;
        sl_table_get(t, middle, &row);
        if (order(&row, key, who) < 0)
            from = middle + 1;
        else
            to = middle;
    }
    return from;
}

void sl_table_each_once(struct sl_table *t, sl_row_order *order, void *who)
{
    struct any_row rows[2]; /* the one that was kept last and the next, in turns */
    size_t kept = 0;

    for (size_t i = 0; i < t->count; i++) {
        struct any_row *next = &rows[kept % 2];
        sl_table_get(t, i, next);
        if (kept > 0 && order(&rows[(kept - 1) % 2], next, who) == 0)
            continue;
        if (kept++ < i)
            sl_table_set(t, kept - 1, next);
    }
    sl_table_cut(t, kept);
}

static int by_number(const void *a, const void *b, void *nobody)
{
    const uint32_t *x = a, *y = b;

    (void)nobody;
    return (*x > *y) - (*x < *y);
}

sl_rc sl_table_settle_numbers(struct sl_table *t, struct sl_err *err)
{
    SL_TRY(sl_table_sort(t, by_number, NULL, err));
    sl_table_each_once(t, by_number, NULL);
    return SL_OK;
}
