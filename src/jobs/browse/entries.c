/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * `safelight entry`: lists journal entries, exports one with its salt and body, and verifies an
 * exported entry without any other data (docs/format/entry.md). An export contains no session keys,
 * because the author's certificate covers only a hash of the block that holds them.
 */
#include <stdlib.h>
#include <string.h>

#include "base/base64.h"
#include "base/hex.h"
#include "base/message.h"
#include "crypto/verification_code.h"
#include "format/field_writer.h"
#include "format/session.h"
#include "keeper_changes/received.h"
#include "open_production/open.h"
#include "open_production/sync_journal.h"
#include "production/production.h"
#include "user_files/files.h"
#include "user_files/private_path.h"
#include "json/json.h"

#define ID_DIGITS_MIN      6u
#define EXPORT_BYTES_MAX   (512u << 10)
#define EXPORT_VERSION_KEY "safelight_entry"
#define EXPORT_VERSION     1

static const enum sl_entry_trust PUBLIC_TRUST[] = {
    [SL_TRUST_UNKNOWN] = SL_ENTRY_TRUST_UNKNOWN_AUTHOR,
    [SL_TRUST_YES] = SL_ENTRY_TRUST_YES,
    [SL_TRUST_UNKNOWN_AUTHOR] = SL_ENTRY_TRUST_UNKNOWN_AUTHOR,
    [SL_TRUST_REVOKED] = SL_ENTRY_TRUST_REVOKED,
    [SL_TRUST_NOT_ALLOWED] = SL_ENTRY_TRUST_NOT_ALLOWED,
    [SL_TRUST_CONVICTED] = SL_ENTRY_TRUST_CONVICTED,
    [SL_TRUST_MALFORMED] = SL_ENTRY_TRUST_MALFORMED,
    [SL_TRUST_UNKNOWN_KIND] = SL_ENTRY_TRUST_UNKNOWN_KIND,
};

static const char *const KIND_NAMES[SL_ENTRY_KIND_LAST + 1] = {
    [SL_ENTRY_SETUP] = "founding",
    [SL_ENTRY_OPENED] = "opened",
    [SL_ENTRY_CLOSED] = "closed",
    [SL_ENTRY_PART] = "part",
    [SL_ENTRY_AUTHOR] = "author",
    [SL_ENTRY_LOCKER] = "locker",
    [SL_ENTRY_KEEPER] = "keeper",
    [SL_ENTRY_CHECKPOINT] = "checkpoint",
    [SL_ENTRY_GRANT] = "grant",
    [SL_ENTRY_REQUEST] = "request",
    [SL_ENTRY_ANSWER] = "answer",
    [SL_ENTRY_ACCEPTED] = "accepted",
    [SL_ENTRY_REVOKED] = "revoked",
    [SL_ENTRY_VERDICT] = "verdict",
    [SL_ENTRY_SIGNING_KEY] = "voice",
    [SL_ENTRY_TEXT] = "text",
    [SL_ENTRY_SIGNATURE] = "said",
    [SL_ENTRY_CHECK_IN] = "alive",
    [SL_ENTRY_TRUSTED] = "believed",
    [SL_ENTRY_TOKEN] = "right",
    [SL_ENTRY_MOVED] = "moved",
    [SL_ENTRY_RESHARE] = "dealt",
    [SL_ENTRY_RECOVERY_RECORD] = "way-back",
    [SL_ENTRY_VOTE] = "yes",
    [SL_ENTRY_MOTION] = "order",
    [SL_ENTRY_TESTIMONY] = "telling",
    [SL_ENTRY_TIMESTAMP] = "dated",
    [SL_ENTRY_QUALIFICATION] = "qualification",
    [SL_ENTRY_BUNDLE] = "bundle",
    [SL_ENTRY_MISREAD] = "misread",
    [SL_ENTRY_DECISION] = "decision",
    [SL_ENTRY_NEXT_SET] = "next-set",
    [SL_ENTRY_LOCKER_NAME] = "locker-name",
};

