/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Parses a decrypted entry as far as the journal key and this home's locker keys allow, with one
 * function per kind. Nothing is trusted yet: authorisations and revocations are only recorded for
 * permissions.c.
 */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "format/control_bodies.h"
#include "format/decision.h"
#include "format/next_set.h"
#include "format/signing_bodies.h"
#include "format/testimony.h"
#include "format/timestamps.h"
#include "journal/internal.h"
#include "quorum/locker_key.h"
#include "quorum/reshare.h"

struct entry_parser {
    struct sl_journal *j;
    const struct decrypted_entry *decrypted;
    /* the part of the entry that the journal key decrypts, without its salt */
    struct sl_view journal_body;
    struct sl_journal_entry *entry;
    struct sl_entry_fields *fields;
    union entry_row *row;
};

static sl_rc parse_setup_entry(struct entry_parser *p, struct sl_err *err)
{
    uint8_t hash[SL_PRODUCTION_BYTES];
    /* A setup entry has about 60 KiB, which is too large for the stack. */
    struct sl_setup_entry *setup = calloc(1, sizeof *setup);

    SL_TRY(sl_check_alloc(setup, err));
    sl_rc rc = sl_setup_entry_read(p->journal_body, setup, err);
    free(setup);
    SL_TRY(rc);
    sl_setup_production_id(p->decrypted->stored.journal_body, hash);
    p->entry->is_setup = memcmp(hash, p->j->vault->production, sizeof hash) == 0;
    return SL_OK;
}

static sl_rc parse_session_opened(struct entry_parser *p, struct sl_err *err)
{

    struct sl_session_start_body body;

    SL_TRY(sl_session_start_body_read(p->journal_body, &body, err));
    /* Only a session's first entry can state its role and the session that it resumes. */
    if (p->entry->number != 0)
        return SL_OK;
    struct sl_journal_session s = sl_journal_session_at(p->j, p->entry->session);
    s.stated_role = (enum sl_role)body.role;
    s.resumes = body.resumes;
    memcpy(s.resumed.session, body.resumed_session, sizeof s.resumed.session);
    s.resumed.entries = body.resumed_entries;
    sl_journal_update_session(p->j, &s);
    return SL_OK;
}

static sl_rc validate_session_end_body(struct entry_parser *p, struct sl_err *err)
{
    struct sl_session_end_body body;

    return sl_session_end_body_read(p->journal_body, &body, err);
}

static sl_rc validate_checkpoint_body(struct entry_parser *p, struct sl_err *err)
{
    struct sl_checkpoint c;

    return sl_checkpoint_read(p->journal_body, &c, err);
}

/* Authorisations and revocations cost memory, and time for every session. They are therefore
 * recorded only if their author may be an administrator, since nobody else's could count. Whether
 * they do count is decided after all entries are read. */
static bool author_may_be_admin(const struct entry_parser *p)
{
    return sl_authority_may_be_admin(p->j,
                                     sl_journal_session_at(p->j, p->entry->session).summary.author);
}

static struct entry_position get_entry_position(const struct entry_parser *p)
{
    return (struct entry_position){ p->entry->session, p->entry->number };
}

/* Saves the entry's journal body for quorum_chain.c, which evaluates it once more entries are read.
 * A production without trustees cannot pass motions, so nothing is saved there. */
static sl_rc save_body_in_ballots(const struct entry_parser *p, struct sl_table *to,
                                  struct sl_ballot row, struct sl_err *err)
{
    if (p->j->vault->quorum_bytes == 0)
        return SL_OK;
    row.session = p->entry->session;
    row.number = p->entry->number;
    row.claimed_time = p->entry->claimed_time;
    memcpy(row.entry, p->fields->hash, sizeof row.entry);
    return sl_ballots_add(&p->j->tables->authority.ballots, to, row, p->journal_body, err);
}

static sl_rc defer_until_author_is_admin(const struct entry_parser *p, struct sl_err *err)
{
    return save_body_in_ballots(p, &p->j->tables->authority.ballots.pending_admin,
                                (struct sl_ballot){ 0 }, err);
}

