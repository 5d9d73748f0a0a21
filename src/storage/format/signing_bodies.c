/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Encodes and decodes the bodies of VOICE (signing key), TEXT (text to sign), SAID (signature or
 * refusal) and ALIVE (check-in) entries. See docs/format/signers.md.
 */
#include "format/signing_bodies.h"

#include <assert.h>
#include <string.h>

#include "base/limits.h"
#include "base/message.h"
#include "format/internal.h"

#define VOICE_MAGIC "SLVOICE\n"
#define TEXT_MAGIC  "SLTEXT\n"
#define TOLD_MAGIC  "SLTOLD\n"
#define SAID_MAGIC  "SLSPOKE\n"
#define ALIVE_MAGIC "SLALIVE\n"
#define PURPOSE     "safelight/1 voice"

/* ---- VOICE ---- */

#define VOICE_SIGNED_BYTES 52u /* of the body: all before the signature */

static void write_unsigned(struct sl_pen *p, const struct sl_voice_deed *d)
{
    sl_pen_stamp(p, VOICE_MAGIC);
    sl_pen_u16(p, SL_SUITE_ED25519);
    sl_pen_u8(p, d->number);
    sl_pen_u8(p, 0);
    sl_pen_u32(p, d->epoch);
    sl_pen_bytes(p, d->key, sizeof d->key);
}

/* VOICE-9: the production, and the body as far as the signature. */
static void to_be_signed(const struct sl_voice_deed *d,
                         const uint8_t production[SL_PRODUCTION_BYTES],
                         uint8_t ret[SL_PRODUCTION_BYTES + VOICE_SIGNED_BYTES])
{
    struct sl_buf out = sl_buf_fixed(ret, SL_PRODUCTION_BYTES + VOICE_SIGNED_BYTES);
    struct sl_pen p = sl_pen_to(&out, NULL);

    sl_pen_bytes(&p, production, SL_PRODUCTION_BYTES);
    write_unsigned(&p, d);
    assert(p.rc == SL_OK && out.len == SL_PRODUCTION_BYTES + VOICE_SIGNED_BYTES);
}

void sl_voice_deed_sign(struct sl_voice_deed *d, const uint8_t production[SL_PRODUCTION_BYTES],
                        const struct sl_sign_key *trustee)
{
    uint8_t all[SL_PRODUCTION_BYTES + VOICE_SIGNED_BYTES];

    to_be_signed(d, production, all);
    sl_sign(trustee, PURPOSE, (struct sl_view){ all, sizeof all }, d->signature);
}

bool sl_voice_deed_signed(const struct sl_voice_deed *d,
                          const uint8_t production[SL_PRODUCTION_BYTES],
                          const uint8_t trustee[SL_SIGN_PUBLIC_BYTES])
{
    uint8_t all[SL_PRODUCTION_BYTES + VOICE_SIGNED_BYTES];

    to_be_signed(d, production, all);
    return sl_sign_check(trustee, PURPOSE, (struct sl_view){ all, sizeof all }, d->signature);
}

/* VOICE-8: of one of the trustees, whose numbers begin at 1. */
static sl_rc judge_number(uint8_t number, const char *what, struct sl_err *err)
{
    if (number < 1 || number > SL_TRUSTEES_MAX)
        return sl_fail(err, SL_E_BROKEN, _("%s has an invalid trustee number: %u"), what, number);
    return SL_OK;
}

sl_rc sl_voice_deed_write(const struct sl_voice_deed *d, struct sl_buf *out, struct sl_err *err)
{
    struct sl_pen p = sl_pen_to(out, err);

    SL_TRY(judge_number(d->number, _("a trustee's signing key"), err));
    write_unsigned(&p, d);
    sl_pen_bytes(&p, d->signature, sizeof d->signature);
    return sl_pen_done(&p);
}

sl_rc sl_voice_deed_read(struct sl_view in, struct sl_voice_deed *ret, struct sl_err *err)
{
    const char *what = _("a trustee's signing key");
    struct sl_cur c = sl_cur_over(in);
    struct sl_voice_deed d = { 0 };

    SL_TRY(sl_stamp_read(&c, VOICE_MAGIC, what, err));
    uint16_t suite = sl_cur_u16(&c);
    d.number = sl_cur_u8(&c);
    SL_TRY(sl_zeros_read(&c, 1, what, err));
    d.epoch = sl_cur_u32(&c);
    sl_cur_copy(&c, d.key, sizeof d.key);
    sl_cur_copy(&c, d.signature, sizeof d.signature);
    SL_TRY(sl_cur_end(&c, what, err));
    if (suite != SL_SUITE_ED25519)
        return sl_fail(err, SL_E_BROKEN,
                       _("%s uses an unknown encryption method (cipher suite %u)"), what, suite);
    SL_TRY(judge_number(d.number, what, err));
    *ret = d;
    return SL_OK;
}

/* ---- TEXT ---- */

