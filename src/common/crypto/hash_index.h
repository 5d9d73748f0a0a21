/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * A hash index over the rows of a table; the error rule of base/table.h applies. A lookup yields a
 * few candidate rows, which the caller compares. An attacker may choose the keys, so secret random
 * multipliers prevent deliberate collisions.
 */
#pragma once

#include "base/table.h"

struct sl_hash_index { /* may be moved in memory */
    struct sl_table slots;
    size_t count;
    uint64_t factors[2];
};
struct sl_hash_index sl_hash_index_new(struct sl_pager *pager);
void sl_hash_index_clear(struct sl_hash_index *index); /* leaves an empty index */

struct sl_hash_index_key { /* 16 bytes that distinguish rows */
    uint64_t first, second;
};
struct sl_hash_index_key
sl_hash_index_make_key(const uint8_t bytes[static sizeof(struct sl_hash_index_key)]);

/* Adds a row. Returns SL_E_SYSTEM if the pager has failed, or `row` is 2^31 or more. */
sl_rc sl_hash_index_add(struct sl_hash_index *index, struct sl_hash_index_key key, size_t row,
                        struct sl_err *err);

struct sl_hash_index_lookup {
    const struct sl_hash_index *index;
    uint32_t hash;
    size_t next;
};
struct sl_hash_index_lookup sl_hash_index_begin_lookup(const struct sl_hash_index *index,
                                                       struct sl_hash_index_key key);
/* Yields the next row that may have the key. Returns false if there are no more. */
bool sl_hash_index_next_candidate(struct sl_hash_index_lookup *lookup, size_t *row);
