/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Writes, reads and verifies the LOCKER text, which accompanies a request so that a trustee can
 * answer it without the journal (docs/format/locker-text.md).
 */
#include "quorum/locker_text.h"

#include <string.h>

#include "base/message.h"
#include "format/field_writer.h"
#include "format/testimony.h"
#include "quorum/armor.h"

/* An encoded locker key has the lengths of its recipient and ciphertext at this offset. */
#define LENGTH_FIELDS_OFFSET 14u
#define SALT_MAGIC           "SLWROTE\n"
#define TAG_BYTES            ((SL_SALT_BYTES - SL_MAGIC_BYTES) / 2)

/* ---- Encoding and decoding the LOCKER text (LTEXT-1) ---- */

sl_rc sl_locker_text_write(const struct sl_locker_text *t, struct sl_buf *out, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) key = sl_buf_upto(SL_LOCKER_KEY_BYTES_MAX);
    struct sl_writer writer = sl_writer_to(out, err);

    SL_TRY(sl_locker_key_write(&t->key, &key, err));
    sl_writer_u8(&writer, (uint8_t)strlen(t->name));
    sl_writer_view(&writer, sl_view_of(t->name));
    sl_writer_view(&writer, sl_buf_view(&key));
    if (t->is_statement) {
        sl_writer_bytes(&writer, t->record, sizeof t->record);
        sl_writer_bytes(&writer, t->signature, sizeof t->signature);
        sl_writer_bytes(&writer, t->salt, sizeof t->salt);
        sl_writer_bytes(&writer, t->author, sizeof t->author);
        sl_writer_bytes(&writer, t->block, sizeof t->block);
        sl_writer_bytes(&writer, t->certificate, sizeof t->certificate);
    }
    return sl_writer_finish(&writer);
}

/* Returns the length of the encoded locker key at the cursor, without advancing the caller's
 * cursor. */
static size_t peek_locker_key_length(struct sl_cur c)
{
    (void)sl_cur_take(&c, LENGTH_FIELDS_OFFSET);
    const size_t recipient = sl_cur_u16(&c);

    return SL_LOCKER_KEY_HEADER_BYTES + recipient + sl_cur_u16(&c);
}

sl_rc sl_locker_text_read(struct sl_view in, struct sl_locker_text *ret, struct sl_err *err)
{
    const char *what = _("the encrypted locker key that comes with a request");
    struct sl_cur c = sl_cur_over(in);
    struct sl_locker_text t = { 0 };

    const size_t name_bytes = sl_cur_u8(&c);
    SL_TRY(sl_field_read_text(&c, name_bytes, 0, SL_ALIAS_MAX, t.name, what, err));
    SL_TRY(sl_locker_key_read(sl_cur_take(&c, peek_locker_key_length(c)), &t.key, err));
    t.is_statement = c.left > 0;
    if (t.is_statement) {
        sl_cur_copy(&c, t.record, sizeof t.record);
        sl_cur_copy(&c, t.signature, sizeof t.signature);
        sl_cur_copy(&c, t.salt, sizeof t.salt);
        sl_cur_copy(&c, t.author, sizeof t.author);
        sl_cur_copy(&c, t.block, sizeof t.block);
        sl_cur_copy(&c, t.certificate, sizeof t.certificate);
    }
    SL_TRY(sl_cur_end(&c, what, err));
    *ret = t;
    return SL_OK;
}

/* ---- Verifying a statement's author (TELL-16, LTEXT-4) ---- */

static void compute_author_tag(const struct sl_locker_key *key, const uint8_t *author,
                               const char *name, uint8_t ret[TAG_BYTES])
{
    /* The terminating NUL is hashed too. */
    static const char purpose[] = "safelight/1 statement author";
    const struct sl_view pieces[] = { { (const uint8_t *)purpose, sizeof purpose },
                                      { key->c.bytes, sizeof key->c.bytes },
                                      { author, SL_SIGN_PUBLIC_BYTES },
                                      sl_view_of(name) };
    uint8_t hash[SL_SHA256_BYTES];

    sl_sha256_of_pieces(pieces, sizeof pieces / sizeof *pieces, hash);
    memcpy(ret, hash, TAG_BYTES);
}

void sl_locker_text_make_author_salt(const struct sl_locker_key *key,
                                     const uint8_t author[SL_SIGN_PUBLIC_BYTES], const char *name,
                                     uint8_t ret[SL_SALT_BYTES])
{
    const struct sl_view magic = sl_view_of(SALT_MAGIC);

    memcpy(ret, magic.at, magic.len);
    compute_author_tag(key, author, "", ret + SL_MAGIC_BYTES);
    compute_author_tag(key, author, name, ret + SL_MAGIC_BYTES + TAG_BYTES);
}

enum sl_author_match sl_locker_text_match_author(const struct sl_locker_text *t)
{
    const uint8_t *key_tag = t->salt + SL_MAGIC_BYTES;
    uint8_t salt[SL_SALT_BYTES];