static sl_rc import_authorisation(struct entry_parser *p, struct sl_err *err)
{
    struct authorisation a = { .position = get_entry_position(p),
                               .claimed_time = p->entry->claimed_time };
    struct journal_tables *t = p->j->tables;
    void *at = t->authors;

    SL_TRY(sl_author_body_read(p->journal_body, &a.author, err));
    if (!author_may_be_admin(p))
        return defer_until_author_is_admin(p, err);
    memcpy(a.hash, p->fields->hash, sizeof a.hash);
    SL_TRY(sl_array_grow(&at, t->author_count, &t->author_capacity, sizeof a, err));
    t->authors = at;
    t->authors[t->author_count++] = a;
    return SL_OK;
}

/* ---- parts of rolls, and verdicts ---- */

static sl_rc copy_part_fields(struct entry_parser *p, const struct sl_part *part, int locker,
                              struct sl_err *err)
{
    struct sl_part_body *body = &p->row->part.body;

    p->entry->locker = (int16_t)locker;
    p->entry->readable = true;
    body->roll = part->roll;
    body->number = part->number;
    body->last = part->last;
    body->files = part->files;
    body->bytes = part->bytes;
    memcpy(body->previous_part, part->previous_part, sizeof body->previous_part);
    if (sl_alias_check(part->roll_name, "", NULL) != SL_OK)
        return sl_fail(err, SL_E_BROKEN, _("a roll has an invalid name"));
    memcpy(body->roll_name, part->roll_name.at, part->roll_name.len);
    return SL_OK;
}

static void discard_plaintext(struct sl_buf *b)
{
    if (b->at != NULL)
        sl_wipe(b->at, b->cap);
    sl_buf_clear(b);
}

static sl_rc record_part_references(struct entry_parser *p,
                                    const struct sl_part_journal_body *journal_body,
                                    struct sl_err *err)
{
    struct sl_table *all = &p->j->tables->pack_references;

    p->row->part.first_earlier = all->count;
    p->row->part.earlier_count = journal_body->earlier_count;
    return sl_table_add_rows(all, journal_body->earlier, journal_body->earlier_count, err);
}

/* A part is valid only if it is encrypted to the locker that it names. Otherwise somebody who may
 * write to one locker could make a roll appear in another. */
static sl_rc read_part_body(struct entry_parser *p, struct sl_err *err)
{
    __attribute__((cleanup(discard_plaintext))) struct sl_buf body =
        sl_buf_upto(SL_STORED_ENTRY_BYTES);
    const struct sl_vault *v = p->j->vault;
    bool wrong_locker = false;

    for (size_t i = 0; i < v->locker_count; i++) {
        struct sl_part part;
        if (v->locker_identities[i] == NULL)
            continue;
        body.len = 0;
        sl_rc rc = sl_stored_entry_decrypt_body(&p->decrypted->stored, &p->decrypted->record,
                                                &v->locker_identities[i], 1, &body, err);
        if (rc == SL_E_REFUSED)
            continue; /* The part is encrypted to another locker, so try the next key. */
        SL_TRY(rc);
        p->entry->locker = (int16_t)i; /* This holds even if the body is of a later version. */
        SL_TRY(sl_part_read(sl_buf_view(&body), p->decrypted->session.need, &part, err));
        if (sl_vault_find_locker_by_id(v, &part.locker, part.epoch) == (int)i)
            return copy_part_fields(p, &part, (int)i, err);
        wrong_locker = true;
    }
    return wrong_locker
               ? sl_fail(err, SL_E_BROKEN,
                         _("a roll is invalid: part of it is encrypted to a different locker "
                           "than the one it names"))
               : SL_OK;
}

