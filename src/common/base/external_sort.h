/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Sorts short byte strings, such as the names in a folder or the hashes of its files. At most a
 * little over SL_EXTERNAL_SORT_BUFFER_BYTES stay in memory; the rest is spilled to a temporary file
 * in sorted runs, which are merged on reading. If there is no such file, or once it is full, items
 * stay in memory. Freed memory is wiped.
 */
#pragma once

#include "base/spill.h"

#define SL_EXTERNAL_SORT_BUFFER_BYTES (512u << 10)
#define SL_EXTERNAL_SORT_ITEM_MAX     (6u << 10) /* enough for a path and some extra data */

/* to start empty, set `spill` and zero the rest; may be moved */
struct sl_external_sort {
    const struct sl_spill *spill; /* or NULL; must outlive this struct */
    size_t count;                 /* total items added */
    struct sl_buf buffer;         /* items in memory, each prefixed by its length */
    size_t buffered_count, next;
    uint32_t *offsets; /* offsets of those items, once sorted */
    void *file;
    struct sl_external_sort_run *runs; /* during reading: a heap, ordered by each run's next item */
    size_t run_count, run_capacity;
    bool file_full, reading;
    bool from_run; /* the last item returned came from a run */
};

/* Adds an item. Returns SL_E_SYSTEM if out of memory. */
sl_rc sl_external_sort_add(struct sl_external_sort *s, struct sl_view item, struct sl_err *err);
/* Returns the next of the `count` items in memcmp() order, shorter first. *ret is valid until the
 * next call. No items may be added after the first call. Returns SL_E_SYSTEM if out of memory or if
 * spilled data cannot be read back; all later calls then fail too. */
sl_rc sl_external_sort_next(struct sl_external_sort *s, struct sl_view *ret, struct sl_err *err);
void sl_external_sort_clear(struct sl_external_sort *s); /* keeps `spill` */
