/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Unlocks a locker: sends a request to the trustees, or collects their answers. unlock_answers.h
 * gathers the answers.
 */
#include <stdio.h>
#include <string.h>

#include "base/message.h"
#include "base/utf8.h"
#include "crypto/verification_code.h"
#include "home/locker_keys.h"
#include "journal/quorum_chain.h"
#include "lockers/later_lockers.h"
#include "lockers/testimony_keys.h"
#include "members/identity.h"
#include "open_production/mail_copy.h"
#include "open_production/open.h"
#include "open_production/sync_journal.h"
#include "text/text.h"
#include "trustees/trustee_history.h"
#include "trustees/unlock_answers.h"
#include "user_files/files.h"

#define SECONDS_PER_DAY  86400
#define STATEMENT_PREFIX "text-"
/* This limits only how much of the file with a request's reason is read. The reason's length is
 * checked later. */
#define REASON_FILE_MAX  16384u

static void describe_trustee_answers(const struct sl_unlock_state *unlock,
                                     struct sl_unlock_result *ret)
{
    const struct sl_vault *v = unlock->prod->vault;

    ret->need = unlock->quorum.need;
    size_t count = 0;
    const struct sl_trustee_info *trustees = sl_vault_current_trustees(v, &count);
    ret->trustee_count = (unsigned)count;
    ret->yes = ret->no = ret->lied = 0;
    for (unsigned i = 0; i < count; i++) {
        struct sl_trustee_answer *t = &ret->trustees[i];
        uint32_t bit = 1u << (i + 1);
        (void)snprintf(t->alias, sizeof t->alias, "%s", trustees[i].alias);
        t->yes = (unlock->answers.approved & bit) != 0;
        t->no = !t->yes && (unlock->answers.refused & bit) != 0;
        t->lied = (unlock->answers.cheaters & bit) != 0;
        ret->yes += t->yes ? 1 : 0;
        ret->no += t->no ? 1 : 0;
        ret->lied += t->lied ? 1 : 0;
    }
}

static void describe_request(const struct sl_unlock_request *r, struct sl_unlock_result *ret)
{
    sl_history_request_hash_hex(&r->request, ret->request);
    sl_verification_code_compute("request", sl_buf_view(&r->bytes), ret->code);
}

/* Combines a quorum of valid approvals into the locker's private key, checks it against the public
 * key, and stores it in the key folder. */
static sl_rc complete_unlock(struct sl_unlock_state *unlock, struct sl_unlock_result *ret,
                             struct sl_err *err)
{
    SL_AUTO_FREE(age_identity) *identity = NULL;

    SL_TRY(sl_combiner_decrypt_locker_key(&unlock->answers, &identity, err));
    SL_TRY(sl_production_save_locker_key(unlock->prod, unlock->locker, identity, err));
    ret->unlocked = true;
    return SL_OK;
}

static sl_rc fail_waiting_for_trustees(const struct sl_unlock_state *unlock,
                                       const struct sl_unlock_result *ret, struct sl_err *err)
{
    char names[600] = "";

    for (unsigned i = 0; i < ret->trustee_count; i++) {
        const struct sl_trustee_answer *t = &ret->trustees[i];
        size_t used = strlen(names);
        if (!t->yes && !t->no)
            (void)snprintf(names + used, sizeof names - used, " %s", t->alias);
    }
    return sl_fail_as(
        err, SL_E_RETRY, SL_TAG("waiting-for-trustees"),
        _("locker '%s' is waiting for its trustees: %u of the %u needed have approved, "
          "%u refused; no answer from:%s\n"
          "  run this again when they have answered"),
        unlock->prod->vault->lockers[unlock->locker].alias, ret->yes, ret->need, ret->no, names);
}

static sl_rc fail_no_pending_request(const struct sl_unlock_state *unlock,
                                     const struct sl_unlock *job, int64_t now, struct sl_err *err)
{
    if (sl_unlock_is_answer_key_lost(unlock, now))
        (void)sl_fail_as(err, SL_E_USAGE, SL_TAG("reason-needed"),
                         _("the answers to the request for locker '%s' cannot be read here: the "
                           "locker has been locked since, or another machine sent the request\n"
                           "  ask again with: safelight unlock %s --reason TEXT"),
                         job->locker, sl_shell_quoted(job->locker).text);
    else if (unlock->journal != NULL && sl_journal_current_quorum(unlock->journal) != NULL &&
             sl_journal_current_quorum(unlock->journal)->block.epoch > 0)
        (void)sl_fail_as(err, SL_E_USAGE, SL_TAG("reason-needed"),
                         _("there is no current request for locker '%s'; requests to the previous "
                           "trustees ended when they were replaced\n"
                           "  ask with: safelight unlock %s --reason TEXT"),
                         job->locker, sl_shell_quoted(job->locker).text);
    else
        (void)sl_fail_as(err, SL_E_USAGE, SL_TAG("reason-needed"),
                         _("there is no request for locker '%s' yet (or it has expired, by this "
                           "machine's clock)\n"
                           "  ask with: safelight unlock %s --reason TEXT"),
                         job->locker, sl_shell_quoted(job->locker).text);
    return sl_set_error_kind(err, SL_E_USAGE, "no-reason");
}

