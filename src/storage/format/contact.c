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
/* This cipher suite uses X25519 for encryption and Ed25519 for signatures. */
#define SUITE_PERSON 1u

sl_rc sl_contact_derive_sign_key(const struct sl_age_identity *person, struct sl_sign_key *ret,
                                 struct sl_err *err)
{
    SL_AUTO_FREE(secret) *identity = NULL, *seed = NULL;

    SL_TRY(sl_age_identity_copy_secret(person, &identity, err));
    SL_TRY(sl_secret_new_zeroed(SL_SIGN_SEED_BYTES, &seed, err));
    /* The Ed25519 seed is derived from the person's identity (PEOPLE-3). */
    sl_hkdf_sha256(sl_secret_expose(identity), (struct sl_view){ 0 }, sl_view_of(SIGN_INFO),
                   sl_secret_fill(seed), SL_SIGN_SEED_BYTES);
    ret->bytes = SL_TAKE(seed);
    return SL_OK;
}

sl_rc sl_contact_derive_sign_public(const struct sl_age_identity *person,
                                    uint8_t ret[SL_SIGN_PUBLIC_BYTES], struct sl_err *err)
{
    struct sl_sign_key key = { 0 };

    SL_TRY(sl_contact_derive_sign_key(person, &key, err));
    sl_sign_get_public_key(&key, ret);
    sl_secret_free(key.bytes);
    return SL_OK;
}

/* A name must need no escaping, so that a terminal shows exactly what is stored (PEOPLE-5). */
static bool is_printable_name(struct sl_view name)
{
    char escaped[SL_ESCAPED_BYTES(SL_PERSON_NAME_MAX)];

    if (name.len < 1 || name.len > SL_PERSON_NAME_MAX)
        return false;
    (void)sl_message_escape(name, escaped, sizeof escaped);
    return strlen(escaped) == name.len && memcmp(escaped, name.at, name.len) == 0;
}

/* Writes the fields that the signature covers. */
static void write_signed_fields(struct sl_writer *writer, const struct sl_contact_info *contact)
{
    struct sl_view name = sl_view_of(contact->name);

    sl_writer_magic(writer, MAGIC);
    sl_writer_u16(writer, SUITE_PERSON);
    sl_writer_u8(writer, (uint8_t)name.len);
    sl_writer_view(writer, name);
    sl_recipient_write(writer, &contact->recipient);
    sl_writer_bytes(writer, contact->sign_key, sizeof contact->sign_key);
}

sl_rc sl_contact_file_write(const struct sl_contact_info *contact, struct sl_buf *out,
                            struct sl_err *err)
{
    struct sl_writer writer = sl_writer_to(out, err);

    write_signed_fields(&writer, contact);
    sl_writer_bytes(&writer, contact->signature, sizeof contact->signature);
    return sl_writer_finish(&writer);
}

sl_rc sl_contact_file_create(const char *name, const struct sl_age_identity *person,
                             struct sl_buf *out, struct sl_err *err)
{
    struct sl_contact_info contact = { 0 };
    struct sl_sign_key key = { 0 };
    struct sl_writer writer = sl_writer_to(out, err);

    SL_TRY(sl_utf8_check_length(sl_view_of(name), SL_PERSON_NAME_MAX,
                                _("the name in a contact file"), err));
    if (!is_printable_name(sl_view_of(name)))
        return sl_fail(err, SL_E_USAGE,
                       _("the name in a contact file must be plain text: at least one letter, no "
                         "line breaks, no '\\' and no invisible characters"));
    SL_TRY(sl_contact_derive_sign_key(person, &key, err));
    memcpy(contact.name, name, strlen(name));
    sl_sign_get_public_key(&key, contact.sign_key);
    sl_age_identity_to_recipient(person, &contact.recipient);
    write_signed_fields(&writer, &contact);
    if (writer.rc == SL_OK)
        sl_sign_message(&key, PURPOSE,
                        (struct sl_view){ out->at + writer.begin, out->len - writer.begin },
                        contact.signature);
    sl_secret_free(key.bytes);
    sl_writer_bytes(&writer, contact.signature, sizeof contact.signature);
    return sl_writer_finish(&writer);
}

sl_rc sl_contact_file_parse(struct sl_view in, struct sl_contact_info *ret, struct sl_err *err)
{
    const char *what = _("a contact file");
    struct sl_cur c = sl_cur_over(in);
    struct sl_contact_info contact = { 0 };

    /* The file must begin with its magic and a known version (PEOPLE-4). */
    SL_TRY(sl_field_read_magic(&c, MAGIC, what, err));
    uint16_t suite = sl_cur_u16(&c);
    /* The cipher suite is checked first, because it determines the layout of the rest
     * (PEOPLE-4). */
    if (!c.failed && suite != SUITE_PERSON)
        return sl_fail(
            err, SL_E_BROKEN,
            _("a contact file has keys for an unknown encryption method (cipher suite %u)"), suite);
    /* The name must be valid UTF-8 (PEOPLE-5). */
    SL_TRY(sl_field_read_text(&c, sl_cur_u8(&c), 1, SL_PERSON_NAME_MAX, contact.name,
                              _("the name in a contact file"), err));
    struct sl_view recipient = sl_cur_take(&c, sl_cur_u16(&c));
    sl_cur_copy(&c, contact.sign_key, sizeof contact.sign_key);
    struct sl_view signed_bytes = { in.at, in.len - c.left };
    struct sl_view signature = sl_cur_take(&c, SL_SIGNATURE_BYTES);
    SL_TRY(sl_cur_end(&c, what, err)); /* The file must end with its signature (PEOPLE-4). */
    if (!is_printable_name(sl_view_of(contact.name)))
        return sl_fail(err, SL_E_BROKEN,
                       _("the name in a contact file cannot be displayed safely"));
    memcpy(contact.signature, signature.at, sizeof contact.signature);
    /* The recipient must be in age's text encoding, and of a known kind (PEOPLE-6). */
    SL_TRY(sl_recipient_read(recipient, what, &contact.recipient, err));
    /* A contact file must be signed with the signing key that it contains (PEOPLE-7). */
    if (!sl_sign_verify(contact.sign_key, PURPOSE, signed_bytes, signature.at))
        return sl_fail_as(err, SL_E_REFUSED, SL_TAG("file-damaged"),
                          _("the contact file was altered: its signature does not match its key"));
    *ret = contact;
    return SL_OK;
}
