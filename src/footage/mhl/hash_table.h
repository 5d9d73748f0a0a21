/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * A hash table in paged memory (base/paged.h), with keys of arbitrary bytes and small values.
 * Lookups take constant time. Keys cannot be removed.
 */
#pragma once

#include "crypto/digest.h"
#include "crypto/hash_index.h"

struct sl_mhl_hash_table {
    uint8_t key[SL_SIPHASH_KEY_BYTES];
    struct sl_paged bytes; /* keys and values; the owner may append more, up to 2 GiB in total */
    struct sl_hash_index offsets; /* of the keys in `bytes` */
    uint64_t
        probes; /* lookups and key comparisons; used to confirm that a check takes linear time */
};

/* Creates a table. If the keys are untrusted, the hash `key` must be random, so that an attacker
 * cannot cause collisions. */
struct sl_mhl_hash_table sl_mhl_hash_table_new(struct sl_pager *pager,
                                               const uint8_t key[SL_SIPHASH_KEY_BYTES]);
void sl_mhl_hash_table_clear(struct sl_mhl_hash_table *table); /* leaves it empty and usable */

/* Looks up `key`, copies its value to `value` (may be NULL), and returns the key's offset in
 * table->bytes. Returns 0 and leaves `value` unchanged if the key is absent. */
uint32_t sl_mhl_hash_table_get(struct sl_mhl_hash_table *table, struct sl_view key, void *value,
                               size_t bytes);
/* Sets a key's value, which must always have the same length for that key. *at receives the key's
 * offset; `at` may be NULL. Fails if the pager has failed. */
sl_rc sl_mhl_hash_table_set(struct sl_mhl_hash_table *table, struct sl_view key, const void *value,
                            size_t bytes, uint32_t *at, struct sl_err *err);
