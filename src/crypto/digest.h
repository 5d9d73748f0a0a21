/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The digests that other people's lists of hashes name a file by: MD5 (RFC 1321), SHA-1 and
 * SHA-512 (FIPS 180-4), by OpenSSL. They are for comparing with what others wrote down; nothing of
 * ours rests on the first two.
 */
#pragma once

#include "base/bytes.h"
#include "base/own.h"

enum sl_digest_name { SL_DIGEST_MD5, SL_DIGEST_SHA1, SL_DIGEST_SHA256, SL_DIGEST_SHA512 };

#define SL_DIGEST_BYTES_MAX 64u
#define SL_SHORT_KEY_BYTES  16u

/* A running one. SL_E_SYSTEM where memory runs out, or where this machine's OpenSSL lacks it (MD5,
 * in a FIPS mode). The caller owns *ret. */
struct sl_digest;
sl_rc sl_digest_new(enum sl_digest_name name, struct sl_digest **ret, struct sl_err *err);
void sl_digest_free(struct sl_digest *d);
SL_OWNED(digest)

void sl_digest_restart(struct sl_digest *d);
void sl_digest_put(struct sl_digest *d, struct sl_view in);
/* Of everything since the (re)start, 16, 20 or 64 of them; only a restart may follow. */
void sl_digest_end(struct sl_digest *d, uint8_t ret[SL_DIGEST_BYTES_MAX]);

/* SipHash-2-4: where a name stands in a table in memory. With a random key nobody who chooses the
 * names can make them meet. */
uint64_t sl_short_hash(const uint8_t key[SL_SHORT_KEY_BYTES], struct sl_view in);
/* The same with 128 bits: it can stand for the name. */
#define SL_WIDE_HASH_BYTES 16u
void sl_wide_hash(const uint8_t key[SL_SHORT_KEY_BYTES], struct sl_view in,
                  uint8_t ret[SL_WIDE_HASH_BYTES]);
