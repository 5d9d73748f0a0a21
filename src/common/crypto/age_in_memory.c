/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Encrypts and decrypts small age files in memory: entries, kits and the files of a key folder.
 * Larger files use crypto/age_stream.h.
 */
#include <stdlib.h>

#include "base/message.h"
#include "crypto/internal.h"

static sl_rc encrypt_chunks(struct sl_age_payload *p, struct sl_view plain, struct sl_buf *out,
                            struct sl_err *err)
{
    struct sl_cur c = sl_cur_over(plain);
    uint64_t index = 0;
    bool last = false;
    uint8_t *chunk = malloc(SL_AGE_ENCRYPTED_CHUNK_BYTES);
    sl_rc rc = SL_OK;

    if (chunk == NULL)
        return sl_fail_as(
            err, SL_E_SYSTEM, SL_TAG("out-of-memory"),
            _("out of memory: cannot allocate a buffer to encrypt or decrypt a file"));
    while (rc == SL_OK && !last) {
        size_t len = c.left < SL_AGE_CHUNK_BYTES ? c.left : SL_AGE_CHUNK_BYTES;
        struct sl_view piece = sl_cur_take(&c, len);

        last = c.left == 0;
        sl_age_chunk_encrypt(p, index++, last, piece.at, len, chunk);
        rc = sl_buf_put(out, (struct sl_view){ chunk, len + SL_AGE_TAG_BYTES }, err);
    }
    free(chunk);
    return rc;
}

static sl_rc encrypt_payload(const struct sl_age_key *key, struct sl_view plain, struct sl_buf *out,
                             struct sl_err *err)
{
    SL_AUTO_FREE(age_payload) *p = NULL;
    uint8_t nonce[SL_AGE_NONCE_BYTES];

    sl_random_bytes(nonce, sizeof nonce);
    SL_TRY(sl_age_payload_new(key, nonce, &p, err));
    SL_TRY(sl_buf_put(out, (struct sl_view){ nonce, sizeof nonce }, err));
    return encrypt_chunks(p, plain, out, err);
}

sl_rc sl_age_encrypt(const struct sl_age_recipient *recipients, size_t count, struct sl_view plain,
                     struct sl_buf *out, struct sl_err *err)
{
    struct sl_age_key key = { 0 };

    SL_TRY(sl_age_header_create_with_new_key(recipients, count, out, &key, err));
    sl_rc rc = encrypt_payload(&key, plain, out, err);
    sl_secret_free(key.bytes);
    return rc;
}

sl_rc sl_age_encrypt_with_passphrase(struct sl_view passphrase, unsigned work_factor,
                                     struct sl_view plain, struct sl_buf *out, struct sl_err *err)
{
    struct sl_age_key key = { 0 };

    SL_TRY(sl_age_header_create_scrypt(passphrase, work_factor, out, &key, err));
    sl_rc rc = encrypt_payload(&key, plain, out, err);
    sl_secret_free(key.bytes);
    return rc;
}

/* The sections of an age file, and the length of its plaintext. */
struct file_layout {
    struct sl_view header;
    const uint8_t *nonce;
    struct sl_view payload;
    uint64_t plain_bytes;
};

static sl_rc split_age_file_into_sections(struct sl_view file, struct file_layout *ret,
                                          struct sl_err *err)
{
    size_t header_bytes = 0;
    sl_rc rc = sl_age_header_length(file, &header_bytes, err);

    if (rc == SL_E_RETRY)
        return sl_fail_as(err, SL_E_BROKEN, SL_TAG("file-damaged"),
                          _("the encrypted file is incomplete: it ends within its header"));
    if (rc != SL_OK)
        return rc;
    struct sl_cur c = sl_cur_over(file);
    struct file_layout layout = { .header = sl_cur_take(&c, header_bytes) };
    layout.nonce = sl_cur_take(&c, SL_AGE_NONCE_BYTES).at;
    if (c.failed)
        return sl_fail_as(err, SL_E_BROKEN, SL_TAG("file-damaged"),
                          _("the encrypted file is incomplete: it ends just after its header"));
    layout.payload = sl_cur_take(&c, c.left);
    if (!sl_age_plaintext_size(layout.payload.len, &layout.plain_bytes))
        return sl_fail_as(err, SL_E_BROKEN, SL_TAG("file-damaged"),
                          _("the encrypted file is damaged: it was cut off or extended"));
    *ret = layout;
    return SL_OK;
}