static sl_rc ensure_request_sent(struct sl_unlock_state *unlock, const struct sl_unlock *job,
                                 struct sl_unlock_result *ret, struct sl_err *err)
{
    int64_t now = sl_members_unix_time(unlock->sl);
    const struct sl_unlock_request *pending = sl_unlock_find_pending_request(unlock, now);

    if (unlock->journal != NULL && job->out == NULL &&
        sl_production_is_own_key_revoked(unlock->prod->vault, unlock->journal))
        return sl_fail_as(
            err, SL_E_REFUSED, SL_TAG("key-revoked"),
            _("the administrator revoked the key of this key folder, so no trustee will approve "
              "its requests\n"
              "  make a new key folder and contact file, and speak with the administrator\n"
              "  if the administrator's key was stolen, call a trustee: they can replace the "
              "administrator (safelight motion), and answer you offline: --out FILE"));
    if (pending == NULL || job->again) {
        if (job->reason == NULL || job->reason[0] == '\0')
            return fail_no_pending_request(unlock, job, now, err);
        int64_t expires =
            job->expires_days == 0 ? 0 : now + (int64_t)job->expires_days * SECONDS_PER_DAY;
        sl_rc rc = sl_unlock_send_new_request(unlock, job->reason, expires, job->out, err);
        /* With SL_E_RETRY, the request waits in the spool, so it counts as made. */
        if (rc != SL_OK && rc != SL_E_RETRY)
            return rc;
        describe_request(&unlock->requests[unlock->count - 1], ret);
        ret->asked = true;
        return rc;
    }
    describe_request(pending, ret);
    if (job->out != NULL)
        return sl_unlock_write_request_file(unlock, pending, job->out, err);
    return fail_waiting_for_trustees(unlock, ret, err);
}

static sl_rc advance_unlock(struct sl_unlock_state *unlock, const struct sl_unlock *job,
                            struct sl_unlock_result *ret, struct sl_err *err)
{
    /* The first error in an answer file is kept for later, so that the other files still count. */
    sl_rc first_rc = SL_OK;

    SL_TRY(sl_unlock_load(unlock, err));
    for (size_t i = 0; i < job->in_count; i++) {
        struct sl_err cause = { 0 };
        sl_rc rc = sl_unlock_import_answers(unlock, job->in[i], &cause);
        if (rc == SL_OK)
            continue;
        if (first_rc == SL_OK)
            first_rc = sl_fail_from(err, rc, &cause);
        else
            sl_warn(unlock->sl, SL_CAUSE(&cause), "%s", cause.text);
    }
    describe_trustee_answers(unlock, ret);
    if (sl_combiner_count_missing_approvals(&unlock->answers) > 0)
        return first_rc == SL_OK ? ensure_request_sent(unlock, job, ret, err) : first_rc;
    if (first_rc != SL_OK)
        sl_warn(unlock->sl, SL_CAUSE(err), "%s", err->text);
    if (job->in_count > 0)
        SL_TRY(sl_locker_keys_remove_lock_mark(unlock->prod->home, unlock->prod->vault,
                                               unlock->locker, err));
    return complete_unlock(unlock, ret, err);
}

/* Appends the file's text to *ret, without trailing newlines and followed by NUL. */
static sl_rc read_reason_file(struct sl *sl, const char *path, struct sl_buf *ret,
                              struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) file = sl_buf_upto(REASON_FILE_MAX);

    sl_rc rc = sl_file_read(sl, path, _("reason"), &file, err);
    if (rc != SL_OK)
        return rc == SL_E_BROKEN ? SL_E_USAGE : rc;
    rc = sl_text_normalise(sl_buf_view(&file), ret, err);
    if (rc != SL_OK)
        return sl_note(err, rc, _("reading the reason in '%s'"), sl_printable(path).text);
    while (ret->len > 0 && ret->at[ret->len - 1] == '\n')
        ret->len--;
    if (ret->len == 0)
        return sl_fail_as(err, SL_E_USAGE, SL_TAG("reason-needed"),
                          _("'%s' is empty: it must contain your reason for unlocking the locker"),
                          sl_printable(path).text);
    if (!sl_utf8_is_valid(sl_buf_view(ret)))
        return sl_fail(err, SL_E_USAGE,
                       _("the text in '%s' is in an old character encoding\n"
                         "  save it again, as UTF-8"),
                       sl_printable(path).text);
    return sl_buf_put(ret, (struct sl_view){ (const uint8_t *)"", 1 }, err);
}

