/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * `safelight approve` and `refuse`: finds the request that the trustee means, and writes a signed
 * approval or refusal to the journal or to a file.
 */
#include <stdio.h>
#include <string.h>

#include "base/hex.h"
#include "base/message.h"
#include "crypto/verification_code.h"
#include "entry_writing/entry_writer.h"
#include "entry_writing/forward_entries.h"
#include "format/control_bodies.h"
#include "journal/roles.h"
#include "lockers/quorum.h"
#include "members/signers_state.h"
#include "members/trusted_entries.h"
#include "publish/joint_letter_trustee.h"
#include "publish/trustee_texts.h"
#include "quorum/answer.h"
#include "quorum/request_file.h"
#include "requests/internal.h"
#include "trustees/motions.h"
#include "trustees/request_choice.h"
#include "trustees/requesters.h"
#include "trustees/trustee_history.h"
#include "user_files/files.h"
#include "user_files/incoming.h"

/* ---- finding the request that the user selected ---- */

/* the requests whose hash begins with a typed prefix */
struct request_search {
    const char *prefix;
    unsigned count;
    char hash[SL_REQUEST_ID_TEXT];        /* hash of the last match */
    const struct sl_journal_entry *entry; /* entry of the last match, if it can be answered */
};

static void note_matching_request(struct request_search *search, const char *hash,
                                  const struct sl_journal_entry *entry)
{
    if (search->count == 0 || strcmp(search->hash, hash) != 0) {
        search->count++;
        search->entry = NULL;
        (void)snprintf(search->hash, sizeof search->hash, "%s", hash);
    }
    if (entry != NULL)
        search->entry = entry;
}

static bool starts_with(const char *text, const char *prefix)
{
    return strncmp(text, prefix, strlen(prefix)) == 0;
}

/* A request that this trustee was shown counts as a match even if it has left the journal. Its
 * author may have replaced it with another, and can easily make a short prefix match. */
static void match_prefix_to_shown_request(void *ctx, const char *hash)
{
    struct request_search *search = ctx;

    if (starts_with(hash, search->prefix))
        note_matching_request(search, hash, NULL);
}

/* The ID of a text is its SHA-256. */
static void match_prefix_to_text_entry(const struct sl_journal_entry *e,
                                       struct request_search *search)
{
    char hash[SL_REQUEST_ID_TEXT] = "";

    sl_hex_encode((struct sl_view){ e->fields->subject_hash, sizeof e->fields->subject_hash },
                  hash);
    if (starts_with(hash, search->prefix))
        note_matching_request(search, hash, e);
}

static void match_prefix_to_request_entry(struct trustee_context *trustee,
                                          const struct sl_journal_entry *e,
                                          struct request_search *search)
{
    char hash[SL_REQUEST_ID_TEXT];
    struct loaded_request loaded = { 0 };

    if (e->kind == SL_ENTRY_REQUEST && e->trust == SL_TRUST_YES &&
        sl_requests_load_entry(trustee, e, &loaded, NULL) == SL_OK) {
        sl_history_request_hash_hex(&loaded.request, hash);
        if (starts_with(hash, search->prefix))
            note_matching_request(search, hash, e);
    }
    sl_buf_clear(&loaded.bytes);
}

/* A revoked key can claim any hash, so its texts match only if no trusted request does, and a text
 * that this trustee was shown excludes the others. Any other rejected text needs its whole ID. */
static void match_prefix_to_untrusted_texts(const struct sl_journal *j,
                                            struct request_search *search)
{
    const struct sl_journal_entry *e = NULL;

    if (search->count > 1 || search->entry != NULL)
        return;
    if (search->count == 1)
        search->prefix = search->hash;
    const enum sl_requester_trust worst = strlen(search->prefix) == SL_HEX_LEN(SL_SHA256_BYTES)
                                              ? SL_REQUESTER_REJECTED
                                              : SL_REQUESTER_UNDECIDED;
    while ((e = sl_requesters_next_entry(j, SL_ENTRY_TEXT, worst, e)) != NULL)
        match_prefix_to_text_entry(e, search);
}

static sl_rc find_request_by_id(struct trustee_context *trustee, const char *id,
                                struct loaded_request *loaded, struct sl_err *err)
{
    const struct sl_journal_entry *text = NULL;
    struct request_search search = { .prefix = id };

