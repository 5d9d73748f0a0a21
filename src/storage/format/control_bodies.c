/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Encodes and decodes the bodies of LOCKER, GRANT, REQUEST, ANSWER, ACCEPTED, REVOKED, TRUSTED,
 * KEEPER, MOVED and TOKEN entries (docs/format/access-entries.md). The reader and the writer of
 * each body share one validation function.
 */
#include "format/control_bodies.h"

#include <assert.h>
#include <string.h>

#include "base/message.h"
#include "format/internal.h"
#include "format/keep_protocol.h"

#define LOCKER_MAGIC   "SLLDEED\n"
#define GRANT_MAGIC    "SLGRANT\n"
#define IDENTITY_MAGIC "SLGRKEY\n"
#define REQUEST_MAGIC  "SLREQST\n"
#define ANSWER_MAGIC   "SLREPLY\n"
#define ACCEPTED_MAGIC "SLACCEP\n"
#define REVOKED_MAGIC  "SLREVOK\n"
#define TRUSTED_MAGIC  "SLBELIV\n"
#define KEEPER_MAGIC   "SLKDEED\n"
#define MOVED_MAGIC    "SLMOVED\n"
#define TOKEN_MAGIC    "SLRIGHT\n"

/* Checks only the size of an embedded field, because the quorum module defines its layout. */
static sl_rc validate_embedded_size(struct sl_view in, size_t min, const char *what,
                                    struct sl_err *err)
{
    /* An embedded key, request or answer has at most 8192 bytes (DEED-3). */
    if (in.len < min || in.len > SL_EMBEDDED_BYTES_MAX)
        return sl_fail(err, SL_E_BROKEN,
                       _("%s is invalid: a field has %zu bytes; expected %zu to %u"), what, in.len,
                       min, SL_EMBEDDED_BYTES_MAX);
    return SL_OK;
}

/* ---- the body of LOCKER entries ---- */

static sl_rc validate_locker_body(const struct sl_locker_body *body, struct sl_err *err)
{
    const char *what = _("the journal entry that creates a locker");
    bool is_test = body->purpose == SL_LOCKER_TEST;

    /* A locker with an unknown purpose is refused (DEED-4). */
    if (!is_test && body->purpose != SL_LOCKER_REAL)
        return sl_fail(err, SL_E_BROKEN,
                       _("a locker's journal entry is invalid: it has unknown purpose %u"),
                       body->purpose);
    SL_TRY(validate_embedded_size(body->encrypted_key, 1, what, err));
    SL_TRY(validate_embedded_size(body->request, 0, what, err));
    /* The entry must contain a request for the test locker, and for no other locker (DEED-5). */
    if (is_test != (body->request.len > 0))
        return sl_fail(err, SL_E_BROKEN,
                       _("the journal entry that creates a locker is invalid: it must include a "
                         "request to unlock for a test locker, and for no other locker"));
    return SL_OK;
}

sl_rc sl_locker_body_write(const struct sl_locker_body *body, struct sl_buf *out,
                           struct sl_err *err)
{
    struct sl_writer writer = sl_writer_to(out, err);

    SL_TRY(validate_locker_body(body, err));
    sl_writer_magic(&writer, LOCKER_MAGIC);
    sl_writer_u32(&writer, body->purpose);
    sl_writer_with_length(&writer, body->encrypted_key);
    sl_writer_with_length(&writer, body->request);
    return sl_writer_finish(&writer);
}

sl_rc sl_locker_body_read(struct sl_view in, struct sl_locker_body *ret, struct sl_err *err)
{
    const char *what = _("the journal entry that creates a locker");
    struct sl_cur c = sl_cur_over(in);
    struct sl_locker_body body = { 0 };

    /* The body must begin with its magic and a known version (DEED-1). */
    SL_TRY(sl_field_read_magic(&c, LOCKER_MAGIC, what, err));
    body.purpose = sl_cur_u32(&c);
    body.encrypted_key = sl_cur_take(&c, sl_cur_u16(&c));
    body.request = sl_cur_take(&c, sl_cur_u16(&c));
    SL_TRY(sl_cur_end(&c, what, err)); /* The body must end after its last field (DEED-2). */
    SL_TRY(validate_locker_body(&body, err));
    *ret = body;
    return SL_OK;
}

/* ---- the bodies of GRANT entries ---- */

sl_rc sl_grant_journal_body_write(const struct sl_grant_journal_body *g, struct sl_buf *out,
                                  struct sl_err *err)
{
    struct sl_writer writer = sl_writer_to(out, err);

