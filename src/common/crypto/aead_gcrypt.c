/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * ChaCha20-Poly1305 using libgcrypt. The context is keyed once; each message sets only its nonce.
 */
#include <gcrypt.h>

#include "crypto/aead_library.h"
#include "crypto/internal.h"

static void *create_cipher(void)
{
    gcry_cipher_hd_t cipher = NULL;

    return gcry_cipher_open(&cipher, GCRY_CIPHER_CHACHA20, GCRY_CIPHER_MODE_POLY1305, 0) == 0
               ? cipher
               : NULL;
}

static void free_cipher(void *context)
{
    gcry_cipher_close(context);
}

static void set_cipher_key(void *context, const uint8_t key[SL_AEAD_KEY_BYTES])
{
    sl_crypto_abort_unless(gcry_cipher_setkey(context, key, SL_AEAD_KEY_BYTES) == 0);
}

static void begin_message(gcry_cipher_hd_t cipher, const uint8_t nonce[SL_AEAD_NONCE_BYTES],
                          struct sl_view aad)
{
    sl_crypto_abort_unless(
        gcry_cipher_setiv(cipher, nonce, SL_AEAD_NONCE_BYTES) == 0 &&
        (aad.len == 0 || gcry_cipher_authenticate(cipher, aad.at, aad.len) == 0));
}

static bool seal_message(void *context, const uint8_t nonce[SL_AEAD_NONCE_BYTES],
                         struct sl_view aad, struct sl_view in, uint8_t *out,
                         uint8_t tag[SL_AEAD_TAG_BYTES])
{
    begin_message(context, nonce, aad);
    return (in.len == 0 || gcry_cipher_encrypt(context, out, in.len, in.at, in.len) == 0) &&
           gcry_cipher_gettag(context, tag, SL_AEAD_TAG_BYTES) == 0;
}

static bool open_message(void *context, const uint8_t nonce[SL_AEAD_NONCE_BYTES],
                         struct sl_view aad, struct sl_view in, uint8_t *out,
                         uint8_t tag[SL_AEAD_TAG_BYTES])
{
    begin_message(context, nonce, aad);
    sl_crypto_abort_unless(in.len == 0 ||
                           gcry_cipher_decrypt(context, out, in.len, in.at, in.len) == 0);
    return gcry_cipher_checktag(context, tag, SL_AEAD_TAG_BYTES) == 0;
}

const struct sl_aead_library sl_aead_gcrypt = { "libgcrypt",    create_cipher, free_cipher,
                                                set_cipher_key, seal_message,  open_message };