sl_rc sl_text_body_write(const struct sl_text_body *t, struct sl_buf *out, struct sl_err *err)
{
    struct sl_pen p = sl_pen_to(out, err);

    sl_pen_stamp(&p, TEXT_MAGIC);
    sl_pen_u16(&p, t->purpose);
    sl_pen_u16(&p, t->wait_days);
    sl_pen_view(&p, t->text);
    return sl_pen_done(&p);
}

sl_rc sl_text_body_read(struct sl_view in, struct sl_text_body *ret, struct sl_err *err)
{
    const char *what = _("a text to be signed");
    struct sl_cur c = sl_cur_over(in);
    struct sl_text_body t = { 0 };

    SL_TRY(sl_stamp_read(&c, TEXT_MAGIC, what, err));
    t.purpose = sl_cur_u16(&c);
    t.wait_days = sl_cur_u16(&c);
    t.text = sl_cur_take(&c, c.left);
    SL_TRY(sl_cur_end(&c, what, err));
    *ret = t;
    return SL_OK;
}

sl_rc sl_text_care_write(const struct sl_text_care *t, struct sl_buf *out, struct sl_err *err)
{
    struct sl_pen p = sl_pen_to(out, err);

    sl_pen_stamp(&p, TOLD_MAGIC);
    sl_pen_u32(&p, 0);
    sl_pen_bytes(&p, t->text, sizeof t->text);
    sl_pen_view(&p, t->voice);
    return sl_pen_done(&p);
}

sl_rc sl_text_care_read(struct sl_view in, struct sl_text_care *ret, struct sl_err *err)
{
    const char *what = _("the journal entry of a text to be signed");
    struct sl_cur c = sl_cur_over(in);
    struct sl_text_care t = { 0 };
    uint8_t hash[SL_SHA256_BYTES];

    SL_TRY(sl_stamp_read(&c, TOLD_MAGIC, what, err));
    SL_TRY(sl_zeros_read(&c, 4, what, err)); /* VOICE-8 */
    sl_cur_copy(&c, t.text, sizeof t.text);
    t.voice = sl_cur_take(&c, c.left);
    SL_TRY(sl_cur_end(&c, what, err));
    sl_sha256_of(t.voice, hash);
    if (t.voice.len > 0 && memcmp(hash, t.text, sizeof hash) != 0) /* VOICE-10 */
        return sl_fail(err, SL_E_BROKEN, _("%s was altered: its text does not match its checksum"),
                       what);
    *ret = t;
    return SL_OK;
}

/* ---- SAID ---- */

sl_rc sl_said_deed_write(const struct sl_said_deed *s, struct sl_buf *out, struct sl_err *err)
{
    struct sl_pen p = sl_pen_to(out, err);

    SL_TRY(judge_number(s->number, _("a trustee's decision on a text"), err));
    sl_pen_stamp(&p, SAID_MAGIC);
    sl_pen_u8(&p, s->number);
    sl_pen_zeros(&p, 3);
    sl_pen_bytes(&p, s->text, sizeof s->text);
    sl_pen_bytes(&p, s->signature, sizeof s->signature);
    sl_pen_bytes(&p, s->mark, sizeof s->mark);
    return sl_pen_done(&p);
}

sl_rc sl_said_deed_read(struct sl_view in, struct sl_said_deed *ret, struct sl_err *err)
{
    const char *what = _("a trustee's decision on a text");
    struct sl_cur c = sl_cur_over(in);
    struct sl_said_deed s = { 0 };

    SL_TRY(sl_stamp_read(&c, SAID_MAGIC, what, err));
    s.number = sl_cur_u8(&c);
    SL_TRY(sl_zeros_read(&c, 3, what, err));
    sl_cur_copy(&c, s.text, sizeof s.text);
    sl_cur_copy(&c, s.signature, sizeof s.signature);
    sl_cur_copy(&c, s.mark, sizeof s.mark);
    SL_TRY(sl_cur_end(&c, what, err));
    SL_TRY(judge_number(s.number, what, err));
    *ret = s;
    return SL_OK;
}

/* ---- ALIVE ---- */

sl_rc sl_alive_deed_write(const struct sl_alive_deed *a, struct sl_buf *out, struct sl_err *err)
{
    struct sl_pen p = sl_pen_to(out, err);

    sl_pen_stamp(&p, ALIVE_MAGIC);
    sl_pen_u32(&p, 0);
    sl_pen_bytes(&p, a->mark, sizeof a->mark);
    return sl_pen_done(&p);
}

sl_rc sl_alive_deed_read(struct sl_view in, struct sl_alive_deed *ret, struct sl_err *err)
{
    const char *what = _("a check-in");
    struct sl_cur c = sl_cur_over(in);
    struct sl_alive_deed a;

    SL_TRY(sl_stamp_read(&c, ALIVE_MAGIC, what, err));
    SL_TRY(sl_zeros_read(&c, 4, what, err)); /* VOICE-8 */
    sl_cur_copy(&c, a.mark, sizeof a.mark);
    SL_TRY(sl_cur_end(&c, what, err));
    *ret = a;
    return SL_OK;
}