static sl_rc parse_part(struct entry_parser *p, struct sl_err *err)
{
    struct sl_part_journal_body journal_body;

    const sl_rc rc = sl_part_journal_body_read(p->journal_body, &journal_body, err);
    /* The journal body may be of a later version, and the part's locker then matters. */
    if (rc != SL_OK)
        return read_part_body(p, NULL) == SL_E_SYSTEM ? sl_fail_memory(err) : rc;
    p->row->part.first_pack = journal_body.first_pack;
    /* The cast is safe, because a part spans at most 1024 packs (PART-12). */
    p->entry->pack_count = (uint32_t)journal_body.pack_count;
    SL_TRY(record_part_references(p, &journal_body, err));
    p->row->part.cached_body = p->decrypted->cached_body;
    memcpy(p->row->part.body_hash, p->decrypted->record.body, sizeof p->row->part.body_hash);
    return p->decrypted->body_omitted ? SL_OK : read_part_body(p, err);
}

static sl_rc parse_verdict(struct entry_parser *p, struct sl_err *err)
{
    struct sl_verdict_body v;

    SL_TRY(sl_verdict_body_read(p->journal_body, &v, err));
    v.verified &= sl_session_slot_mask(p->decrypted->session.slot_count);
    p->row->verdict.body = v;
    return SL_OK;
}

static sl_rc parse_misread_mark(struct entry_parser *p, struct sl_err *err)
{
    return sl_misread_mark_read(p->journal_body, &p->row->misread.mark, err);
}

static sl_rc parse_verdict_qualification(struct entry_parser *p, struct sl_err *err)
{
    return sl_qualification_read(p->journal_body, &p->row->qualification.body, err);
}

/* ---- entries about lockers, access and keepers ---- */

static sl_rc parse_encrypted_locker_key(struct entry_parser *p, struct sl_err *err)
{
    struct sl_locker_body body;
    struct sl_locker_key key;

    SL_TRY(sl_locker_body_read(p->journal_body, &body, err));
    if (body.purpose == SL_LOCKER_REAL &&
        sl_locker_key_read(body.encrypted_key, &key, NULL) == SL_OK) {
        p->fields->locker = key.locker;
        memcpy(p->fields->subject_key, key.c.bytes, sizeof p->fields->subject_key);
    }
    return SL_OK;
}

/* The body is kept until later_lockers.c can check its author, so that it need not be fetched
 * again. */
static sl_rc parse_locker_announcement(struct entry_parser *p, struct sl_err *err)
{
    struct sl_locker_name announced;

    SL_TRY(sl_locker_name_read(p->journal_body, &announced, err));
    p->fields->locker = announced.id;
    p->fields->row = (uint32_t)p->j->later_lockers.parsed.count;
    return sl_table_add(&p->j->later_lockers.parsed, &announced, err);
}

static sl_rc parse_grant(struct entry_parser *p, struct sl_err *err)
{
    struct sl_grant_journal_body g;

    SL_TRY(sl_grant_journal_body_read(p->journal_body, &g, err));
    p->entry->locker = (int16_t)sl_vault_find_locker_by_id(p->j->vault, &g.locker, g.epoch);
    p->fields->locker = g.locker;
    memcpy(p->fields->subject_key, g.grantee, sizeof p->fields->subject_key);
    return SL_OK;
}

static sl_rc parse_request(struct entry_parser *p, struct sl_err *err)
{
    struct sl_request_journal_body q;

    SL_TRY(sl_request_journal_body_read(p->journal_body, &q, err));
    p->entry->locker = (int16_t)sl_vault_find_locker_by_id(p->j->vault, &q.locker, q.epoch);
    p->fields->locker = q.locker;
    memcpy(p->fields->subject_hash, q.request, sizeof p->fields->subject_hash);
    return SL_OK;
}

static sl_rc parse_answer(struct entry_parser *p, struct sl_err *err)
{
    struct sl_answer_journal_body a;

    SL_TRY(sl_answer_journal_body_read(p->journal_body, &a, err));
    memcpy(p->fields->subject_hash, a.request, sizeof p->fields->subject_hash);
    return SL_OK;
}

static sl_rc validate_acceptance_body(struct entry_parser *p, struct sl_err *err)
{
    struct sl_acceptance_body a;

    return sl_acceptance_body_read(p->journal_body, &a, err);
}