    if (strlen(id) < SL_REQUEST_ID_MIN || strspn(id, "0123456789abcdef") != strlen(id))
        return sl_fail(err, SL_E_USAGE,
                       _("select a request by the first %u or more characters of its id, as "
                         "`safelight requests` shows it"),
                       SL_REQUEST_ID_MIN);
    SL_TRY(sl_history_list_requests(&trustee->prod, match_prefix_to_shown_request, &search, err));
    for (size_t i = 0; i < trustee->journal->control.count; i++)
        match_prefix_to_request_entry(trustee, &trustee->journal->control.at[i], &search);
    while ((text = sl_trusted_next_entry(trustee->journal, SL_ENTRY_TEXT, text)) != NULL)
        match_prefix_to_text_entry(text, &search);
    match_prefix_to_untrusted_texts(trustee->journal, &search);
    if (search.count > 1)
        return sl_fail(err, SL_E_USAGE,
                       _("more than one current or earlier request begins with '%s'\n"
                         "  use the id shown by: safelight requests"),
                       id);
    if (search.entry == NULL)
        return sl_fail_as(
            err, SL_E_MISSING, SL_TAG("request-outdated"),
            _("no request that can be answered begins with '%s'\n  see: safelight requests"), id);
    loaded->entry = search.entry;
    loaded->is_text_to_sign = search.entry->kind == SL_ENTRY_TEXT;
    return loaded->is_text_to_sign ? SL_OK
                                   : sl_requests_load_entry(trustee, search.entry, loaded, err);
}

static sl_rc load_request_file(struct trustee_context *trustee, const struct sl_answer_job *job,
                               struct loaded_request *loaded, struct sl_err *err)
{
    SL_AUTO_CLEAR(incoming) file_text = { 0 };
    SL_AUTO_CLEAR(buf) payload = sl_buf_upto(SL_ARMOR_TEXT_MAX);
    SL_AUTO_CLEAR(buf) locker_text = sl_buf_upto(SL_ARMOR_TEXT_MAX);

    loaded->bytes = sl_buf_upto(SL_ARMOR_TEXT_MAX);
    SL_TRY(sl_incoming_read(trustee->sl, job->in, SL_INCOMING_REQUEST, 0, &file_text, err));
    size_t index = 0;
    SL_TRY(sl_request_choose_in_file(trustee->sl, job->id, file_text.bytes, &index, err));
    SL_TRY(sl_file_decode_nth_armored_text(job->in, file_text.bytes, SL_ARMOR_TEXT_REQUEST, index,
                                           &payload, err));
    sl_rc rc = sl_request_file_open(trustee->prod.vault->journal_identity, sl_buf_view(&payload),
                                    &loaded->bytes, &locker_text, err);
    if (rc == SL_OK)
        rc = sl_requests_resolve(trustee, loaded,
                                 locker_text.len > 0 ? sl_buf_view(&locker_text) : file_text.bytes,
                                 err);
    if (rc == SL_E_BROKEN)
        rc = SL_E_USAGE;
    if (rc != SL_OK)
        return sl_note(err, rc, _("reading '%s'"), sl_printable(job->in).text);
    return SL_OK;
}

/* ---- checking who asks ---- */

static sl_rc check_sender_of_file(const struct trustee_context *trustee,
                                  const struct loaded_request *loaded, struct sl_doubts *doubts,
                                  struct sl_err *err)
{
    char alias[SL_ALIAS_MAX + 1], code[SL_VERIFICATION_CODE_BYTES];

    SL_TRY(sl_requester_check_allowed(&trustee->state, &loaded->request, doubts, err));
    if (doubts->count > 0 ||
        sl_requester_is_member(trustee->journal, trustee->prod.vault, &loaded->request, alias))
        return SL_OK;
    sl_verification_code_compute("request", sl_buf_view(&loaded->bytes), code);
    (void)sl_fail_as(sl_doubts_add(doubts), SL_E_REFUSED, SL_TAG("sender-unconfirmed"),
                     _("this request is signed with a key that this key folder does not know\n"
                       "  compare this verification code aloud with the requester: %s\n"
                       "  if it matches, add --vouch"),
                     code);
    return SL_OK;
}

