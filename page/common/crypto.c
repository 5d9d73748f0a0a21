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

void sl_crypto_abort_unless(bool succeeded)
{
    if (!succeeded)
        abort();
}

/* ---- random bytes ---- */

__attribute__((import_module("page"), import_name("random"))) void page_random(void *to,
                                                                               size_t count);

/* Replaces libsodium's randombytes_buf(), which would look for a random device that a page
 * lacks. */
void randombytes_buf(void *const to, const size_t count)
{
    page_random(to, count);
}

/* ---- SHA-256 ---- */

void sl_sha256_of(struct sl_view in, uint8_t ret[SL_SHA256_BYTES])
{
    sl_sha256_of_pieces(&in, 1, ret);
}

void sl_sha256_of_pieces(const struct sl_view *in, size_t count, uint8_t ret[SL_SHA256_BYTES])
{
    crypto_hash_sha256_state state;

    /* libsodium's SHA-256 functions always return 0. */
    (void)crypto_hash_sha256_init(&state);
    for (size_t i = 0; i < count; i++)
        (void)crypto_hash_sha256_update(&state, in[i].at, in[i].len);
    (void)crypto_hash_sha256_final(&state, ret);
}

/* ---- HMAC and HKDF ---- */

void sl_hmac_sha256(struct sl_view key, struct sl_view in, uint8_t ret[SL_SHA256_BYTES])
{
    sl_hmac_sha256_of_pieces(key, in, NULL, 0, ret);
}

void sl_hmac_sha256_of_pieces(struct sl_view key, struct sl_view prefix,
                              const struct sl_view *pieces, size_t count,
                              uint8_t ret[SL_SHA256_BYTES])
{
    crypto_auth_hmacsha256_state state;

    (void)crypto_auth_hmacsha256_init(&state, key.at, key.len);
    (void)crypto_auth_hmacsha256_update(&state, prefix.at, prefix.len);
    for (size_t i = 0; i < count; i++)
        (void)crypto_auth_hmacsha256_update(&state, pieces[i].at, pieces[i].len);
    (void)crypto_auth_hmacsha256_final(&state, ret);
}

/* Implements HKDF (RFC 5869) with HMAC, because Debian 12's libsodium has no HKDF. */
void sl_hkdf_sha256(struct sl_view key, struct sl_view salt, struct sl_view info, uint8_t *ret,
                    size_t count)
{
    uint8_t extracted[SL_SHA256_BYTES], block[SL_SHA256_BYTES];
    struct sl_view previous = { 0 }, prk = { extracted, sizeof extracted };

    sl_hmac_sha256(salt, key, extracted);
    for (uint8_t counter = 1; count > 0; counter++) {
        const struct sl_view pieces[] = { info, { &counter, 1 } };
        size_t chunk_len = count < sizeof block ? count : sizeof block;
        sl_hmac_sha256_of_pieces(prk, previous, pieces, 2, block);
        memcpy(ret, block, chunk_len);
        previous = (struct sl_view){ block, sizeof block };
        ret += chunk_len;
        count -= chunk_len;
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
    struct sl_aead *aead = calloc(1, sizeof *aead);

    if (aead == NULL)
        return sl_fail_as(err, SL_E_SYSTEM, SL_TAG("out-of-memory"),
                          _("out of memory: cannot allocate a cipher"));
    *ret = aead;
    return SL_OK;
}

sl_rc sl_aead_new_for_chunks(struct sl_aead **ret, struct sl_err *err)
{
    return sl_aead_new(ret, err);
}

void sl_aead_set_key(struct sl_aead *aead, const uint8_t key[SL_AEAD_KEY_BYTES])
{
    memcpy(aead->key, key, sizeof aead->key);
}

void sl_aead_free(struct sl_aead *aead)
{
    if (aead != NULL)
        sl_wipe(aead, sizeof *aead);
    free(aead);
}

void sl_aead_seal(struct sl_aead *aead, const uint8_t nonce[SL_AEAD_NONCE_BYTES],
                  struct sl_view associated, const uint8_t *in, size_t len, uint8_t *out,
                  uint8_t tag[SL_AEAD_TAG_BYTES])
{
    (void)crypto_aead_chacha20poly1305_ietf_encrypt_detached(
        out, tag, NULL, in, len, associated.at, associated.len, NULL, nonce, aead->key);
}

bool sl_aead_open(struct sl_aead *aead, const uint8_t nonce[SL_AEAD_NONCE_BYTES],
                  struct sl_view associated, const uint8_t *in, size_t len,
                  const uint8_t tag[SL_AEAD_TAG_BYTES], uint8_t *out)
{
    if (crypto_aead_chacha20poly1305_ietf_decrypt_detached(out, NULL, in, len, tag, associated.at,
                                                           associated.len, nonce, aead->key) == 0)
        return true;
    sl_wipe(out, len);
    return false;
}