static sl_rc record_revocation(struct journal_tables *t, const struct sl_revocation_body *body,
                               struct entry_position position, struct sl_err *err)
{
    void *rows = t->revocations;

    SL_TRY(sl_array_grow(&rows, t->revocation_count, &t->revocation_capacity,
                         sizeof *t->revocations, err));
    t->revocations = rows;
    struct revocation *row = &t->revocations[t->revocation_count++];
    row->position = position;
    memcpy(row->key, body->key, sizeof row->key);
    return SL_OK;
}

static sl_rc record_trusted_ranges(struct journal_tables *t, const struct sl_revocation_body *body,
                                   struct entry_position position, bool accepted_later,
                                   struct sl_err *err)
{
    void *rows = t->ranges;

    for (size_t i = 0; i < body->count; i++) {
        SL_TRY(sl_array_grow(&rows, t->range_count, &t->range_capacity, sizeof *t->ranges, err));
        t->ranges = rows;
        struct trusted_range *range = &t->ranges[t->range_count++];
        *range = (struct trusted_range){ .position = position,
                                         .head.number = body->sessions[i].entries,
                                         .accepted_later = accepted_later };
        memcpy(range->key, body->key, sizeof range->key);
        memcpy(range->head.session, body->sessions[i].session, sizeof range->head.session);
        memcpy(range->head.hash, body->sessions[i].hash, sizeof range->head.hash);
    }
    return SL_OK;
}

static sl_rc import_trust_change(struct entry_parser *p, struct sl_err *err)
{
    /* A revocation's body has about 56 KiB, which is too large for the stack. */
    struct sl_revocation_body *body = calloc(1, sizeof *body);

    SL_TRY(sl_check_alloc(body, err));
    bool is_revocation = p->entry->kind == SL_ENTRY_REVOKED;
    sl_rc rc = is_revocation ? sl_revocation_body_read(p->journal_body, body, err)
                             : sl_trusted_body_read(p->journal_body, body, err);
    memcpy(p->fields->subject_key, body->key, sizeof p->fields->subject_key);
    if (rc == SL_OK && author_may_be_admin(p) && is_revocation)
        rc = record_revocation(p->j->tables, body, get_entry_position(p), err);
    if (rc == SL_OK)
        rc = author_may_be_admin(p)
                 ? record_trusted_ranges(p->j->tables, body, get_entry_position(p), !is_revocation,
                                         err)
                 : defer_until_author_is_admin(p, err);
    free(body);
    return rc;
}

static sl_rc parse_decision(struct entry_parser *p, struct sl_err *err)
{
    struct sl_decision_body body;

    SL_TRY(sl_decision_read(p->journal_body, &body, err));
    p->fields->decision = (uint8_t)body.decision;
    memcpy(p->fields->subject_key, body.key, sizeof p->fields->subject_key);
    memcpy(p->fields->subject_hash, body.entry, sizeof p->fields->subject_hash);
    return SL_OK;
}

static sl_rc parse_next_set(struct entry_parser *p, struct sl_err *err)
{
    struct sl_next_set_body body;

    SL_TRY(sl_next_set_read(p->journal_body, &body, err));
    p->fields->next_set = body.set;
    p->fields->closing_stage = body.stage;
    return SL_OK;
}

/* Only validates the body. The code that uses it fetches it again (keeper_changes/keeper_claims.h,
 * keeper_changes/moved_keepers.h). */
static sl_rc validate_keeper_entry_body(struct entry_parser *p, struct sl_err *err)
{
    struct sl_keeper_body k;

    return p->entry->kind == SL_ENTRY_MOVED ? sl_keeper_moved_body_read(p->journal_body, &k, err)
                                            : sl_keeper_body_read(p->journal_body, &k, err);
}

static sl_rc validate_entry_token_body(struct entry_parser *p, struct sl_err *err)
{
    struct sl_entry_token_body body;

    return sl_entry_token_body_read(p->journal_body, &body, err);
}

/* ---- entries about public statements ---- */

