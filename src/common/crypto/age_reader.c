/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Streaming decryption of an age file: detects armor, then reads the header, the nonce and the
 * chunks. One chunk is buffered until it is known whether more data follows.
 */
#include <assert.h>
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "crypto/age_stream.h"
#include "crypto/armor.h"
#include "crypto/internal.h"

#define PIECE_BYTES 65536u /* Armored text is decoded in pieces of this size. */
#define PENDING_MAX (SL_AGE_HEADER_MAX + PIECE_BYTES)

enum reader_state { AT_START, IN_HEADER, IN_NONCE, IN_CHUNKS };

struct sl_age_reader {
    struct sl_age_key_provider key_provider;
    enum reader_state state;
    struct sl_armor_reader *armor; /* NULL when the file is not armored */
    /* buffers the file's first bytes, its header or its nonce until they are complete */
    struct sl_buf pending;
    struct sl_age_key key;
    struct sl_age_payload *payload;
    uint64_t chunk_index; /* index of the chunk in `ciphertext` */
    bool ended;           /* the last chunk has been decrypted */
    sl_rc error;
    size_t ciphertext_bytes;
    uint8_t ciphertext[SL_AGE_ENCRYPTED_CHUNK_BYTES];
    uint8_t plain[SL_AGE_CHUNK_BYTES];
};

sl_rc sl_age_reader_new(const struct sl_age_key_provider *key_provider, struct sl_age_reader **ret,
                        struct sl_err *err)
{
    struct sl_age_reader *r = calloc(1, sizeof *r);

    if (r == NULL)
        return sl_fail_as(
            err, SL_E_SYSTEM, SL_TAG("out-of-memory"),
            _("out of memory: cannot allocate a buffer to encrypt or decrypt a file"));
    r->key_provider = *key_provider;
    r->pending = sl_buf_upto(PENDING_MAX);
    *ret = r;
    return SL_OK;
}

void sl_age_reader_free(struct sl_age_reader *r)
{
    if (r == NULL)
        return;
    sl_armor_reader_free(r->armor);
    sl_buf_clear(&r->pending);
    sl_secret_free(r->key.bytes);
    sl_age_payload_free(r->payload);
    sl_wipe(r, sizeof *r);
    free(r);
}

/* The caller sets `last` if no data follows the chunk. If the chunk decrypts only with the opposite
 * flag, the file was truncated or extended. The chunk is still authentic, so its plaintext is
 * output, as age does, before the error is returned. */
static sl_rc decrypt_buffered_chunk(struct sl_age_reader *r, bool last, struct sl_buf *out,
                                    struct sl_err *err)
{
    struct sl_view in = { r->ciphertext, r->ciphertext_bytes };
    sl_rc rc = sl_age_chunk_decrypt(r->payload, r->chunk_index, last, in, r->plain, err);
    bool wrong_last_flag = false;

    if (rc == SL_E_BROKEN && in.len == SL_AGE_ENCRYPTED_CHUNK_BYTES) {
        struct sl_err ignored = { 0 };
        wrong_last_flag = sl_age_chunk_decrypt(r->payload, r->chunk_index, !last, in, r->plain,
                                               &ignored) == SL_OK;
    }
    if (rc != SL_OK && !wrong_last_flag)
        return rc;
    SL_TRY(sl_buf_put(out, (struct sl_view){ r->plain, in.len - SL_AGE_TAG_BYTES }, err));
    if (wrong_last_flag)
        return sl_fail_as(
            err, SL_E_BROKEN, SL_TAG("file-damaged"),
            last ? _("the encrypted file is incomplete: it was cut off after piece %llu")
                 : _("the encrypted file is damaged: unexpected data follows its last "
                     "piece (piece %llu)"),
            (unsigned long long)r->chunk_index);
    r->chunk_index++;
    r->ciphertext_bytes = 0;
    r->ended = last;
    return SL_OK;
}

static sl_rc decrypt_incoming_chunks(struct sl_age_reader *r, struct sl_view in, struct sl_buf *out,
                                     struct sl_err *err)
{
    struct sl_cur c = sl_cur_over(in);

