/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Salts, encrypts and hashes an entry's bodies, and verifies the body, journal body, heads and
 * session block against the entry's signed record. See docs/format/stored-entry.md and entry.md.
 */
#include <assert.h>
#include <string.h>

#include "base/message.h"
#include "format/internal.h"
#include "format/stored_entry.h"

sl_rc sl_care_body_write(struct sl_view body, struct sl_buf *out, uint8_t hash[SL_SHA256_BYTES],
                         struct sl_err *err)
{
    struct sl_pen p = sl_pen_to(out, err);
    uint8_t salt[SL_SALT_BYTES];

    if (body.len > SL_SLIP_BYTES)
        return sl_fail(err, SL_E_USAGE,
                       _("a journal entry is too large: its content of %zu bytes does not fit into "
                         "the fixed size of %u bytes"),
                       body.len, SL_SLIP_BYTES);
    sl_random(salt, sizeof salt);
    sl_pen_bytes(&p, salt, sizeof salt);
    sl_pen_view(&p, body);
    SL_TRY(sl_pen_done(&p));
    sl_sha256_of((struct sl_view){ out->at + p.begin, out->len - p.begin }, hash); /* ENTRY-8 */
    return SL_OK;
}

sl_rc sl_body_seal(struct sl_view body, const struct sl_age_recipient *to, size_t count,
                   struct sl_buf *sealed, uint8_t hash[SL_SHA256_BYTES], struct sl_err *err)
{
    SL_AUTO_FREE(secret) *room = NULL; /* a grant's body is a key */
    uint8_t made[SL_SHA256_BYTES];
    size_t begin = sealed->len;

    SL_TRY(sl_secret_blank(SL_SLIP_BYTES + SL_SALT_BYTES, &room, err));
    struct sl_buf salted = sl_buf_fixed(sl_secret_fill(room), SL_SLIP_BYTES + SL_SALT_BYTES);
    SL_TRY(sl_care_body_write(body, &salted, made, err)); /* salted alike, and then sealed */
    sl_rc rc = sl_age_seal(to, count, sl_buf_view(&salted), sealed, err);
    if (rc != SL_OK) {
        sealed->len = begin;
        return rc;
    }
    memcpy(hash, made, sizeof made);
    return SL_OK;
}

/* Salt and body against the hash that the record holds; an empty piece against zero. */
static bool salted_fits(struct sl_view salted, const uint8_t hash[SL_SHA256_BYTES])
{
    uint8_t made[SL_SHA256_BYTES];

    if (salted.len == 0)
        return sl_all_zero((struct sl_view){ hash, SL_SHA256_BYTES });
    if (salted.len < SL_SALT_BYTES)
        return false;
    sl_sha256_of(salted, made); /* ENTRY-8: over salt and body as they stand */
    return memcmp(made, hash, sizeof made) == 0;
}

sl_rc sl_slip_body(const struct sl_slip *s, const struct sl_entry_record *record,
                   struct sl_age_identity *const *with, size_t count, struct sl_buf *body,
                   struct sl_err *err)
{
    SL_AUTO_FREE(secret) *room = NULL;

    if (s->body.len == 0)
        return sl_fail(err, SL_E_MISSING,
                       _("cannot decrypt the journal entry: it has no encrypted content"));
    SL_TRY(sl_secret_blank(SL_SLIP_BYTES, &room, err));
    struct sl_buf salted = sl_buf_fixed(sl_secret_fill(room), SL_SLIP_BYTES);
    SL_TRY(sl_age_open(s->body, with, count, &salted, err));
    if (salted.len == 0 || !salted_fits(sl_buf_view(&salted), record->body)) /* SLIP-10 */
        return sl_fail(
            err, SL_E_BROKEN,
            _("a journal entry was altered: its content is not the one that was signed"));
    return sl_buf_put(
        body, (struct sl_view){ salted.at + SL_SALT_BYTES, salted.len - SL_SALT_BYTES }, err);
}

struct sl_view sl_slip_care_body(const struct sl_slip *s)
{
    if (s->care_body.len <= SL_SALT_BYTES)
        return (struct sl_view){ 0 };
    return (struct sl_view){ s->care_body.at + SL_SALT_BYTES, s->care_body.len - SL_SALT_BYTES };
}

static sl_rc judge_heads(struct sl_view in, const uint8_t hash[SL_SHA256_BYTES], struct sl_err *err)
{
    struct sl_head heads[SL_HEADS_MAX];
    uint8_t made[SL_SHA256_BYTES] = { 0 };
    size_t count = 0;

    if (in.len > 0)
        sl_sha256_of(in, made);
    if (memcmp(made, hash, sizeof made) != 0) /* SLIP-8 */
        return sl_fail(err, SL_E_BROKEN,
                       _("a journal entry was altered: its links to earlier entries are not the "
                         "ones that were signed"));
    return sl_heads_read(in, heads, &count, err);
}

sl_rc sl_slip_judge(const struct sl_slip *s, struct sl_entry_record *record,
                    struct sl_session *session, struct sl_err *err)
{
    return sl_slip_judge_but(s, (struct sl_slip_known){ 0 }, record, session, err);
}

sl_rc sl_slip_judge_but(const struct sl_slip *s, struct sl_slip_known known,
                        struct sl_entry_record *record, struct sl_session *session,
                        struct sl_err *err)
{
    struct sl_entry_record r;
    struct sl_session who;

    SL_TRY(
        sl_entry_record_read((struct sl_view){ s->record_bytes, SL_ENTRY_RECORD_BYTES }, &r, err));
    if (!known.record && !sl_entry_record_signed(s->record_bytes, s->signature)) /* SLIP-7 */
        return sl_fail(err, SL_E_BROKEN,
                       _("a journal entry was altered or forged: its signature is wrong"));
    SL_TRY(judge_heads(s->heads, r.heads, err));
    if (!salted_fits(s->care_body, r.care_body)) /* SLIP-9 */
        return sl_fail(err, SL_E_BROKEN,
                       _("a journal entry was altered: the content that all members can read is "
                         "not the one that was signed"));
    bool none = sl_all_zero((struct sl_view){ r.body, sizeof r.body });
    if (none != (s->body.len == 0)) /* SLIP-10 */
        return sl_fail(err, SL_E_BROKEN,
                       _("a journal entry was altered: its encrypted content was added or removed "
                         "after it was signed"));
    SL_TRY(known.session /* SLIP-7 */
               ? sl_session_read_again(s->session, r.production, r.session, &who, err)
               : sl_session_read(s->session, r.production, r.session, &who, err));
    *record = r;
    *session = who;
    sl_wipe(&who, sizeof who);
    return SL_OK;
}
