/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Computes in one pass any set of the digests used in checksum manifests (ASC MHL, classic MHL). It
 * complements content_hash.h, which always runs during an offload; a caller that has the XXH128
 * from there requests only the others.
 */
#pragma once

#include "base/bytes.h"
#include "base/own.h"
#include "crypto/digest.h"

/* In the order in which ASC MHL writes them. XXH32 (classic MHL's <xxhash>) and those after it are
 * read but never written. Some tools put SHA-256 in manifests whose schema does not allow it. */
enum sl_digest_kind {
    SL_HASH_C4, /* SHA-512, written in base 58 (mhl/text.h) */
    SL_HASH_MD5,
    SL_HASH_SHA1,
    SL_HASH_XXH128,
    SL_HASH_XXH3,
    SL_HASH_XXH64,
    SL_HASH_XXH32,
    SL_HASH_SHA256,
    SL_HASH_COUNT,
};

#define SL_HASH_BIT(kind) (1u << (kind))
#define SL_HASH_ALL       (SL_HASH_BIT(SL_HASH_COUNT) - 1u)
#define SL_HASH_WRITTEN   (SL_HASH_BIT(SL_HASH_XXH32) - 1u)
#define SL_HASH_BYTES_MAX 64u

/* The digests of one input. XXH digests use seed 0 and the canonical (big-endian) form that xxhsum
 * prints. */
struct sl_digests {
    unsigned present; /* SL_HASH_BIT mask of the digests present */
    uint8_t at[SL_HASH_COUNT][SL_HASH_BYTES_MAX];
};

/* digest length: 64, 16, 20, 16, 8, 8, 4, 32 */
unsigned sl_digest_kind_bytes(enum sl_digest_kind kind);

/* A set of running hashes. The caller owns *ret. Returns SL_E_SYSTEM when memory runs out. */
struct sl_digest_set;
sl_rc sl_digest_set_new(struct sl_digest_set **ret, struct sl_err *err);
void sl_digest_set_free(struct sl_digest_set *s);
SL_OWNED(digest_set)

/* Restarts with the hashes in `kinds`; an empty set costs nothing. Returns SL_E_SYSTEM if one is
 * unavailable on this machine (MD5 in FIPS mode). */
sl_rc sl_digest_set_start(struct sl_digest_set *s, unsigned kinds, struct sl_err *err);
void sl_digest_set_update(struct sl_digest_set *s, struct sl_view in);
/* Returns the digests of all input since the start; ret->present equals `kinds`. The set must be
 * started again before further use. */
void sl_digest_set_finish(struct sl_digest_set *s, struct sl_digests *ret);

/* Computes only the XXH128 of the concatenated pieces. */
sl_rc sl_digest_xxh128_of_pieces(const struct sl_view *pieces, size_t count, uint8_t ret[16],
                                 struct sl_err *err);