    sl_writer_magic(&writer, GRANT_MAGIC);
    sl_writer_u32(&writer, g->epoch);
    sl_writer_bytes(&writer, g->locker.bytes, sizeof g->locker.bytes);
    sl_writer_u16(&writer, SL_SUITE_ED25519);
    sl_writer_bytes(&writer, g->grantee, sizeof g->grantee);
    return sl_writer_finish(&writer);
}

static sl_rc validate_cipher_suite(uint16_t suite, const char *what, struct sl_err *err)
{
    if (suite != SL_SUITE_ED25519) /* A key of an unknown cipher suite is refused (DEED-6). */
        return sl_fail(err, SL_E_BROKEN,
                       _("%s contains a key for an unknown encryption method (cipher suite %u)"),
                       what, suite);
    return SL_OK;
}

sl_rc sl_grant_journal_body_read(struct sl_view in, struct sl_grant_journal_body *ret,
                                 struct sl_err *err)
{
    const char *what = _("a grant of access to a locker");
    struct sl_cur c = sl_cur_over(in);
    struct sl_grant_journal_body g = { 0 };

    /* The body must begin with its magic and a known version (DEED-1). */
    SL_TRY(sl_field_read_magic(&c, GRANT_MAGIC, what, err));
    g.epoch = sl_cur_u32(&c);
    sl_cur_copy(&c, g.locker.bytes, sizeof g.locker.bytes);
    uint16_t suite = sl_cur_u16(&c);
    sl_cur_copy(&c, g.grantee, sizeof g.grantee);
    SL_TRY(sl_cur_end(&c, what, err)); /* The body must end after its last field (DEED-2). */
    SL_TRY(validate_cipher_suite(suite, what, err));
    *ret = g;
    return SL_OK;
}

/* An identity must be printable ASCII without spaces, as age writes it (DEED-7). The error message
 * quotes none of the text, because it is a secret key. */
static sl_rc validate_identity_text(struct sl_view text, struct sl_err *err)
{
    uint8_t invalid = text.len < 1 || text.len > SL_IDENTITY_TEXT_MAX;

    for (size_t i = 0; i < text.len; i++)
        invalid |= text.at[i] < '!' || text.at[i] > '~';
    if (invalid)
        return sl_fail(err, SL_E_BROKEN,
                       _("a grant of access to a locker is invalid: its key must be 1 to %u "
                         "printable characters without spaces"),
                       SL_IDENTITY_TEXT_MAX);
    return SL_OK;
}

sl_rc sl_grant_body_write(const struct sl_grant_body *g, struct sl_buf *out, struct sl_err *err)
{
    struct sl_writer writer = sl_writer_to(out, err);

    SL_TRY(validate_identity_text(g->identity, err));
    sl_writer_magic(&writer, IDENTITY_MAGIC);
    sl_writer_u32(&writer, g->epoch);
    sl_writer_bytes(&writer, g->locker.bytes, sizeof g->locker.bytes);
    sl_writer_with_length(&writer, g->identity);
    return sl_writer_finish(&writer);
}

sl_rc sl_grant_body_read(struct sl_view in, struct sl_grant_body *ret, struct sl_err *err)
{
    const char *what = _("a locker's key that was granted to a member");
    struct sl_cur c = sl_cur_over(in);
    struct sl_grant_body g = { 0 };

    /* The body must begin with its magic and a known version (DEED-1). */
    SL_TRY(sl_field_read_magic(&c, IDENTITY_MAGIC, what, err));
    g.epoch = sl_cur_u32(&c);
    sl_cur_copy(&c, g.locker.bytes, sizeof g.locker.bytes);
    g.identity = sl_cur_take(&c, sl_cur_u16(&c));
    SL_TRY(sl_cur_end(&c, what, err)); /* The body must end after its last field (DEED-2). */
    SL_TRY(validate_identity_text(g.identity, err));
    *ret = g;
    return SL_OK;
}

/* ---- the bodies of REQUEST, ANSWER and ACCEPTED entries ---- */

sl_rc sl_request_journal_body_write(const struct sl_request_journal_body *r, struct sl_buf *out,
                                    struct sl_err *err)
{
    struct sl_writer writer = sl_writer_to(out, err);

    sl_writer_magic(&writer, REQUEST_MAGIC);
    sl_writer_u32(&writer, r->epoch);
    sl_writer_bytes(&writer, r->locker.bytes, sizeof r->locker.bytes);
    sl_writer_bytes(&writer, r->request, sizeof r->request);
    return sl_writer_finish(&writer);
}