/* `out` must be large enough for the entire plaintext. */
static sl_rc decrypt_chunks(const struct sl_age_key *key, const struct file_layout *layout,
                            uint8_t *out, struct sl_err *err)
{
    SL_AUTO_FREE(age_payload) *p = NULL;
    struct sl_cur c = sl_cur_over(layout->payload);

    SL_TRY(sl_age_payload_new(key, layout->nonce, &p, err));
    for (uint64_t index = 0; c.left > 0; index++) {
        size_t len = c.left < SL_AGE_ENCRYPTED_CHUNK_BYTES ? c.left : SL_AGE_ENCRYPTED_CHUNK_BYTES;
        struct sl_view chunk = sl_cur_take(&c, len);

        SL_TRY(sl_age_chunk_decrypt(p, index, c.left == 0, chunk, out, err));
        out += len - SL_AGE_TAG_BYTES;
    }
    return SL_OK;
}

sl_rc sl_age_decrypt(struct sl_view file, struct sl_age_identity *const *identities, size_t count,
                     struct sl_buf *out, struct sl_err *err)
{
    SL_AUTO_FREE(secret) *plain = NULL;
    struct sl_age_key key = { 0 };
    struct file_layout layout = { 0 };

    SL_TRY(split_age_file_into_sections(file, &layout, err));
    if (layout.plain_bytes > out->limit - out->len || layout.plain_bytes > SL_SECRET_BYTES_MAX)
        return sl_fail_as(err, SL_E_BROKEN, SL_TAG("wrong-file"),
                          _("the encrypted file is too large: it holds more than %zu bytes"),
                          out->limit < SL_SECRET_BYTES_MAX ? out->limit : SL_SECRET_BYTES_MAX);
    SL_TRY(sl_age_header_unwrap_key(layout.header, identities, count, &key, err));
    size_t len = (size_t)layout.plain_bytes;
    /* The plaintext goes to a separate buffer first, so that `out` receives all of it or nothing.
     * That buffer is guarded, because the plaintext may be a key. */
    sl_rc rc =
        sl_secret_new_zeroed(len > SL_AGE_CHUNK_BYTES ? len : SL_AGE_CHUNK_BYTES, &plain, err);
    if (rc == SL_OK)
        rc = decrypt_chunks(&key, &layout, sl_secret_fill(plain), err);
    sl_secret_free(key.bytes);
    if (rc == SL_OK)
        rc = sl_buf_put(out, (struct sl_view){ sl_secret_expose(plain).at, len }, err);
    return rc;
}

/* Parses the layout of an age file, and allocates a secret of the size of its plaintext. */
static sl_rc prepare_decryption(struct sl_view file, struct file_layout *layout,
                                struct sl_secret **ret, struct sl_err *err)
{
    SL_TRY(split_age_file_into_sections(file, layout, err));
    if (layout->plain_bytes == 0 || layout->plain_bytes > SL_SECRET_BYTES_MAX)
        return sl_fail(err, SL_E_BROKEN, _("a secret to encrypt must be 1 to %u bytes long"),
                       SL_SECRET_BYTES_MAX);
    return sl_secret_new_zeroed((size_t)layout->plain_bytes, ret, err);
}

/* Always frees the file key. On success, moves the secret from *plain to *ret. */
static sl_rc decrypt_into_secret(struct sl_age_key *key, const struct file_layout *layout,
                                 struct sl_secret **plain, struct sl_secret **ret,
                                 struct sl_err *err)
{
    sl_rc rc = decrypt_chunks(key, layout, sl_secret_fill(*plain), err);

    sl_secret_free(key->bytes);
    if (rc == SL_OK)
        *ret = SL_TAKE(*plain);
    return rc;
}

sl_rc sl_age_decrypt_with_passphrase(struct sl_view file, struct sl_view passphrase,
                                     unsigned max_work_factor, struct sl_secret **ret,
                                     struct sl_err *err)
{
    SL_AUTO_FREE(secret) *plain = NULL;
    struct sl_age_key key = { 0 };
    struct file_layout layout = { 0 };

    SL_TRY(prepare_decryption(file, &layout, &plain, err));
    SL_TRY(sl_age_header_unwrap_scrypt(layout.header, passphrase, max_work_factor, &key, err));
    return decrypt_into_secret(&key, &layout, &plain, ret, err);
}

sl_rc sl_age_decrypt_to_secret(struct sl_view file, struct sl_age_identity *const *identities,
                               size_t count, struct sl_secret **ret, struct sl_err *err)
{
    SL_AUTO_FREE(secret) *plain = NULL;
    struct sl_age_key key = { 0 };
    struct file_layout layout = { 0 };

    SL_TRY(prepare_decryption(file, &layout, &plain, err));
    SL_TRY(sl_age_header_unwrap_key(layout.header, identities, count, &key, err));
    return decrypt_into_secret(&key, &layout, &plain, ret, err);
}
