/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Validates and shows the texts that a trustee is asked to sign (text_request.h), and writes the
 * signature or refusal to the journal or to a file.
 */
#include "publish/trustee_texts.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/fields.h"
#include "base/message.h"
#include "entry_writing/forward_entries.h"
#include "format/signing_bodies.h"
#include "members/trusted_entries.h"
#include "publish/joint_letter_trustee.h"
#include "publish/letter_files.h"
#include "publish/release_compare.h"
#include "publish/release_withdrawal.h"
#include "publish/signers_handover.h"
#include "publish/text_request.h"
#include "trustees/trustee_check_in.h"
#include "trustees/trustee_history.h"
#include "user_files/files.h"

/* ---- checking a text ---- */

/* Checks that the text is of the kind that its request states, and follows the rules for that
 * kind. */
static sl_rc check_rules_for_kind_of_text(const struct sl_production *prod, struct sl_journal *j,
                                          const struct sl_text_request *request, struct sl_err *err)
{
    const struct sl_withdrawal *withdrawal = &request->class.withdrawal;
    bool objected = false;

    if (request->text.purpose != sl_text_request_purpose(&request->class))
        return sl_fail_as(err, SL_E_REFUSED, SL_TAG("newer-version"),
                          _("this version of Safelight cannot sign this kind of text"));
    if (request->refusal.rc != SL_OK)
        return sl_fail_from(err, request->refusal.rc, &request->refusal);
    switch (request->class.kind) {
    case SL_KIND_JOINT_LETTER:
        return sl_joint_check_letter_locker_key(prod->vault, &request->class.promise, err);
    case SL_KIND_NAME_LIST:
        return sl_joint_check_list_against_letter(prod, j, &request->handover->own,
                                                  &request->class.list, err);
    case SL_KIND_WITHDRAWAL:
        if (!withdrawal->is_objection)
            SL_TRY(sl_release_did_i_object_to_withdrawal(prod, withdrawal, &objected, err));
        if (!objected)
            return SL_OK;
        /* WITHDRAW-1: a trustee who has objected must not sign a withdrawal. */
        return sl_fail_as(err, SL_E_REFUSED, SL_TAG("objected-before"),
                          _("you once signed an objection to withdrawing this film; it applies to "
                            "every withdrawal, so your signature on this one would not count"));
    default: return SL_OK;
    }
}

/* Sets request->signers to the signers file against which this trustee's signature will be
 * verified. */
static sl_rc select_signers_file(const struct sl_production *prod, struct sl_text_request *request,
                                 struct sl_err *err)
{
    const struct sl_signers_state *signers_state = &request->handover->own,
                                  *current = &request->handover->current;
    bool is_signers_file = request->text.purpose == SL_TEXT_SIGNERS,
         was_replaced = current->quorum.count > 0;

    request->is_successor_file = is_signers_file && was_replaced;
    if (request->is_successor_file)
        SL_TRY(
            sl_signers_handover_check_may_sign(prod, request->handover, request->text.text, err));
    /* Replaced trustees sign no letters or releases (VOICE-14), but may still withdraw a film that
     * they released (WITHDRAW-2). */
    if (was_replaced && current->parsed.count > 0 &&
        (request->text.purpose == SL_TEXT_LETTER || request->text.purpose == SL_TEXT_RELEASE))
        return sl_fail_as(
            err, SL_E_REFUSED, SL_TAG("trustee-needed"),
            _("new trustees sign for the film-makers now, so your signature would not count"));
    if (is_signers_file && !was_replaced) {
        SL_TRY(sl_signers_file_read(request->text.text, &request->signers, err));
        return signers_state->parsed.count == 0 ||
                       sl_field_equal(request->text.text, sl_buf_view(&signers_state->file))
                   ? SL_OK
                   : sl_fail_as(err, SL_E_REFUSED, SL_TAG("signers-doubtful"),
                                _("the film-makers already have a signers file, and it cannot be "
                                  "replaced"));
    }
    request->signers = signers_state->parsed.count > 0      ? signers_state->parsed
                       : signers_state->ambiguous.count > 0 ? signers_state->ambiguous
                                                            : signers_state->without_me;
    if (request->signers.count > 0)
        return SL_OK;
    return sl_fail_as(
        err, SL_E_USAGE, SL_TAG("signers-doubtful"),
        _("this key folder does not have the signers file, which it needs in order to sign\n"
          "  import it: safelight signers --in VOICE.txt"));
}