sl_rc sl_request_journal_body_read(struct sl_view in, struct sl_request_journal_body *ret,
                                   struct sl_err *err)
{
    const char *what = _("the journal entry with a request to the trustees");
    struct sl_cur c = sl_cur_over(in);
    struct sl_request_journal_body r = { 0 };

    /* The body must begin with its magic and a known version (DEED-1). */
    SL_TRY(sl_field_read_magic(&c, REQUEST_MAGIC, what, err));
    r.epoch = sl_cur_u32(&c);
    sl_cur_copy(&c, r.locker.bytes, sizeof r.locker.bytes);
    sl_cur_copy(&c, r.request, sizeof r.request);
    SL_TRY(sl_cur_end(&c, what, err)); /* The body must end after its last field (DEED-2). */
    *ret = r;
    return SL_OK;
}

sl_rc sl_answer_journal_body_write(const struct sl_answer_journal_body *a, struct sl_buf *out,
                                   struct sl_err *err)
{
    struct sl_writer writer = sl_writer_to(out, err);

    sl_writer_magic(&writer, ANSWER_MAGIC);
    sl_writer_u32(&writer, 0);
    sl_writer_bytes(&writer, a->request, sizeof a->request);
    sl_writer_bytes(&writer, a->duress_field, sizeof a->duress_field);
    return sl_writer_finish(&writer);
}

sl_rc sl_answer_journal_body_read(struct sl_view in, struct sl_answer_journal_body *ret,
                                  struct sl_err *err)
{
    const char *what = _("the journal entry with a trustee's answer to a request");
    struct sl_cur c = sl_cur_over(in);
    struct sl_answer_journal_body a = { 0 };

    /* The body must begin with its magic and a known version (DEED-1). */
    SL_TRY(sl_field_read_magic(&c, ANSWER_MAGIC, what, err));
    /* The four reserved bytes after the version must be zero (DEED-8). */
    SL_TRY(sl_field_read_zeros(&c, 4, what, err));
    sl_cur_copy(&c, a.request, sizeof a.request);
    sl_cur_copy(&c, a.duress_field, sizeof a.duress_field);
    SL_TRY(sl_cur_end(&c, what, err)); /* The body must end after its last field (DEED-2). */
    *ret = a;
    return SL_OK;
}

sl_rc sl_acceptance_body_write(const struct sl_acceptance_body *a, struct sl_buf *out,
                               struct sl_err *err)
{
    struct sl_writer writer = sl_writer_to(out, err);

    SL_TRY(
        validate_embedded_size(a->answer, 1, _("a trustee's acceptance of their invitation"), err));
    sl_writer_magic(&writer, ACCEPTED_MAGIC);
    sl_writer_with_length(&writer, a->answer);
    return sl_writer_finish(&writer);
}

sl_rc sl_acceptance_body_read(struct sl_view in, struct sl_acceptance_body *ret, struct sl_err *err)
{
    const char *what = _("a trustee's acceptance of their invitation");
    struct sl_cur c = sl_cur_over(in);
    struct sl_acceptance_body a = { 0 };

    /* The body must begin with its magic and a known version (DEED-1). */
    SL_TRY(sl_field_read_magic(&c, ACCEPTED_MAGIC, what, err));
    a.answer = sl_cur_take(&c, sl_cur_u16(&c));
    SL_TRY(sl_cur_end(&c, what, err)); /* The body must end after its last field (DEED-2). */
    SL_TRY(validate_embedded_size(a.answer, 1, what, err));
    *ret = a;
    return SL_OK;
}

/* ---- REVOKED and TRUSTED entries, which list the trusted sessions of one key ---- */

static sl_rc validate_session_list(const struct sl_revocation_body *r, struct sl_err *err)
{
    if (r->count > SL_REVOKED_SESSIONS_MAX) /* One entry lists at most 800 sessions (DEED-9). */
        return sl_fail(err, SL_E_BROKEN,
                       _("the journal entry that revokes a key is invalid: its list of the key's "
                         "earlier work that stays trusted has %zu items; the limit is %u"),
                       r->count, SL_REVOKED_SESSIONS_MAX);
    for (size_t i = 0; i < r->count; i++) {
        /* A listed session must have at least one entry that remains trusted (DEED-10). */
        if (r->sessions[i].entries == 0)
            return sl_fail(
                err, SL_E_BROKEN,
                _("the journal entry that revokes a key is invalid: in its list of the key's "
                  "earlier work that stays trusted, an item has no entries to keep trusting"));
        /* The sessions must be in ascending order, without duplicates (DEED-9). */
        if (i > 0 &&
            memcmp(r->sessions[i - 1].session, r->sessions[i].session, SL_SESSION_BYTES) >= 0)
            return sl_fail(
                err, SL_E_BROKEN,
                _("the journal entry that revokes a key is invalid: its list of the key's earlier "
                  "work that stays trusted has an item twice, or out of order"));
    }
    return SL_OK;
}