    while (c.left > 0) {
        if (r->ciphertext_bytes == SL_AGE_ENCRYPTED_CHUNK_BYTES)
            SL_TRY(decrypt_buffered_chunk(r, false, out, err));
        size_t available = SL_AGE_ENCRYPTED_CHUNK_BYTES - r->ciphertext_bytes;
        struct sl_view piece = sl_cur_take(&c, c.left < available ? c.left : available);

        memcpy(r->ciphertext + r->ciphertext_bytes, piece.at, piece.len);
        r->ciphertext_bytes += piece.len;
    }
    return SL_OK;
}

static struct sl_view view_from_offset(const struct sl_buf *buffer, size_t offset)
{
    struct sl_cur c = sl_cur_over(sl_buf_view(buffer));

    (void)sl_cur_take(&c, offset);
    return sl_cur_take(&c, c.left);
}

static sl_rc consume_nonce(struct sl_age_reader *r, struct sl_view in, struct sl_buf *out,
                           struct sl_err *err)
{
    size_t missing = SL_AGE_NONCE_BYTES - r->pending.len;
    size_t count = in.len < missing ? in.len : missing;

    SL_TRY(sl_buf_put(&r->pending, (struct sl_view){ in.at, count }, err));
    if (r->pending.len < SL_AGE_NONCE_BYTES)
        return SL_OK;
    SL_TRY(sl_age_payload_new(&r->key, r->pending.at, &r->payload, err));
    r->state = IN_CHUNKS;
    return decrypt_incoming_chunks(r, (struct sl_view){ in.at + count, in.len - count }, out, err);
}

static sl_rc consume_header(struct sl_age_reader *r, struct sl_view in, struct sl_buf *out,
                            struct sl_err *err)
{
    size_t count = 0;

    bool first = r->pending.len == 0;

    if (in.len == 0)
        return SL_OK; /* The armor decoder has produced no bytes yet. */
    SL_TRY(sl_buf_put(&r->pending, in, err));
    /* The header cannot be complete without another line feed, so it is not parsed again for each
     * small piece. */
    if (!first && memchr(in.at, '\n', in.len) == NULL && r->pending.len < SL_AGE_HEADER_MAX)
        return SL_OK;
    sl_rc rc = sl_age_header_length(sl_buf_view(&r->pending), &count, err);
    /* If the rest of the header never arrives, finish_decryption() reports the error. */
    if (rc == SL_E_RETRY)
        return SL_OK;
    if (rc != SL_OK)
        return rc;
    SL_TRY(r->key_provider.unwrap_key(r->key_provider.self,
                                      (struct sl_view){ r->pending.at, count }, &r->key, err));
    r->state = IN_NONCE;
    SL_AUTO_CLEAR(buf) old = r->pending;
    r->pending = sl_buf_upto(PENDING_MAX);
    return consume_nonce(r, view_from_offset(&old, count), out, err);
}

static sl_rc decrypt_binary_input(struct sl_age_reader *r, struct sl_view in, struct sl_buf *out,
                                  struct sl_err *err)
{
    switch (r->state) {
    case AT_START:
    case IN_HEADER: return consume_header(r, in, out, err);
    case IN_NONCE: return consume_nonce(r, in, out, err);
    case IN_CHUNKS: break;
    }
    return decrypt_incoming_chunks(r, in, out, err);
}

static sl_rc decrypt_armored_input(struct sl_age_reader *r, struct sl_view in, struct sl_buf *out,
                                   struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) decoded = sl_buf_upto(PIECE_BYTES);

    if (r->armor == NULL)
        return decrypt_binary_input(r, in, out, err);
    sl_rc armor_rc = sl_armor_read(r->armor, in, &decoded, err);
    struct sl_err armor_err = err != NULL ? *err : (struct sl_err){ 0 };
    /* The bytes that were decoded before an error in the armor are still processed. */
    sl_rc rc = decrypt_binary_input(r, sl_buf_view(&decoded), out, err);
    if (rc != SL_OK || armor_rc == SL_OK)
        return rc;
    if (err != NULL)
        *err = armor_err;
    return armor_rc;
}

static sl_rc decrypt_in_pieces(struct sl_age_reader *r, struct sl_view in, struct sl_buf *out,
                               struct sl_err *err)
{
    struct sl_cur c = sl_cur_over(in);