/* Checks whether this key folder can sign the text, and selects the signers file. With SL_E_REFUSED
 * or SL_E_USAGE, `err` says why it cannot. */
static sl_rc check_can_sign(const struct sl_production *prod, struct sl_journal *j,
                            struct sl_text_request *request, struct sl_err *err)
{
    const struct sl_signers_state *signers_state = &request->handover->own;
    struct sl_sign_key key = { 0 };

    SL_TRY(check_rules_for_kind_of_text(prod, j, request, err));
    SL_TRY(select_signers_file(prod, request, err));
    /* VOICE-4: a trustee signs nothing while the signers file has a wrong key. */
    SL_TRY(sl_signers_validate_file(signers_state, j, &request->signers, err));
    SL_TRY(sl_signers_get_own_private_key_if_listed(signers_state, prod->vault, &request->signers,
                                                    &key, err));
    sl_secret_free(key.bytes);
    return SL_OK;
}

/* ---- listing texts ---- */

static void sync_with_history(struct sl *sl, const struct sl_production *prod,
                              const struct sl_text_request *request, struct sl_text_line *line)
{
    enum sl_history_answer earlier = SL_HISTORY_UNANSWERED;
    struct sl_err cause = { 0 };

    if (sl_history_note_shown(prod, &request->history_key, &earlier, &cause) != SL_OK)
        sl_warn(
            sl, SL_TAG("key-not-updated", .cause = &cause),
            _("cannot record in the key folder that you have seen this request to sign a text: %s"),
            cause.text);
    line->approved = earlier == SL_HISTORY_APPROVED;
    line->refused = earlier == SL_HISTORY_REFUSED;
    line->answered = earlier != SL_HISTORY_UNANSWERED;
}

static const char *purpose_name(uint16_t purpose)
{
    switch (purpose) {
    case SL_TEXT_SIGNERS: return "voice";
    case SL_TEXT_RELEASE: return "release";
    case SL_TEXT_WITHDRAWAL: return "withdrawal";
    case SL_TEXT_LETTER: return "letter";
    default: return "unknown";
    }
}

static void describe_requester(const struct sl_requesters *requesters,
                               const struct sl_journal_entry *e, struct sl_text_line *line)
{

    struct sl_requester requester;

    (void)snprintf(line->requester, sizeof line->requester, "%s", e->fields->author.alias);
    line->claimed = e->claimed_time;
    sl_requester_look_up(requesters, e->fields->author.key, &requester);
    line->revoked = requester.revoked;
    line->same_name_keys = requester.lookalike_count;
    line->named = requester.named_at;
}

static sl_rc present_text(struct sl *sl, const struct sl_production *prod,
                          const struct sl_requesters *requesters, struct sl_text_request *request,
                          struct sl_text_line *line, struct sl_err *err)
{
    struct sl_journal *j = requesters->journal;
    const struct sl_quorum *q = &request->handover->own.quorum;
    struct sl_err cause = { 0 };

    *line = (struct sl_text_line){ .need = sl_signers_threshold(q->need, q->count),
                                   .trustees = q->count };
    sl_history_request_hash_hex(&request->history_key, line->id);
    line->purpose = purpose_name(request->text.purpose);
    if (request->entry != NULL)
        describe_requester(requesters, request->entry, line);
    SL_TRY(
        request->wait.days > 0
            ? sl_trustee_check_in_advance_timer(sl, prod, j, request->history_key.hash,
                                                &request->wait, line, err)
            : sl_trustee_check_in_describe_timer(sl, prod, request->history_key.hash, line, err));
    /* The key folder saved this waiting period before a more trusted entry requested the text. It
     * no longer applies. */
    if (line->wait_days <= request->ignored_wait_days) {
        line->wait_days = request->wait.days;
        line->early = line->silent_days < line->wait_days;
    }
    line->early |= request->has_unread_entry;
    sl_rc rc = check_can_sign(prod, j, request, &cause);
    if (rc == SL_E_SYSTEM)
        return sl_fail_from(err, rc, &cause);
    if (rc != SL_OK)
        SL_SET_MESSAGE(line->why_not, SL_CAUSE(&cause), "%s", cause.text);
    line->hands_on = request->is_successor_file;
    if (rc == SL_OK)
        line->text = (const char *)request->text.text.at;
    sync_with_history(sl, prod, request, line);
    line->answered |=
        sl_trusted_has_own_entry(j, prod->vault, SL_ENTRY_SIGNATURE, request->history_key.hash);
    return SL_OK;
}

