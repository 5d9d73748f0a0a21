/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Encodes and decodes the bodies of SIGNING_KEY, TEXT (a text to sign), SIGNATURE (a signature or
 * refusal) and CHECK_IN entries. See docs/format/signers.md.
 */
#include "format/signing_bodies.h"

#include <assert.h>
#include <string.h>

#include "base/limits.h"
#include "base/message.h"
#include "format/internal.h"

#define SIGNING_KEY_MAGIC  "SLVOICE\n"
#define TEXT_MAGIC         "SLTEXT\n"
#define TEXT_JOURNAL_MAGIC "SLTOLD\n"
#define SIGNATURE_MAGIC    "SLSPOKE\n"
#define CHECK_IN_MAGIC     "SLALIVE\n"
#define PURPOSE            "safelight/1 voice"

/* ---- the body of SIGNING_KEY entries ---- */

#define SIGNED_FIELDS_BYTES 52u /* The body has this many bytes before its signature. */

static void write_signed_fields(struct sl_writer *writer, const struct sl_signing_key_body *body)
{
    sl_writer_magic(writer, SIGNING_KEY_MAGIC);
    sl_writer_u16(writer, SL_SUITE_ED25519);
    sl_writer_u8(writer, body->number);
    sl_writer_u8(writer, 0);
    sl_writer_u32(writer, body->epoch);
    sl_writer_bytes(writer, body->key, sizeof body->key);
}

/* The signature covers the production id, and the body up to the signature (VOICE-9). */
static void encode_message_to_sign(const struct sl_signing_key_body *body,
                                   const uint8_t production[SL_PRODUCTION_BYTES],
                                   uint8_t ret[SL_PRODUCTION_BYTES + SIGNED_FIELDS_BYTES])
{
    struct sl_buf out = sl_buf_fixed(ret, SL_PRODUCTION_BYTES + SIGNED_FIELDS_BYTES);
    struct sl_writer writer = sl_writer_to(&out, NULL);

    sl_writer_bytes(&writer, production, SL_PRODUCTION_BYTES);
    write_signed_fields(&writer, body);
    assert(writer.rc == SL_OK && out.len == SL_PRODUCTION_BYTES + SIGNED_FIELDS_BYTES);
}

void sl_signing_key_body_sign(struct sl_signing_key_body *body,
                              const uint8_t production[SL_PRODUCTION_BYTES],
                              const struct sl_sign_key *trustee)
{
    uint8_t message[SL_PRODUCTION_BYTES + SIGNED_FIELDS_BYTES];

    encode_message_to_sign(body, production, message);
    sl_sign_message(trustee, PURPOSE, (struct sl_view){ message, sizeof message }, body->signature);
}

bool sl_signing_key_body_verify(const struct sl_signing_key_body *body,
                                const uint8_t production[SL_PRODUCTION_BYTES],
                                const uint8_t trustee[SL_SIGN_PUBLIC_BYTES])
{
    uint8_t message[SL_PRODUCTION_BYTES + SIGNED_FIELDS_BYTES];

    encode_message_to_sign(body, production, message);
    return sl_sign_verify(trustee, PURPOSE, (struct sl_view){ message, sizeof message },
                          body->signature);
}

/* Trustees are numbered from 1 to at most 16 (VOICE-8). */
static sl_rc validate_trustee_number(uint8_t number, const char *what, struct sl_err *err)
{
    if (number < 1 || number > SL_TRUSTEES_MAX)
        return sl_fail(err, SL_E_BROKEN, _("%s has an invalid trustee number: %u"), what, number);
    return SL_OK;
}

sl_rc sl_signing_key_body_write(const struct sl_signing_key_body *body, struct sl_buf *out,
                                struct sl_err *err)
{
    struct sl_writer writer = sl_writer_to(out, err);

    SL_TRY(validate_trustee_number(body->number, _("a trustee's signing key"), err));
    write_signed_fields(&writer, body);
    sl_writer_bytes(&writer, body->signature, sizeof body->signature);
    return sl_writer_finish(&writer);
}

sl_rc sl_signing_key_body_read(struct sl_view in, struct sl_signing_key_body *ret,
                               struct sl_err *err)
{
    const char *what = _("a trustee's signing key");
    struct sl_cur c = sl_cur_over(in);
    struct sl_signing_key_body body = { 0 };

    SL_TRY(sl_field_read_magic(&c, SIGNING_KEY_MAGIC, what, err));
    uint16_t suite = sl_cur_u16(&c);
    body.number = sl_cur_u8(&c);
    SL_TRY(sl_field_read_zeros(&c, 1, what, err));
    body.epoch = sl_cur_u32(&c);
    sl_cur_copy(&c, body.key, sizeof body.key);
    sl_cur_copy(&c, body.signature, sizeof body.signature);
    SL_TRY(sl_cur_end(&c, what, err));
    if (suite != SL_SUITE_ED25519)
        return sl_fail(err, SL_E_BROKEN,
                       _("%s uses an unknown encryption method (cipher suite %u)"), what, suite);
    SL_TRY(validate_trustee_number(body.number, what, err));
    *ret = body;
    return SL_OK;
}

/* ---- the bodies of TEXT entries ---- */

sl_rc sl_text_body_write(const struct sl_text_body *t, struct sl_buf *out, struct sl_err *err)
{
    struct sl_writer writer = sl_writer_to(out, err);

    sl_writer_magic(&writer, TEXT_MAGIC);
    sl_writer_u16(&writer, t->purpose);
    sl_writer_u16(&writer, t->wait_days);
    sl_writer_view(&writer, t->text);
    return sl_writer_finish(&writer);
}

