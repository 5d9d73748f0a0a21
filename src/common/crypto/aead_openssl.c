/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * ChaCha20-Poly1305 using OpenSSL. The context is keyed once and each message sets only its nonce,
 * so a 64 KiB chunk needs no key setup and no allocation.
 */
#include <openssl/evp.h>

#include "crypto/aead_library.h"
#include "crypto/internal.h"

#define STEP_BYTES 65536u /* OpenSSL counts in int; one chunk is one step */

enum way { WAY_OPEN = 0, WAY_SEAL = 1 };

static void end(void *context)
{
    EVP_CIPHER_CTX_free(context);
}

static void *begin(void)
{
    EVP_CIPHER_CTX *ctx = EVP_CIPHER_CTX_new();

    if (ctx == NULL || EVP_CipherInit_ex2(ctx, sl_crypto_parts()->chacha20_poly1305, NULL, NULL,
                                          WAY_SEAL, NULL) == 1)
        return ctx;
    end(ctx);
    return NULL;
}

static void take_key(void *context, const uint8_t key[SL_AEAD_KEY_BYTES])
{
    sl_crypto_must(EVP_CipherInit_ex2(context, NULL, key, NULL, WAY_SEAL, NULL) == 1);
}

/* `out` is NULL for associated data. */
static void update(EVP_CIPHER_CTX *ctx, struct sl_view in, uint8_t *out)
{
    for (size_t done = 0; done < in.len;) {
        size_t step = in.len - done < STEP_BYTES ? in.len - done : STEP_BYTES;
        int made = 0;

        sl_crypto_must(EVP_CipherUpdate(ctx, out != NULL ? out + done : NULL, &made, in.at + done,
                                        (int)step) == 1 &&
                       made == (int)step);
        done += step;
    }
}

/* True, unless it opens and the tag that was set is not right. */
static bool run(EVP_CIPHER_CTX *ctx, struct sl_view more, struct sl_view in, uint8_t *out)
{
    uint8_t none[1];
    int made = 0;

    update(ctx, more, NULL);
    update(ctx, in, out);
    return EVP_CipherFinal_ex(ctx, none, &made) == 1;
}

static bool seal(void *context, const uint8_t nonce[SL_AEAD_NONCE_BYTES], struct sl_view more,
                 struct sl_view in, uint8_t *out, uint8_t tag[SL_AEAD_TAG_BYTES])
{
    return EVP_CipherInit_ex2(context, NULL, NULL, nonce, WAY_SEAL, NULL) == 1 &&
           run(context, more, in, out) &&
           EVP_CIPHER_CTX_ctrl(context, EVP_CTRL_AEAD_GET_TAG, SL_AEAD_TAG_BYTES, tag) == 1;
}

static bool unseal(void *context, const uint8_t nonce[SL_AEAD_NONCE_BYTES], struct sl_view more,
                   struct sl_view in, uint8_t *out, uint8_t tag[SL_AEAD_TAG_BYTES])
{
    sl_crypto_must(EVP_CipherInit_ex2(context, NULL, NULL, nonce, WAY_OPEN, NULL) == 1 &&
                   EVP_CIPHER_CTX_ctrl(context, EVP_CTRL_AEAD_SET_TAG, SL_AEAD_TAG_BYTES, tag) ==
                       1);
    return run(context, more, in, out);
}

const struct sl_aead_library sl_aead_openssl = { "OpenSSL", begin, end, take_key, seal, unseal };