/* A signers file that is already valid needs no more signatures, except from the previous trustees,
 * who confirm it as the successor of theirs. */
static bool needs_signature(const struct sl_production *prod, const struct sl_journal *j,
                            const struct sl_signers_handover *handover,
                            const struct sl_journal_entry *e)
{
    const struct sl_signers_state *signers_state =
        handover->current.quorum.count > 0 ? &handover->current : &handover->own;
    uint8_t hash[SL_SHA256_BYTES];

    if (!e->fields->is_signers_file)
        return true;
    if (signers_state->ambiguous.count > 0 ||
        (signers_state->parsed.count > 0 && !handover->is_direct_successor))
        return false;
    if (signers_state->parsed.count == 0)
        return handover->current.quorum.count == 0;
    sl_sha256_of(sl_buf_view(&signers_state->file), hash);
    return sl_constant_time_equal(hash, e->fields->subject_hash, sizeof hash) &&
           !sl_trusted_has_own_entry(j, prod->vault, SL_ENTRY_SIGNATURE, hash);
}

/* Once trustees have been replaced, the journal also has requests for earlier or later trustees.
 * Such a text is encrypted only to them, and such a signers file does not match the current
 * trustees. */
static bool is_for_other_trustees(const struct sl_vault *v, struct sl_journal *j,
                                  const struct sl_journal_entry *e,
                                  const struct sl_text_request *request)
{
    const struct sl_signers_state *current = request->handover->current.quorum.count > 0
                                                 ? &request->handover->current
                                                 : &request->handover->own;
    SL_AUTO_CLEAR(buf) body = sl_buf_upto(SL_STORED_ENTRY_BYTES);
    struct sl_signers_file signers;

    if (v->successors.quorum_bytes == 0)
        return false;
    if (!e->fields->is_signers_file)
        return sl_journal_fetch_body(j, e, &body, NULL) == SL_E_REFUSED;
    return sl_signers_file_read(request->text.text, &signers, NULL) != SL_OK ||
           sl_signers_validate_file(current, j, &signers, NULL) != SL_OK;
}

static sl_rc list_text_request(struct sl *sl, struct sl_production *prod,
                               const struct sl_requesters *requesters,
                               const struct sl_requester_entry *row,
                               struct sl_text_request *request, sl_text_each *each, void *ctx,
                               struct sl_err *err)
{
    struct sl_text_line line;
    struct sl_err cause = { 0 };

    sl_rc rc = sl_text_request_from_journal(requesters->journal, row->entry->fields->subject_hash,
                                            request, &cause);
    if (rc == SL_E_SYSTEM)
        return sl_fail_from(err, rc, &cause);
    if ((rc != SL_OK || row->entry->fields->is_signers_file) &&
        is_for_other_trustees(prod->vault, requesters->journal, row->entry, request))
        return SL_OK;
    /* An invalid request may be deliberate. It is reported and skipped, so that it hides no
     * other. */
    if (rc != SL_OK) {
        sl_warn(sl, SL_TAG("request-unusable", .cause = &cause),
                _("a text that you are asked to sign cannot be shown: %s"), cause.text);
        return SL_OK;
    }
    SL_TRY(present_text(sl, prod, requesters, request, &line, err));
    line.sent = row->sent;
    return each(ctx, &line, err);
}

sl_rc sl_trustee_texts_list(struct sl *sl, struct sl_production *prod,
                            const struct sl_requesters *requesters, bool all, sl_text_each *each,
                            void *ctx, struct sl_err *err)
{
    struct sl_requester_entry *rows = NULL;
    struct sl_signers_handover handover;
    size_t count = 0;

    sl_rc rc = sl_signers_handover_load(sl, prod, requesters->journal, &handover, err);
    if (rc == SL_OK)
        rc = sl_requesters_list_ranked_requests(requesters->journal, SL_ENTRY_TEXT, all, &rows,
                                                &count, err);
    for (size_t i = 0; i < count && rc == SL_OK; i++) {
        struct sl_text_request request = { .handover = &handover };
        if (!needs_signature(prod, requesters->journal, &handover, rows[i].entry))
            continue;
        rc = list_text_request(sl, prod, requesters, &rows[i], &request, each, ctx, err);
        sl_text_request_clear(&request);
    }
    free(rows);
    sl_signers_handover_clear(&handover);
    return rc;
}

