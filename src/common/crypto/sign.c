/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Ed25519 using libsodium, which rejects low-order and non-canonical keys, low-order R and
 * non-canonical S. The secret key is expanded from the seed for each call and then wiped.
 */
#include "crypto/sign.h"

#include <assert.h>
#include <sodium.h>
#include <string.h>

#include "crypto/internal.h"

_Static_assert(SL_SIGN_SEED_BYTES == crypto_sign_SEEDBYTES, "seed");
_Static_assert(SL_SIGN_PUBLIC_BYTES == crypto_sign_PUBLICKEYBYTES, "public key");
_Static_assert(SL_SIGNATURE_BYTES == crypto_sign_BYTES, "signature");

#define FRAMED_MAX (SL_SIGN_PURPOSE_MAX + 1u + SL_SIGN_MESSAGE_MAX)

sl_rc sl_sign_key_new(struct sl_sign_key *ret, struct sl_err *err)
{
    return sl_secret_new_random(SL_SIGN_SEED_BYTES, &ret->bytes, err);
}

static void derive_key_pair(const struct sl_sign_key *key, uint8_t public[SL_SIGN_PUBLIC_BYTES],
                            uint8_t secret[crypto_sign_SECRETKEYBYTES])
{
    struct sl_view seed = sl_secret_expose(key->bytes);

    assert(seed.len == SL_SIGN_SEED_BYTES);
    /* Deriving a key pair from a seed cannot fail. */
    (void)crypto_sign_seed_keypair(public, secret, seed.at);
}

void sl_sign_get_public_key(const struct sl_sign_key *key, uint8_t ret[SL_SIGN_PUBLIC_BYTES])
{
    uint8_t secret[crypto_sign_SECRETKEYBYTES];

    derive_key_pair(key, ret, secret);
    sl_wipe(secret, sizeof secret);
}

void sl_sign_raw(const struct sl_sign_key *key, struct sl_view message,
                 uint8_t ret[SL_SIGNATURE_BYTES])
{
    uint8_t public[SL_SIGN_PUBLIC_BYTES];
    uint8_t secret[crypto_sign_SECRETKEYBYTES];

    derive_key_pair(key, public, secret);
    /* libsodium's signing function cannot fail. */
    (void)crypto_sign_detached(ret, NULL, message.at, message.len, secret);
    sl_wipe(secret, sizeof secret);
}

bool sl_sign_verify_raw(const uint8_t key[SL_SIGN_PUBLIC_BYTES], struct sl_view message,
                        const uint8_t signature[SL_SIGNATURE_BYTES])
{
    return crypto_sign_verify_detached(signature, message.at, message.len, key) == 0;
}

/* The purpose and the message are copied into one buffer, because libsodium's multi-part API uses a
 * different scheme, Ed25519ph. */
static struct sl_view prefix_with_purpose(const char *purpose, struct sl_view message,
                                          uint8_t to[FRAMED_MAX])
{
    size_t count = strlen(purpose) + 1;

    assert(count <= SL_SIGN_PURPOSE_MAX + 1u && message.len <= SL_SIGN_MESSAGE_MAX);
    memcpy(to, purpose, count);
    if (message.len > 0)
        memcpy(to + count, message.at, message.len);
    return (struct sl_view){ .at = to, .len = count + message.len };
}

void sl_sign_message(const struct sl_sign_key *key, const char *purpose, struct sl_view message,
                     uint8_t ret[SL_SIGNATURE_BYTES])
{
    uint8_t framed[FRAMED_MAX];

    sl_sign_raw(key, prefix_with_purpose(purpose, message, framed), ret);
}

bool sl_sign_verify(const uint8_t key[SL_SIGN_PUBLIC_BYTES], const char *purpose,
                    struct sl_view message, const uint8_t signature[SL_SIGNATURE_BYTES])
{
    uint8_t framed[FRAMED_MAX];

    if (message.len > SL_SIGN_MESSAGE_MAX)
        return false; /* Safelight never signs such a long message. */
    return sl_sign_verify_raw(key, prefix_with_purpose(purpose, message, framed), signature);
}
