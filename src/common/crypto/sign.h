/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Ed25519 signatures (RFC 8032) using libsodium, with domain separation. The signed bytes are
 * purpose || 0x00 || message, so a signature made for one purpose is never valid for another.
 */
#pragma once

#include "base/bytes.h"
#include "crypto/secret.h"

#define SL_SIGN_PUBLIC_BYTES 32u
#define SL_SIGN_SEED_BYTES   32u
#define SL_SIGNATURE_BYTES   64u
#define SL_SIGN_PURPOSE_MAX  64u    /* bytes of a purpose, without its NUL */
#define SL_SIGN_MESSAGE_MAX  16384u /* for longer messages, sign their hash */

/* Generates a new key. The caller frees ret->bytes. */
sl_rc sl_sign_key_new(struct sl_sign_key *ret, struct sl_err *err);
/* Returns the public key, which is recomputed on each call (about 20 microseconds). */
void sl_sign_get_public_key(const struct sl_sign_key *key, uint8_t ret[SL_SIGN_PUBLIC_BYTES]);
/* Signs at most SL_SIGN_MESSAGE_MAX bytes. A message or purpose that is too long is a programming
 * error. */
void sl_sign_message(const struct sl_sign_key *key, const char *purpose, struct sl_view message,
                     uint8_t ret[SL_SIGNATURE_BYTES]);
/* Verifies a signature. Also returns false for low-order and non-canonical keys, and for a message
 * that is too long for sl_sign_message(). */
bool sl_sign_verify(const uint8_t key[SL_SIGN_PUBLIC_BYTES], const char *purpose,
                    struct sl_view message, const uint8_t signature[SL_SIGNATURE_BYTES]);