/* Verifies the trustee's signature on the announcement of a signing key (VOICE-9). An administrator
 * may write the entry for one of the first trustees. A later trustee must be the entry's author,
 * and permissions.c checks that trustee's number. */
static bool is_signed_by_trustee(const struct entry_parser *p,
                                 const struct sl_signing_key_body *body, uint32_t *epoch)
{
    const struct sl_vault *v = p->j->vault;
    uint8_t key[SL_SIGN_PUBLIC_BYTES];

    *epoch = 0;
    if (sl_setup_entry_trustee_key(v->quorum, v->quorum_bytes, body->number, key, NULL) == SL_OK &&
        sl_signing_key_body_verify(body, v->production, key))
        return true;
    *epoch = body->epoch;
    return body->epoch > 0 &&
           sl_signing_key_body_verify(body, v->production, p->decrypted->session.author);
}

static sl_rc parse_signing_key(struct entry_parser *p, struct sl_err *err)
{
    struct sl_signing_key_body body;

    SL_TRY(sl_signing_key_body_read(p->journal_body, &body, err));
    if (!is_signed_by_trustee(p, &body, &p->fields->epoch))
        return sl_fail(err, SL_E_BROKEN,
                       _("a journal entry that announces a trustee's signing key is invalid: it is "
                         "not signed by that trustee"));
    p->fields->trustee = body.number;
    memcpy(p->fields->subject_key, body.key, sizeof p->fields->subject_key);
    return SL_OK;
}

static sl_rc parse_text_to_sign(struct entry_parser *p, struct sl_err *err)
{
    struct sl_text_journal_body t;

    SL_TRY(sl_text_journal_body_read(p->journal_body, &t, err));
    memcpy(p->fields->subject_hash, t.text_hash, sizeof p->fields->subject_hash);
    p->fields->is_signers_file = t.signers_file.len > 0;
    return SL_OK;
}

static sl_rc parse_text_signature(struct entry_parser *p, struct sl_err *err)
{
    struct sl_signature_body body;

    /* permissions.c checks that the trustee number is the author's own (VOICE-11). */
    SL_TRY(sl_signature_body_read(p->journal_body, &body, err));
    p->fields->trustee = body.number;
    memcpy(p->fields->subject_hash, body.text_hash, sizeof p->fields->subject_hash);
    return SL_OK;
}

/* Only validates the body, because only the existence of a check-in matters. */
static sl_rc validate_check_in_body(struct entry_parser *p, struct sl_err *err)
{
    struct sl_check_in_body body;

    return sl_check_in_body_read(p->journal_body, &body, err);
}

/* ---- motions and votes, which are kept whoever wrote them (AUTH-4) ---- */

static sl_rc import_motion(struct entry_parser *p, struct sl_err *err)
{
    SL_AUTO_FREE(journal_motion) *m = calloc(1, sizeof *m);
    struct sl_ballot row = { 0 };

    SL_TRY(sl_check_alloc(m, err));
    SL_TRY(sl_motion_text_read(p->journal_body, &m->parsed, err));
    memcpy(p->fields->subject_hash, m->parsed.hash, sizeof p->fields->subject_hash);
    memcpy(row.motion, m->parsed.hash, sizeof row.motion);
    if (memcmp(m->parsed.production, p->j->vault->production, sizeof m->parsed.production) != 0)
        return SL_OK;
    return save_body_in_ballots(p, &p->j->tables->authority.ballots.texts, row, err);
}

static sl_rc import_vote(struct entry_parser *p, struct sl_err *err)
{
    struct sl_vote vote;

    SL_TRY(sl_vote_read(p->journal_body, p->j->vault->production, &vote, err));
    memcpy(p->fields->subject_hash, vote.motion_hash, sizeof p->fields->subject_hash);
    p->fields->trustee = vote.answer.number;
    struct sl_ballot row = { .epoch = vote.answer.quorum_epoch, .trustee = vote.answer.number };
    memcpy(row.motion, vote.motion_hash, sizeof row.motion);
    memcpy(row.cited, vote.answer.request, sizeof row.cited);
    return save_body_in_ballots(p, &p->j->tables->authority.ballots.votes, row, err);
}

