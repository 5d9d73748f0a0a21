/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * An array of any number of fixed-size rows, stored with paged.h. A row is read as a copy and must
 * be written back after a change. As with paged.h, call sl_pager_status() before acting on anything
 * read.
 */
#pragma once

#include "base/paged.h"

#define SL_TABLE_ROW_MAX 512u /* bytes */

struct sl_table { /* all zeros is a table that stays empty; may be moved */
    struct sl_paged bytes;
    size_t row_bytes, count;
};

struct sl_table sl_table_new(struct sl_pager *pager, size_t row_bytes);
void sl_table_clear(struct sl_table *t); /* leaves it empty and reusable */

/* Append one row, append `count` rows, or append zeroed rows until there are `count`. They fail if
 * the pager has failed. */
sl_rc sl_table_add(struct sl_table *t, const void *row, struct sl_err *err);
sl_rc sl_table_add_rows(struct sl_table *t, const void *rows, size_t count, struct sl_err *err);
sl_rc sl_table_grow_to_row_count(struct sl_table *t, size_t count, struct sl_err *err);
void sl_table_truncate(struct sl_table *t, size_t count); /* truncates to at most `count` rows */

static inline void sl_table_get(const struct sl_table *t, size_t row, void *ret)
{
    sl_paged_read(&t->bytes, row * t->row_bytes, ret, t->row_bytes);
}

static inline void sl_table_get_rows(const struct sl_table *t, size_t first, size_t count,
                                     void *ret)
{
    sl_paged_read(&t->bytes, first * t->row_bytes, ret, count * t->row_bytes);
}

static inline void sl_table_set(struct sl_table *t, size_t row, const void *value)
{
    sl_paged_write(&t->bytes, row * t->row_bytes, value, t->row_bytes);
}

/* ---- tables of numbers ---- */

struct sl_table sl_table_new_numbers(struct sl_pager *pager);
/* `number` must fit in 32 bits. */
sl_rc sl_table_add_number(struct sl_table *t, size_t number, struct sl_err *err);
uint32_t sl_table_get_number(const struct sl_table *t, size_t row);
void sl_table_set_number(struct sl_table *t, size_t row, size_t number);

/* ---- sorting and searching ---- */

typedef int sl_table_compare_fn(const void *a, const void *b, void *ctx); /* as for qsort_r() */

/* Sorts the rows, using at most 256 KiB of memory besides the pager's. Returns SL_E_SYSTEM if out
 * of memory or if the pager has failed; the order of the rows is then undefined. */
sl_rc sl_table_sort(struct sl_table *t, sl_table_compare_fn *compare, void *ctx,
                    struct sl_err *err);
/* Searches a sorted table. Returns the first row for which compare(row, key) >= 0, or `count` if
 * there is none. */
size_t sl_table_lower_bound(const struct sl_table *t, const void *key, sl_table_compare_fn *compare,
                            void *ctx);
/* Removes consecutive duplicate rows, keeping the first of each. */
void sl_table_remove_duplicates(struct sl_table *t, sl_table_compare_fn *compare, void *ctx);
/* Sorts a table of numbers and removes duplicates. */
sl_rc sl_table_sort_unique_numbers(struct sl_table *t, struct sl_err *err);
