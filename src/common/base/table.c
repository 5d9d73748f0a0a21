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

#define RUN_BYTES    (128u << 10) /* memory for sorting; qsort() allocates the same amount again */
#define MERGE_FAN_IN 31u /* runs that are merged at a time; their buffers share RUN_BYTES */

struct row_buffer {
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
    SL_TRY(sl_paged_append(&t->bytes, rows, count * t->row_bytes, err));
    t->count += count;
    return SL_OK;
}

sl_rc sl_table_add(struct sl_table *t, const void *row, struct sl_err *err)
{
    return sl_table_add_rows(t, row, 1, err);
}

sl_rc sl_table_grow_to_row_count(struct sl_table *t, size_t count, struct sl_err *err)
{
    if (count <= t->count)
        return SL_OK;
    SL_TRY(sl_paged_append_zeros(&t->bytes, (count - t->count) * t->row_bytes, err));
    t->count = count;
    return SL_OK;
}

void sl_table_truncate(struct sl_table *t, size_t count)
{
    if (count >= t->count)
        return;
    sl_paged_truncate(&t->bytes, count * t->row_bytes);
    t->count = count;
}

/* ---- tables of numbers ---- */

struct sl_table sl_table_new_numbers(struct sl_pager *pager)
{
    return sl_table_new(pager, sizeof(uint32_t));
}

sl_rc sl_table_add_number(struct sl_table *t, size_t number, struct sl_err *err)
{
    const uint32_t row = (uint32_t)number;

    assert(t->row_bytes == sizeof row && row == number);
    return sl_table_add(t, &row, err);
}

uint32_t sl_table_get_number(const struct sl_table *t, size_t row)
{
    uint32_t number = 0;

    assert(t->row_bytes == sizeof number);
    sl_table_get(t, row, &number);
    return number;
}

void sl_table_set_number(struct sl_table *t, size_t row, size_t number)
{
    const uint32_t value = (uint32_t)number;

    assert(t->row_bytes == sizeof value && value == number);
    sl_table_set(t, row, &value);
}

/* ---- merge-sorting the rows of a paged table ---- */

struct sorted_run {
    size_t next, end;  /* the range of rows that are not read yet */
    uint8_t *buffer;   /* holds the next few rows */
    size_t at, filled; /* the read position and the length of `buffer`, in bytes */
};

struct sorter {
    struct sl_table *table;
    sl_table_compare_fn *compare;
    void *ctx;
    uint8_t *memory;
    size_t buffer_rows; /* capacity of each run's buffer, and of the output buffer */
    struct sorted_run heap[MERGE_FAN_IN];
    size_t count;
};

static size_t min_size(size_t a, size_t b)
{
    return a < b ? a : b;
}

static void sort_initial_runs(const struct sorter *s, size_t run_rows)
{
    const size_t bytes = s->table->row_bytes;

    for (size_t from = 0; from < s->table->count; from += run_rows) {
        const size_t count = min_size(run_rows, s->table->count - from);
        sl_paged_read(&s->table->bytes, from * bytes, s->memory, count * bytes);
        qsort_r(s->memory, count, bytes, s->compare, s->ctx);
        sl_paged_write(&s->table->bytes, from * bytes, s->memory, count * bytes);
    }
}

/* Returns false at the end of the run. */
static bool refill_run_buffer(const struct sorter *s, struct sorted_run *r)
{
    const size_t count = min_size(s->buffer_rows, r->end - r->next);

    r->at = 0;
    r->filled = count * s->table->row_bytes;
    sl_paged_read(&s->table->bytes, r->next * s->table->row_bytes, r->buffer, r->filled);
    r->next += count;
    return count > 0;
}

static bool has_smaller_next_row(const struct sorter *s, const struct sorted_run *a,
                                 const struct sorted_run *b)
{
    const int cmp = s->compare(a->buffer + a->at, b->buffer + b->at, s->ctx);

    return cmp != 0 ? cmp < 0 : a->end < b->end;
}

static void heap_sift_down(struct sorter *s, size_t at)
{
    const struct sorted_run r = s->heap[at];

    for (size_t child = 2 * at + 1; child < s->count; at = child, child = 2 * at + 1) {
        child +=
            child + 1 < s->count && has_smaller_next_row(s, &s->heap[child + 1], &s->heap[child]);
        if (!has_smaller_next_row(s, &s->heap[child], &r))
            break;
        s->heap[at] = s->heap[child];
    }
    s->heap[at] = r;
}

