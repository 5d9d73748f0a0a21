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
#include "base/windows_paths.h"
#include "context/files.h"
#include "context/production.h"
#include "crypto/verification_code.h"
#include "format/field_writer.h"
#include "format/session.h"
#include "json/json.h"

#define ID_LEAST    6u
#define SHOWN_MAX   (512u << 10) /* bytes of a shown entry */
#define SHOWN_WORD  "safelight_entry"
#define SHOWN_FIRST 1

static const enum sl_entry_belief BELIEFS[] = {
    [SL_TRUST_UNKNOWN] = SL_BELIEF_UNKNOWN_AUTHOR,
    [SL_TRUST_YES] = SL_BELIEF_YES,
    [SL_TRUST_UNKNOWN_AUTHOR] = SL_BELIEF_UNKNOWN_AUTHOR,
    [SL_TRUST_REVOKED] = SL_BELIEF_REVOKED,
    [SL_TRUST_NOT_ALLOWED] = SL_BELIEF_NOT_ALLOWED,
    [SL_TRUST_CONVICTED] = SL_BELIEF_CONVICTED,
    [SL_TRUST_MALFORMED] = SL_BELIEF_MALFORMED,
    [SL_TRUST_UNKNOWN_KIND] = SL_BELIEF_UNKNOWN_KIND,
};

static const char *const KINDS[SL_ENTRY_KIND_LAST + 1] = {
    [SL_ENTRY_FOUNDING] = "founding", [SL_ENTRY_OPENED] = "opened",
    [SL_ENTRY_CLOSED] = "closed",     [SL_ENTRY_PART] = "part",
    [SL_ENTRY_AUTHOR] = "author",     [SL_ENTRY_LOCKER] = "locker",
    [SL_ENTRY_KEEPER] = "keeper",     [SL_ENTRY_CHECKPOINT] = "checkpoint",
    [SL_ENTRY_GRANT] = "grant",       [SL_ENTRY_REQUEST] = "request",
    [SL_ENTRY_ANSWER] = "answer",     [SL_ENTRY_ACCEPTED] = "accepted",
    [SL_ENTRY_REVOKED] = "revoked",   [SL_ENTRY_VERDICT] = "verdict",
    [SL_ENTRY_VOICE] = "voice",       [SL_ENTRY_TEXT] = "text",
    [SL_ENTRY_SAID] = "said",         [SL_ENTRY_ALIVE] = "alive",
    [SL_ENTRY_BELIEVED] = "believed", [SL_ENTRY_RIGHT] = "right",
    [SL_ENTRY_MOVED] = "moved",       [SL_ENTRY_DEALT] = "dealt",
    [SL_ENTRY_WAY_BACK] = "way-back", [SL_ENTRY_YES] = "yes",
    [SL_ENTRY_ORDER] = "order",       [SL_ENTRY_TELLING] = "telling",
    [SL_ENTRY_DATED] = "dated",       [SL_ENTRY_QUALIFICATION] = "qualification",
    [SL_ENTRY_BUNDLE] = "bundle",     [SL_ENTRY_MISREAD] = "misread",
    [SL_ENTRY_DECISION] = "decision", [SL_ENTRY_LOCKER_NAME] = "locker-name",
};

static const char *kind_word(uint32_t kind)
{
    return sl_entry_kind_known(kind) ? KINDS[kind] : "unknown";
}

static void to_hex(const uint8_t *bytes, size_t len, char *ret)
{
    sl_hex_write((struct sl_view){ bytes, len }, ret);
    ret[SL_HEX_TEXT(len)] = '\0';
}

/* ---- entry list ---- */

struct place { /* of an entry in the listing: oldest first, a session's in their order */
    int64_t claimed;
    uint8_t session[SL_SESSION_BYTES];
    uint64_t number;
    size_t entry;
};