static const char *entry_kind_name(uint32_t kind)
{
    return sl_entry_kind_is_known(kind) ? KIND_NAMES[kind] : "unknown";
}

static void format_hex(const uint8_t *bytes, size_t len, char *ret)
{
    sl_hex_encode((struct sl_view){ bytes, len }, ret);
    ret[SL_HEX_LEN(len)] = '\0';
}

/* ---- Listing journal entries ---- */

/* The listing has the oldest entry first. Ties are sorted by session, then by entry number. */
struct sort_key {
    int64_t claimed_time;
    uint8_t session[SL_SESSION_BYTES];
    uint64_t number;
    size_t entry;
};

static int compare_time_session_number(const void *a, const void *b, void *unused)
{
    const struct sort_key *x = a, *y = b;
    int session = memcmp(x->session, y->session, SL_SESSION_BYTES);

    (void)unused;
    if (x->claimed_time != y->claimed_time)
        return x->claimed_time < y->claimed_time ? -1 : 1;
    if (session != 0)
        return session;
    return x->number < y->number ? -1 : x->number > y->number;
}

static sl_rc format_entry_id(const struct sl_journal *j, const struct sl_journal_entry *e,
                             char ret[SL_ENTRY_ID_TEXT], struct sl_err *err)
{
    uint8_t hash[SL_SHA256_BYTES];

    SL_TRY(sl_journal_entry_hash(j, e, hash, err));
    format_hex(hash, sizeof hash, ret);
    return SL_OK;
}

static sl_rc report_entry(const struct sl_journal *j, size_t entry, sl_entry_each *callback,
                          void *ctx, struct sl_err *err)
{
    const struct sl_journal_entry e = sl_journal_entry_at(j, entry);
    const struct sl_journal_session s = sl_journal_session_at(j, e.session);
    struct sl_entry_line line = { .kind = e.kind,
                                  .kind_name = entry_kind_name(e.kind),
                                  .author = s.author,
                                  .number = e.number,
                                  .claimed = e.claimed_time,
                                  .keepers = (unsigned)__builtin_popcount(e.held_by),
                                  .trust = PUBLIC_TRUST[e.trust] };

    SL_TRY(format_entry_id(j, &e, line.id, err));
    memcpy(line.session, s.summary.session, sizeof line.session);
    return callback(ctx, &line, err);
}

static sl_rc list_entries_oldest_first(const struct sl_journal *j, sl_entry_each *callback,
                                       void *ctx, struct sl_err *err)
{
    SL_AUTO_CLEAR(table) keys = sl_table_new(j->pager, sizeof(struct sort_key));
    struct sort_key key;

    for (size_t i = 0; i < j->entry_count; i++) {
        const struct sl_journal_entry e = sl_journal_entry_at(j, i);
        key = (struct sort_key){ .claimed_time = e.claimed_time, .number = e.number, .entry = i };
        memcpy(key.session, sl_journal_session_at(j, e.session).summary.session,
               sizeof key.session);
        SL_TRY(sl_table_add(&keys, &key, err));
    }
    SL_TRY(sl_table_sort(&keys, compare_time_session_number, NULL, err));
    for (size_t i = 0; i < keys.count; i++) {
        sl_table_get(&keys, i, &key);
        SL_TRY(report_entry(j, key.entry, callback, ctx, err));
    }
    return SL_OK;
}

sl_rc sl_entry_list(struct sl *sl, const struct sl_key_location *at, sl_entry_each *callback,
                    void *ctx, struct sl_err *err)
{
    SL_AUTO_CLEAR(production) prod = { 0 };
    SL_AUTO_FREE(journal) *j = NULL;

    SL_TRY(sl_production_open(sl, at, &prod, err));
    sl_received_allow_reading_copies(sl, &prod, SL_RECEIVED_ALWAYS);
    SL_TRY(sl_production_sync_journal(sl, &prod, false, &j, err));
    return list_entries_oldest_first(j, callback, ctx, err);
}