static sl_rc parse_dealing(struct entry_parser *p, struct sl_err *err)
{
    struct sl_reshare_dealing body;

    SL_TRY(sl_reshare_dealing_read(p->journal_body, &body, err));
    memcpy(p->fields->subject_hash, body.motion_hash, sizeof p->fields->subject_hash);
    p->fields->trustee = body.number;
    return SL_OK;
}

/* Only its owner may read a recovery record, so it must have no journal body. */
static sl_rc validate_recovery_record_entry(struct entry_parser *p, struct sl_err *err)
{
    return p->journal_body.len == 0
               ? SL_OK
               : sl_fail(err, SL_E_BROKEN,
                         _("a record for recovering a person's keys is invalid: it must be "
                           "readable only by its owner, but others can read part of it"));
}

/* The piece of the bundle is not decrypted here, but together with the session's first entry
 * (bundle_read.c). */
static sl_rc validate_bundle_piece_entry(struct entry_parser *p, struct sl_err *err)
{
    if (p->journal_body.len > 0)
        return sl_fail(err, SL_E_BROKEN,
                       _("a journal entry with copies of other entries is invalid"));
    return SL_OK;
}

/* A testimony must be encrypted to exactly one recipient. If the trustees are to unlock it, the
 * journal body has that recipient's private key, encrypted to the quorum (TELL-3). */
static sl_rc validate_testimony_entry(struct entry_parser *p, struct sl_err *err)
{
    size_t header = 0, recipients = 0;
    /* An encrypted locker key has about 3 KiB, so it is not put on the stack. */
    struct sl_locker_key *key = p->journal_body.len > 0 ? malloc(sizeof *key) : NULL;
    struct sl_id id;

    if (p->journal_body.len > 0) {
        SL_TRY(sl_check_alloc(key, err));
        sl_testimony_key_id(p->decrypted->session.session, &id);
        sl_rc rc = sl_locker_key_read(p->journal_body, key, err);
        bool is_own_key = rc == SL_OK && sl_id_equal(&key->locker, &id) && key->epoch == 0;
        free(key);
        SL_TRY(rc);
        if (!is_own_key)
            return sl_fail(err, SL_E_BROKEN,
                           _("a testimony's journal entry is invalid: it contains a key that does "
                             "not belong to the testimony"));
        p->fields->is_statement = true;
    }
    /* The entry came from the cache without its body, which was validated when it was first
     * fetched. */
    if (p->decrypted->stored.body.len == 0 && p->entry->has_body)
        return SL_OK;
    if (sl_age_header_length(p->decrypted->stored.body, &header, NULL) == SL_OK)
        SL_TRY(sl_age_header_count_recipients(
            (struct sl_view){ p->decrypted->stored.body.at, header }, &recipients, err));
    return recipients == 1 ? SL_OK
                           : sl_fail(err, SL_E_BROKEN,
                                     _("a testimony's journal entry is invalid: it is not "
                                       "encrypted to exactly one key"));
}

/* Only validates the body. Matching timestamps to testimonies needs their keys, and is done in
 * testimony/timestamps.c. */
static sl_rc validate_timestamps_body(struct entry_parser *p, struct sl_err *err)
{
    struct sl_timestamp_page body;

    return sl_timestamp_page_read(p->journal_body, &body, err);
}

