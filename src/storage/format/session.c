/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Encodes, decodes and certifies the session block that every stored entry contains, and derives
 * and parses roll numbers. See docs/format/session.md.
 */
#include "format/session.h"

#include <assert.h>
#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "base/confusables.h"
#include "base/message.h"
#include "format/internal.h"

#define MAGIC   "SLSESS\n\0"
#define PURPOSE "safelight/1 session"
#define MESSAGE_BYTES                                                                              \
    (SL_PRODUCTION_BYTES + SL_SESSION_BYTES + SL_SIGN_PUBLIC_BYTES + SL_SHA256_BYTES)

/* Writes the session block without its certificate. */
static void write_certified_fields(const struct sl_session *s, struct sl_writer *writer)
{
    sl_writer_magic(writer, MAGIC);
    sl_writer_u16(writer, SL_SUITE_ED25519);
    sl_writer_u8(writer, s->need);
    sl_writer_u8(writer, s->slot_count);
    sl_writer_bytes(writer, s->author, sizeof s->author);
    sl_writer_bytes(writer, s->name_key, sizeof s->name_key);
    sl_writer_bytes(writer, s->tag_key, sizeof s->tag_key);
    for (size_t i = 0; i < s->slot_count; i++) {
        sl_writer_bytes(writer, s->slots[i].keeper.bytes, SL_ID_BYTES);
        sl_writer_u8(writer, s->slots[i].shard);
    }
}

void sl_session_block_hash(const struct sl_session *s, uint8_t ret[SL_SHA256_BYTES])
{
    /* This buffer is wiped below, because it holds the session's keys. */
    uint8_t block[SL_SESSION_BLOCK_MAX];
    struct sl_buf out = sl_buf_fixed(block, sizeof block);
    struct sl_writer writer = sl_writer_to(&out, NULL);

    assert(s->slot_count <= SL_KEEPERS_MAX);
    write_certified_fields(s, &writer);
    assert(writer.rc == SL_OK);
    sl_sha256_of(sl_buf_view(&out), ret);
    sl_wipe(block, sizeof block);
}

/* Builds the message that the author signs: the production id, the session's key, the author's key
 * and the hash of the session block. */
static void encode_certificate_message(const uint8_t production[SL_PRODUCTION_BYTES],
                                       const uint8_t session[SL_SESSION_BYTES],
                                       const uint8_t author[SL_SIGN_PUBLIC_BYTES],
                                       const uint8_t block_hash[SL_SHA256_BYTES],
                                       uint8_t ret[MESSAGE_BYTES])
{
    struct sl_buf out = sl_buf_fixed(ret, MESSAGE_BYTES);
    struct sl_writer writer = sl_writer_to(&out, NULL);

    sl_writer_bytes(&writer, production, SL_PRODUCTION_BYTES);
    sl_writer_bytes(&writer, session, SL_SESSION_BYTES);
    sl_writer_bytes(&writer, author, SL_SIGN_PUBLIC_BYTES);
    sl_writer_bytes(&writer, block_hash, SL_SHA256_BYTES);
    assert(writer.rc == SL_OK && out.len == MESSAGE_BYTES);
}

void sl_session_certify(struct sl_session *s, const struct sl_sign_key *author)
{
    uint8_t message[MESSAGE_BYTES], hash[SL_SHA256_BYTES];

    sl_sign_get_public_key(author, s->author);
    sl_session_block_hash(s, hash);
    encode_certificate_message(s->production, s->session, s->author, hash, message);
    /* The certificate is the author's signature on this message (SESSION-6). */
    sl_sign_message(author, PURPOSE, (struct sl_view){ message, sizeof message }, s->certificate);
}

bool sl_session_is_certified_by(const uint8_t production[SL_PRODUCTION_BYTES],
                                const uint8_t session[SL_SESSION_BYTES],
                                const uint8_t author[SL_SIGN_PUBLIC_BYTES],
                                const uint8_t block_hash[SL_SHA256_BYTES],
                                const uint8_t certificate[SL_SIGNATURE_BYTES])
{
    uint8_t message[MESSAGE_BYTES];

    encode_certificate_message(production, session, author, block_hash, message);
    /* The certificate is valid only for this production, session and block (SESSION-6). */
    return sl_sign_verify(author, PURPOSE, (struct sl_view){ message, sizeof message },
                          certificate);
}