/* ---- signing or refusing ---- */

bool sl_trustee_texts_is_offline_job(const struct sl_answer_job *job)
{
    size_t len = job->out != NULL ? strlen(job->out) : 0;

    return job->in != NULL && len > 4 && strcmp(job->out + len - 4, ".sig") == 0;
}

/* `release check` and users of ssh-keygen identify the signer by the number in the signature's file
 * name. */
static sl_rc check_signature_file_name(const char *out, unsigned number, struct sl_err *err)
{
    char suffix[16];
    int len = snprintf(suffix, sizeof suffix, ".%u.sig", number);
    size_t out_len = strlen(out);

    if (out_len > (size_t)len && strcmp(out + out_len - (size_t)len, suffix) == 0)
        return SL_OK;
    return sl_fail(err, SL_E_USAGE,
                   _("you are trustee number %u, so the name of the signature file (--out) must be "
                     "the name of the text file with '%s' instead of '.txt'"),
                   number, suffix);
}

/* A refusal is also a real signature, made with a throwaway key. Random bytes would not look like a
 * signature, so even somebody without the text could distinguish a refusal from an approval. */
static sl_rc sign_answer(const struct sl_vault *v, const struct sl_text_request *request,
                         bool approve, struct sl_ssh_signature *ret, struct sl_err *err)
{
    struct sl_sign_key key = { 0 };

    SL_TRY(approve ? sl_signers_get_own_private_key_if_listed(&request->handover->own, v,
                                                              &request->signers, &key, err)
                   : sl_sign_key_new(&key, err));
    sl_ssh_sign(&key, request->text.text, ret);
    sl_secret_free(key.bytes);
    return SL_OK;
}

static sl_rc publish_signature(struct sl *sl, struct sl_production *prod, struct sl_journal *j,
                               const struct sl_text_request *request,
                               const struct sl_ssh_signature *signature, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) journal_body = sl_buf_upto(4096);
    struct sl_signature_body fields = { .number = (uint8_t)request->handover->own.own_number };
    struct sl_entry_content content = { .kind = SL_ENTRY_SIGNATURE };

    memcpy(fields.text_hash, request->history_key.hash, sizeof fields.text_hash);
    memcpy(fields.signature, signature->bytes, sizeof fields.signature);
    sl_random_bytes(fields.duress_field, sizeof fields.duress_field);
    SL_TRY(sl_signature_body_write(&fields, &journal_body, err));
    content.journal_body = sl_buf_view(&journal_body);
    return sl_signers_publish_entry(sl, prod, j, &content, err);
}

static sl_rc add_offline_hint(sl_rc rc, const struct sl_text_request *request, struct sl_err *err)
{
    char id[SL_REQUEST_ID_TEXT], hint[160];

    sl_history_request_hash_hex(&request->history_key, id);
    (void)snprintf(hint, sizeof hint,
                   _("or offline: safelight approve %.*s --out TEXT.%u.sig, and send that file to "
                     "the requester"),
                   SL_REQUEST_ID_SHOW, id, request->handover->own.own_number);
    return sl_forward_append_advice_to_retry_error(rc, hint, err);
}

static sl_rc answer_text(struct sl *sl, struct sl_production *prod, struct sl_journal *j,
                         struct sl_text_request *request, const struct sl_answer_job *job,
                         struct sl_answered *ret, struct sl_err *err)
{
    struct sl_ssh_signature signature;
    bool existed = false;