    while (c.left > 0) {
        size_t max_len = r->state == IN_CHUNKS && r->armor == NULL ? c.left : PIECE_BYTES;
        SL_TRY(decrypt_armored_input(r, sl_cur_take(&c, c.left < max_len ? c.left : max_len), out,
                                     err));
    }
    return SL_OK;
}

/* Decides whether the file is armored, once enough bytes have arrived or the input has ended. Then
 * processes the buffered bytes. */
static sl_rc consume_first_bytes(struct sl_age_reader *r, bool at_end, struct sl_buf *out,
                                 struct sl_err *err)
{
    struct sl_view seen = sl_buf_view(&r->pending);

    if (seen.len < SL_ARMOR_PEEK && !at_end && sl_armor_detect_needs_more(seen))
        return SL_OK;
    if (sl_armor_detect(seen))
        SL_TRY(sl_armor_reader_new(&r->armor, err));
    r->state = IN_HEADER;
    SL_AUTO_CLEAR(buf) old = r->pending;
    r->pending = sl_buf_upto(PENDING_MAX);
    return decrypt_in_pieces(r, sl_buf_view(&old), out, err);
}

static sl_rc decrypt_input(struct sl_age_reader *r, struct sl_view in, struct sl_buf *out,
                           struct sl_err *err)
{
    if (r->state != AT_START)
        return decrypt_in_pieces(r, in, out, err);
    size_t count = in.len < SL_ARMOR_PEEK ? in.len : SL_ARMOR_PEEK;
    SL_TRY(sl_buf_put(&r->pending, (struct sl_view){ in.at, count }, err));
    SL_TRY(consume_first_bytes(r, false, out, err));
    /* The input is still too short to detect armor, and all of it is now buffered. */
    if (r->state == AT_START)
        return SL_OK;
    return decrypt_in_pieces(r, (struct sl_view){ in.at + count, in.len - count }, out, err);
}

sl_rc sl_age_reader_push(struct sl_age_reader *r, struct sl_view in, struct sl_buf *out,
                         struct sl_err *err)
{
    assert(!r->ended);
    if (r->error != SL_OK)
        return sl_fail(err, r->error,
                       _("cannot continue to decrypt the file after an earlier error"));
    if (in.len == 0)
        return SL_OK;
    r->error = decrypt_input(r, in, out, err);
    return r->error;
}

static sl_rc fail_incomplete_header(const struct sl_age_reader *r, struct sl_err *err)
{
    size_t count = 0;
    sl_rc rc = sl_age_header_length(sl_buf_view(&r->pending), &count, err);

    if (rc == SL_E_BROKEN)
        return rc; /* The header is malformed, which is a more precise error than "incomplete". */
    return sl_fail_as(err, SL_E_BROKEN, SL_TAG("file-damaged"),
                      _("the encrypted file is incomplete: it ends within its header"));
}

static sl_rc finish_decryption(struct sl_age_reader *r, struct sl_buf *out, struct sl_err *err)
{
    if (r->state == AT_START)
        SL_TRY(consume_first_bytes(r, true, out, err));
    if (r->armor != NULL)
        SL_TRY(sl_armor_read_finish(r->armor, err));
    if (r->state == IN_HEADER && r->pending.len == 0)
        return sl_fail_as(err, SL_E_BROKEN, SL_TAG("wrong-file"), _("the encrypted file is empty"));
    if (r->state == IN_HEADER)
        return fail_incomplete_header(r, err);
    if (r->state == IN_NONCE)
        return sl_fail_as(err, SL_E_BROKEN, SL_TAG("file-damaged"),
                          _("the encrypted file is incomplete: it ends just after its header"));
    if (r->ciphertext_bytes == 0)
        return sl_fail_as(err, SL_E_BROKEN, SL_TAG("file-damaged"),
                          _("the encrypted file is incomplete: it was cut off before its content"));
    return decrypt_buffered_chunk(r, true, out, err);
}

sl_rc sl_age_reader_finish(struct sl_age_reader *r, struct sl_buf *out, struct sl_err *err)
{
    if (r->error != SL_OK)
        return sl_fail(err, r->error,
                       _("cannot continue to decrypt the file after an earlier error"));
    if (r->ended)
        return SL_OK;
    r->error = finish_decryption(r, out, err);
    return r->error;
}