/* ---- Exporting one journal entry ---- */

static sl_rc find_entry_by_id_prefix(const struct sl_journal *j, const char *id,
                                     struct sl_journal_entry *ret, struct sl_err *err)
{
    size_t len = strlen(id), found = 0;

    if (len < ID_DIGITS_MIN || strspn(id, "0123456789abcdef") != len)
        return sl_fail(err, SL_E_USAGE,
                       _("give at least the first %u digits of the journal entry's id, as "
                         "`safelight entry list` shows it"),
                       ID_DIGITS_MIN);
    for (size_t i = 0; i < j->entry_count; i++) {
        char text[SL_ENTRY_ID_TEXT];
        const struct sl_journal_entry e = sl_journal_entry_at(j, i);
        SL_TRY(format_entry_id(j, &e, text, err));
        if (strncmp(text, id, len) != 0)
            continue;
        *ret = e;
        found++;
    }
    if (found == 1)
        return SL_OK;
    return found == 0
               ? sl_fail(err, SL_E_MISSING,
                         _("no journal entry has an id that begins with '%s'\n"
                           "  to list them: safelight entry list"),
                         id)
               : sl_fail(
                     err, SL_E_USAGE,
                     _("%zu journal entries have an id that begins with '%s': give more digits"),
                     found, id);
}

static void write_base64_field(struct sl_json_writer *json, const char *key, struct sl_view bytes,
                               char *base64_buffer)
{
    size_t len = SL_BASE64_PADDED_LEN(bytes.len);

    (void)sl_base64_encode_padded(bytes, base64_buffer);
    sl_json_put_view(json, key, (struct sl_view){ (const uint8_t *)base64_buffer, len });
}

/* Decrypts an entry's salt and body. *body stays empty if this key folder has no key for them. */
static sl_rc decrypt_body_if_key_is_held(const struct sl_vault *v, struct sl_view encrypted,
                                         struct sl_buf *body, struct sl_err *err)
{
    struct sl_age_identity *identities[SL_VAULT_IDENTITIES_MAX];
    size_t count = sl_vault_list_identities(v, identities);

    if (encrypted.len == 0 || count == 0)
        return SL_OK;
    sl_rc rc = sl_age_decrypt(encrypted, identities, count, body, err);
    /* It is no error that the body is encrypted to somebody else. */
    return rc == SL_E_REFUSED ? SL_OK : rc;
}

/* Writes the signed record and the session's certificate. The session's keys stay secret: only
 * their hash is written, which is what the certificate signs. */
static void write_authorship_proof(struct sl_json_writer *json,
                                   const struct sl_stored_entry *stored,
                                   const struct sl_session *session, char *base64_buffer)
{
    uint8_t block_hash[SL_SHA256_BYTES];

    sl_session_block_hash(session, block_hash);
    write_base64_field(json, "record",
                       (struct sl_view){ stored->record_bytes, SL_ENTRY_RECORD_BYTES },
                       base64_buffer);
    write_base64_field(json, "signature", (struct sl_view){ stored->signature, SL_SIGNATURE_BYTES },
                       base64_buffer);
    sl_json_put_hex(json, "author", (struct sl_view){ session->author, sizeof session->author });
    sl_json_put_hex(json, "session_block", (struct sl_view){ block_hash, sizeof block_hash });
    write_base64_field(json, "certificate",
                       (struct sl_view){ session->certificate, SL_SIGNATURE_BYTES }, base64_buffer);
}

static sl_rc export_entry_as_json(struct sl *sl, const struct sl_vault *v,
                                  const struct sl_entry_export *job,
                                  const struct sl_stored_entry *stored,
                                  const struct sl_session *session, char *base64_buffer,
                                  struct sl_err *err)
{
    SL_AUTO_FREE(secret) *storage = NULL;
    SL_AUTO_CLEAR(buf) text = sl_buf_upto(EXPORT_BYTES_MAX);
    struct sl_json_writer json = sl_json_writer_new(&text, err);