    if (!job->yes && job->out != NULL)
        return sl_fail(err, SL_E_USAGE,
                       _("a refusal cannot be written to a file (--out): to refuse to sign a text "
                         "that came as a file, do nothing"));
    if (job->out != NULL)
        SL_TRY(check_signature_file_name(job->out, request->handover->own.own_number, err));
    SL_TRY(sign_answer(prod->vault, request, job->yes, &signature, err));
    if (job->yes && request->class.kind == SL_KIND_JOINT_LETTER)
        SL_TRY(
            sl_joint_save_promise(prod, request->history_key.hash, &request->class.promise, err));
    if (request->is_successor_file && job->yes)
        SL_TRY(sl_signers_handover_save_successor(prod, request->text.text, err));
    sl_rc rc = job->out != NULL ? sl_letter_write_signature(sl, job->out, &signature, &existed, err)
                                : publish_signature(sl, prod, j, request, &signature, err);
    if (job->yes && job->out == NULL)
        rc = add_offline_hint(rc, request, err);
    /* With SL_E_RETRY, the answer waits in the spool, so it is recorded as given. */
    if (rc != SL_OK && rc != SL_E_RETRY)
        return rc;
    ret->line.answered = true;
    ret->line.approved = job->yes;
    ret->line.refused = !job->yes;
    SL_TRY(sl_history_record_answer(prod, &request->history_key,
                                    job->yes ? SL_HISTORY_APPROVED : SL_HISTORY_REFUSED, err));
    return rc;
}

/* A request made before its key was revoked may be a letter that an arrested person prepared, or
 * may come from whoever seized their key folder. So signing it needs --vouch. */
static sl_rc check_requester(struct sl *sl, const struct sl_journal *j,
                             const struct sl_journal_entry *e, const struct sl_text_line *line,
                             bool vouch, struct sl_err *err)
{
    struct sl_doubts doubts = { 0 };

    if (e == NULL)
        return SL_OK;
    sl_doubts_add_if_paused(&doubts, j, e->fields->author.key);
    sl_doubts_add_if_unconfirmed(&doubts, e->decision, line->requester);
    if (line->revoked && doubts.count == 0)
        (void)sl_fail_as(
            sl_doubts_add(&doubts), SL_E_REFUSED, SL_TAG("sender-revoked"),
            _("'%s' asked for this signature, but the administrator has since revoked their key\n"
              "  if you know that the request is theirs, and that they still want it, add --vouch"),
            line->requester);
    return sl_doubts_require_vouch(sl, &doubts, vouch, err);
}

static sl_rc confirm_signing(struct sl *sl, struct sl_production *prod,
                             const struct sl_requesters *requesters,
                             struct sl_text_request *request, const struct sl_answer_job *job,
                             struct sl_err *err)
{
    struct sl_text_line line;

    if (job->yes)
        SL_TRY(check_can_sign(prod, requesters->journal, request, err));
    SL_TRY(present_text(sl, prod, requesters, request, &line, err));
    if (job->yes) {
        SL_TRY(check_requester(sl, requesters->journal, request->entry, &line, job->vouch, err));
        SL_TRY(sl_trustee_check_in_require_wait_over(&line, job->now, err));
    }
    if (job->yes && job->watched != NULL)
        SL_TRY(sl_release_compare_with_folder(sl, job->watched, request->text.text,
                                              sl_buf_view(&request->handover->own.file), err));
    if (line.approved && !job->yes)
        sl_warn(sl, SL_TAG("already-approved"),
                _("you have already signed this text, and a signature cannot be revoked"));
    return job->yes && job->confirm_text != NULL ? job->confirm_text(job->ctx, &line, err) : SL_OK;
}

sl_rc sl_trustee_texts_answer(struct sl *sl, struct sl_production *prod,
                              const struct sl_requesters *requesters,
                              const struct sl_journal_entry *e, const struct sl_answer_job *job,
                              struct sl_answered *ret, struct sl_err *err)
{
    struct sl_journal *j = requesters->journal;
    struct sl_signers_handover handover;
    struct sl_text_request request = { .handover = &handover };

    sl_rc rc = sl_signers_handover_load(sl, prod, j, &handover, err);
    if (rc == SL_OK)
        rc = e != NULL ? sl_text_request_from_journal(j, e->fields->subject_hash, &request, err)
                       : sl_text_request_from_file(sl, j, job->in, &request, err);
    if (rc == SL_OK)
        rc = confirm_signing(sl, prod, requesters, &request, job, err);
    if (rc == SL_OK)
        rc = answer_text(sl, prod, j, &request, job, ret, err);
    ret->text = true;
    sl_history_request_hash_hex(&request.history_key, ret->line.id);
    sl_signers_handover_clear(&handover);
    sl_text_request_clear(&request);
    return rc;
}