/* Merges up to MERGE_FAN_IN sorted runs of `run_rows` rows each, starting at row `from`, and
 * appends the result to `to`. */
static sl_rc merge_run_group(struct sorter *s, size_t from, size_t run_rows, struct sl_table *to,
                             struct sl_err *err)
{
    const size_t bytes = s->table->row_bytes;
    uint8_t *const out = s->memory + MERGE_FAN_IN * s->buffer_rows * bytes;
    size_t buffered = 0;

    for (s->count = 0; s->count < MERGE_FAN_IN && from < s->table->count;
         s->count++, from += run_rows) {
        s->heap[s->count] =
            (struct sorted_run){ .next = from,
                                 .end = min_size(from + run_rows, s->table->count),
                                 .buffer = s->memory + s->count * s->buffer_rows * bytes };
        (void)refill_run_buffer(s, &s->heap[s->count]);
    }
    for (size_t i = s->count / 2; i > 0; i--)
        heap_sift_down(s, i - 1);
    while (s->count > 0) {
        struct sorted_run *first = &s->heap[0];
        memcpy(out + buffered++ * bytes, first->buffer + first->at, bytes);
        first->at += bytes;
        if (first->at == first->filled && !refill_run_buffer(s, first))
            *first = s->heap[--s->count];
        heap_sift_down(s, 0);
        if (buffered < s->buffer_rows && s->count > 0)
            continue;
        SL_TRY(sl_table_add_rows(to, out, buffered, err));
        buffered = 0;
    }
    return SL_OK;
}

static sl_rc merge_all_runs(struct sorter *s, size_t run_rows, struct sl_err *err)
{
    for (; run_rows < s->table->count; run_rows *= MERGE_FAN_IN) {
        SL_AUTO_CLEAR(table) merged = sl_table_new(s->table->bytes.pager, s->table->row_bytes);
        for (size_t from = 0; from < s->table->count; from += run_rows * MERGE_FAN_IN)
            SL_TRY(merge_run_group(s, from, run_rows, &merged, err));
        const struct sl_table runs = *s->table;
        *s->table = merged;
        merged = runs;
    }
    return SL_OK;
}

sl_rc sl_table_sort(struct sl_table *t, sl_table_compare_fn *compare, void *ctx, struct sl_err *err)
{
    if (t->count < 2)
        return SL_OK;
    const size_t rows = min_size(t->count, RUN_BYTES / t->row_bytes);
    struct sorter s = { .table = t,
                        .compare = compare,
                        .ctx = ctx,
                        .memory = malloc(rows * t->row_bytes),
                        .buffer_rows = rows / (MERGE_FAN_IN + 1) };

    SL_TRY(sl_check_alloc(s.memory, err));
    sort_initial_runs(&s, rows);
    sl_rc rc = merge_all_runs(&s, rows, err);
    explicit_bzero(s.memory, rows * t->row_bytes);
    free(s.memory);
    return rc != SL_OK ? rc : sl_pager_status(t->bytes.pager, err);
}

/* ---- operations on sorted tables ---- */

size_t sl_table_lower_bound(const struct sl_table *t, const void *key, sl_table_compare_fn *compare,
                            void *ctx)
{
    size_t from = 0, to = t->count;
    struct row_buffer row;

    while (from < to) {
        const size_t middle = from + (to - from) / 2;
        sl_table_get(t, middle, &row);
        if (compare(&row, key, ctx) < 0)
            from = middle + 1;
        else
            to = middle;
    }
    return from;
}

void sl_table_remove_duplicates(struct sl_table *t, sl_table_compare_fn *compare, void *ctx)
{
    /* The two buffers alternate between the last row that was kept and the next row. */
    struct row_buffer rows[2];
    size_t kept = 0;

    for (size_t i = 0; i < t->count; i++) {
        struct row_buffer *next = &rows[kept % 2];
        sl_table_get(t, i, next);
        if (kept > 0 && compare(&rows[(kept - 1) % 2], next, ctx) == 0)
            continue;
        if (kept++ < i)
            sl_table_set(t, kept - 1, next);
    }
    sl_table_truncate(t, kept);
}

static int compare_numbers(const void *a, const void *b, void *ctx)
{
    const uint32_t *x = a, *y = b;

    (void)ctx;
    return (*x > *y) - (*x < *y);
}

sl_rc sl_table_sort_unique_numbers(struct sl_table *t, struct sl_err *err)
{
    SL_TRY(sl_table_sort(t, compare_numbers, NULL, err));
    sl_table_remove_duplicates(t, compare_numbers, NULL);
    return SL_OK;
}
