/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Encrypts and decrypts a request that travels as a file. See request_file.h.
 */
#include "quorum/request_file.h"

#include <string.h>

#include "base/fields.h"
#include "base/message.h"
#include "crypto/secret.h"
#include "format/field_writer.h"
#include "quorum/armor.h"

#define MAGIC           "SLUNLCK\n"
/* The longest reason and the longest LOCKER text fit. All texts have one size, so that a stranger
 * cannot see that a testimony is asked for, or how long its author's name is (QUORUM-31). */
#define PLAINTEXT_BYTES 1792u

static sl_rc write_plaintext(struct sl_view request, const struct sl_locker_text *locker,
                             struct sl_buf *out, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) locker_bytes = sl_buf_upto(PLAINTEXT_BYTES);
    struct sl_writer writer = sl_writer_to(out, err);

    if (locker != NULL)
        SL_TRY(sl_locker_text_write(locker, &locker_bytes, err));
    sl_writer_with_length(&writer, request);
    sl_writer_with_length(&writer, sl_buf_view(&locker_bytes));
    while (writer.rc == SL_OK && out->len < PLAINTEXT_BYTES)
        sl_writer_u8(&writer, 0);
    return sl_writer_finish(&writer);
}

sl_rc sl_request_file_write(const struct sl_age_recipient *journal_key, struct sl_view request,
                            const struct sl_locker_text *locker, struct sl_buf *out,
                            struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) plaintext = sl_buf_upto(PLAINTEXT_BYTES);
    SL_AUTO_CLEAR(buf) payload = sl_buf_upto(SL_ARMOR_TEXT_MAX);
    struct sl_writer writer = sl_writer_to(&payload, err);
    uint8_t hash[SL_SHA256_BYTES];

    SL_TRY(write_plaintext(request, locker, &plaintext, err));
    sl_sha256_of(request, hash);
    sl_writer_magic(&writer, MAGIC);
    sl_writer_bytes(&writer, hash, sizeof hash);
    SL_TRY(sl_writer_finish(&writer));
    SL_TRY(sl_age_encrypt(journal_key, 1, sl_buf_view(&plaintext), &payload, err));
    return sl_armor_text_write(SL_ARMOR_TEXT_REQUEST, sl_buf_view(&payload), out, err);
}

static sl_rc read_envelope(struct sl_view payload, uint8_t hash[SL_SHA256_BYTES],
                           struct sl_view *encrypted, struct sl_err *err)
{
    struct sl_cur c = sl_cur_over(payload);

    SL_TRY(sl_field_read_magic(&c, MAGIC, _("a request"), err));
    const struct sl_view claimed = sl_cur_take(&c, SL_SHA256_BYTES);
    *encrypted = sl_cur_take(&c, c.left);
    SL_TRY(sl_cur_end(&c, _("a request"), err));
    memcpy(hash, claimed.at, SL_SHA256_BYTES);
    return SL_OK;
}

sl_rc sl_request_file_read_hash(struct sl_view payload, uint8_t ret[SL_SHA256_BYTES],
                                struct sl_err *err)
{
    struct sl_request request;
    struct sl_view encrypted;

    if (sl_field_has_prefix(payload, MAGIC))
        return read_envelope(payload, ret, &encrypted, err);
    SL_TRY(sl_request_read_and_verify(payload, &request, err));
    memcpy(ret, request.hash, SL_SHA256_BYTES);
    return SL_OK;
}

static sl_rc read_plaintext(struct sl_view plaintext, const uint8_t claimed[SL_SHA256_BYTES],
                            struct sl_view *request, struct sl_view *locker, struct sl_err *err)
{
    struct sl_cur c = sl_cur_over(plaintext);
    uint8_t hash[SL_SHA256_BYTES];

    *request = sl_cur_take(&c, sl_cur_u16(&c));
    *locker = sl_cur_take(&c, sl_cur_u16(&c));
    SL_TRY(sl_field_read_zeros(&c, c.left, _("a request"), err));
    SL_TRY(sl_cur_end(&c, _("a request"), err));
    sl_sha256_of(*request, hash);
    /* A trustee chooses a request by the hash outside, so it must be this one's (QUORUM-32). */
    if (plaintext.len != PLAINTEXT_BYTES || !sl_constant_time_equal(hash, claimed, sizeof hash))
        return sl_fail_as(err, SL_E_BROKEN, SL_TAG("file-damaged"),
                          _("the text was changed in transit: characters are missing or altered\n"
                            "  ask the sender to send it again as an attached file"));
    return SL_OK;
}

sl_rc sl_request_file_open(struct sl_age_identity *journal_key, struct sl_view payload,
                           struct sl_buf *request, struct sl_buf *locker_text, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) plaintext = sl_buf_upto(SL_ARMOR_TEXT_MAX);
    struct sl_view encrypted, bytes, locker;
    uint8_t hash[SL_SHA256_BYTES];

    if (!sl_field_has_prefix(payload, MAGIC))
        return sl_buf_put(request, payload, err);
    SL_TRY(read_envelope(payload, hash, &encrypted, err));
    const sl_rc rc = sl_age_decrypt(encrypted, &journal_key, 1, &plaintext, err);
    if (rc == SL_E_REFUSED)
        return sl_fail_as(err, rc, SL_TAG("file-for-other", .code = "not-for-me"),
                          _("this request to the trustees belongs to another production"));
    SL_TRY(rc);
    SL_TRY(read_plaintext(sl_buf_view(&plaintext), hash, &bytes, &locker, err));
    if (locker.len > 0 && locker_text != NULL)
        SL_TRY(sl_armor_text_write(SL_ARMOR_TEXT_LOCKER, locker, locker_text, err));
    return sl_buf_put(request, bytes, err);
}
