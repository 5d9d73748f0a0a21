/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Withdraws a released film: asks the trustees to sign the withdrawal, signs one trustee's
 * objection to it, and finds both in a folder. signing/withdrawal.h has the counting rule.
 */
#include "publish/release_withdrawal.h"

#include <stdio.h>
#include <string.h>

#include "base/io_error.h"
#include "base/message.h"
#include "base/utf8.h"
#include "publish/letter_files.h"
#include "publish/release_details.h"
#include "publish/sign_text.h"
#include "publish/signature_files.h"
#include "signing/withdrawal.h"
#include "trustees/trustee_history.h"
#include "user_files/files.h"

#define WITHDRAWAL_FILE "WITHDRAWAL.txt"
#define OBJECTION_FILE  "OBJECTION.txt"

/* ---- finding a withdrawal and objections in a folder ---- */

/* A file that is too long, or is not UTF-8, counts as unsigned. An objection has the same text
 * whoever signs it, so it is rebuilt here: an altered OBJECTION.txt cannot cancel it. */
static sl_rc find_text_signers(const struct sl_release_folder *folder, const char *name,
                               const struct sl_signers_file *signers_file,
                               const struct sl_withdrawal *expected, uint32_t *ret,
                               struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) file = sl_buf_upto(SL_LETTER_FILE_MAX);
    struct sl_signature_files signatures = { 0 };
    char path[SL_PATH_MAX + 1];
    struct sl_err cause = { 0 };

    SL_TRY(sl_release_folder_path(folder, name, path, err));
    sl_rc rc = expected->is_objection ? sl_withdrawal_write(expected, &file, &cause)
                                      : sl_letter_read_as_utf8(folder->sl, path, &file, &cause);
    if (rc == SL_E_USAGE || rc == SL_E_BROKEN)
        return SL_OK;
    if (rc == SL_OK)
        rc = sl_signature_files_find(folder->sl, path, sl_buf_view(&file), signers_file,
                                     SL_UNREADABLE_FAILS, &signatures, &cause);
    if (rc == SL_OK)
        rc = sl_withdrawal_verified_signers(signers_file, sl_buf_view(&file), signatures.view,
                                            expected, ret, &cause);
    sl_signature_files_clear(&signatures);
    return rc == SL_OK ? SL_OK : sl_fail_from(err, rc, &cause);
}

struct withdrawal_search {
    struct sl_release_folder *folder;
    const struct sl_signers_file *signers_file;
    const struct sl_withdrawal *expected;
    struct sl_release_withdrawal_votes *votes;
};

/* A browser saves a second withdrawal as "WITHDRAWAL (1).txt". So each file is recognised by its
 * content, and the one with the most signers who did not object counts. */
static sl_rc keep_strongest_withdrawal(void *ctx, const char *path, const struct stat *st,
                                       struct sl_err *err)
{
    const struct withdrawal_search *s = ctx;
    SL_AUTO_CLEAR(buf) text = sl_buf_upto(SL_LETTER_BUFFER_SIZE);
    char full_path[SL_PATH_MAX + 1];
    struct sl_withdrawal fields;
    struct sl_err cause = { 0 };
    bool normalised = false;
    uint32_t signers = 0;

    if (strchr(path, '/') != NULL || !S_ISREG(st->st_mode) || st->st_size == 0 ||
        st->st_size > (off_t)SL_LETTER_FILE_MAX)
        return SL_OK;
    SL_TRY(sl_release_folder_path(s->folder, path, full_path, err));
    sl_rc rc = sl_letter_read_normalised(s->folder->sl, full_path, &text, &normalised, &cause);
    if (rc == SL_OK)
        rc = sl_withdrawal_read(sl_buf_view(&text), &fields, &cause);
    if (rc != SL_OK || fields.is_objection ||
        !sl_constant_time_equal(fields.release, s->expected->release, sizeof fields.release))
        return sl_is_io_error(rc) ? sl_fail_from(err, rc, &cause) : SL_OK;
    s->votes->requested = true;
    SL_TRY(find_text_signers(s->folder, path, s->signers_file, s->expected, &signers, err));
    if (__builtin_popcount(signers & ~s->votes->objection) >=
        __builtin_popcount(s->votes->withdrawal & ~s->votes->objection))
        s->votes->withdrawal = signers;
    return SL_OK;
}

