/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Short byte strings that come in any order and are wanted in theirs: the names of a folder, the
 * hashes of its files. However many there are, a little over SL_SORTED_HELD_BYTES stay in memory:
 * the rest is put aside in sorted runs, which are merged as they are read. Without a place for
 * that, or from where it has no room, all stay in memory. Whatever is freed is wiped.
 */
#pragma once

#include "base/aside.h"

#define SL_SORTED_HELD_BYTES (512u << 10)
#define SL_SORTED_ITEM_MAX   (6u << 10) /* a path, and something with it */

struct sl_sorted {                /* zero but for `aside`: nothing yet. It may be moved */
    const struct sl_aside *aside; /* or NULL; outlives it */
    size_t count;                 /* of all that were added */
    struct sl_buf held;           /* each behind its length */
    size_t held_count, next;
    uint32_t *order; /* where these begin, once they are sorted */
    void *file;
    struct sl_sorted_run *runs; /* while they are read: a heap, by their next items */
    size_t run_count, run_room;
    bool full, reading;
    bool from_run; /* the item that was given last */
};

/* SL_E_SYSTEM: no memory. */
sl_rc sl_sorted_add(struct sl_sorted *s, struct sl_view item, struct sl_err *err);
/* The next of `count`, by memcmp(), the shorter first; borrowed until the next call. Nothing is
 * added from here on. SL_E_SYSTEM: no memory, or it cannot be read back; then none comes any more.
 */
sl_rc sl_sorted_next(struct sl_sorted *s, struct sl_view *ret, struct sl_err *err);
void sl_sorted_clear(struct sl_sorted *s); /* `aside` stays */