    SL_TRY(sl_secret_new_zeroed(SL_STORED_ENTRY_BYTES, &storage, err));
    struct sl_buf body = sl_buf_fixed(sl_secret_fill(storage), SL_STORED_ENTRY_BYTES);
    if (!job->bare)
        SL_TRY(decrypt_body_if_key_is_held(v, stored->body, &body, err));
    sl_json_begin_object(&json, NULL);
    sl_json_put_i64(&json, EXPORT_VERSION_KEY, EXPORT_VERSION);
    write_authorship_proof(&json, stored, session, base64_buffer);
    if (body.len > 0)
        write_base64_field(&json, "body", sl_buf_view(&body), base64_buffer);
    if (job->journal_body && !job->bare && stored->journal_body.len > 0)
        write_base64_field(&json, "care_body", stored->journal_body, base64_buffer);
    sl_json_end(&json);
    SL_TRY(sl_json_finish(&json));
    return sl_file_write_new(sl, job->out != NULL ? job->out : "-", sl_buf_view(&text), err);
}

/* Exports one journal entry as a JSON file that sl_entry_verify() can check without other data. */
sl_rc sl_entry_export(struct sl *sl, const struct sl_entry_export *job, struct sl_err *err)
{
    SL_AUTO_CLEAR(production) prod = { 0 };
    SL_AUTO_FREE(journal) *j = NULL;
    SL_AUTO_FREE(secret) *storage = NULL;
    SL_AUTO_FREE(secret) *base64_buffer = NULL;
    struct sl_journal_entry e = { 0 };
    struct sl_stored_entry stored;
    struct sl_entry_record record;
    struct sl_session session;

    if (job->id == NULL)
        return sl_fail(err, SL_E_USAGE,
                       _("missing entry id; to list the entries: safelight entry list"));
    if (job->out != NULL)
        SL_TRY(sl_file_must_be_new(sl, job->out, err));
    if (!job->bare)
        SL_TRY(sl_private_path_check(sl, job->out, err));
    SL_TRY(sl_production_open(sl, &job->at, &prod, err));
    sl_received_allow_reading_copies(sl, &prod, SL_RECEIVED_ALWAYS);
    SL_TRY(sl_production_sync_journal(sl, &prod, false, &j, err));
    SL_TRY(find_entry_by_id_prefix(j, job->id, &e, err));
    SL_TRY(sl_secret_new_zeroed(SL_STORED_ENTRY_BYTES, &storage, err));
    SL_TRY(sl_secret_new_zeroed(SL_BASE64_PADDED_LEN((size_t)SL_STORED_ENTRY_BYTES), &base64_buffer,
                                err));
    struct sl_buf plain = sl_buf_fixed(sl_secret_fill(storage), SL_STORED_ENTRY_BYTES);
    sl_rc rc = sl_journal_fetch_full_entry(j, &e, &plain, &stored, &record, &session, err);
    if (rc == SL_OK)
        rc = export_entry_as_json(sl, prod.vault, job, &stored, &session,
                                  (char *)sl_secret_fill(base64_buffer), err);
    sl_wipe(&session, sizeof session);
    return rc;
}

/* ---- Verifying an exported journal entry ---- */

struct sl_exported_entry {
    uint8_t record[SL_ENTRY_RECORD_BYTES], signature[SL_SIGNATURE_BYTES];
    uint8_t block_hash[SL_SHA256_BYTES], certificate[SL_SIGNATURE_BYTES];
    uint8_t author[SL_SIGN_PUBLIC_BYTES];
    /* the entry's two bodies, each with its salt; empty if the export does not disclose them */
    struct sl_buf body, journal_body;
};

static void sl_exported_entry_clear(struct sl_exported_entry *exported)
{
    sl_buf_clear(&exported->body);
    sl_buf_clear(&exported->journal_body);
}

static sl_rc read_base64_field(const struct sl_json *o, const char *key, uint8_t *ret, size_t len,
                               struct sl_err *err)
{
    size_t got = 0;