sl_rc sl_release_withdrawal_find_votes(struct sl_release_folder *folder,
                                       const struct sl_signers_file *signers_file,
                                       const uint8_t release_hash[SL_SHA256_BYTES],
                                       const char *film, struct sl_release_withdrawal_votes *ret,
                                       struct sl_err *err)
{
    struct sl_withdrawal expected = { .is_objection = true };
    struct withdrawal_search search = { folder, signers_file, &expected, ret };

    memcpy(expected.release, release_hash, sizeof expected.release);
    (void)snprintf(expected.film, sizeof expected.film, "%s", film);
    *ret = (struct sl_release_withdrawal_votes){ 0 };
    SL_TRY(
        find_text_signers(folder, OBJECTION_FILE, signers_file, &expected, &ret->objection, err));
    expected.is_objection = false;
    SL_TRY(sl_release_folder_has_file(folder, WITHDRAWAL_FILE, &ret->requested, err));
    return sl_release_folder_walk(folder, keep_strongest_withdrawal, &search, err);
}

/* ---- loading the release ---- */

/* state of a command that withdraws a release, or objects to a withdrawal */
struct withdrawal_run {
    const struct sl_release_against *job;
    const struct sl_sign_options *options;
    struct sl_release_folder folder;
    struct sl_sign_collector collector;
    struct sl_withdrawal fields;
    struct sl_buf text;
};

static sl_rc identify_release(struct withdrawal_run *run, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) text = sl_buf_upto(SL_LETTER_BUFFER_SIZE);
    SL_AUTO_FREE(release) *list = NULL;
    char path[SL_PATH_MAX + 1];
    bool normalised = false, has_list = false;

    SL_TRY(sl_release_folder_has_file(&run->folder, SL_RELEASE_LIST_FILE, &has_list, err));
    if (!has_list)
        return sl_fail(
            err, SL_E_USAGE,
            _("'%s' is not a released film: it has no signed list of files, RELEASE.txt"),
            sl_printable(run->job->folder).text);
    SL_TRY(sl_release_folder_path(&run->folder, SL_RELEASE_LIST_FILE, path, err));
    SL_TRY(sl_letter_read_normalised(run->folder.sl, path, &text, &normalised, err));
    SL_TRY(sl_release_new(&list, err));
    SL_TRY(sl_release_read(sl_buf_view(&text), list, err));
    sl_sha256_of(sl_buf_view(&text), run->fields.release);
    (void)snprintf(run->fields.film, sizeof run->fields.film, "%s", list->film);
    return SL_OK;
}

/* WITHDRAW-2: a withdrawal needs the signers file that released the film. Sets *ret if enough keys
 * of this signers file signed RELEASE.txt. */
static sl_rc is_release_signed_by(void *ctx, const struct sl_signers_state *signers_state,
                                  bool *ret, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) file = sl_buf_upto(SL_LETTER_FILE_MAX),
                       text = sl_buf_upto(SL_LETTER_BUFFER_SIZE);
    const struct withdrawal_run *run = ctx;
    struct sl_signature_files signatures = { 0 };
    char path[SL_PATH_MAX + 1];
    struct sl_verify_result result = { 0 };

    SL_TRY(sl_release_folder_path(&run->folder, SL_RELEASE_LIST_FILE, path, err));
    SL_TRY(sl_letter_read_as_utf8(run->folder.sl, path, &file, err));
    sl_rc rc =
        sl_signature_files_find(run->folder.sl, path, sl_buf_view(&file), &signers_state->parsed,
                                SL_UNREADABLE_FAILS, &signatures, err);
    if (rc == SL_OK)
        rc = sl_verify_signed_text(&signers_state->parsed, sl_buf_view(&file), signatures.view,
                                   &text, &result, err);
    sl_signature_files_clear(&signatures);
    *ret = rc == SL_OK && result.outcome == SL_VERIFY_FILMMAKERS;
    return rc;
}

/* ---- withdrawing a release ---- */

