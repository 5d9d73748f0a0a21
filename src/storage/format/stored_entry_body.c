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

sl_rc sl_stored_entry_salt_body(struct sl_view body, struct sl_buf *out,
                                uint8_t hash[SL_SHA256_BYTES], struct sl_err *err)
{
    struct sl_writer writer = sl_writer_to(out, err);
    uint8_t salt[SL_SALT_BYTES];

    if (body.len > SL_STORED_ENTRY_BYTES)
        return sl_fail(err, SL_E_USAGE,
                       _("a journal entry is too large: its content of %zu bytes does not fit into "
                         "the fixed size of %u bytes"),
                       body.len, SL_STORED_ENTRY_BYTES);
    sl_random_bytes(salt, sizeof salt);
    sl_writer_bytes(&writer, salt, sizeof salt);
    sl_writer_view(&writer, body);
    SL_TRY(sl_writer_finish(&writer));
    /* The hash covers the random salt and the body (ENTRY-8). */
    sl_sha256_of((struct sl_view){ out->at + writer.begin, out->len - writer.begin }, hash);
    return SL_OK;
}

sl_rc sl_stored_entry_encrypt_body(struct sl_view body, const struct sl_age_recipient *recipients,
                                   size_t count, struct sl_buf *encrypted,
                                   uint8_t hash[SL_SHA256_BYTES], struct sl_err *err)
{
    /* The buffer is in guarded memory, because the body of a grant is a private key. */
    SL_AUTO_FREE(secret) *buffer = NULL;
    uint8_t computed[SL_SHA256_BYTES];
    size_t begin = encrypted->len;

    SL_TRY(sl_secret_new_zeroed(SL_STORED_ENTRY_BYTES + SL_SALT_BYTES, &buffer, err));
    struct sl_buf salted =
        sl_buf_fixed(sl_secret_fill(buffer), SL_STORED_ENTRY_BYTES + SL_SALT_BYTES);
    /* The body is salted in the same way as a journal body, and then encrypted. */
    SL_TRY(sl_stored_entry_salt_body(body, &salted, computed, err));
    sl_rc rc = sl_age_encrypt(recipients, count, sl_buf_view(&salted), encrypted, err);
    if (rc != SL_OK) {
        encrypted->len = begin;
        return rc;
    }
    memcpy(hash, computed, sizeof computed);
    return SL_OK;
}

/* Compares a salted body with the hash in the record. An absent body matches a hash of all
 * zeros. */
static bool salted_body_matches_hash(struct sl_view salted, const uint8_t hash[SL_SHA256_BYTES])
{
    uint8_t computed[SL_SHA256_BYTES];

    if (salted.len == 0)
        return sl_view_is_all_zero((struct sl_view){ hash, SL_SHA256_BYTES });
    if (salted.len < SL_SALT_BYTES)
        return false;
    /* The hash covers the salt and the body, as stored (ENTRY-8). */
    sl_sha256_of(salted, computed);
    return memcmp(computed, hash, sizeof computed) == 0;
}

sl_rc sl_stored_entry_decrypt_body(const struct sl_stored_entry *s,
                                   const struct sl_entry_record *record,
                                   struct sl_age_identity *const *identities, size_t count,
                                   struct sl_buf *body, struct sl_err *err)
{
    SL_AUTO_FREE(secret) *buffer = NULL;

    if (s->body.len == 0)
        return sl_fail(err, SL_E_MISSING,
                       _("cannot decrypt the journal entry: it has no encrypted content"));
    SL_TRY(sl_secret_new_zeroed(SL_STORED_ENTRY_BYTES, &buffer, err));
    struct sl_buf salted = sl_buf_fixed(sl_secret_fill(buffer), SL_STORED_ENTRY_BYTES);
    SL_TRY(sl_age_decrypt(s->body, identities, count, &salted, err));
    /* The decrypted body must match the hash in the signed record (SLIP-10). */
    if (salted.len == 0 || !salted_body_matches_hash(sl_buf_view(&salted), record->body))
        return sl_fail(
            err, SL_E_BROKEN,
            _("a journal entry was altered: its content is not the one that was signed"));
    return sl_buf_put(
        body, (struct sl_view){ salted.at + SL_SALT_BYTES, salted.len - SL_SALT_BYTES }, err);
}

struct sl_view sl_stored_entry_journal_body(const struct sl_stored_entry *s)
{
    if (s->journal_body.len <= SL_SALT_BYTES)
        return (struct sl_view){ 0 };
    return (struct sl_view){ s->journal_body.at + SL_SALT_BYTES,
                             s->journal_body.len - SL_SALT_BYTES };
}

static sl_rc verify_heads(struct sl_view in, const uint8_t hash[SL_SHA256_BYTES],
                          struct sl_err *err)
{
    struct sl_session_head heads[SL_HEADS_MAX];
    uint8_t computed[SL_SHA256_BYTES] = { 0 };
    size_t count = 0;

    if (in.len > 0)
        sl_sha256_of(in, computed);
    /* The list of heads must match the hash in the signed record (SLIP-8). */
    if (memcmp(computed, hash, sizeof computed) != 0)
        return sl_fail(err, SL_E_BROKEN,
                       _("a journal entry was altered: its links to earlier entries are not the "
                         "ones that were signed"));
    return sl_session_heads_read(in, heads, &count, err);
}

sl_rc sl_stored_entry_verify(const struct sl_stored_entry *s, struct sl_entry_record *record,
                             struct sl_session *session, struct sl_err *err)
{
    return sl_stored_entry_verify_except(s, (struct sl_verified_signatures){ 0 }, record, session,
                                         err);
}

sl_rc sl_stored_entry_verify_except(const struct sl_stored_entry *s,
                                    struct sl_verified_signatures known,
                                    struct sl_entry_record *record, struct sl_session *session,
                                    struct sl_err *err)
{
    struct sl_entry_record r;
    struct sl_session parsed_session;

    SL_TRY(
        sl_entry_record_read((struct sl_view){ s->record_bytes, SL_ENTRY_RECORD_BYTES }, &r, err));
    /* The record must be signed by the session that it names (SLIP-7). */
    if (!known.record && !sl_entry_record_verify(s->record_bytes, s->signature))
        return sl_fail(err, SL_E_BROKEN,
                       _("a journal entry was altered or forged: its signature is wrong"));
    SL_TRY(verify_heads(s->heads, r.heads, err));
    /* The journal body must match the hash in the signed record (SLIP-9). */
    if (!salted_body_matches_hash(s->journal_body, r.journal_body))
        return sl_fail(err, SL_E_BROKEN,
                       _("a journal entry was altered: the content that all members can read is "
                         "not the one that was signed"));
    bool no_body_hash = sl_view_is_all_zero((struct sl_view){ r.body, sizeof r.body });
    /* A body must be present if, and only if, the record has its hash (SLIP-10). */
    if (no_body_hash != (s->body.len == 0))
        return sl_fail(err, SL_E_BROKEN,
                       _("a journal entry was altered: its encrypted content was added or removed "
                         "after it was signed"));
    /* The session block must be valid for the record's production and session (SLIP-7). */
    SL_TRY(
        known.session
            ? sl_session_read_unverified(s->session, r.production, r.session, &parsed_session, err)
            : sl_session_read(s->session, r.production, r.session, &parsed_session, err));
    *record = r;
    *session = parsed_session;
    sl_wipe(&parsed_session, sizeof parsed_session);
    return SL_OK;
}
