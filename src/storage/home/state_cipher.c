/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Derives the key of one write from the state key, and encrypts or decrypts with it.
 */
#include "home/state_cipher.h"

#include <string.h>

#include "crypto/derive.h"

#define OVERHEAD_BYTES (SL_STATE_CIPHER_UNIQUE_BYTES + SL_AEAD_TAG_BYTES)
#define INPUT_BYTES    128u

/* A zero nonce is safe, because each key encrypts only one message. */
static const uint8_t NONCE[SL_AEAD_NONCE_BYTES];

static sl_rc create_aead(const struct sl_state_cipher *cipher, const uint8_t *unique,
                         struct sl_aead **ret, struct sl_err *err)
{
    const struct sl_view unique_bytes = { unique, SL_STATE_CIPHER_UNIQUE_BYTES };
    SL_AUTO_CLEAR(buf) salt = sl_buf_upto(INPUT_BYTES);
    SL_AUTO_CLEAR(buf) info = sl_buf_upto(INPUT_BYTES);
    uint8_t key[SL_AEAD_KEY_BYTES];

    SL_TRY(sl_buf_put(&info, sl_view_of(cipher->label), err));
    if (cipher->card_identity != NULL) {
        SL_TRY(sl_buf_put(&salt, (struct sl_view){ cipher->card_identity, SL_SHA256_BYTES }, err));
        SL_TRY(sl_buf_put(&info, (struct sl_view){ (const uint8_t *)"", 1 }, err));
        SL_TRY(sl_buf_put(&info, unique_bytes, err));
    } else {
        SL_TRY(sl_buf_put(&salt, unique_bytes, err));
        if (cipher->file_id != NULL)
            SL_TRY(sl_buf_put(&salt, (struct sl_view){ cipher->file_id->bytes, SL_ID_BYTES }, err));
    }
    SL_TRY(sl_aead_new(ret, err));
    sl_hkdf_sha256(sl_secret_expose(cipher->state_key), sl_buf_view(&salt), sl_buf_view(&info), key,
                   sizeof key);
    sl_aead_set_key(*ret, key);
    sl_wipe(key, sizeof key);
    return SL_OK;
}

sl_rc sl_state_cipher_encrypt(const struct sl_state_cipher *cipher, struct sl_view plain,
                              uint8_t unique[SL_STATE_CIPHER_UNIQUE_BYTES], uint8_t *out,
                              uint8_t tag[SL_AEAD_TAG_BYTES], struct sl_err *err)
{
    SL_AUTO_FREE(aead) *aead = NULL;
    const size_t fixed = cipher->roll_tag != NULL ? SL_STATE_CIPHER_ROLL_TAG_BYTES : 0;

    sl_random_bytes(unique, SL_STATE_CIPHER_UNIQUE_BYTES - fixed);
    if (cipher->roll_tag != NULL)
        memcpy(unique + SL_STATE_CIPHER_UNIQUE_BYTES - fixed, cipher->roll_tag, fixed);
    SL_TRY(create_aead(cipher, unique, &aead, err));
    sl_aead_seal(aead, NONCE, cipher->associated, plain.at, plain.len, out, tag);
    return SL_OK;
}

sl_rc sl_state_cipher_decrypt(const struct sl_state_cipher *cipher, struct sl_view stored,
                              uint8_t *out, bool *ret, struct sl_err *err)
{
    SL_AUTO_FREE(aead) *aead = NULL;

    *ret = false;
    if (stored.len < OVERHEAD_BYTES)
        return SL_OK;
    const uint8_t *encrypted = stored.at + SL_STATE_CIPHER_UNIQUE_BYTES;
    const size_t len = stored.len - OVERHEAD_BYTES;
    SL_TRY(create_aead(cipher, stored.at, &aead, err));
    *ret = sl_aead_open(aead, NONCE, cipher->associated, encrypted, len, encrypted + len, out);
    return SL_OK;
}

sl_rc sl_state_cipher_decrypt_in_place(const struct sl_state_cipher *cipher, uint8_t *stored,
                                       size_t len, struct sl_view *ret, struct sl_err *err)
{
    bool is_authentic = false;

    *ret = (struct sl_view){ 0 };
    if (len < OVERHEAD_BYTES)
        return SL_OK;
    uint8_t *plain = stored + SL_STATE_CIPHER_UNIQUE_BYTES;
    SL_TRY(sl_state_cipher_decrypt(cipher, (struct sl_view){ stored, len }, plain, &is_authentic,
                                   err));
    if (is_authentic)
        *ret = (struct sl_view){ plain, len - OVERHEAD_BYTES };
    return SL_OK;
}
