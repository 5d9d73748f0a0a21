/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Converts between a key and 24 numbers as in BIP-39: 256 key bits and 8 checksum bits, at eleven
 * bits per number. Any BIP-39 implementation can read them.
 */
#include "crypto/recovery_phrase.h"

#include <string.h>

#include "crypto/derive.h"

#define BITS 11u

_Static_assert(1u << BITS == SL_WORD_COUNT, "bits of a number");
_Static_assert(SL_PAPER_NUMBERS *BITS == 8 * (SL_AGE_X25519_BYTES + 1), "a key and its check");

void sl_paper_write(const uint8_t key[SL_AGE_X25519_BYTES], unsigned ret[SL_PAPER_NUMBERS])
{
    uint8_t hash[SL_SHA256_BYTES], all[SL_AGE_X25519_BYTES + 1];

    sl_sha256_of((struct sl_view){ key, SL_AGE_X25519_BYTES }, hash);
    memcpy(all, key, SL_AGE_X25519_BYTES);
    all[SL_AGE_X25519_BYTES] = hash[0];
    for (size_t bit = 0; bit < 8 * sizeof all; bit++) {
        unsigned *number = &ret[bit / BITS];
        *number = (bit % BITS == 0 ? 0 : *number << 1) | (all[bit / 8] >> (7 - bit % 8) & 1u);
    }
    for (size_t i = 0; i < SL_PAPER_NUMBERS; i++)
        ret[i]++; /* people count from 1 */
    sl_wipe(all, sizeof all);
}

bool sl_paper_read(const unsigned numbers[SL_PAPER_NUMBERS], uint8_t ret[SL_AGE_X25519_BYTES])
{
    uint8_t hash[SL_SHA256_BYTES], all[SL_AGE_X25519_BYTES + 1] = { 0 };

    for (size_t i = 0; i < SL_PAPER_NUMBERS; i++)
        if (numbers[i] < 1 || numbers[i] > SL_WORD_COUNT)
            return false;
    for (size_t bit = 0; bit < 8 * sizeof all; bit++) {
        unsigned one = (numbers[bit / BITS] - 1) >> (BITS - 1 - bit % BITS) & 1u;
        all[bit / 8] = (uint8_t)(all[bit / 8] | one << (7 - bit % 8));
    }
    sl_sha256_of((struct sl_view){ all, SL_AGE_X25519_BYTES }, hash);
    bool right = hash[0] == all[SL_AGE_X25519_BYTES]; /* PEOPLE-22 */
    if (right)
        memcpy(ret, all, SL_AGE_X25519_BYTES);
    sl_wipe(all, sizeof all);
    return right;
}
