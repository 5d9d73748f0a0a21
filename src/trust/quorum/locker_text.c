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

#define LENGTHS_AT 14u /* of recipient and identity, in a sealed locker */
#define SALT_MAGIC "SLWROTE\n"
#define TAG_BYTES  ((SL_SALT_BYTES - SL_MAGIC_BYTES) / 2)

/* ---- layout: LTEXT-1 ---- */

sl_rc sl_locker_text_write(const struct sl_locker_text *t, struct sl_buf *out, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) key = sl_buf_upto(SL_LOCKER_BYTES_MAX);
    struct sl_pen p = sl_pen_to(out, err);

    SL_TRY(sl_locker_write(&t->key, &key, err));
    sl_pen_u8(&p, (uint8_t)strlen(t->name));
    sl_pen_view(&p, sl_view_of(t->name));
    sl_pen_view(&p, sl_buf_view(&key));
    if (t->statement) {
        sl_pen_bytes(&p, t->record, sizeof t->record);
        sl_pen_bytes(&p, t->signature, sizeof t->signature);
        sl_pen_bytes(&p, t->salt, sizeof t->salt);
        sl_pen_bytes(&p, t->author, sizeof t->author);
        sl_pen_bytes(&p, t->block, sizeof t->block);
        sl_pen_bytes(&p, t->certificate, sizeof t->certificate);
    }
    return sl_pen_done(&p);
}

/* The length of the sealed locker at the cursor. */
static size_t key_bytes(struct sl_cur c)
{
    (void)sl_cur_take(&c, LENGTHS_AT);
    const size_t recipient = sl_cur_u16(&c);

    return SL_LOCKER_FIXED + recipient + sl_cur_u16(&c);
}