static sl_rc check_may_approve(const struct trustee_context *trustee,
                               const struct loaded_request *loaded,
                               const struct sl_request_line *line, bool vouch, struct sl_err *err)
{
    struct sl_doubts doubts = { 0 };

    if (loaded->entry == NULL)
        SL_TRY(check_sender_of_file(trustee, loaded, &doubts, err));
    if (line->expired)
        return sl_fail_as(
            err, SL_E_REFUSED, SL_TAG("request-outdated"),
            _("this request has expired, by this machine's clock\n"
              "  the requester can ask again: safelight unlock %s --again --reason TEXT"),
            line->locker);
    if (line->revoked && doubts.count == 0)
        return sl_fail_as(
            err, SL_E_REFUSED, SL_TAG("sender-revoked"),
            _("this request cannot be approved: the administrator revoked the key that signed it"));
    SL_TRY(sl_requester_check_not_voted_out(&trustee->state, &loaded->request, &doubts, err));
    sl_doubts_add_if_paused(&doubts, trustee->state.known, loaded->request.requester);
    sl_doubts_add_if_unconfirmed(&doubts, loaded->subject.decision, loaded->subject.shown.author);
    return sl_doubts_require_vouch(trustee->sl, &doubts, vouch, err);
}

/* ---- approving or refusing ---- */

static sl_rc create_answer(struct trustee_context *trustee, const struct loaded_request *loaded,
                           bool approve, struct sl_answer *ret, struct sl_err *err)
{
    const struct sl_answer_args args = { &trustee->quorum, &loaded->subject.key, &loaded->request };
    struct sl_share share = { 0 };

    sl_rc rc = sl_quorum_load_own_share(&trustee->prod, &share, err);
    if (rc == SL_OK)
        rc = approve ? sl_answer_create_approval(&args, &share, &trustee->prod.vault->sign_key,
                                                 NULL, ret, err)
                     : sl_answer_create_refusal(&args, share.number, &trustee->prod.vault->sign_key,
                                                NULL, ret, err);
    sl_share_clear(&share);
    return rc;
}

static sl_rc deliver_answer(struct trustee_context *trustee, const struct loaded_request *loaded,
                            const struct sl_answer *answer, const char *out, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) encrypted = sl_buf_upto(4096), journal_body = sl_buf_upto(4096);
    struct sl_age_recipient recipient;
    struct sl_answer_journal_body fields;
    struct sl_view bytes = { answer->bytes, sizeof answer->bytes };
    struct sl_entry_content content = {
        .kind = SL_ENTRY_ANSWER, .body = bytes, .recipients = &recipient, .recipient_count = 1
    };

    SL_TRY(sl_age_recipient_parse(sl_view_of(loaded->request.recipient), &recipient, err));
    if (out != NULL) {
        SL_TRY(sl_age_encrypt(&recipient, 1, bytes, &encrypted, err));
        return sl_file_write_armored(trustee->sl, out, SL_ARMOR_TEXT_ANSWER,
                                     sl_buf_view(&encrypted), err);
    }
    memcpy(fields.request, loaded->request.hash, sizeof fields.request);
    memcpy(fields.duress_field, answer->mark, sizeof fields.duress_field);
    SL_TRY(sl_answer_journal_body_write(&fields, &journal_body, err));
    content.journal_body = sl_buf_view(&journal_body);
    return sl_signers_publish_entry(trustee->sl, &trustee->prod, trustee->journal, &content, err);
}

static sl_rc add_offline_hint(sl_rc rc, const struct sl_answer_job *job, const char *id,
                              struct sl_err *err)
{
    char hint[160];

    (void)snprintf(
        hint, sizeof hint,
        _("or answer offline: run safelight %s %.*s --out FILE, and send FILE to the requester"),
        job->yes ? "approve" : "refuse", SL_REQUEST_ID_SHOW, id);
    return sl_forward_append_advice_to_retry_error(rc, hint, err);
}

static sl_rc answer_named_request(struct trustee_context *trustee, const struct sl_answer_job *job,
                                  struct loaded_request *loaded, struct sl_answered *ret,
                                  struct sl_err *err)
{
    SL_AUTO_FREE(journal_motion) *motion = NULL;
    struct sl_answer answer;

