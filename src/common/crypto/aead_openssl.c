/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * ChaCha20-Poly1305 using OpenSSL. The context is keyed once and each message sets only its nonce,
 * so a 64 KiB chunk needs no key setup and no allocation.
 */
#include <openssl/evp.h>

#include "crypto/aead_library.h"
#include "crypto/internal.h"

/* OpenSSL takes lengths as int, so input is passed in steps of one age chunk. */
#define STEP_BYTES 65536u

enum direction { DIRECTION_DECRYPT = 0, DIRECTION_ENCRYPT = 1 };

static void free_cipher(void *context)
{
    EVP_CIPHER_CTX_free(context);
}

static void *create_cipher(void)
{
    EVP_CIPHER_CTX *ctx = EVP_CIPHER_CTX_new();

    if (ctx == NULL || EVP_CipherInit_ex2(ctx, sl_crypto_get_algorithms()->chacha20_poly1305, NULL,
                                          NULL, DIRECTION_ENCRYPT, NULL) == 1)
        return ctx;
    free_cipher(ctx);
    return NULL;
}

static void set_cipher_key(void *context, const uint8_t key[SL_AEAD_KEY_BYTES])
{
    sl_crypto_abort_unless(EVP_CipherInit_ex2(context, NULL, key, NULL, DIRECTION_ENCRYPT, NULL) ==
                           1);
}

/* `out` is NULL for associated data. */
static void update_cipher(EVP_CIPHER_CTX *ctx, struct sl_view in, uint8_t *out)
{
    for (size_t done = 0; done < in.len;) {
        size_t step = in.len - done < STEP_BYTES ? in.len - done : STEP_BYTES;
        int written = 0;

        sl_crypto_abort_unless(EVP_CipherUpdate(ctx, out != NULL ? out + done : NULL, &written,
                                                in.at + done, (int)step) == 1 &&
                               written == (int)step);
        done += step;
    }
}

/* Returns false if a decrypted message does not match the tag that was set. */
static bool run_cipher(EVP_CIPHER_CTX *ctx, struct sl_view aad, struct sl_view in, uint8_t *out)
{
    uint8_t unused[1];
    int written = 0;

    update_cipher(ctx, aad, NULL);
    update_cipher(ctx, in, out);
    return EVP_CipherFinal_ex(ctx, unused, &written) == 1;
}

static bool seal_message(void *context, const uint8_t nonce[SL_AEAD_NONCE_BYTES],
                         struct sl_view aad, struct sl_view in, uint8_t *out,
                         uint8_t tag[SL_AEAD_TAG_BYTES])
{
    return EVP_CipherInit_ex2(context, NULL, NULL, nonce, DIRECTION_ENCRYPT, NULL) == 1 &&
           run_cipher(context, aad, in, out) &&
           EVP_CIPHER_CTX_ctrl(context, EVP_CTRL_AEAD_GET_TAG, SL_AEAD_TAG_BYTES, tag) == 1;
}

static bool open_message(void *context, const uint8_t nonce[SL_AEAD_NONCE_BYTES],
                         struct sl_view aad, struct sl_view in, uint8_t *out,
                         uint8_t tag[SL_AEAD_TAG_BYTES])
{
    sl_crypto_abort_unless(
        EVP_CipherInit_ex2(context, NULL, NULL, nonce, DIRECTION_DECRYPT, NULL) == 1 &&
        EVP_CIPHER_CTX_ctrl(context, EVP_CTRL_AEAD_SET_TAG, SL_AEAD_TAG_BYTES, tag) == 1);
    return run_cipher(context, aad, in, out);
}

const struct sl_aead_library sl_aead_openssl = { "OpenSSL",      create_cipher, free_cipher,
                                                 set_cipher_key, seal_message,  open_message };
