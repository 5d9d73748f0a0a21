/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Hashing and key derivation: SHA-256 (FIPS 180-4), HMAC-SHA-256 (RFC 2104) and HKDF-SHA-256 (RFC
 * 5869), using OpenSSL (libgcrypt for HMAC).
 */
#pragma once

#include "base/bytes.h"
#include "base/own.h"
#include "crypto/secret.h"

#define SL_SHA256_BYTES 32u

/* An incremental SHA-256. sl_sha256_get_digest() finalises a copy, so it returns the digest so far
 * and hashing can continue. sl_sha256_new() returns SL_E_SYSTEM only if out of memory. The caller
 * owns *ret. */
struct sl_sha256;
sl_rc sl_sha256_new(struct sl_sha256 **ret, struct sl_err *err);
void sl_sha256_restart(struct sl_sha256 *h);
void sl_sha256_update(struct sl_sha256 *h, struct sl_view in);
void sl_sha256_get_digest(const struct sl_sha256 *h, uint8_t ret[SL_SHA256_BYTES]);
void sl_sha256_free(struct sl_sha256 *h);
SL_OWNED(sha256)

/* One-shot digests of one piece, or of several concatenated pieces. */
void sl_sha256_of(struct sl_view in, uint8_t ret[SL_SHA256_BYTES]);
void sl_sha256_of_pieces(const struct sl_view *in, size_t count, uint8_t ret[SL_SHA256_BYTES]);

/* HMAC-SHA-256 of `in` under `key`. */
void sl_hmac_sha256(struct sl_view key, struct sl_view in, uint8_t ret[SL_SHA256_BYTES]);

/* HMAC-SHA-256 of many short messages under the most recently set key, which is much cheaper than
 * sl_hmac_sha256(). It holds key-derived state until it is freed. Not thread-safe. The caller owns
 * *ret. */
struct sl_mac;
sl_rc sl_mac_new(struct sl_mac **ret, struct sl_err *err);
void sl_mac_set_key(struct sl_mac *m, struct sl_view key);
void sl_mac_compute(struct sl_mac *m, struct sl_view in, uint8_t ret[SL_SHA256_BYTES]);
void sl_mac_free(struct sl_mac *m);
SL_OWNED(mac)

/* HKDF-SHA-256: derives `count` bytes (1..8160) from input key material, salt (may be empty) and
 * info. */
void sl_hkdf_sha256(struct sl_view key, struct sl_view salt, struct sl_view info, uint8_t *ret,
                    size_t count);

/* HMAC-SHA-256 under `key` of `prefix` concatenated with the pieces. */
void sl_hmac_sha256_of_pieces(struct sl_view key, struct sl_view prefix,
                              const struct sl_view *pieces, size_t count,
                              uint8_t ret[SL_SHA256_BYTES]);
