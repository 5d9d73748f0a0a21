/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Encrypts and decrypts the payload of an age file in 64 KiB chunks (STREAM). Each chunk's nonce
 * holds its index and a last-chunk flag, so chunks can be processed independently and in any order.
 */
#include <assert.h>
#include <stdlib.h>

#include "base/message.h"
#include "crypto/age_range.h"
#include "crypto/derive.h"
#include "crypto/internal.h"

struct sl_age_payload {
    struct sl_aead *aead;
};

_Static_assert(SL_AGE_PAYLOAD_KEY_BYTES == SL_AEAD_KEY_BYTES, "it is the cipher's key");

void sl_age_derive_payload_key(const struct sl_age_key *key,
                               const uint8_t nonce[SL_AGE_NONCE_BYTES],
                               uint8_t ret[SL_AGE_PAYLOAD_KEY_BYTES])
{
    static const uint8_t info[] = { 'p', 'a', 'y', 'l', 'o', 'a', 'd' };

    sl_hkdf_sha256(sl_secret_expose(key->bytes), (struct sl_view){ nonce, SL_AGE_NONCE_BYTES },
                   (struct sl_view){ info, sizeof info }, ret, SL_AGE_PAYLOAD_KEY_BYTES);
}

sl_rc sl_age_payload_from_key(const uint8_t payload_key[SL_AGE_PAYLOAD_KEY_BYTES],
                              struct sl_age_payload **ret, struct sl_err *err)
{
    SL_AUTO_FREE(age_payload) *p = calloc(1, sizeof *p);

    if (p == NULL)
        return sl_fail_as(err, SL_E_SYSTEM, SL_TAG("out-of-memory"),
                          _("out of memory: cannot allocate a cipher"));
    SL_TRY(sl_aead_new_for_chunks(&p->aead, err));
    sl_aead_set_key(p->aead, payload_key);
    *ret = SL_TAKE(p);
    return SL_OK;
}

sl_rc sl_age_payload_new(const struct sl_age_key *key, const uint8_t nonce[SL_AGE_NONCE_BYTES],
                         struct sl_age_payload **ret, struct sl_err *err)
{
    uint8_t payload_key[SL_AGE_PAYLOAD_KEY_BYTES];

    sl_age_derive_payload_key(key, nonce, payload_key);
    const sl_rc rc = sl_age_payload_from_key(payload_key, ret, err);
    sl_wipe(payload_key, sizeof payload_key);
    return rc;
}

void sl_age_payload_free(struct sl_age_payload *p)
{
    if (p == NULL)
        return;
    sl_aead_free(p->aead);
    free(p);
}

/* The nonce is the chunk's index in eleven big-endian bytes, followed by the last-chunk flag. */
static void build_chunk_nonce(uint64_t index, bool last, uint8_t ret[SL_AEAD_NONCE_BYTES])
{
    for (size_t i = 0; i < SL_AEAD_NONCE_BYTES; i++)
        ret[i] = 0;
    for (size_t i = 0; i < 8; i++)
        ret[10 - i] = (uint8_t)(index >> 8 * i);
    ret[11] = last;
}

void sl_age_chunk_encrypt(struct sl_age_payload *p, uint64_t index, bool last, const uint8_t *in,
                          size_t len, uint8_t *out)
{
    uint8_t nonce[SL_AEAD_NONCE_BYTES];

    assert(len <= SL_AGE_CHUNK_BYTES && (last || len == SL_AGE_CHUNK_BYTES));
    assert(len > 0 || index == 0);
    build_chunk_nonce(index, last, nonce);
    sl_aead_seal(p->aead, nonce, (struct sl_view){ 0 }, in, len, out, out + len);
}

sl_rc sl_age_chunk_decrypt(struct sl_age_payload *p, uint64_t index, bool last, struct sl_view in,
                           uint8_t *out, struct sl_err *err)
{
    uint8_t nonce[SL_AEAD_NONCE_BYTES];

    if (in.len < SL_AGE_TAG_BYTES || in.len > SL_AGE_ENCRYPTED_CHUNK_BYTES ||
        (!last && in.len != SL_AGE_ENCRYPTED_CHUNK_BYTES))
        return sl_fail_as(err, SL_E_BROKEN, SL_TAG("file-damaged"),
                          _("the encrypted data is damaged: piece %llu has an invalid length"),
                          (unsigned long long)index);
    size_t len = in.len - SL_AGE_TAG_BYTES;
    if (len == 0 && index > 0)
        return sl_fail(err, SL_E_BROKEN,
                       _("the encrypted data is invalid: its last piece is empty, which is allowed "
                         "only in an empty file"));
    build_chunk_nonce(index, last, nonce);
    if (!sl_aead_open(p->aead, nonce, (struct sl_view){ 0 }, in.at, len, in.at + len, out))
        return sl_fail_as(
            err, SL_E_BROKEN, SL_TAG("file-damaged"),
            _("the encrypted data is damaged: piece %llu was altered, moved or cut off"),
            (unsigned long long)index);
    return SL_OK;
}

/* ChaCha20 decrypts by the same operation that encrypts. The key stream before `offset` and the
 * tag are wiped. */
void sl_age_range_decrypt_unverified(struct sl_age_payload *p, uint64_t index, uint8_t *chunk,
                                     size_t offset, size_t len)
{
    uint8_t nonce[SL_AEAD_NONCE_BYTES], tag[SL_AGE_TAG_BYTES];

    assert(offset <= SL_AGE_CHUNK_BYTES && len <= SL_AGE_CHUNK_BYTES - offset);
    build_chunk_nonce(index, false, nonce);
    sl_aead_seal(p->aead, nonce, (struct sl_view){ 0 }, chunk, offset + len, chunk, tag);
    sl_wipe(chunk, offset);
    sl_wipe(tag, sizeof tag);
}

uint64_t sl_age_payload_size(uint64_t plain)
{
    uint64_t chunks = plain / SL_AGE_CHUNK_BYTES + (plain % SL_AGE_CHUNK_BYTES != 0);

    assert(plain <= SL_AGE_PLAIN_MAX);
    return plain + (chunks > 0 ? chunks : 1) * SL_AGE_TAG_BYTES;
}

bool sl_age_plaintext_size(uint64_t payload, uint64_t *ret)
{
    uint64_t full = payload / SL_AGE_ENCRYPTED_CHUNK_BYTES;
    uint64_t rest = payload % SL_AGE_ENCRYPTED_CHUNK_BYTES;

    if (rest == 0 && full == 0)
        return false;
    if (rest > 0 && (rest < SL_AGE_TAG_BYTES || (rest == SL_AGE_TAG_BYTES && full > 0)))
        return false;
    *ret = full * SL_AGE_CHUNK_BYTES + (rest > 0 ? rest - SL_AGE_TAG_BYTES : 0);
    return true;
}
