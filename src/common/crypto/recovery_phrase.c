/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Converts between a key and 24 numbers as in BIP-39: 256 key bits and 8 checksum bits, at eleven
 * bits per number. Any BIP-39 implementation can read them.
 */
#include "crypto/recovery_phrase.h"

#include <string.h>

#include "crypto/derive.h"

#define NUMBER_BITS 11u

_Static_assert(1u << NUMBER_BITS == SL_WORD_COUNT, "bits of a number");
_Static_assert(SL_RECOVERY_PHRASE_LENGTH *NUMBER_BITS == 8 * (SL_AGE_X25519_BYTES + 1),
               "a key and its check");

void sl_recovery_phrase_encode(const uint8_t key[SL_AGE_X25519_BYTES],
                               unsigned ret[SL_RECOVERY_PHRASE_LENGTH])
{
    uint8_t hash[SL_SHA256_BYTES], payload[SL_AGE_X25519_BYTES + 1];

    sl_sha256_of((struct sl_view){ key, SL_AGE_X25519_BYTES }, hash);
    memcpy(payload, key, SL_AGE_X25519_BYTES);
    payload[SL_AGE_X25519_BYTES] = hash[0];
    for (size_t bit = 0; bit < 8 * sizeof payload; bit++) {
        unsigned *number = &ret[bit / NUMBER_BITS];
        *number =
            (bit % NUMBER_BITS == 0 ? 0 : *number << 1) | (payload[bit / 8] >> (7 - bit % 8) & 1u);
    }
    for (size_t i = 0; i < SL_RECOVERY_PHRASE_LENGTH; i++)
        ret[i]++; /* The numbers that people write down start at 1. */
    sl_wipe(payload, sizeof payload);
}

bool sl_recovery_phrase_decode(const unsigned numbers[SL_RECOVERY_PHRASE_LENGTH],
                               uint8_t ret[SL_AGE_X25519_BYTES])
{
    uint8_t hash[SL_SHA256_BYTES], payload[SL_AGE_X25519_BYTES + 1] = { 0 };

    for (size_t i = 0; i < SL_RECOVERY_PHRASE_LENGTH; i++)
        if (numbers[i] < 1 || numbers[i] > SL_WORD_COUNT)
            return false;
    for (size_t bit = 0; bit < 8 * sizeof payload; bit++) {
        unsigned bit_value =
            (numbers[bit / NUMBER_BITS] - 1) >> (NUMBER_BITS - 1 - bit % NUMBER_BITS) & 1u;
        payload[bit / 8] = (uint8_t)(payload[bit / 8] | bit_value << (7 - bit % 8));
    }
    sl_sha256_of((struct sl_view){ payload, SL_AGE_X25519_BYTES }, hash);
    /* The checksum in the last eight bits must equal the first byte of the key's SHA-256
     * (PEOPLE-22). */
    bool checksum_ok = hash[0] == payload[SL_AGE_X25519_BYTES];
    if (checksum_ok)
        memcpy(ret, payload, SL_AGE_X25519_BYTES);
    sl_wipe(payload, sizeof payload);
    return checksum_ok;
}