bool sl_session_is_certified(const struct sl_session *s)
{
    uint8_t hash[SL_SHA256_BYTES];

    sl_session_block_hash(s, hash);
    return sl_session_is_certified_by(s->production, s->session, s->author, hash, s->certificate);
}

/* ---- roll numbers ---- */

#define ROLL_NUMBER_DIGITS  9u
#define ROLL_NUMBER_MODULUS 1000000000u

static void format_roll_number(uint64_t number, char ret[SL_ROLL_NUMBER_TEXT])
{
    (void)snprintf(ret, SL_ROLL_NUMBER_TEXT, "%03" PRIu64 "-%03" PRIu64 "-%03" PRIu64,
                   number / 1000000 % 1000, number / 1000 % 1000, number % 1000);
}

void sl_session_roll_number(const uint8_t session[SL_SESSION_BYTES], char ret[SL_ROLL_NUMBER_TEXT])
{
    static const char purpose[] = "safelight/1 roll"; /* The terminating NUL is hashed too. */
    const struct sl_view pieces[] = { { (const uint8_t *)purpose, sizeof purpose },
                                      { session, SL_SESSION_BYTES } };
    uint8_t hash[SL_SHA256_BYTES];

    /* The roll number is the last nine decimal digits of this hash's first 8 bytes (SESSION-7). */
    sl_sha256_of_pieces(pieces, 2, hash);
    struct sl_cur c = sl_cur_over((struct sl_view){ hash, sizeof hash });
    format_roll_number(sl_cur_u64(&c) % ROLL_NUMBER_MODULUS, ret);
}

/* People type roll numbers on any keyboard, or paste them from messages. So hyphens, dots, spaces,
 * dashes and text direction marks may all separate the digits. */
static bool is_digit_separator(uint32_t code_point)
{
    return code_point == '-' || code_point == '.' || code_point == ' ' || code_point == 0xa0 ||
           (code_point >= 0x2000 && code_point <= 0x206f);
}

bool sl_session_parse_roll_number(const char *typed, char ret[SL_ROLL_NUMBER_TEXT])
{
    struct sl_view rest = sl_view_of(typed);
    uint64_t number = 0;
    unsigned digits = 0;

    while (rest.len > 0) {
        size_t len = 0;
        uint32_t code_point = sl_utf8_decode_char(rest, &len);
        unsigned digit = sl_confusables_digit_value(code_point);
        if (len == 0 || (digit == 10 && !is_digit_separator(code_point)) ||
            digits > ROLL_NUMBER_DIGITS)
            return false;
        number = digit < 10 ? number * 10 + digit : number;
        digits += digit < 10 ? 1 : 0;
        rest = (struct sl_view){ rest.at + len, rest.len - len };
    }
    if (digits != ROLL_NUMBER_DIGITS)
        return false;
    format_roll_number(number, ret);
    return true;
}

/* Validates k and the list of keepers, for both the reader and the writer. */
static sl_rc validate_keeper_slots(const struct sl_session *s, struct sl_err *err)
{
    /* The number of shards needed to restore, k, must be 1 to 16 (SESSION-3). */
    if (s->need < 1 || s->need > SL_NEED_MAX)
        return sl_fail(err, SL_E_BROKEN,
                       _("a journal entry is invalid: it says that %u shards are needed to restore "
                         "a pack; expected 1 to %u"),
                       s->need, SL_NEED_MAX);
    /* A session must have between k + 1 and 32 keepers (SESSION-4). */
    if (s->slot_count <= s->need || s->slot_count > SL_KEEPERS_MAX)
        return sl_fail(err, SL_E_BROKEN,
                       _("a journal entry is invalid: it says that %u keepers are needed to "
                         "restore data, but lists %u in total; expected %u to %u"),
                       s->need, s->slot_count, s->need + 1u, SL_KEEPERS_MAX);
    for (size_t i = 0; i < s->slot_count; i++)
        /* No keeper and no shard number may appear twice (SESSION-5). */
        for (size_t j = 0; j < i; j++)
            if (sl_id_equal(&s->slots[i].keeper, &s->slots[j].keeper) ||
                s->slots[i].shard == s->slots[j].shard)
                return sl_fail(
                    err, SL_E_BROKEN,
                    _("a journal entry is invalid: it lists the same keeper or shard twice"));
    return SL_OK;
}

