/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Cuts a bundle into encrypted pieces, and puts them together again. See docs/format/bundle.md.
 */
#include "format/bundle.h"

#include <string.h>

#include "base/message.h"
#include "format/field_writer.h"

static sl_rc encrypt_piece(struct sl_view salt, struct sl_view piece,
                           const struct sl_age_recipient *recipient, struct sl_buf *out,
                           struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) salted = sl_buf_upto(SL_STORED_ENTRY_BYTES),
                       body = sl_buf_upto(SL_STORED_ENTRY_BYTES);
    struct sl_writer writer = sl_writer_to(out, err);
    uint8_t hash[SL_SHA256_BYTES];

    SL_TRY(sl_buf_put(&salted, salt, err));
    SL_TRY(sl_buf_put(&salted, piece, err));
    SL_TRY(sl_age_encrypt(recipient, 1, sl_buf_view(&salted), &body, err));
    sl_sha256_of(sl_buf_view(&salted), hash);
    sl_writer_bytes(&writer, hash, sizeof hash);
    sl_writer_with_length(&writer, sl_buf_view(&body));
    return sl_writer_finish(&writer);
}

sl_rc sl_bundle_encrypt(struct sl_view content, const struct sl_age_recipient *journal_key,
                        struct sl_buf *out, struct sl_err *err)
{
    uint8_t salt[SL_SALT_BYTES];

    /* The salt of every piece is the SHA-256 of the whole bundle (BUNDLE-3). */
    sl_sha256_of(content, salt);
    for (struct sl_cur c = sl_cur_over(content); c.left > 0;) {
        const size_t len = c.left < SL_BUNDLE_PIECE_BYTES ? c.left : SL_BUNDLE_PIECE_BYTES;
        SL_TRY(encrypt_piece((struct sl_view){ salt, sizeof salt }, sl_cur_take(&c, len),
                             journal_key, out, err));
    }
    return SL_OK;
}

bool sl_bundle_next_piece(struct sl_view *rest, struct sl_bundle_piece *ret)
{
    struct sl_cur c = sl_cur_over(*rest);
    struct sl_bundle_piece piece;

    sl_cur_copy(&c, piece.hash, sizeof piece.hash);
    piece.body = sl_cur_take(&c, sl_cur_u16(&c));
    if (c.failed || piece.body.len == 0 ||
        sl_view_is_all_zero((struct sl_view){ piece.hash, sizeof piece.hash }))
        return false;
    *rest = (struct sl_view){ c.at, c.left };
    *ret = piece;
    return true;
}

sl_rc sl_bundle_decrypt_piece(struct sl_view body, const uint8_t hash[SL_SHA256_BYTES],
                              struct sl_age_identity *journal_key, uint8_t salt[SL_SALT_BYTES],
                              struct sl_buf *content, bool *complete, struct sl_err *err)
{
    SL_AUTO_FREE(secret) *plain = NULL;
    uint8_t computed[SL_SHA256_BYTES];

    SL_TRY(sl_age_decrypt_to_secret(body, &journal_key, 1, &plain, err));
    const struct sl_view salted = sl_secret_expose(plain);
    sl_sha256_of(salted, computed);
    /* All pieces must have the same salt, and their total size is limited (BUNDLE-3). */
    if (salted.len <= SL_SALT_BYTES || memcmp(computed, hash, sizeof computed) != 0 ||
        (content->len > 0 && memcmp(salt, salted.at, SL_SALT_BYTES) != 0) ||
        content->len + salted.len - SL_SALT_BYTES > SL_BUNDLE_CONTENT_MAX)
        return sl_fail(
            err, SL_E_BROKEN,
            _("a journal entry was altered: its content is not the one that was signed"));
    SL_TRY(sl_buf_put(
        content, (struct sl_view){ salted.at + SL_SALT_BYTES, salted.len - SL_SALT_BYTES }, err));
    memcpy(salt, salted.at, SL_SALT_BYTES);
    sl_sha256_of(sl_buf_view(content), computed);
    *complete = memcmp(computed, salt, sizeof computed) == 0;
    return SL_OK;
}
