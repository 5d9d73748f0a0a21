/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Encodes a key as a recovery phrase: 24 numbers from 1 to 2048, which are positions in the BIP-39
 * word list (docs/format/people.md, PEOPLE-22). The last eight bits are a checksum.
 */
#pragma once

#include "crypto/age.h"
#include "crypto/verification_code.h"

#define SL_RECOVERY_PHRASE_LENGTH 24u

/* Encodes a key. The numbers are as secret as the key, and the caller wipes them. */
void sl_recovery_phrase_encode(const uint8_t key[SL_AGE_X25519_BYTES],
                               unsigned ret[SL_RECOVERY_PHRASE_LENGTH]);
/* Decodes a key. Returns false and leaves *ret unchanged if the numbers are not a valid recovery
 * phrase. */
bool sl_recovery_phrase_decode(const unsigned numbers[SL_RECOVERY_PHRASE_LENGTH],
                               uint8_t ret[SL_AGE_X25519_BYTES]);