/* The journal is loaded if needed. Only the journal knows statements, and lockers created after
 * setup that this key folder has not used yet. */
static sl_rc resolve_locker(struct sl_unlock_state *unlock, const char *name, struct sl_journal **j,
                            struct sl_err *err)
{
    struct sl_production *prod = unlock->prod;
    const bool may_request = prod->vault->role != SL_ROLE_TRUSTEE;
    struct sl_err cause = { 0 };

    if (sl_vault_find_locker(prod->vault, name) < 0 &&
        strncmp(name, STATEMENT_PREFIX, strlen(STATEMENT_PREFIX)) == 0 &&
        strchr(name, '~') == NULL) {
        SL_TRY(sl_production_sync_journal_or_mail(unlock->sl, prod, j, err));
        SL_TRY(sl_testimony_keys_add_as_lockers(prod, *j, name, err));
    }
    if (sl_later_lockers_resolve_name(prod, NULL, name, may_request, &unlock->locker, NULL) ==
        SL_OK)
        return SL_OK;
    if (*j == NULL && sl_production_sync_journal_or_mail(unlock->sl, prod, j, &cause) != SL_OK)
        sl_warn(unlock->sl, SL_CAUSE(&cause), "%s", cause.text);
    SL_TRY(sl_later_lockers_resolve_name(prod, *j, name, may_request, &unlock->locker, err));
    /* The caller must load the journal again, so that any grant of the newly found locker is
     * imported. */
    sl_journal_free(SL_TAKE(*j));
    return SL_OK;
}

/* Implements `unlock`: sends a request, or unlocks the locker once enough trustees have
 * approved. */
sl_rc sl_unlock_locker(struct sl *sl, const struct sl_unlock *job, struct sl_unlock_result *ret,
                       struct sl_err *err)
{
    struct sl_err local_err = { 0 };
    SL_AUTO_CLEAR(production) prod = { 0 };
    SL_AUTO_FREE(journal) *j = NULL;
    SL_AUTO_CLEAR(unlock_state) unlock = { .sl = sl, .prod = &prod };
    SL_AUTO_CLEAR(buf) reason = sl_buf_upto(SL_TEXT_OUTPUT_MAX(REASON_FILE_MAX) + 1);
    struct sl_unlock with_reason = *job;
    struct sl_err cause = { 0 };

    *ret = (struct sl_unlock_result){ 0 };
    if (err == NULL)
        err = &local_err;
    if (job->reason_file != NULL) {
        SL_TRY(read_reason_file(sl, job->reason_file, &reason, err));
        with_reason.reason = (const char *)reason.at;
        job = &with_reason;
    }
    /* The reason is checked before the user is asked for a passphrase. */
    SL_TRY(sl_unlock_check_reason_length(job->reason, err));
    if (job->out != NULL)
        SL_TRY(sl_file_must_be_new(sl, job->out, err));
    SL_TRY(sl_production_open_requiring_role(sl, &job->at, 0, &prod, err));
    SL_TRY(resolve_locker(&unlock, job->locker, &j, err));
    ret->unlocked = ret->was_unlocked = prod.vault->locker_identities[unlock.locker] != NULL;
    if (ret->was_unlocked)
        return SL_OK;
    if (prod.vault->role == SL_ROLE_TRUSTEE)
        return sl_fail_as(err, SL_E_REFUSED, SL_TAG("member-needed"),
                          _("a trustee cannot unlock lockers, only approve or refuse requests"));
    /* With answer files, the locked mark is not removed yet, because answers for another locker
     * must not unlock one that the user has locked. */
    if (job->in_count == 0)
        SL_TRY(sl_locker_keys_remove_lock_mark(prod.home, prod.vault, unlock.locker, err));
    /* Exchanging files needs no keeper. Without one, the requests and answers that are only in the
     * journal are not seen. */
    bool offline = job->in_count > 0 || job->out != NULL;
    sl_rc rc = j != NULL ? SL_OK : sl_production_sync_journal_or_mail(sl, &prod, &j, &cause);
    if (rc != SL_OK && !offline)
        return sl_fail_from(err, rc, &cause);
    if (rc != SL_OK)
        sl_warn(sl, SL_CAUSE(&cause), "%s", cause.text);
    /* Loading the journal may have imported a grant of this locker. */
    if (prod.vault->locker_identities[unlock.locker] != NULL) {
        ret->unlocked = ret->was_unlocked = true;
        return SL_OK;
    }
    SL_TRY(sl_later_lockers_resolve_name(&prod, j, job->locker, true, &unlock.locker, err));
    unlock.journal = j;
    return advance_unlock(&unlock, job, ret, err);
}