/* Continues with the existing WITHDRAWAL.txt, if it matches the release and the given reason. */
static sl_rc load_existing_withdrawal(struct withdrawal_run *run, const char *path,
                                      struct sl_err *err)
{
    const char *reason = run->job->reason;
    struct sl_withdrawal existing;

    SL_TRY(sl_letter_read_as_utf8(run->folder.sl, path, &run->text, err));
    SL_TRY(sl_withdrawal_read(sl_buf_view(&run->text), &existing, err));
    if (existing.is_objection ||
        !sl_constant_time_equal(existing.release, run->fields.release, sizeof existing.release) ||
        (reason != NULL && strcmp(reason, existing.reason) != 0))
        return sl_fail(err, SL_E_USAGE,
                       _("A request to withdraw a film, WITHDRAWAL.txt, already exists, with "
                         "another reason or for another release. To start again, remove it."));
    return SL_OK;
}

static sl_rc write_withdrawal_text(struct withdrawal_run *run, const char *path, struct sl_err *err)
{
    const char *reason = run->job->reason;

    if (reason == NULL) {
        (void)sl_fail(err, SL_E_USAGE,
                      _("give the reason for withdrawing the film: --reason TEXT"));
        return sl_set_error_kind(err, SL_E_USAGE, "no-reason");
    }
    SL_TRY(sl_utf8_check_length(sl_view_of(reason), SL_RELEASE_VALUE_MAX, _("the reason"), err));
    (void)snprintf(run->fields.reason, sizeof run->fields.reason, "%s", reason);
    SL_TRY(sl_withdrawal_write(&run->fields, &run->text, err));
    return run->job->dry_run
               ? SL_OK
               : sl_file_write_new(run->folder.sl, path, sl_buf_view(&run->text), err);
}

static sl_rc request_withdrawal(struct withdrawal_run *run, struct sl_signed_text *ret,
                                struct sl_err *err)
{
    const struct sl_signers_file *signers_file = &run->collector.signers_state.parsed;
    struct sl_release_withdrawal_votes votes;
    bool exists = false;

    SL_TRY(sl_release_folder_path(&run->folder, WITHDRAWAL_FILE, ret->text, err));
    SL_TRY(sl_release_folder_has_file(&run->folder, WITHDRAWAL_FILE, &exists, err));
    SL_TRY(exists ? load_existing_withdrawal(run, ret->text, err)
                  : write_withdrawal_text(run, ret->text, err));
    SL_TRY(sl_release_withdrawal_find_votes(&run->folder, signers_file, run->fields.release,
                                            run->fields.film, &votes, err));
    struct sl_sign_text_args args = { .body = { .purpose = SL_TEXT_WITHDRAWAL,
                                                .text = sl_buf_view(&run->text) },
                                      .path = ret->text,
                                      .objectors = votes.objection,
                                      .options = *run->options,
                                      .dry_run = run->job->dry_run };
    sl_letter_sha256_hex(args.body.text, ret->sha256);
    if (!sl_withdrawal_count_signatures(signers_file->need, signers_file->present, votes.objection)
             .is_valid)
        return sl_fail_as(
            err, SL_E_REFUSED, SL_TAG("release-is-final"),
            _("this film can no longer be withdrawn: %d of the trustees objected, and "
              "too few are left to sign the withdrawal of its release"),
            __builtin_popcount(votes.objection));
    return sl_sign_require_signatures(&run->collector, &args, ret, err);
}

/* ---- objecting to a withdrawal ---- */

sl_rc sl_release_did_i_object_to_withdrawal(const struct sl_production *prod,
                                            const struct sl_withdrawal *withdrawal, bool *ret,
                                            struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) text = sl_buf_upto(SL_LETTER_MAX);
    struct sl_withdrawal objection = { .is_objection = true };
    enum sl_history_answer answer = SL_HISTORY_UNANSWERED;
    struct sl_request history_key;

    memcpy(objection.release, withdrawal->release, sizeof objection.release);
    SL_TRY(sl_withdrawal_write(&objection, &text, err));
    sl_history_key_for_text(sl_buf_view(&text), &history_key);
    SL_TRY(sl_only_io_error(sl_history_get_answer(prod, &history_key, &answer, err)));
    *ret = answer == SL_HISTORY_APPROVED;
    return SL_OK;
}

