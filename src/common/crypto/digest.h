/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The digests used in third-party checksum manifests: MD5 (RFC 1321), SHA-1 and SHA-512 (FIPS
 * 180-4), using OpenSSL. They are only for comparison with checksums that others recorded;
 * Safelight's security never depends on MD5 or SHA-1.
 */
#pragma once

#include "base/bytes.h"
#include "base/own.h"

enum sl_digest_algorithm { SL_DIGEST_MD5, SL_DIGEST_SHA1, SL_DIGEST_SHA256, SL_DIGEST_SHA512 };

#define SL_DIGEST_BYTES_MAX  64u
#define SL_SIPHASH_KEY_BYTES 16u

/* An incremental digest. sl_digest_new() returns SL_E_SYSTEM if out of memory or if this machine's
 * OpenSSL lacks the algorithm (MD5 in FIPS mode). The caller owns *ret. */
struct sl_digest;
sl_rc sl_digest_new(enum sl_digest_algorithm algorithm, struct sl_digest **ret, struct sl_err *err);
void sl_digest_free(struct sl_digest *d);
SL_OWNED(digest)

void sl_digest_restart(struct sl_digest *d);
void sl_digest_update(struct sl_digest *d, struct sl_view in);
/* Writes the digest of all input since the last (re)start: 16, 20, 32 or 64 bytes. It must be
 * restarted before further use. */
void sl_digest_finish(struct sl_digest *d, uint8_t ret[SL_DIGEST_BYTES_MAX]);

/* SipHash-2-4, for in-memory hash tables. With a random key, an attacker who chooses the names
 * cannot cause collisions. */
uint64_t sl_digest_siphash64(const uint8_t key[SL_SIPHASH_KEY_BYTES], struct sl_view in);
/* sl_digest_siphash128() is the 128-bit variant, wide enough to use in place of the name. */
#define SL_SIPHASH128_BYTES 16u
void sl_digest_siphash128(const uint8_t key[SL_SIPHASH_KEY_BYTES], struct sl_view in,
                          uint8_t ret[SL_SIPHASH128_BYTES]);
