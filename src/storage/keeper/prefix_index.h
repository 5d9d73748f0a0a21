/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Sorts a keeper's object names and finds one among millions. Names are keyed hashes, so their
 * leading bits select a bucket of a few rows. If a keeper invents names that share one prefix, the
 * cost is at most that of an ordinary sort and binary search.
 */
#pragma once

#include "format/object_name.h"

struct sl_prefix_index {
    /* first row of each bucket, then the row count; NULL: a single bucket */
    uint32_t *bucket_start;
    unsigned bits;
};

/* Sorts `count` rows of `row_size` bytes (a multiple of 4), each beginning with a name. If memory
 * is short it still works, more slowly. *index must be zero or previously used; the caller clears
 * it. */
void sl_prefix_index_sort(struct sl_prefix_index *index, void *rows, size_t count, size_t row_size);
/* Builds the index for rows that are already sorted. */
void sl_prefix_index_build(struct sl_prefix_index *index, const void *rows, size_t count,
                           size_t row_size);
/* Returns the sorted row with this name, or NULL. */
void *sl_prefix_index_find(const struct sl_prefix_index *index, void *rows, size_t count,
                           size_t row_size, const uint8_t name[SL_NAME_BYTES]);
/* Prefetches the row for a name that will be looked up soon. Loading it from memory takes about as
 * long as computing the next name. */
void sl_prefix_index_prefetch(const struct sl_prefix_index *index, const void *rows,
                              size_t row_size, const uint8_t name[SL_NAME_BYTES]);
void sl_prefix_index_clear(struct sl_prefix_index *index);
