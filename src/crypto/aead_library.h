/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * ChaCha20-Poly1305 as two libraries have it. They give the same bytes, and differ in speed.
 */
#pragma once

#include "crypto/aead.h"

/* Seal or open `in` to `out`, and make or compare the tag. False: it is not right. */
typedef bool sl_aead_way(void *context, const uint8_t nonce[SL_AEAD_NONCE_BYTES],
                         struct sl_view more, struct sl_view in, uint8_t *out,
                         uint8_t tag[SL_AEAD_TAG_BYTES]);

struct sl_aead_library {
    const char *name;
    void *(*begin)(void);       /* a context; NULL: out of memory */
    void (*end)(void *context); /* wipes the key; NULL is fine */
    void (*key)(void *context, const uint8_t key[SL_AEAD_KEY_BYTES]);
    sl_aead_way *seal, *open;
};
extern const struct sl_aead_library sl_aead_openssl, sl_aead_gcrypt;

const struct sl_aead_library *sl_aead_library_for_chunks(void); /* on this processor */
sl_rc sl_aead_new_by(const struct sl_aead_library *library, struct sl_aead **ret,
                     struct sl_err *err);