    SL_TRY(sl_json_get_base64(o, key, ret, len, &got, err));
    return got == len ? SL_OK
                      : sl_fail(err, SL_E_BROKEN,
                                _("the file with the journal entry is damaged: field '%s' has %zu "
                                  "bytes, not %zu"),
                                key, got, len);
}

static sl_rc read_salted_body_field(const struct sl_json *o, const char *key, struct sl_buf *ret,
                                    struct sl_err *err)
{
    SL_AUTO_FREE(secret) *storage = NULL;
    size_t got = 0;

    *ret = sl_buf_upto(SL_STORED_ENTRY_BYTES);
    if (!sl_json_has_field(o, key))
        return SL_OK;
    SL_TRY(sl_secret_new_zeroed(SL_STORED_ENTRY_BYTES, &storage, err));
    SL_TRY(sl_json_get_base64(o, key, sl_secret_fill(storage), SL_STORED_ENTRY_BYTES, &got, err));
    if (got < SL_SALT_BYTES)
        return sl_fail(err, SL_E_BROKEN,
                       _("the file with the journal entry is damaged: field '%s' is too short"),
                       key);
    return sl_buf_put(ret, (struct sl_view){ sl_secret_expose(storage).at, got }, err);
}

static sl_rc parse_exported_entry(struct sl_view text, struct sl_exported_entry *exported,
                                  struct sl_err *err)
{
    SL_AUTO_FREE(json) *o = NULL;
    int64_t version = 0;

    SL_TRY(sl_json_parse(text, &o, err));
    SL_TRY(sl_json_get_int(o, EXPORT_VERSION_KEY, 0, INT64_MAX, &version, err));
    if (version != EXPORT_VERSION)
        return sl_fail(err, SL_E_BROKEN,
                       _("the file with the journal entry has format version %jd, but this program "
                         "reads version %d"),
                       (intmax_t)version, EXPORT_VERSION);
    SL_TRY(read_base64_field(o, "record", exported->record, sizeof exported->record, err));
    SL_TRY(read_base64_field(o, "signature", exported->signature, sizeof exported->signature, err));
    SL_TRY(read_base64_field(o, "certificate", exported->certificate, sizeof exported->certificate,
                             err));
    SL_TRY(sl_json_get_hex(o, "session_block", exported->block_hash, sizeof exported->block_hash,
                           err));
    SL_TRY(sl_json_get_hex(o, "author", exported->author, sizeof exported->author, err));
    SL_TRY(read_salted_body_field(o, "body", &exported->body, err));
    return read_salted_body_field(o, "care_body", &exported->journal_body, err);
}

/* Checks a disclosed body against the hash in the signed record. An undisclosed (empty) body
 * passes. */
static sl_rc check_body_hash(const struct sl_buf *salted, const uint8_t hash[SL_SHA256_BYTES],
                             const char *description, struct sl_err *err)
{
    uint8_t actual[SL_SHA256_BYTES];

    if (salted->len == 0)
        return SL_OK;
    sl_sha256_of(sl_buf_view(salted), actual);
    if (sl_constant_time_equal(actual, hash, sizeof actual))
        return SL_OK;
    return sl_fail(
        err, SL_E_REFUSED,
        _("the journal entry in this file was altered: its %s is not the one that was signed"),
        description);
}

static sl_rc verify_exported_entry(const struct sl_exported_entry *exported,
                                   struct sl_entry_record *r, struct sl_err *err)
{
    SL_TRY(sl_entry_record_read((struct sl_view){ exported->record, sizeof exported->record }, r,
                                err));
    if (!sl_entry_record_verify(exported->record, exported->signature))
        return sl_fail(err, SL_E_REFUSED,
                       _("this journal entry was altered or forged: its signature is wrong"));
    if (!sl_session_is_certified_by(r->production, r->session, exported->author,
                                    exported->block_hash, exported->certificate))
        return sl_fail(err, SL_E_REFUSED,
                       _("this journal entry is not authentic: it is signed with a key that its "
                         "stated author did not certify"));
    SL_TRY(check_body_hash(&exported->body, r->body, _("content"), err));
    return check_body_hash(&exported->journal_body, r->journal_body, _("content for all members"),
                           err);
}