    sl_locker_text_make_author_salt(&t->key, t->author, t->name, salt);
    if (!sl_constant_time_equal(salt, t->salt, SL_MAGIC_BYTES))
        return SL_AUTHOR_MATCH_UNSTATED;
    if (!sl_constant_time_equal(salt + SL_MAGIC_BYTES, key_tag, TAG_BYTES))
        return SL_AUTHOR_MATCH_OTHER_KEY;
    if (sl_constant_time_equal(key_tag, key_tag + TAG_BYTES, TAG_BYTES))
        return SL_AUTHOR_MATCH_KEY;
    return sl_constant_time_equal(salt, t->salt, sizeof salt) ? SL_AUTHOR_MATCH_NAME
                                                              : SL_AUTHOR_MATCH_OTHER_NAME;
}

int64_t sl_locker_text_claimed_day(const struct sl_locker_text *t)
{
    struct sl_entry_record r;

    return sl_entry_record_read((struct sl_view){ t->record, sizeof t->record }, &r, NULL) == SL_OK
               ? r.claimed_time
               : 0;
}

/* Returns whether the hash of the journal body in the entry's record is the hash of this salt and
 * this key. */
static bool record_commits_to_key(const struct sl_entry_record *r, const struct sl_locker_text *t)
{
    uint8_t bytes[SL_LOCKER_KEY_BYTES_MAX], hash[SL_SHA256_BYTES];
    struct sl_buf key = sl_buf_fixed(bytes, sizeof bytes);

    if (sl_locker_key_write(&t->key, &key, NULL) != SL_OK)
        return false;
    const struct sl_view pieces[] = { { t->salt, sizeof t->salt }, sl_buf_view(&key) };
    sl_sha256_of_pieces(pieces, 2, hash);
    return sl_constant_time_equal(hash, r->journal_body, sizeof hash);
}

static bool is_authentic_statement(const struct sl_locker_text *t)
{
    const enum sl_author_match match = sl_locker_text_match_author(t);
    struct sl_entry_record r;
    struct sl_id id;

    if (sl_entry_record_read((struct sl_view){ t->record, sizeof t->record }, &r, NULL) != SL_OK)
        return false;
    sl_testimony_key_id(r.session, &id);
    return r.kind == SL_ENTRY_TESTIMONY && sl_id_equal(&id, &t->key.locker) &&
           sl_constant_time_equal(r.production, t->key.production, sizeof r.production) &&
           sl_entry_record_verify(t->record, t->signature) && record_commits_to_key(&r, t) &&
           sl_session_is_certified_by(r.production, r.session, t->author, t->block,
                                      t->certificate) &&
           match != SL_AUTHOR_MATCH_OTHER_KEY &&
           (t->name[0] == '\0' || match == SL_AUTHOR_MATCH_NAME);
}

/* ---- Finding and verifying the LOCKER text in a request's message (LTEXT-2) ---- */

static sl_rc verify_locker_text(const struct sl_quorum *q, const struct sl_locker_text *t,
                                struct sl_err *err)
{
    SL_TRY(sl_locker_key_verify(q, &t->key, err));
    if (t->key.epoch == 0 &&
        (t->name[0] == '\0' || sl_alias_check(sl_view_of(t->name), "", NULL) == SL_OK) &&
        (t->is_statement ? is_authentic_statement(t)
                         : sl_later_locker_matches_name(&t->key, t->name)))
        return SL_OK;
    return sl_fail_as(
        err, SL_E_REFUSED, SL_TAG("may-be-forged"),
        _("the key that comes with this request does not belong to the locker or author "
          "that it names\n  do not answer, and tell the other trustees"));
}

sl_rc sl_locker_text_find_verified(struct sl_view message, const struct sl_quorum *q,
                                   const struct sl_request *r, struct sl_locker_text *ret,
                                   struct sl_err *err)
{
    bool damaged = false;

    /* Try every LOCKER text, because a mail may quote earlier requests. */
    for (size_t i = 0; i < SL_ARMOR_TEXTS_MAX; i++) {
        SL_AUTO_CLEAR(buf) bytes = sl_buf_upto(SL_ARMOR_TEXT_MAX);
        struct sl_locker_text t;
        sl_rc rc = sl_armor_text_extract(SL_ARMOR_TEXT_LOCKER, message, i, &bytes, NULL);
        if (rc == SL_E_MISSING || rc == SL_E_USAGE)
            break;
        if (rc == SL_E_SYSTEM)
            return sl_fail_as(err, rc, SL_TAG("out-of-memory"), _("out of memory"));
        if (rc != SL_OK || sl_locker_text_read(sl_buf_view(&bytes), &t, NULL) != SL_OK) {
            damaged = true;
        } else if (sl_id_equal(&t.key.locker, &r->locker)) {
            SL_TRY(verify_locker_text(q, &t, err));
            *ret = t;
            return SL_OK;
        }
    }
    return sl_fail_as(
        err, damaged ? SL_E_BROKEN : SL_E_MISSING, SL_TAG("file-damaged"),
        _("this key folder does not know the requested locker or testimony, and the "
          "second part of the request, BEGIN SAFELIGHT LOCKER, is missing or damaged\n"
          "  ask for the whole file again"));
}
