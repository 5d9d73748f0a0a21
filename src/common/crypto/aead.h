/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * ChaCha20-Poly1305 (RFC 8439). Each worker has one context, which is keyed once and reused for
 * many chunks. Used for the payload of age files and for the tags of shards.
 */
#pragma once

#include "base/bytes.h"
#include "base/own.h"

#define SL_AEAD_KEY_BYTES   32u
#define SL_AEAD_NONCE_BYTES 12u
#define SL_AEAD_TAG_BYTES   16u

struct sl_aead;

/* Creates a context. The caller owns *ret. Returns SL_E_SYSTEM if out of memory. */
sl_rc sl_aead_new(struct sl_aead **ret, struct sl_err *err);
/* Like sl_aead_new(), optimised for many 64 KiB messages without associated data. On some
 * processors a different library is faster for these. */
sl_rc sl_aead_new_for_chunks(struct sl_aead **ret, struct sl_err *err);
void sl_aead_set_key(struct sl_aead *aead, const uint8_t key[SL_AEAD_KEY_BYTES]);
void sl_aead_free(struct sl_aead *aead); /* wipes its copy of the key */
SL_OWNED(aead)

/* Encrypts `len` bytes from `in` to `out`, which may be the same, and writes the 16-byte tag to
 * `tag`. */
void sl_aead_seal(struct sl_aead *aead, const uint8_t nonce[SL_AEAD_NONCE_BYTES],
                  struct sl_view aad, const uint8_t *in, size_t len, uint8_t *out,
                  uint8_t tag[SL_AEAD_TAG_BYTES]);
/* Decrypts `len` bytes, not counting the tag. If the tag is wrong, zeroes `out` and returns false.
 * `aad` is the associated data and may be empty. */
bool sl_aead_open(struct sl_aead *aead, const uint8_t nonce[SL_AEAD_NONCE_BYTES],
                  struct sl_view aad, const uint8_t *in, size_t len,
                  const uint8_t tag[SL_AEAD_TAG_BYTES], uint8_t *out);

/* One-shot variants for a short message without associated data. They avoid creating a context,
 * which takes longer than encrypting a thousand bytes. They are thread-safe. */
void sl_aead_seal_oneshot(const uint8_t key[SL_AEAD_KEY_BYTES],
                          const uint8_t nonce[SL_AEAD_NONCE_BYTES], struct sl_view in, uint8_t *out,
                          uint8_t tag[SL_AEAD_TAG_BYTES]);
bool sl_aead_open_oneshot(const uint8_t key[SL_AEAD_KEY_BYTES],
                          const uint8_t nonce[SL_AEAD_NONCE_BYTES], struct sl_view in,
                          const uint8_t tag[SL_AEAD_TAG_BYTES], uint8_t *out);