    /* Without --out the answer is written to the journal, which is always loaded in that case. */
    if (job->out == NULL)
        SL_TRY(sl_journal_fetch_newest_entries(trustee->journal, &trustee->prod.reporter, err));
    if (job->in == NULL && strlen(job->id) >= SL_REQUEST_ID_MIN)
        SL_TRY(sl_motions_find_by_prefix(trustee->journal, job->id, &motion, err));
    if (motion != NULL)
        return sl_motion_answer(trustee->sl, &trustee->prod, trustee->journal, motion, job, ret,
                                err);
    if (sl_trustee_texts_is_offline_job(job))
        return sl_trustee_texts_answer(trustee->sl, &trustee->prod, &trustee->requesters, NULL, job,
                                       ret, err);
    SL_TRY(job->in != NULL ? load_request_file(trustee, job, loaded, err)
                           : find_request_by_id(trustee, job->id, loaded, err));
    if (loaded->is_text_to_sign)
        return sl_trustee_texts_answer(trustee->sl, &trustee->prod, &trustee->requesters,
                                       loaded->entry, job, ret, err);
    sl_requests_present(trustee, loaded, &ret->line);
    ret->subject = loaded->subject.shown;
    (void)snprintf(ret->locker, sizeof ret->locker, "%s", ret->line.locker);
    (void)snprintf(ret->reason, sizeof ret->reason, "%s", loaded->request.reason);
    ret->line.locker = ret->locker;
    ret->line.reason = ret->reason;
    /* A refusal reveals nothing, so it is allowed whoever asks. */
    if (job->yes) {
        sl_requests_warn_if_entrusted_key(trustee->sl, loaded, &ret->line);
        SL_TRY(check_may_approve(trustee, loaded, &ret->line, job->vouch, err));
        SL_TRY(sl_joint_require_enough_names_to_unlock(trustee->sl, &trustee->prod,
                                                       trustee->journal, loaded->subject.locker,
                                                       job->names, err));
    }
    if (job->yes && job->confirm_subject != NULL)
        SL_TRY(job->confirm_subject(job->ctx, &ret->line, &ret->subject, err));
    if (ret->line.approved && !job->yes)
        sl_warn(trustee->sl, SL_TAG("already-approved"),
                _("you have already given your approval, and an approval cannot be revoked"));
    SL_TRY(create_answer(trustee, loaded, job->yes, &answer, err));
    sl_rc rc = deliver_answer(trustee, loaded, &answer, job->out, err);
    /* With SL_E_RETRY, the answer waits in the spool, so it is recorded as given. */
    if (rc != SL_OK && rc != SL_E_RETRY)
        return rc;
    SL_TRY(sl_history_record_answer(&trustee->prod, &loaded->request,
                                    job->yes ? SL_HISTORY_APPROVED : SL_HISTORY_REFUSED, err));
    ret->line.answered = true;
    ret->line.approved = job->yes;
    ret->line.refused = !job->yes;
    return add_offline_hint(rc, job, ret->line.id, err);
}

sl_rc sl_answer_request(struct sl *sl, const struct sl_answer_job *job, struct sl_answered *ret,
                        struct sl_err *err)
{
    struct loaded_request loaded = { 0 };
    struct trustee_context trustee = { 0 };

    *ret = (struct sl_answered){ 0 };
    ret->line.locker = ret->locker;
    ret->line.reason = ret->reason;
    if (job->id == NULL ? job->in == NULL : sl_trustee_texts_is_offline_job(job))
        return sl_fail(err, SL_E_USAGE,
                       _("name a request by its id (see: safelight requests), or give a request "
                         "file with --in FILE"));
    if (job->in != NULL && job->out == NULL)
        return sl_fail(err, SL_E_USAGE, _("specify where to write the answer: --out FILE"));
    if (job->out != NULL)
        SL_TRY(sl_file_must_be_new(sl, job->out, err));
    sl_rc rc = sl_requests_open_trustee_production(sl, &job->at, job->in != NULL, &trustee, err);
    if (rc == SL_OK)
        rc = answer_named_request(&trustee, job, &loaded, ret, err);
    /* A local error in reading the journal's tables must not be reported as a missing request. */
    if (rc != SL_OK)
        rc = sl_journal_final_status(trustee.journal, rc, err);
    sl_buf_clear(&loaded.bytes);
    sl_requests_clear_context(&trustee);
    return rc;
}