static sl_rc sign_objection(struct withdrawal_run *run, struct sl_signed_text *ret,
                            struct sl_err *err)
{
    const struct sl_signers_state *signers_state = &run->collector.signers_state;
    struct sl_sign_key key = { 0 };
    struct sl_ssh_signature signature;
    struct sl_request history_key;

    run->fields.is_objection = true;
    SL_TRY(sl_withdrawal_write(&run->fields, &run->text, err));
    sl_letter_sha256_hex(sl_buf_view(&run->text), ret->sha256);
    SL_TRY(sl_signers_get_own_private_key_if_listed(signers_state, run->collector.prod.vault,
                                                    &signers_state->parsed, &key, err));
    sl_ssh_sign(&key, sl_buf_view(&run->text), &signature);
    sl_secret_free(key.bytes);
    SL_TRY(sl_release_folder_path(&run->folder, OBJECTION_FILE, ret->text, err));
    SL_TRY(sl_letter_signature_path(ret->text, signers_state->own_number, ret->signature, err));
    if (run->job->dry_run)
        return SL_OK;
    /* The key folder records the objection, so that it knows later that its signature on a
     * withdrawal would not count. */
    sl_history_key_for_text(sl_buf_view(&run->text), &history_key);
    SL_TRY(sl_history_record_answer(&run->collector.prod, &history_key, SL_HISTORY_APPROVED, err));
    SL_TRY(sl_letter_create_file_unless_identical(run->folder.sl, ret->text,
                                                  sl_buf_view(&run->text), &ret->known, err));
    if (sl_withdrawal_is_impossible(signers_state->parsed.need, signers_state->parsed.count, 1))
        sl_log(run->folder.sl, SL_LEVEL_INFO,
               _("with %u trustees, your objection permanently blocks every withdrawal of the "
                 "film: nobody can cancel its release, whoever signs the withdrawal"),
               signers_state->parsed.count);
    return sl_letter_write_signature(run->folder.sl, ret->signature, &signature, &ret->known, err);
}

/* ---- running the commands that withdraw a release or object to a withdrawal ---- */

static sl_rc run_withdrawal_action(struct sl *sl, const struct sl_release_against *job,
                                   const struct sl_sign_options *options,
                                   sl_rc (*action)(struct withdrawal_run *run,
                                                   struct sl_signed_text *ret, struct sl_err *err),
                                   struct sl_signed_text *ret, struct sl_err *err)
{
    SL_DRY_RUN_IF(sl, job->dry_run);
    struct sl_release_against completed_job = *job;
    char reason[SL_RELEASE_VALUE_MAX + 1];
    struct withdrawal_run run = { .job = &completed_job,
                                  .options = options,
                                  .text = sl_buf_upto(SL_LETTER_BUFFER_SIZE) };

    *ret = (struct sl_signed_text){ 0 };
    sl_rc rc = sl_release_folder_open(sl, job->folder, "release", &run.folder, err);
    if (rc == SL_OK)
        rc = identify_release(&run, err);
    if (rc == SL_OK)
        rc = sl_sign_collector_open(sl, &job->at, &run.collector, err);
    if (rc == SL_OK)
        rc = sl_sign_select_signers_file(&run.collector, is_release_signed_by, &run, err);
    if (rc == SL_OK && options->details != NULL) {
        rc = sl_release_details_read_reason(sl, options->details, reason, err);
        completed_job.reason = reason;
    }
    if (rc == SL_OK)
        rc = action(&run, ret, err);
    sl_buf_clear(&run.text);
    sl_sign_collector_clear(&run.collector);
    sl_release_folder_clear(&run.folder);
    return rc;
}

sl_rc sl_withdraw_release(struct sl *sl, const struct sl_release_against *job,
                          const struct sl_sign_options *options, struct sl_signed_text *ret,
                          struct sl_err *err)
{
    return run_withdrawal_action(sl, job, options, request_withdrawal, ret, err);
}

sl_rc sl_object_release(struct sl *sl, const struct sl_release_against *job,
                        struct sl_signed_text *ret, struct sl_err *err)
{
    return run_withdrawal_action(sl, job, &(struct sl_sign_options){ 0 }, sign_objection, ret, err);
}