static sl_rc validate_trusted_body(const struct sl_revocation_body *body, struct sl_err *err)
{
    if (body->count == 0) /* At least one session must be listed (DEED-16). */
        return sl_fail(err, SL_E_BROKEN,
                       _("the journal entry that marks a revoked kit's roll as trusted is invalid: "
                         "it does not say which offload to trust"));
    return SL_OK;
}

static sl_rc write_key_sessions(const struct sl_revocation_body *r, const char *magic,
                                struct sl_buf *out, struct sl_err *err)
{
    struct sl_writer writer = sl_writer_to(out, err);

    SL_TRY(validate_session_list(r, err));
    sl_writer_magic(&writer, magic);
    sl_writer_u16(&writer, SL_SUITE_ED25519);
    sl_writer_u16(&writer, (uint16_t)r->count);
    sl_writer_bytes(&writer, r->key, sizeof r->key);
    for (size_t i = 0; i < r->count; i++) {
        sl_writer_bytes(&writer, r->sessions[i].session, sizeof r->sessions[i].session);
        sl_writer_u64(&writer, r->sessions[i].entries);
        sl_writer_bytes(&writer, r->sessions[i].hash, sizeof r->sessions[i].hash);
    }
    return sl_writer_finish(&writer);
}

sl_rc sl_revocation_body_write(const struct sl_revocation_body *r, struct sl_buf *out,
                               struct sl_err *err)
{
    return write_key_sessions(r, REVOKED_MAGIC, out, err);
}

sl_rc sl_trusted_body_write(const struct sl_revocation_body *body, struct sl_buf *out,
                            struct sl_err *err)
{
    SL_TRY(validate_trusted_body(body, err));
    return write_key_sessions(body, TRUSTED_MAGIC, out, err);
}

/* A failure leaves *r partly filled, so the caller must discard it. */
static sl_rc read_key_sessions(struct sl_view in, const char *magic, struct sl_revocation_body *r,
                               struct sl_err *err)
{
    const char *what = _("the journal entry that revokes a key");
    struct sl_cur c = sl_cur_over(in);

    /* The body must begin with its magic and a known version (DEED-1). */
    SL_TRY(sl_field_read_magic(&c, magic, what, err));
    uint16_t suite = sl_cur_u16(&c);
    r->count = sl_cur_u16(&c);
    sl_cur_copy(&c, r->key, sizeof r->key);
    if (c.failed)
        return sl_cur_end(&c, what, err);
    SL_TRY(validate_cipher_suite(suite, what, err));
    for (size_t i = 0; i < r->count && i < SL_REVOKED_SESSIONS_MAX; i++) {
        sl_cur_copy(&c, r->sessions[i].session, sizeof r->sessions[i].session);
        r->sessions[i].entries = sl_cur_u64(&c);
        sl_cur_copy(&c, r->sessions[i].hash, sizeof r->sessions[i].hash);
    }
    if (r->count <= SL_REVOKED_SESSIONS_MAX)
        SL_TRY(sl_cur_end(&c, what, err)); /* The body must end after its last field (DEED-2). */
    return validate_session_list(r, err);
}

sl_rc sl_revocation_body_read(struct sl_view in, struct sl_revocation_body *ret, struct sl_err *err)
{
    struct sl_revocation_body r = { 0 }; /* This struct takes about 56 KiB of stack. */

    SL_TRY(read_key_sessions(in, REVOKED_MAGIC, &r, err));
    *ret = r;
    return SL_OK;
}

sl_rc sl_trusted_body_read(struct sl_view in, struct sl_revocation_body *ret, struct sl_err *err)
{
    struct sl_revocation_body body = { 0 }; /* This struct takes about 56 KiB of stack. */

    SL_TRY(read_key_sessions(in, TRUSTED_MAGIC, &body, err));
    SL_TRY(validate_trusted_body(&body, err));
    *ret = body;
    return SL_OK;
}

/* ---- the bodies of KEEPER and MOVED entries ---- */

