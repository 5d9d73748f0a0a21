/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Common interface to the ChaCha20-Poly1305 of OpenSSL and libgcrypt. They produce the same output
 * and differ in speed.
 */
#pragma once

#include "crypto/aead.h"

/* Encrypts or decrypts `in` to `out`, and computes or verifies the tag. Returns false if the tag is
 * wrong. */
typedef bool sl_aead_crypt_fn(void *context, const uint8_t nonce[SL_AEAD_NONCE_BYTES],
                              struct sl_view aad, struct sl_view in, uint8_t *out,
                              uint8_t tag[SL_AEAD_TAG_BYTES]);

struct sl_aead_library {
    const char *name;
    void *(*create)(void);          /* creates a context; NULL: out of memory */
    void (*destroy)(void *context); /* wipes the key; accepts NULL */
    void (*set_key)(void *context, const uint8_t key[SL_AEAD_KEY_BYTES]);
    sl_aead_crypt_fn *seal, *open;
};
extern const struct sl_aead_library sl_aead_openssl, sl_aead_gcrypt;

/* Returns the library that is fastest on this processor. */
const struct sl_aead_library *sl_aead_library_for_chunks(void);
sl_rc sl_aead_new_with_library(const struct sl_aead_library *library, struct sl_aead **ret,
                               struct sl_err *err);