static int by_place(const void *a, const void *b, void *nobody)
{
    const struct place *x = a, *y = b;
    int session = memcmp(x->session, y->session, SL_SESSION_BYTES);

    (void)nobody;
    if (x->claimed != y->claimed)
        return x->claimed < y->claimed ? -1 : 1;
    if (session != 0)
        return session;
    return x->number < y->number ? -1 : x->number > y->number;
}

static sl_rc id_of(const struct sl_journal *j, const struct sl_journal_entry *e,
                   char ret[SL_ENTRY_ID_TEXT], struct sl_err *err)
{
    uint8_t hash[SL_SHA256_BYTES];

    SL_TRY(sl_journal_hash(j, e, hash, err));
    to_hex(hash, sizeof hash, ret);
    return SL_OK;
}

static sl_rc tell_entry(const struct sl_journal *j, size_t entry, sl_entry_each *each, void *who,
                        struct sl_err *err)
{
    const struct sl_journal_entry e = sl_entry_at(j, entry);
    const struct sl_journal_session s = sl_session_at(j, e.session);
    struct sl_entry_line line = { .kind = e.kind,
                                  .kind_word = kind_word(e.kind),
                                  .author = s.author,
                                  .number = e.number,
                                  .claimed = e.claimed,
                                  .keepers = (unsigned)__builtin_popcount(e.held),
                                  .belief = BELIEFS[e.trust] };

    SL_TRY(id_of(j, &e, line.id, err));
    memcpy(line.session, s.explained.session, sizeof line.session);
    return each(who, &line, err);
}

static sl_rc list_in_order(const struct sl_journal *j, sl_entry_each *each, void *who,
                           struct sl_err *err)
{
    SL_AUTO_CLEAR(table) order = sl_table_new(j->pager, sizeof(struct place));
    struct place p;

    for (size_t i = 0; i < j->entry_count; i++) {
        const struct sl_journal_entry e = sl_entry_at(j, i);
        p = (struct place){ .claimed = e.claimed, .number = e.number, .entry = i };
        memcpy(p.session, sl_session_at(j, e.session).explained.session, sizeof p.session);
        SL_TRY(sl_table_add(&order, &p, err));
    }
    SL_TRY(sl_table_sort(&order, by_place, NULL, err));
    for (size_t i = 0; i < order.count; i++) {
        sl_table_get(&order, i, &p);
        SL_TRY(tell_entry(j, p.entry, each, who, err));
    }
    return SL_OK;
}

sl_rc sl_entry_list(struct sl *sl, const struct sl_home_at *at, sl_entry_each *each, void *who,
                    struct sl_err *err)
{
    SL_AUTO_CLEAR(vault_open) open = { 0 };
    SL_AUTO_FREE(journal) *j = NULL;

    SL_TRY(sl_vault_open(sl, at, &open, err));
    SL_TRY(sl_vault_journal(sl, &open, false, &j, err));
    return list_in_order(j, each, who, err);
}

/* ---- entry show ---- */

static sl_rc find_entry(const struct sl_journal *j, const char *id, struct sl_journal_entry *ret,
                        struct sl_err *err)
{
    size_t len = strlen(id), found = 0;

