/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Computes in one pass the two content hashes that a manifest records for each file: SHA-256, and
 * XXH128 (128-bit XXH3), which the film industry uses in ASC MHL.
 */
#pragma once

#include "base/bytes.h"
#include "base/own.h"
#include "crypto/derive.h"

#define SL_CONTENT_XXH128_BYTES 16u

struct sl_content_digest {
    uint8_t sha256[SL_SHA256_BYTES];
    uint8_t xxh128[SL_CONTENT_XXH128_BYTES]; /* canonical: big-endian, as xxhsum -H2 prints it */
};

/* The caller owns *ret. Fails only with SL_E_SYSTEM, when memory runs out. */
struct sl_content_hash;
sl_rc sl_content_hash_new(struct sl_content_hash **ret, struct sl_err *err);
void sl_content_hash_free(struct sl_content_hash *h);
SL_OWNED(content_hash)

void sl_content_hash_restart(struct sl_content_hash *h);
void sl_content_hash_update(struct sl_content_hash *h, struct sl_view in);
/* Returns the digests of the input so far. Hashing can continue afterwards, which is needed to
 * record the SHA-256 at the point where a file is split. */
void sl_content_hash_digest(const struct sl_content_hash *h, struct sl_content_digest *ret);
