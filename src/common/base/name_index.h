/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * A sorted index of names, each with a fixed-size value, such as the paths that a restore must
 * write. Names are added in any order and looked up afterwards. Memory use stays small for any
 * number of names: external_sort.h sorts them and paged.h stores them. As with paged.h, call
 * sl_name_index_check_io_error() before acting on the result of a lookup.
 */
#pragma once

#include "base/external_sort.h"
#include "base/paged.h"

#define SL_NAME_INDEX_NAME_MAX  (5u << 10) /* bytes; a name must not contain NUL */
#define SL_NAME_INDEX_VALUE_MAX 256u

struct sl_name_index { /* may be moved */
    struct sl_external_sort pending;
    struct sl_paged rows, names;
    size_t value_bytes;
    size_t count; /* valid after sl_name_index_build() */
};

struct sl_name_index sl_name_index_new(struct sl_pager *pager, size_t value_bytes);
void sl_name_index_clear(struct sl_name_index *index); /* leaves it empty and reusable */

/* Adds a name. `value` is NULL if values have zero length. Returns SL_E_SYSTEM if out of memory. */
sl_rc sl_name_index_add(struct sl_name_index *index, uint32_t group, struct sl_view name,
                        const void *value, struct sl_err *err);
/* Ends the adding of names, and sorts the rows by group, then by memcmp() with the shorter name
 * first, then by insertion order. Returns SL_E_SYSTEM if out of memory or if spilled data cannot be
 * read back. */
sl_rc sl_name_index_build(struct sl_name_index *index, struct sl_err *err);
/* Checks the index's pager for earlier errors. */
sl_rc sl_name_index_check_io_error(const struct sl_name_index *index, struct sl_err *err);

/* Returns the first row that does not sort before this name, or `count` if there is none. */
size_t sl_name_index_lower_bound(const struct sl_name_index *index, uint32_t group,
                                 struct sl_view name);
/* Returns whether `row` exists and has this name, even if it is marked as deleted. */
bool sl_name_index_row_matches(const struct sl_name_index *index, size_t row, uint32_t group,
                               struct sl_view name);
/* Returns whether any row has this name and is not marked as deleted. */
bool sl_name_index_has(const struct sl_name_index *index, uint32_t group, struct sl_view name);

/* Copies the row's name, NUL-terminated, to `ret`. Returns its length. */
size_t sl_name_index_get_name(const struct sl_name_index *index, size_t row,
                              char ret[SL_NAME_INDEX_NAME_MAX + 1]);
/* Copies the row's value to `ret`. Returns false if the row is marked as deleted. */
bool sl_name_index_get_value(const struct sl_name_index *index, size_t row, void *ret);
void sl_name_index_set_value(struct sl_name_index *index, size_t row, const void *value);
void sl_name_index_mark_deleted(struct sl_name_index *index, size_t row);
