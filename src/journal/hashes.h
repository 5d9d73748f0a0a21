/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Things by their hash, where the hashes are not in memory. Each has its first four bytes here; the
 * rest is asked for where these are alike. Whoever makes many begin alike costs what halving costs.
 */
#pragma once

#include "base/say.h"
#include "crypto/derive.h"

#define SL_HASHES_NONE SIZE_MAX

typedef sl_rc sl_hash_of(const void *who, uint32_t number, uint8_t ret[SL_SHA256_BYTES],
                         struct sl_err *err);

struct sl_hashes { /* zero, but for these two */
    sl_hash_of *hash_of;
    const void *who;
    struct sl_hashed {
        uint32_t front, number;
    } * at;
    size_t count, room;
};

sl_rc sl_hashes_add(struct sl_hashes *h, const uint8_t hash[SL_SHA256_BYTES], uint32_t number,
                    struct sl_err *err);
/* Into the order of their whole hashes, unless they were added so. */
sl_rc sl_hashes_sort(struct sl_hashes *h, struct sl_err *err);
/* The number of the one that has it, or SL_HASHES_NONE. */
sl_rc sl_hashes_find(const struct sl_hashes *h, const uint8_t hash[SL_SHA256_BYTES], size_t *ret,
                     struct sl_err *err);
void sl_hashes_clear(struct sl_hashes *h); /* it has none then */