    if (len < ID_LEAST || strspn(id, "0123456789abcdef") != len)
        return sl_fail(err, SL_E_USAGE,
                       _("give at least the first %u digits of the journal entry's id, as "
                         "`safelight entry list` shows it"),
                       ID_LEAST);
    for (size_t i = 0; i < j->entry_count; i++) {
        char text[SL_ENTRY_ID_TEXT];
        const struct sl_journal_entry e = sl_entry_at(j, i);
        SL_TRY(id_of(j, &e, text, err));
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

static void put_base64(struct sl_json_pen *p, const char *key, struct sl_view bytes, char *room)
{
    size_t len = SL_BASE64_PADDED(bytes.len);

    (void)sl_base64_write_padded(bytes, room);
    sl_json_text(p, key, (struct sl_view){ (const uint8_t *)room, len });
}

/* Salt and body as far as this home opens it; *body stays empty where it does not. */
static sl_rc open_body(const struct sl_vault *v, struct sl_view sealed, struct sl_buf *body,
                       struct sl_err *err)
{
    struct sl_age_identity *with[SL_VAULT_OPENERS_MAX];
    size_t count = sl_vault_openers(v, with);

    if (sealed.len == 0 || count == 0)
        return SL_OK;
    sl_rc rc = sl_age_open(sealed, with, count, body, err);
    return rc == SL_E_REFUSED ? SL_OK : rc; /* not for this person */
}

/* The certificate, and what it is over in the place of the session's keys. */
static void put_proof(struct sl_json_pen *p, const struct sl_slip *slip,
                      const struct sl_session *session, char *room)
{
    uint8_t block[SL_SHA256_BYTES];

    sl_session_block_hash(session, block);
    put_base64(p, "record", (struct sl_view){ slip->record_bytes, SL_ENTRY_RECORD_BYTES }, room);
    put_base64(p, "signature", (struct sl_view){ slip->signature, SL_SIGNATURE_BYTES }, room);
    sl_json_hex(p, "author", (struct sl_view){ session->author, sizeof session->author });
    sl_json_hex(p, "session_block", (struct sl_view){ block, sizeof block });
    put_base64(p, "certificate", (struct sl_view){ session->certificate, SL_SIGNATURE_BYTES },
               room);
}

static sl_rc write_shown(struct sl *sl, const struct sl_vault *v, const struct sl_entry_show *job,
                         const struct sl_slip *slip, const struct sl_session *session, char *room,
                         struct sl_err *err)
{
    SL_AUTO_FREE(secret) *space = NULL;
    SL_AUTO_CLEAR(buf) text = sl_buf_upto(SHOWN_MAX);
    struct sl_json_pen p = sl_json_to(&text, err);

    SL_TRY(sl_secret_blank(SL_SLIP_BYTES, &space, err));
    struct sl_buf body = sl_buf_fixed(sl_secret_fill(space), SL_SLIP_BYTES);
    if (!job->bare)
        SL_TRY(open_body(v, slip->body, &body, err));
    sl_json_object(&p, NULL);
    sl_json_i64(&p, SHOWN_WORD, SHOWN_FIRST);
    put_proof(&p, slip, session, room);
    if (body.len > 0)
        put_base64(&p, "body", sl_buf_view(&body), room);
    if (job->care && !job->bare && slip->care_body.len > 0)
        put_base64(&p, "care_body", slip->care_body, room);
    sl_json_end(&p);
    SL_TRY(sl_json_finish(&p));
    return sl_file_write(sl, job->out != NULL ? job->out : "-", sl_buf_view(&text), err);
}

sl_rc sl_entry_show_one(struct sl *sl, const struct sl_entry_show *job, struct sl_err *err)
{
    SL_AUTO_CLEAR(vault_open) open = { 0 };
    SL_AUTO_FREE(journal) *j = NULL;
    SL_AUTO_FREE(secret) *space = NULL;
    SL_AUTO_FREE(secret) *room = NULL;
    struct sl_journal_entry e = { 0 };
    struct sl_slip slip;
    struct sl_entry_record record;
    struct sl_session session;

    if (job->id == NULL)
        return sl_fail(err, SL_E_USAGE,
                       _("missing entry id; to list the entries: safelight entry list"));
    if (job->out != NULL)
        SL_TRY(sl_file_must_be_new(sl, job->out, err));
    SL_TRY(sl_vault_open(sl, &job->at, &open, err));
    SL_TRY(sl_vault_journal(sl, &open, false, &j, err));
    SL_TRY(find_entry(j, job->id, &e, err));
    SL_TRY(sl_secret_blank(SL_SLIP_BYTES, &space, err));
    SL_TRY(sl_secret_blank(SL_BASE64_PADDED((size_t)SL_SLIP_BYTES), &room, err));
    struct sl_buf plain = sl_buf_fixed(sl_secret_fill(space), SL_SLIP_BYTES);
    sl_rc rc = sl_journal_whole(j, &e, &plain, &slip, &record, &session, err);
    if (rc == SL_OK)
        rc = write_shown(sl, open.vault, job, &slip, &session, (char *)sl_secret_fill(room), err);
    sl_wipe(&session, sizeof session);
    return rc;
}

/* ---- entry verify ---- */

struct sl_shown_entry {
    uint8_t record[SL_ENTRY_RECORD_BYTES], signature[SL_SIGNATURE_BYTES];
    uint8_t block[SL_SHA256_BYTES], certificate[SL_SIGNATURE_BYTES];
    uint8_t author[SL_SIGN_PUBLIC_BYTES];
    struct sl_buf body, care; /* salted; empty where not disclosed */
};

static void sl_shown_entry_clear(struct sl_shown_entry *s)
{
    sl_buf_clear(&s->body);
    sl_buf_clear(&s->care);
}

static sl_rc get_bytes(const struct sl_json *o, const char *key, uint8_t *ret, size_t len,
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

static sl_rc get_body(const struct sl_json *o, const char *key, struct sl_buf *ret,
                      struct sl_err *err)
{
    SL_AUTO_FREE(secret) *space = NULL;
    size_t got = 0;

    *ret = sl_buf_upto(SL_SLIP_BYTES);
    if (!sl_json_has(o, key))
        return SL_OK;
    SL_TRY(sl_secret_blank(SL_SLIP_BYTES, &space, err));
    SL_TRY(sl_json_get_base64(o, key, sl_secret_fill(space), SL_SLIP_BYTES, &got, err));
    if (got < SL_SALT_BYTES)
        return sl_fail(err, SL_E_BROKEN,
                       _("the file with the journal entry is damaged: field '%s' is too short"),
                       key);
    return sl_buf_put(ret, (struct sl_view){ sl_secret_expose(space).at, got }, err);
}

static sl_rc read_shown(struct sl_view text, struct sl_shown_entry *s, struct sl_err *err)
{
    SL_AUTO_FREE(json) *o = NULL;
    int64_t version = 0;

    SL_TRY(sl_json_read(text, &o, err));
    SL_TRY(sl_json_get_int(o, SHOWN_WORD, 0, INT64_MAX, &version, err));
    if (version != SHOWN_FIRST)
        return sl_fail(err, SL_E_BROKEN,
                       _("the file with the journal entry has format version %jd, but this program "
                         "reads version %d"),
                       (intmax_t)version, SHOWN_FIRST);
    SL_TRY(get_bytes(o, "record", s->record, sizeof s->record, err));
    SL_TRY(get_bytes(o, "signature", s->signature, sizeof s->signature, err));
    SL_TRY(get_bytes(o, "certificate", s->certificate, sizeof s->certificate, err));
    SL_TRY(sl_json_get_hex(o, "session_block", s->block, sizeof s->block, err));
    SL_TRY(sl_json_get_hex(o, "author", s->author, sizeof s->author, err));
    SL_TRY(get_body(o, "body", &s->body, err));
    return get_body(o, "care_body", &s->care, err);
}

/* A body's hash stands in the record; a disclosed body has that hash. */
static sl_rc check_body(const struct sl_buf *salted, const uint8_t hash[SL_SHA256_BYTES],
                        const char *what, struct sl_err *err)
{
    uint8_t is[SL_SHA256_BYTES];

    if (salted->len == 0)
        return SL_OK;
    sl_sha256_of(sl_buf_view(salted), is);
    if (sl_same(is, hash, sizeof is))
        return SL_OK;
    return sl_fail(
        err, SL_E_REFUSED,
        _("the journal entry in this file was altered: its %s is not the one that was signed"),
        what);
}

static sl_rc check_shown(const struct sl_shown_entry *s, struct sl_entry_record *r,
                         struct sl_err *err)
{
    SL_TRY(sl_entry_record_read((struct sl_view){ s->record, sizeof s->record }, r, err));
    if (!sl_entry_record_signed(s->record, s->signature))
        return sl_fail(err, SL_E_REFUSED,
                       _("this journal entry was altered or forged: its signature is wrong"));
    if (!sl_session_certified_by(r->production, r->session, s->author, s->block, s->certificate))
        return sl_fail(err, SL_E_REFUSED,
                       _("this journal entry is not authentic: it is signed with a key that its "
                         "stated author did not certify"));
    SL_TRY(check_body(&s->body, r->body, _("content"), err));
    return check_body(&s->care, r->care_body, _("content for all members"), err);
}

static void tell_verified(const struct sl_shown_entry *s, const struct sl_entry_record *r,
                          struct sl_entry_verified *ret)
{
    uint8_t hash[SL_SHA256_BYTES];

    sl_entry_record_hash(s->record, s->signature, hash);
    to_hex(hash, sizeof hash, ret->id);
    to_hex(r->production, sizeof r->production, ret->production);
    to_hex(s->author, sizeof s->author, ret->author);
    to_hex(r->session, sizeof r->session, ret->session);
    sl_words_of("key", (struct sl_view){ s->author, sizeof s->author }, ret->author_words);
    ret->number = r->number;
    ret->kind = r->kind;
    ret->kind_word = kind_word(r->kind);
    ret->claimed = r->claimed;
    ret->has_body = !sl_all_zero((struct sl_view){ r->body, sizeof r->body });
    ret->has_care = !sl_all_zero((struct sl_view){ r->care_body, sizeof r->care_body });
    ret->shows_body = s->body.len > 0;
    ret->shows_care = s->care.len > 0;
    ret->body_bytes = s->body.len > 0 ? s->body.len - SL_SALT_BYTES : 0;
    ret->care_bytes = s->care.len > 0 ? s->care.len - SL_SALT_BYTES : 0;
}

static sl_rc check_card(struct sl *sl, const char *card, const struct sl_shown_entry *s,
                        struct sl_entry_verified *ret, struct sl_err *err)
{
    struct sl_card_file file;

    if (card == NULL)
        return SL_OK;
    SL_TRY(sl_card_file_read(sl, card, &file, err));
    ret->author_matches = sl_same(file.card.sign, s->author, sizeof s->author);
    if (ret->author_matches)
        return SL_OK;
    return sl_fail(err, SL_E_REFUSED,
                   _("this journal entry is authentic, but its author is not the person in that "
                     "contact file"));
}

sl_rc sl_entry_verify(struct sl *sl, const char *path, const char *card, const char *body_out,
                      struct sl_entry_verified *ret, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) text = sl_buf_upto(SHOWN_MAX);
    SL_AUTO_CLEAR(shown_entry) s = { 0 };
    struct sl_entry_record r;

    *ret = (struct sl_entry_verified){ .kind_word = "unknown" };
    if (path == NULL)
        return sl_fail(err, SL_E_USAGE,
                       _("missing argument: the file with the journal entry to verify, written by "
                         "`safelight entry show`"));
    SL_TRY(sl_file_read(sl, path, _("file with a journal entry"), &text, err));
    sl_rc rc = read_shown(sl_buf_view(&text), &s, err);
    if (rc == SL_OK)
        rc = check_shown(&s, &r, err);
    SL_TRY(sl_note(err, rc, _("checking '%s'"), sl_show(path).text));
    tell_verified(&s, &r, ret);
    SL_TRY(check_card(sl, card, &s, ret, err));
    if (body_out == NULL)
        return SL_OK;
    const struct sl_buf *salted = s.body.len > 0 ? &s.body : &s.care;
    if (salted->len == 0)
        return sl_fail(err, SL_E_MISSING,
                       _("this file has a journal entry's signature without its content, so there "
                         "is nothing to save"));
    SL_TRY(sl_windows_check_private(sl_os_of(sl), body_out, err));
    return sl_file_write(
        sl, body_out, (struct sl_view){ salted->at + SL_SALT_BYTES, salted->len - SL_SALT_BYTES },
        err);
}
