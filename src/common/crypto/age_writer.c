/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Streaming encryption of an age file. A full chunk is buffered until another byte arrives, because
 * only then is it known not to be the last.
 */
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "crypto/age_stream.h"
#include "crypto/armor.h"
#include "crypto/internal.h"

struct sl_age_writer {
    struct sl_age_payload *payload;
    struct sl_buf preamble; /* the header and the nonce, which are written before the first chunk */
    bool armored;
    struct sl_armor_writer armor;
    uint64_t chunk_index;
    size_t plain_bytes;
    uint8_t plain[SL_AGE_CHUNK_BYTES];
    uint8_t ciphertext[SL_AGE_ENCRYPTED_CHUNK_BYTES];
};

sl_rc sl_age_writer_new(struct sl_view header, const struct sl_age_key *key, bool armored,
                        struct sl_age_writer **ret, struct sl_err *err)
{
    SL_AUTO_FREE(age_writer) *w = calloc(1, sizeof *w);
    uint8_t nonce[SL_AGE_NONCE_BYTES];

    if (w == NULL)
        return sl_fail_as(
            err, SL_E_SYSTEM, SL_TAG("out-of-memory"),
            _("out of memory: cannot allocate a buffer to encrypt or decrypt a file"));
    w->armored = armored;
    w->preamble = sl_buf_upto(SL_AGE_HEADER_MAX + SL_AGE_NONCE_BYTES);
    sl_random_bytes(nonce, sizeof nonce);
    SL_TRY(sl_age_payload_new(key, nonce, &w->payload, err));
    SL_TRY(sl_buf_put(&w->preamble, header, err));
    SL_TRY(sl_buf_put(&w->preamble, (struct sl_view){ nonce, sizeof nonce }, err));
    *ret = SL_TAKE(w);
    return SL_OK;
}

void sl_age_writer_free(struct sl_age_writer *w)
{
    if (w == NULL)
        return;
    sl_age_payload_free(w->payload);
    sl_buf_clear(&w->preamble);
    sl_wipe(w, sizeof *w);
    free(w);
}

static sl_rc append_output(struct sl_age_writer *w, struct sl_view bytes, struct sl_buf *out,
                           struct sl_err *err)
{
    return w->armored ? sl_armor_write(&w->armor, bytes, out, err) : sl_buf_put(out, bytes, err);
}

static sl_rc encrypt_buffered_chunk(struct sl_age_writer *w, bool last, struct sl_buf *out,
                                    struct sl_err *err)
{
    if (w->preamble.len > 0)
        SL_TRY(append_output(w, sl_buf_view(&w->preamble), out, err));
    w->preamble.len = 0;
    sl_age_chunk_encrypt(w->payload, w->chunk_index++, last, w->plain, w->plain_bytes,
                         w->ciphertext);
    SL_TRY(append_output(w, (struct sl_view){ w->ciphertext, w->plain_bytes + SL_AGE_TAG_BYTES },
                         out, err));
    w->plain_bytes = 0;
    return SL_OK;
}

sl_rc sl_age_writer_push(struct sl_age_writer *w, struct sl_view in, struct sl_buf *out,
                         struct sl_err *err)
{
    struct sl_cur c = sl_cur_over(in);

    while (c.left > 0) {
        if (w->plain_bytes == SL_AGE_CHUNK_BYTES)
            SL_TRY(encrypt_buffered_chunk(w, false, out, err));
        size_t available = SL_AGE_CHUNK_BYTES - w->plain_bytes;
        struct sl_view piece = sl_cur_take(&c, c.left < available ? c.left : available);

        memcpy(w->plain + w->plain_bytes, piece.at, piece.len);
        w->plain_bytes += piece.len;
    }
    return SL_OK;
}

sl_rc sl_age_writer_finish(struct sl_age_writer *w, struct sl_buf *out, struct sl_err *err)
{
    SL_TRY(encrypt_buffered_chunk(w, true, out, err));
    return w->armored ? sl_armor_write_finish(&w->armor, out, err) : SL_OK;
}