sl_rc sl_locker_text_read(struct sl_view in, struct sl_locker_text *ret, struct sl_err *err)
{
    const char *what = _("the encrypted locker key that comes with a request");
    struct sl_cur c = sl_cur_over(in);
    struct sl_locker_text t = { 0 };

    const size_t name_bytes = sl_cur_u8(&c);
    SL_TRY(sl_text_read(&c, name_bytes, 0, SL_ALIAS_MAX, t.name, what, err));
    SL_TRY(sl_locker_read(sl_cur_take(&c, key_bytes(c)), &t.key, err));
    t.statement = c.left > 0;
    if (t.statement) {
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

/* ---- a statement: TELL-16, LTEXT-4 ---- */

static void write_tag(const struct sl_sealed_locker *key, const uint8_t *author, const char *name,
                      uint8_t ret[TAG_BYTES])
{
    static const char purpose[] = "safelight/1 statement author"; /* and its zero byte */
    const struct sl_view pieces[] = { { (const uint8_t *)purpose, sizeof purpose },
                                      { key->c.bytes, sizeof key->c.bytes },
                                      { author, SL_SIGN_PUBLIC_BYTES },
                                      sl_view_of(name) };
    uint8_t hash[SL_SHA256_BYTES];

    sl_sha256_of_pieces(pieces, sizeof pieces / sizeof *pieces, hash);
    memcpy(ret, hash, TAG_BYTES);
}

void sl_statement_salt(const struct sl_sealed_locker *key,
                       const uint8_t author[SL_SIGN_PUBLIC_BYTES], const char *name,
                       uint8_t ret[SL_SALT_BYTES])
{
    static const uint8_t magic[SL_MAGIC_BYTES] = SALT_MAGIC;

    memcpy(ret, magic, sizeof magic);
    write_tag(key, author, "", ret + SL_MAGIC_BYTES);
    write_tag(key, author, name, ret + SL_MAGIC_BYTES + TAG_BYTES);
}

enum sl_statement_signs sl_statement_signs(const struct sl_locker_text *t)
{
    const uint8_t *key_tag = t->salt + SL_MAGIC_BYTES;
    uint8_t salt[SL_SALT_BYTES];

    sl_statement_salt(&t->key, t->author, t->name, salt);
    if (!sl_same(salt, t->salt, SL_MAGIC_BYTES))
        return SL_SIGNS_NO_AUTHOR;
    if (!sl_same(salt + SL_MAGIC_BYTES, key_tag, TAG_BYTES))
        return SL_SIGNS_OTHER_KEY;
    if (sl_same(key_tag, key_tag + TAG_BYTES, TAG_BYTES))
        return SL_SIGNS_KEY;
    return sl_same(salt, t->salt, sizeof salt) ? SL_SIGNS_NAME : SL_SIGNS_OTHER_NAME;
}

int64_t sl_statement_day(const struct sl_locker_text *t)
{
    struct sl_entry_record r;

    return sl_entry_record_read((struct sl_view){ t->record, sizeof t->record }, &r, NULL) == SL_OK
               ? r.claimed
               : 0;
}

/* Whether the record's body for care is this salt and this key. */
static bool record_has_key(const struct sl_entry_record *r, const struct sl_locker_text *t)
{
    uint8_t bytes[SL_LOCKER_BYTES_MAX], hash[SL_SHA256_BYTES];
    struct sl_buf key = sl_buf_fixed(bytes, sizeof bytes);

    if (sl_locker_write(&t->key, &key, NULL) != SL_OK)
        return false;
    const struct sl_view pieces[] = { { t->salt, sizeof t->salt }, sl_buf_view(&key) };
    sl_sha256_of_pieces(pieces, 2, hash);
    return sl_same(hash, r->care_body, sizeof hash);
}

static bool is_statement(const struct sl_locker_text *t)
{
    const enum sl_statement_signs signs = sl_statement_signs(t);
    struct sl_entry_record r;
    struct sl_id id;

    if (sl_entry_record_read((struct sl_view){ t->record, sizeof t->record }, &r, NULL) != SL_OK)
        return false;
    sl_telling_key_id(r.session, &id);
    return r.kind == SL_ENTRY_TELLING && sl_id_same(&id, &t->key.locker) &&
           sl_same(r.production, t->key.production, sizeof r.production) &&
           sl_entry_record_signed(t->record, t->signature) && record_has_key(&r, t) &&
           sl_session_certified_by(r.production, r.session, t->author, t->block, t->certificate) &&
           signs != SL_SIGNS_OTHER_KEY && (t->name[0] == '\0' || signs == SL_SIGNS_NAME);
}

/* ---- in a letter: LTEXT-2 ---- */

static sl_rc verify(const struct sl_quorum *q, const struct sl_locker_text *t, struct sl_err *err)
{
    SL_TRY(sl_locker_check(q, &t->key, err));
    if (t->key.epoch == 0 &&
        (t->name[0] == '\0' || sl_alias_check(sl_view_of(t->name), "", NULL) == SL_OK) &&
        (t->statement ? is_statement(t) : sl_later_locker_named(&t->key, t->name)))
        return SL_OK;
    return sl_fail(err, SL_E_REFUSED,
                   _("the key that comes with this request does not belong to the locker or author "
                     "that it names\n  do not answer, and tell the other trustees"));
}

sl_rc sl_locker_text_find(struct sl_view letter, const struct sl_quorum *q,
                          const struct sl_request *r, struct sl_locker_text *ret,
                          struct sl_err *err)
{
    bool damaged = false;

    for (size_t i = 0; i < SL_POST_TEXTS_MAX; i++) { /* a mail may quote earlier requests */
        SL_AUTO_CLEAR(buf) bytes = sl_buf_upto(SL_POST_TEXT_MAX);
        struct sl_locker_text t;
        sl_rc rc = sl_post_read(SL_POST_LOCKER, letter, i, &bytes, NULL);
        if (rc == SL_E_MISSING || rc == SL_E_USAGE)
            break;
        if (rc == SL_E_SYSTEM)
            return sl_fail(err, rc, _("out of memory"));
        if (rc != SL_OK || sl_locker_text_read(sl_buf_view(&bytes), &t, NULL) != SL_OK) {
            damaged = true;
        } else if (sl_id_same(&t.key.locker, &r->locker)) {
            SL_TRY(verify(q, &t, err));
            *ret = t;
            return SL_OK;
        }
    }
    return sl_fail(err, damaged ? SL_E_BROKEN : SL_E_MISSING,
                   _("this key folder does not know the requested locker or testimony, and the "
                     "second part of the request, BEGIN SAFELIGHT LOCKER, is missing or damaged\n"
                     "  ask for the whole file again"));
}
