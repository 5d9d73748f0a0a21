/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Rows of one length, as many as there may be: an array that lies in paged.h, whose rule holds here
 * too. A row is read as a copy, and written back where it was changed. Ask the pager whether it is
 * sound before anything is told that came of reading.
 */
#pragma once

#include "base/paged.h"

#define SL_TABLE_ROW_MAX 512u /* bytes */

struct sl_table { /* zero: one that stays empty. It may be moved */
    struct sl_paged bytes;
    size_t row_bytes, count;
};

struct sl_table sl_table_new(struct sl_pager *pager, size_t row_bytes);
void sl_table_clear(struct sl_table *t); /* it is a new one then */

/* One row more; so many more; rows of zeroes until it has `count`. They fail where the pager is not
 * sound. */
sl_rc sl_table_add(struct sl_table *t, const void *row, struct sl_err *err);
sl_rc sl_table_add_rows(struct sl_table *t, const void *rows, size_t count, struct sl_err *err);
sl_rc sl_table_grow(struct sl_table *t, size_t count, struct sl_err *err);
void sl_table_cut(struct sl_table *t, size_t count); /* to so many, no more than it has */

static inline void sl_table_get(const struct sl_table *t, size_t row, void *ret)
{
    sl_paged_read(&t->bytes, row * t->row_bytes, ret, t->row_bytes);
}

static inline void sl_table_get_rows(const struct sl_table *t, size_t first, size_t count,
                                     void *ret)
{
    sl_paged_read(&t->bytes, first * t->row_bytes, ret, count * t->row_bytes);
}

static inline void sl_table_set(struct sl_table *t, size_t row, const void *to)
{
    sl_paged_write(&t->bytes, row * t->row_bytes, to, t->row_bytes);
}

/* ---- of numbers ---- */

struct sl_table sl_table_of_numbers(struct sl_pager *pager);
sl_rc sl_table_add_number(struct sl_table *t, size_t number, struct sl_err *err); /* of 32 bits */
uint32_t sl_table_number(const struct sl_table *t, size_t row);
void sl_table_set_number(struct sl_table *t, size_t row, size_t number);

/* ---- in order ---- */

typedef int sl_row_order(const void *a, const void *b, void *who); /* as for qsort_r() */

/* Takes 256 KiB of memory at most, beside the pager's. SL_E_SYSTEM: no memory, or it is not sound;
 * the rows are in no order then. */
sl_rc sl_table_sort(struct sl_table *t, sl_row_order *order, void *who, struct sl_err *err);
/* Of sorted rows: the first for which order(row, key) is not below 0; `count` where none is. */
size_t sl_table_seek(const struct sl_table *t, const void *key, sl_row_order *order, void *who);
/* Of rows that follow each other and are alike only the first stays. */
void sl_table_each_once(struct sl_table *t, sl_row_order *order, void *who);
/* Of numbers: sorted, and each once. */
sl_rc sl_table_settle_numbers(struct sl_table *t, struct sl_err *err);
