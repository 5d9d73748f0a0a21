/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Derives a person's signing key, and writes and reads contact files. See docs/format/people.md;
 * invitations are in invitation.c.
 */
#include "format/contact.h"

#include <string.h>

#include "base/message.h"
#include "base/utf8.h"
#include "crypto/derive.h"
#include "format/internal.h"

#define MAGIC        "SLCARD\n\0"
#define PURPOSE      "safelight/1 card"
#define SIGN_INFO    "safelight/1 person signing key"
#define SUITE_PERSON 1u /* X25519 to be sealed to, Ed25519 to sign */

sl_rc sl_person_sign_key(const struct sl_age_identity *person, struct sl_sign_key *ret,
                         struct sl_err *err)
{
    SL_AUTO_FREE(secret) *identity = NULL, *seed = NULL;

    SL_TRY(sl_age_identity_secret(person, &identity, err));
    SL_TRY(sl_secret_blank(SL_SIGN_SEED_BYTES, &seed, err));
    sl_hkdf_sha256(sl_secret_expose(identity), (struct sl_view){ 0 }, sl_view_of(SIGN_INFO),
                   sl_secret_fill(seed), SL_SIGN_SEED_BYTES); /* PEOPLE-3 */
    ret->bytes = SL_TAKE(seed);
    return SL_OK;
}

sl_rc sl_person_sign_public(const struct sl_age_identity *person, uint8_t ret[SL_SIGN_PUBLIC_BYTES],
                            struct sl_err *err)
{
    struct sl_sign_key key = { 0 };

    SL_TRY(sl_person_sign_key(person, &key, err));
    sl_sign_key_public(&key, ret);
    sl_secret_free(key.bytes);
    return SL_OK;
}

/* PEOPLE-5: a terminal shows it as it stands. */
static bool shows_as_it_stands(struct sl_view name)
{
    char shown[SL_PLAIN_BYTES(SL_PERSON_NAME_MAX)];

    if (name.len < 1 || name.len > SL_PERSON_NAME_MAX)
        return false;
    (void)sl_plain(name, shown, sizeof shown);
    return strlen(shown) == name.len && memcmp(shown, name.at, name.len) == 0;
}

/* All that the signature covers. */
static void write_unsigned(struct sl_pen *p, const struct sl_person_card *card)
{
    struct sl_view called = sl_view_of(card->name);

    sl_pen_stamp(p, MAGIC);
    sl_pen_u16(p, SUITE_PERSON);
    sl_pen_u8(p, (uint8_t)called.len);
    sl_pen_view(p, called);
    sl_recipient_write(p, &card->recipient);
    sl_pen_bytes(p, card->sign, sizeof card->sign);
}

sl_rc sl_person_card_write(const struct sl_person_card *card, struct sl_buf *out,
                           struct sl_err *err)
{
    struct sl_pen p = sl_pen_to(out, err);

    write_unsigned(&p, card);
    sl_pen_bytes(&p, card->signature, sizeof card->signature);
    return sl_pen_done(&p);
}

sl_rc sl_card_write(const char *name, const struct sl_age_identity *person, struct sl_buf *out,
                    struct sl_err *err)
{
    struct sl_person_card card = { 0 };
    struct sl_sign_key key = { 0 };
    struct sl_pen p = sl_pen_to(out, err);

    SL_TRY(
        sl_utf8_fits(sl_view_of(name), SL_PERSON_NAME_MAX, _("the name in a contact file"), err));
    if (!shows_as_it_stands(sl_view_of(name)))
        return sl_fail(err, SL_E_USAGE,
                       _("the name in a contact file must be plain text: at least one letter, no "
                         "line breaks, no '\\' and no invisible characters"));
    SL_TRY(sl_person_sign_key(person, &key, err));
    memcpy(card.name, name, strlen(name));
    sl_sign_key_public(&key, card.sign);
    sl_age_identity_recipient(person, &card.recipient);
    write_unsigned(&p, &card);
    if (p.rc == SL_OK)
        sl_sign(&key, PURPOSE, (struct sl_view){ out->at + p.begin, out->len - p.begin },
                card.signature);
    sl_secret_free(key.bytes);
    sl_pen_bytes(&p, card.signature, sizeof card.signature);
    return sl_pen_done(&p);
}

sl_rc sl_card_read(struct sl_view in, struct sl_person_card *ret, struct sl_err *err)
{
    const char *what = _("a contact file");
    struct sl_cur c = sl_cur_over(in);
    struct sl_person_card card = { 0 };

    SL_TRY(sl_stamp_read(&c, MAGIC, what, err)); /* PEOPLE-4 */
    uint16_t suite = sl_cur_u16(&c);
    if (!c.spoilt && suite != SUITE_PERSON) /* PEOPLE-4, before what the suite lays out */
        return sl_fail(
            err, SL_E_BROKEN,
            _("a contact file has keys for an unknown encryption method (cipher suite %u)"), suite);
    SL_TRY(sl_text_read(&c, sl_cur_u8(&c), 1, SL_PERSON_NAME_MAX, card.name,
                        _("the name in a contact file"), err)); /* PEOPLE-5 */
    struct sl_view recipient = sl_cur_take(&c, sl_cur_u16(&c));
    sl_cur_copy(&c, card.sign, sizeof card.sign);
    struct sl_view covered = { in.at, in.len - c.left };
    struct sl_view signature = sl_cur_take(&c, SL_SIGNATURE_BYTES);
    SL_TRY(sl_cur_end(&c, what, err)); /* PEOPLE-4 */
    if (!shows_as_it_stands(sl_view_of(card.name)))
        return sl_fail(err, SL_E_BROKEN,
                       _("the name in a contact file cannot be displayed safely"));
    memcpy(card.signature, signature.at, sizeof card.signature);
    SL_TRY(sl_recipient_read(recipient, what, &card.recipient, err)); /* PEOPLE-6 */
    if (!sl_sign_check(card.sign, PURPOSE, covered, signature.at))    /* PEOPLE-7 */
        return sl_fail(err, SL_E_REFUSED,
                       _("the contact file was altered: its signature does not match its key"));
    *ret = card;
    return SL_OK;
}