sl_rc sl_text_body_read(struct sl_view in, struct sl_text_body *ret, struct sl_err *err)
{
    const char *what = _("a text to be signed");
    struct sl_cur c = sl_cur_over(in);
    struct sl_text_body t = { 0 };

    SL_TRY(sl_field_read_magic(&c, TEXT_MAGIC, what, err));
    t.purpose = sl_cur_u16(&c);
    t.wait_days = sl_cur_u16(&c);
    t.text = sl_cur_take(&c, c.left);
    SL_TRY(sl_cur_end(&c, what, err));
    *ret = t;
    return SL_OK;
}

sl_rc sl_text_journal_body_write(const struct sl_text_journal_body *t, struct sl_buf *out,
                                 struct sl_err *err)
{
    struct sl_writer writer = sl_writer_to(out, err);

    sl_writer_magic(&writer, TEXT_JOURNAL_MAGIC);
    sl_writer_u32(&writer, 0);
    sl_writer_bytes(&writer, t->text_hash, sizeof t->text_hash);
    sl_writer_view(&writer, t->signers_file);
    return sl_writer_finish(&writer);
}

sl_rc sl_text_journal_body_read(struct sl_view in, struct sl_text_journal_body *ret,
                                struct sl_err *err)
{
    const char *what = _("the journal entry of a text to be signed");
    struct sl_cur c = sl_cur_over(in);
    struct sl_text_journal_body t = { 0 };
    uint8_t hash[SL_SHA256_BYTES];

    SL_TRY(sl_field_read_magic(&c, TEXT_JOURNAL_MAGIC, what, err));
    SL_TRY(sl_field_read_zeros(&c, 4, what, err)); /* The reserved bytes must be zero (VOICE-8). */
    sl_cur_copy(&c, t.text_hash, sizeof t.text_hash);
    t.signers_file = sl_cur_take(&c, c.left);
    SL_TRY(sl_cur_end(&c, what, err));
    sl_sha256_of(t.signers_file, hash);
    /* A signers file in the journal body must match the hash of the text (VOICE-10). */
    if (t.signers_file.len > 0 && memcmp(hash, t.text_hash, sizeof hash) != 0)
        return sl_fail(err, SL_E_BROKEN, _("%s was altered: its text does not match its checksum"),
                       what);
    *ret = t;
    return SL_OK;
}

/* ---- the body of SIGNATURE entries ---- */

sl_rc sl_signature_body_write(const struct sl_signature_body *body, struct sl_buf *out,
                              struct sl_err *err)
{
    struct sl_writer writer = sl_writer_to(out, err);

    SL_TRY(validate_trustee_number(body->number, _("a trustee's decision on a text"), err));
    sl_writer_magic(&writer, SIGNATURE_MAGIC);
    sl_writer_u8(&writer, body->number);
    sl_writer_zeros(&writer, 3);
    sl_writer_bytes(&writer, body->text_hash, sizeof body->text_hash);
    sl_writer_bytes(&writer, body->signature, sizeof body->signature);
    sl_writer_bytes(&writer, body->duress_field, sizeof body->duress_field);
    return sl_writer_finish(&writer);
}

sl_rc sl_signature_body_read(struct sl_view in, struct sl_signature_body *ret, struct sl_err *err)
{
    const char *what = _("a trustee's decision on a text");
    struct sl_cur c = sl_cur_over(in);
    struct sl_signature_body body = { 0 };

    SL_TRY(sl_field_read_magic(&c, SIGNATURE_MAGIC, what, err));
    body.number = sl_cur_u8(&c);
    SL_TRY(sl_field_read_zeros(&c, 3, what, err));
    sl_cur_copy(&c, body.text_hash, sizeof body.text_hash);
    sl_cur_copy(&c, body.signature, sizeof body.signature);
    sl_cur_copy(&c, body.duress_field, sizeof body.duress_field);
    SL_TRY(sl_cur_end(&c, what, err));
    SL_TRY(validate_trustee_number(body.number, what, err));
    *ret = body;
    return SL_OK;
}

/* ---- the body of CHECK_IN entries ---- */

sl_rc sl_check_in_body_write(const struct sl_check_in_body *body, struct sl_buf *out,
                             struct sl_err *err)
{
    struct sl_writer writer = sl_writer_to(out, err);

    sl_writer_magic(&writer, CHECK_IN_MAGIC);
    sl_writer_u32(&writer, 0);
    sl_writer_bytes(&writer, body->duress_field, sizeof body->duress_field);
    return sl_writer_finish(&writer);
}

sl_rc sl_check_in_body_read(struct sl_view in, struct sl_check_in_body *ret, struct sl_err *err)
{
    const char *what = _("a check-in");
    struct sl_cur c = sl_cur_over(in);
    struct sl_check_in_body body;

    SL_TRY(sl_field_read_magic(&c, CHECK_IN_MAGIC, what, err));
    SL_TRY(sl_field_read_zeros(&c, 4, what, err)); /* The reserved bytes must be zero (VOICE-8). */
    sl_cur_copy(&c, body.duress_field, sizeof body.duress_field);
    SL_TRY(sl_cur_end(&c, what, err));
    *ret = body;
    return SL_OK;
}