sl_rc sl_journal_parse_entry(struct sl_journal *j, const struct decrypted_entry *decrypted,
                             struct parsed_entry *e, struct sl_err *err)
{
    static sl_rc (*const parsers[SL_ENTRY_KIND_LAST + 1])(struct entry_parser *,
                                                          struct sl_err *) = {
        [SL_ENTRY_SETUP] = parse_setup_entry,
        [SL_ENTRY_OPENED] = parse_session_opened,
        [SL_ENTRY_CLOSED] = validate_session_end_body,
        [SL_ENTRY_PART] = parse_part,
        [SL_ENTRY_AUTHOR] = import_authorisation,
        [SL_ENTRY_LOCKER] = parse_encrypted_locker_key,
        [SL_ENTRY_KEEPER] = validate_keeper_entry_body,
        [SL_ENTRY_CHECKPOINT] = validate_checkpoint_body,
        [SL_ENTRY_GRANT] = parse_grant,
        [SL_ENTRY_REQUEST] = parse_request,
        [SL_ENTRY_ANSWER] = parse_answer,
        [SL_ENTRY_ACCEPTED] = validate_acceptance_body,
        [SL_ENTRY_REVOKED] = import_trust_change,
        [SL_ENTRY_VERDICT] = parse_verdict,
        [SL_ENTRY_MISREAD] = parse_misread_mark,
        [SL_ENTRY_SIGNING_KEY] = parse_signing_key,
        [SL_ENTRY_TEXT] = parse_text_to_sign,
        [SL_ENTRY_SIGNATURE] = parse_text_signature,
        [SL_ENTRY_CHECK_IN] = validate_check_in_body,
        [SL_ENTRY_TRUSTED] = import_trust_change,
        [SL_ENTRY_DECISION] = parse_decision,
        [SL_ENTRY_NEXT_SET] = parse_next_set,
        [SL_ENTRY_TOKEN] = validate_entry_token_body,
        [SL_ENTRY_MOVED] = validate_keeper_entry_body,
        [SL_ENTRY_RECOVERY_RECORD] = validate_recovery_record_entry,
        [SL_ENTRY_VOTE] = import_vote,
        [SL_ENTRY_MOTION] = import_motion,
        [SL_ENTRY_RESHARE] = parse_dealing,
        [SL_ENTRY_BUNDLE] = validate_bundle_piece_entry,
        [SL_ENTRY_TESTIMONY] = validate_testimony_entry,
        [SL_ENTRY_TIMESTAMP] = validate_timestamps_body,
        [SL_ENTRY_QUALIFICATION] = parse_verdict_qualification,
        [SL_ENTRY_LOCKER_NAME] = parse_locker_announcement,
    };
    struct entry_parser p = {
        j,         decrypted,     sl_stored_entry_journal_body(&decrypted->stored),
        &e->entry, &e->row.other, &e->row
    };
    const uint32_t kind = e->entry.kind;

    memcpy(e->row.link.hash, decrypted->hash, sizeof decrypted->hash);

    memcpy(e->row.link.previous, decrypted->record.previous, sizeof decrypted->record.previous);
    e->row.link.cache_position = decrypted->cache_position;
    return kind <= SL_ENTRY_KIND_LAST && parsers[kind] != NULL ? parsers[kind](&p, err) : SL_OK;
}

sl_rc sl_journal_store_if_ballot(struct sl_journal *j, size_t session,
                                 const struct decrypted_entry *decrypted, struct sl_err *err)
{
    struct parsed_entry e = { .entry = { .session = (uint32_t)session,
                                         .number = decrypted->record.number,
                                         .kind = decrypted->record.kind,
                                         .claimed_time = decrypted->record.claimed_time } };
    struct sl_err cause = { 0 };

    if (e.entry.kind != SL_ENTRY_MOTION && e.entry.kind != SL_ENTRY_VOTE)
        return SL_OK;
    return sl_journal_parse_entry(j, decrypted, &e, &cause) == SL_E_SYSTEM
               ? sl_fail_from(err, SL_E_SYSTEM, &cause)
               : SL_OK;
}

sl_rc sl_journal_reparse_admin_entry(struct sl_journal *j, const struct sl_journal_entry *e,
                                     struct sl_view journal_body, struct sl_err *err)
{
    /* The parser needs a writable entry, but does not change it here. */
    struct sl_journal_entry copy = *e;
    struct sl_entry_fields fields = sl_journal_entry_row(j, e).other;
    struct entry_parser p = {
        .j = j, .journal_body = journal_body, .entry = &copy, .fields = &fields
    };

    return e->kind == SL_ENTRY_AUTHOR ? import_authorisation(&p, err)
                                      : import_trust_change(&p, err);
}