static void describe_verified_entry(const struct sl_exported_entry *exported,
                                    const struct sl_entry_record *r, struct sl_entry_verified *ret)
{
    uint8_t hash[SL_SHA256_BYTES];

    sl_entry_record_hash(exported->record, exported->signature, hash);
    format_hex(hash, sizeof hash, ret->id);
    format_hex(r->production, sizeof r->production, ret->production);
    format_hex(exported->author, sizeof exported->author, ret->author);
    format_hex(r->session, sizeof r->session, ret->session);
    sl_verification_code_compute(
        "key", (struct sl_view){ exported->author, sizeof exported->author }, ret->author_code);
    ret->number = r->number;
    ret->kind = r->kind;
    ret->kind_name = entry_kind_name(r->kind);
    ret->claimed = r->claimed_time;
    ret->has_body = !sl_view_is_all_zero((struct sl_view){ r->body, sizeof r->body });
    ret->has_journal_body =
        !sl_view_is_all_zero((struct sl_view){ r->journal_body, sizeof r->journal_body });
    ret->shows_body = exported->body.len > 0;
    ret->shows_journal_body = exported->journal_body.len > 0;
    ret->body_bytes = exported->body.len > 0 ? exported->body.len - SL_SALT_BYTES : 0;
    ret->journal_body_bytes =
        exported->journal_body.len > 0 ? exported->journal_body.len - SL_SALT_BYTES : 0;
}

static sl_rc check_author_is_contact(struct sl *sl, const char *contact_path,
                                     const struct sl_exported_entry *exported,
                                     struct sl_entry_verified *ret, struct sl_err *err)
{
    struct sl_contact_file file;

    if (contact_path == NULL)
        return SL_OK;
    SL_TRY(sl_file_read_contact(sl, contact_path, &file, err));
    ret->author_matches =
        sl_constant_time_equal(file.contact.sign_key, exported->author, sizeof exported->author);
    if (ret->author_matches)
        return SL_OK;
    return sl_fail(err, SL_E_REFUSED,
                   _("this journal entry is authentic, but its author is not the person in that "
                     "contact file"));
}

sl_rc sl_entry_verify(struct sl *sl, const char *path, const char *contact_path,
                      const char *body_out, struct sl_entry_verified *ret, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) text = sl_buf_upto(EXPORT_BYTES_MAX);
    SL_AUTO_CLEAR(exported_entry) exported = { 0 };
    struct sl_entry_record r;

    *ret = (struct sl_entry_verified){ .kind_name = "unknown" };
    if (path == NULL)
        return sl_fail(err, SL_E_USAGE,
                       _("missing argument: the file with the journal entry to verify, written by "
                         "`safelight entry show`"));
    SL_TRY(sl_file_read(sl, path, _("file with a journal entry"), &text, err));
    sl_rc rc = parse_exported_entry(sl_buf_view(&text), &exported, err);
    if (rc == SL_OK)
        rc = verify_exported_entry(&exported, &r, err);
    SL_TRY(sl_note(err, rc, _("checking '%s'"), sl_printable(path).text));
    describe_verified_entry(&exported, &r, ret);
    SL_TRY(check_author_is_contact(sl, contact_path, &exported, ret, err));
    if (body_out == NULL)
        return SL_OK;
    const struct sl_buf *salted = exported.body.len > 0 ? &exported.body : &exported.journal_body;
    if (salted->len == 0)
        return sl_fail(err, SL_E_MISSING,
                       _("this file has a journal entry's signature without its content, so there "
                         "is nothing to save"));
    SL_TRY(sl_private_path_check(sl, body_out, err));
    return sl_file_write_new(
        sl, body_out, (struct sl_view){ salted->at + SL_SALT_BYTES, salted->len - SL_SALT_BYTES },
        err);
}