sl_rc sl_session_write(const struct sl_session *s, struct sl_buf *out, struct sl_err *err)
{
    struct sl_writer writer = sl_writer_to(out, err);

    SL_TRY(validate_keeper_slots(s, err));
    write_certified_fields(s, &writer);
    sl_writer_bytes(&writer, s->certificate, sizeof s->certificate);
    return sl_writer_finish(&writer);
}

/* Parses and validates the fields, but does not verify the certificate. */
static sl_rc read_session_block(struct sl_view in, struct sl_session *s, struct sl_err *err)
{
    const char *what = _("the list of author and keepers in a journal entry");
    struct sl_cur c = sl_cur_over(in);

    /* The block must begin with its magic and a known version (SESSION-1). */
    SL_TRY(sl_field_read_magic(&c, MAGIC, what, err));
    uint16_t suite = sl_cur_u16(&c);
    s->need = sl_cur_u8(&c);
    s->slot_count = sl_cur_u8(&c);
    if (c.failed)
        return sl_cur_end(&c, what, err);
    if (suite != SL_SUITE_ED25519) /* An unknown cipher suite is refused (SESSION-2). */
        return sl_fail(err, SL_E_BROKEN,
                       _("a journal entry is unreadable: its keys are for an unknown encryption "
                         "method (cipher suite %u)"),
                       suite);
    /* The limit is checked before the loop, so that the array of slots cannot overflow
     * (SESSION-4). */
    if (s->slot_count > SL_KEEPERS_MAX)
        return sl_fail(err, SL_E_BROKEN,
                       _("a journal entry is invalid: it lists %u keepers, over the limit of %u"),
                       s->slot_count, SL_KEEPERS_MAX);
    sl_cur_copy(&c, s->author, sizeof s->author);
    sl_cur_copy(&c, s->name_key, sizeof s->name_key);
    sl_cur_copy(&c, s->tag_key, sizeof s->tag_key);
    for (size_t i = 0; i < s->slot_count; i++) {
        sl_cur_copy(&c, s->slots[i].keeper.bytes, SL_ID_BYTES);
        s->slots[i].shard = sl_cur_u8(&c);
    }
    sl_cur_copy(&c, s->certificate, sizeof s->certificate);
    SL_TRY(sl_cur_end(&c, what, err)); /* The block must end with its certificate (SESSION-1). */
    return validate_keeper_slots(s, err);
}

sl_rc sl_session_read_unverified(struct sl_view in, const uint8_t production[SL_PRODUCTION_BYTES],
                                 const uint8_t session[SL_SESSION_BYTES], struct sl_session *ret,
                                 struct sl_err *err)
{
    struct sl_session s = { 0 };

    memcpy(s.production, production, sizeof s.production);
    memcpy(s.session, session, sizeof s.session);
    sl_rc rc = read_session_block(in, &s, err);
    if (rc == SL_OK)
        *ret = s;
    sl_wipe(&s, sizeof s);
    return rc;
}

sl_rc sl_session_read(struct sl_view in, const uint8_t production[SL_PRODUCTION_BYTES],
                      const uint8_t session[SL_SESSION_BYTES], struct sl_session *ret,
                      struct sl_err *err)
{
    struct sl_session s = { 0 };

    sl_rc rc = sl_session_read_unverified(in, production, session, &s, err);
    /* The author must have signed the session block (SESSION-6). */
    if (rc == SL_OK && !sl_session_is_certified(&s))
        rc = sl_fail(err, SL_E_BROKEN,
                     _("a journal entry is not authentic and may be forged: the author that it "
                       "names did not certify the key that signed it"));
    if (rc == SL_OK)
        *ret = s;
    sl_wipe(&s, sizeof s);
    return rc;
}
