/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Decrypts a few bytes of an age payload without reading the rest of their chunk.
 */
#pragma once

#include "crypto/age.h"

/* Decrypts `len` bytes at `offset` of chunk `index`, which is not the last chunk. They are at the
 * same offset in `chunk`, and the bytes before them are overwritten. Nothing is authenticated: the
 * caller must verify the result against a hash that it trusts. */
void sl_age_range_decrypt_unverified(struct sl_age_payload *p, uint64_t index, uint8_t *chunk,
                                     size_t offset, size_t len);