static sl_rc validate_keeper_body(const struct sl_keeper_body *k, struct sl_err *err)
{
    /* The alias must be valid, and the address and labels must have no line break (DEED-13). */
    SL_TRY(sl_keeper_info_validate(&k->keeper, err));
    /* The credentials have at most 3072 bytes (DEED-14). */
    if (k->credentials.len > SL_CREDENTIALS_BYTES_MAX)
        return sl_fail(err, SL_E_BROKEN,
                       _("an added keeper's credentials are %zu bytes long; the limit is %u"),
                       k->credentials.len, SL_CREDENTIALS_BYTES_MAX);
    return SL_OK;
}

static sl_rc write_keeper_body(const struct sl_keeper_body *k, const char *magic,
                               struct sl_buf *out, struct sl_err *err)
{
    struct sl_writer writer = sl_writer_to(out, err);

    SL_TRY(validate_keeper_body(k, err));
    sl_writer_magic(&writer, magic);
    sl_keeper_info_write(&writer, &k->keeper);
    sl_writer_with_length(&writer, k->credentials);
    return sl_writer_finish(&writer);
}

static sl_rc read_keeper_body(struct sl_view in, const char *magic, const char *what,
                              struct sl_keeper_body *ret, struct sl_err *err)
{
    struct sl_cur c = sl_cur_over(in);
    struct sl_keeper_body k = { 0 };

    /* The body must begin with its magic and a known version (DEED-1). */
    SL_TRY(sl_field_read_magic(&c, magic, what, err));
    SL_TRY(sl_keeper_info_read(&c, &k.keeper, err));
    k.credentials = sl_cur_take(&c, sl_cur_u16(&c));
    SL_TRY(sl_cur_end(&c, what, err)); /* The body must end after its last field (DEED-2). */
    SL_TRY(validate_keeper_body(&k, err));
    *ret = k;
    return SL_OK;
}

sl_rc sl_keeper_body_write(const struct sl_keeper_body *k, struct sl_buf *out, struct sl_err *err)
{
    return write_keeper_body(k, KEEPER_MAGIC, out, err);
}

sl_rc sl_keeper_body_read(struct sl_view in, struct sl_keeper_body *ret, struct sl_err *err)
{
    return read_keeper_body(in, KEEPER_MAGIC, _("the journal entry that adds a keeper"), ret, err);
}

/* A MOVED entry must have no credentials: only the keeper's address changes, and the existing
 * credentials remain valid (DEED-20). */
static sl_rc validate_moved_body(const struct sl_keeper_body *m, struct sl_err *err)
{
    return m->credentials.len == 0
               ? SL_OK
               : sl_fail(err, SL_E_BROKEN,
                         _("the journal entry that changes a keeper's address is "
                           "invalid: it must not contain credentials"));
}

sl_rc sl_keeper_moved_body_write(const struct sl_keeper_body *m, struct sl_buf *out,
                                 struct sl_err *err)
{
    SL_TRY(validate_moved_body(m, err));
    return write_keeper_body(m, MOVED_MAGIC, out, err);
}

sl_rc sl_keeper_moved_body_read(struct sl_view in, struct sl_keeper_body *ret, struct sl_err *err)
{
    struct sl_keeper_body m = { 0 };

    SL_TRY(read_keeper_body(in, MOVED_MAGIC, _("the journal entry that changes a keeper's address"),
                            &m, err));
    SL_TRY(validate_moved_body(&m, err));
    *ret = m;
    return SL_OK;
}

/* ---- the body of TOKEN entries ---- */

sl_rc sl_entry_token_body_write(const struct sl_entry_token_body *body, struct sl_buf *out,
                                struct sl_err *err)
{
    struct sl_writer writer = sl_writer_to(out, err);

    assert(body->token.len == SL_KEEP_TOKEN_BYTES);
    sl_writer_magic(&writer, TOKEN_MAGIC);
    sl_writer_bytes(&writer, body->keeper.bytes, sizeof body->keeper.bytes);
    sl_writer_view(&writer, body->token);
    return sl_writer_finish(&writer);
}

sl_rc sl_entry_token_body_read(struct sl_view in, struct sl_entry_token_body *ret,
                               struct sl_err *err)
{
    const char *what = _("the access token for writing to a keeper's journal");
    struct sl_cur c = sl_cur_over(in);
    struct sl_entry_token_body body = { 0 };

    /* The body must begin with its magic and a known version (DEED-1). */
    SL_TRY(sl_field_read_magic(&c, TOKEN_MAGIC, what, err));
    sl_cur_copy(&c, body.keeper.bytes, sizeof body.keeper.bytes);
    body.token = sl_cur_take(&c, SL_KEEP_TOKEN_BYTES);
    SL_TRY(sl_cur_end(&c, what, err)); /* The body must end after its last field (DEED-2). */
    *ret = body;
    return SL_OK;
}
