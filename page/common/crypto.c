/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Replaces OpenSSL, which is far too large for a page, with libsodium: hashes and key derivation
 * (crypto/derive.h), and the cipher of age files (crypto/aead.h). Random bytes come from the
 * browser.
 */
#include <sodium.h>
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "crypto/aead.h"
#include "crypto/derive.h"
#include "crypto/internal.h"

void sl_crypto_must(bool done)
{
    if (!done)
        abort();
}

/* ---- random bytes ---- */

__attribute__((import_module("page"), import_name("random"))) void page_random(void *to,
                                                                               size_t count);

/* libsodium's own would look for a device. */
void randombytes_buf(void *const to, const size_t count)
{
    page_random(to, count);
}

/* ---- SHA-256 ---- */

struct sl_sha256 {
    crypto_hash_sha256_state state;
};

sl_rc sl_sha256_new(struct sl_sha256 **ret, struct sl_err *err)
{
    struct sl_sha256 *h = malloc(sizeof *h);

    if (h == NULL)
        return sl_fail(err, SL_E_SYSTEM, _("out of memory: cannot start a hash"));
    sl_sha256_restart(h);
    *ret = h;
    return SL_OK;
}

void sl_sha256_restart(struct sl_sha256 *h)
{
    (void)crypto_hash_sha256_init(&h->state); /* always 0, as all of them */
}

void sl_sha256_put(struct sl_sha256 *h, struct sl_view in)
{
    (void)crypto_hash_sha256_update(&h->state, in.at, in.len);
}

void sl_sha256_now(const struct sl_sha256 *h, uint8_t ret[SL_SHA256_BYTES])
{
    struct sl_sha256 copy = *h;

    (void)crypto_hash_sha256_final(&copy.state, ret);
}

void sl_sha256_free(struct sl_sha256 *h)
{
    free(h);
}

void sl_sha256_of(struct sl_view in, uint8_t ret[SL_SHA256_BYTES])
{
    sl_sha256_of_pieces(&in, 1, ret);
}

void sl_sha256_of_pieces(const struct sl_view *in, size_t count, uint8_t ret[SL_SHA256_BYTES])
{
    struct sl_sha256 h;

    sl_sha256_restart(&h);
    for (size_t i = 0; i < count; i++)
        sl_sha256_put(&h, in[i]);
    (void)crypto_hash_sha256_final(&h.state, ret);
}

/* ---- HMAC and HKDF ---- */

void sl_hmac_sha256(struct sl_view key, struct sl_view in, uint8_t ret[SL_SHA256_BYTES])
{
    sl_hmac_sha256_of_pieces(key, in, NULL, 0, ret);
}

void sl_hmac_sha256_of_pieces(struct sl_view key, struct sl_view head, const struct sl_view *pieces,
                              size_t count, uint8_t ret[SL_SHA256_BYTES])
{
    crypto_auth_hmacsha256_state state;

    (void)crypto_auth_hmacsha256_init(&state, key.at, key.len);
    (void)crypto_auth_hmacsha256_update(&state, head.at, head.len);
    for (size_t i = 0; i < count; i++)
        (void)crypto_auth_hmacsha256_update(&state, pieces[i].at, pieces[i].len);
    (void)crypto_auth_hmacsha256_final(&state, ret);
}

/* RFC 5869 over that HMAC: Debian 12's libsodium has no call for it. */
void sl_hkdf_sha256(struct sl_view key, struct sl_view salt, struct sl_view info, uint8_t *ret,
                    size_t count)
{
    uint8_t extracted[SL_SHA256_BYTES], block[SL_SHA256_BYTES];
    struct sl_view last = { 0 }, under = { extracted, sizeof extracted };

    sl_hmac_sha256(salt, key, extracted);
    for (uint8_t number = 1; count > 0; number++) {
        const struct sl_view pieces[] = { info, { &number, 1 } };
        size_t step = count < sizeof block ? count : sizeof block;
        sl_hmac_sha256_of_pieces(under, last, pieces, 2, block);
        memcpy(ret, block, step);
        last = (struct sl_view){ block, sizeof block };
        ret += step;
        count -= step;
    }
    sl_wipe(extracted, sizeof extracted);
    sl_wipe(block, sizeof block);
}

/* ---- ChaCha20-Poly1305 ---- */

struct sl_aead {
    uint8_t key[SL_AEAD_KEY_BYTES];
};

sl_rc sl_aead_new(struct sl_aead **ret, struct sl_err *err)
{
    struct sl_aead *a = calloc(1, sizeof *a);

    if (a == NULL)
        return sl_fail(err, SL_E_SYSTEM, _("out of memory: cannot allocate a cipher"));
    *ret = a;
    return SL_OK;
}

sl_rc sl_aead_new_for_chunks(struct sl_aead **ret, struct sl_err *err)
{
    return sl_aead_new(ret, err);
}

void sl_aead_key(struct sl_aead *a, const uint8_t key[SL_AEAD_KEY_BYTES])
{
    memcpy(a->key, key, sizeof a->key);
}

void sl_aead_free(struct sl_aead *a)
{
    if (a != NULL)
        sl_wipe(a, sizeof *a);
    free(a);
}

void sl_aead_seal(struct sl_aead *a, const uint8_t nonce[SL_AEAD_NONCE_BYTES], struct sl_view more,
                  const uint8_t *in, size_t len, uint8_t *out, uint8_t tag[SL_AEAD_TAG_BYTES])
{
    (void)crypto_aead_chacha20poly1305_ietf_encrypt_detached(out, tag, NULL, in, len, more.at,
                                                             more.len, NULL, nonce, a->key);
}

bool sl_aead_open(struct sl_aead *a, const uint8_t nonce[SL_AEAD_NONCE_BYTES], struct sl_view more,
                  const uint8_t *in, size_t len, const uint8_t tag[SL_AEAD_TAG_BYTES], uint8_t *out)
{
    if (crypto_aead_chacha20poly1305_ietf_decrypt_detached(out, NULL, in, len, tag, more.at,
                                                           more.len, nonce, a->key) == 0)
        return true;
    sl_wipe(out, len);
    return false;
}
