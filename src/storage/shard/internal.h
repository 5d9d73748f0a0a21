/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Internals of the shard module: zfec's coding matrix in the form that ISA-L needs.
 */
#pragma once

#include "shard/shard.h"

/* Checks that have[0..need) can be decoded from, and copies it to ret[0..need). Returns SL_E_USAGE
 * unless `need` is in 1..SL_NEED_MAX and the numbers are distinct. A NULL `have` means
 * 0..need-1. */
sl_rc sl_shard_copy_valid_numbers(unsigned need, const uint8_t *have, uint8_t *ret,
                                  struct sl_err *err);

/* Writes `count` rows of `need` coefficients, which compute the shards in `want` from the shards
 * have[0..need). sl_shard_copy_valid_numbers() must have accepted `have`. */
void sl_shard_build_coding_matrix(unsigned need, const uint8_t *have, const uint8_t *want,
                                  size_t count, uint8_t *ret);

/* Casts away const for ISA-L, which takes non-const pointers but writes only to its outputs. */
static inline uint8_t *sl_shard_cast_away_const(const uint8_t *p)
{
    return (uint8_t *)(uintptr_t)p;
}

/* erasure_code.c: like sl_shard_coder_encode_payload(), for `len` bytes of each slice from offset
 * `at`. */
void sl_shard_coder_encode_range(const struct sl_shard_coder *c, const uint8_t *payload,
                                 uint8_t *const *to, size_t at, size_t len);
