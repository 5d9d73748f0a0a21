/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The trustees' part of the rehearsal. The editor requests a locker, and the trustees approve one
 * by one, through the keepers or with files. Only a quorum of valid answers may unlock it, and no
 * other locker may be unlocked.
 */
#include <stdio.h>
#include <string.h>

#include "base/err.h"
#include "base/message.h"
#include "rehearse/internal.h"

#define REASON             "the cut"
#define REQUEST_FILE       SL_WORK_MAIL "/asked.txt"
#define FALSE_ANSWER_FILE  SL_WORK_MAIL "/false.txt"
#define AUDIO_REQUEST_FILE SL_WORK_MAIL "/asked-shut.txt"
#define NAME_BYTES         64u

/* ---- checking that a restore is refused ---- */

sl_rc sl_rehearse_expect_restore_refused(struct sl_rehearsal *r, enum sl_actor person,
                                         const char *roll, struct sl_err *err)
{
    struct sl_restored result;
    struct sl_err cause = { 0 };
    struct stat st;

    const struct sl_work_path restored = sl_rehearse_work_path(r, SL_WORK_RESTORED);
    const struct sl_restore job = {
        .at = r->at[person], .paths = &roll, .path_count = 1, .dest = restored.path
    };
    sl_rc rc = sl_restore_files(r->quiet, &job, &result, &(struct sl_cut_report){ 0 }, &cause);
    if (rc != SL_OK && rc != SL_E_REFUSED)
        return sl_fail_from(err, rc, &cause);
    if (rc == SL_OK || r->os->fstatat(r->os->self, r->work_dir.fd, SL_WORK_RESTORED, &st) == 0)
        return sl_fail(err, SL_E_BROKEN,
                       _("'%s' restored '%s', although its locker was not unlocked for them"),
                       sl_rehearse_alias(person), roll);
    return SL_OK;
}

/* ---- requesting a locker as the editor ---- */

/* Sends a request, or collects its answers. `answer_files` is NULL, or a NULL-terminated list of
 * paths in the rehearsal's folder. */
static sl_rc run_unlock_as_editor(struct sl_rehearsal *r, const struct sl_unlock *base_job,
                                  const char *const *answer_files, struct sl_unlock_result *ret,
                                  struct sl_err *err)
{
    struct sl_work_path paths[SL_REHEARSE_TRUSTEES], out;
    const char *list[SL_REHEARSE_TRUSTEES] = { NULL };
    struct sl_unlock job = *base_job;

    SL_TRY(sl_check_cancelled(r->sl, err));
    job.at = r->at[SL_ACTOR_EDITOR];
    for (size_t i = 0; answer_files != NULL && i < SL_REHEARSE_TRUSTEES && answer_files[i] != NULL;
         i++) {
        paths[i] = sl_rehearse_work_path(r, answer_files[i]);
        list[i] = paths[i].path;
        job.in_count = i + 1;
    }
    job.in = list;
    if (base_job->out != NULL) {
        out = sl_rehearse_work_path(r, base_job->out);
        job.out = out.path;
    }
    return sl_unlock_locker(r->quiet, &job, ret, err);
}

static sl_rc request_camera_locker(struct sl_rehearsal *r, const struct sl_raid *raid,
                                   struct sl_unlock_result *ret, struct sl_err *err)
{
    const struct sl_unlock job = { .locker = SL_CAMERA_LOCKER,
                                   .reason = REASON,
                                   .expires_days = SL_EXPIRES_DAYS,
                                   .out = raid->uses_files ? REQUEST_FILE : NULL };

    sl_rc rc = run_unlock_as_editor(r, &job, NULL, ret, err);
    SL_TRY(sl_note(err, rc, _("the editor requests locker '%s'"), SL_CAMERA_LOCKER));
    if (!ret->asked || ret->unlocked)
        return sl_fail(err, SL_E_BROKEN, _("locker '%s' was unlocked before any trustee approved"),
                       SL_CAMERA_LOCKER);
    return SL_OK;
}

/* ---- approving the editor's request as a trustee ---- */

/* The request that a trustee is shown before approving must be exactly the one that the editor
 * made. A trustee who has to vouch for the key knows no alias for it. */
static sl_rc expect_shown_request_matches(const struct sl_unlock_result *request,
                                          const struct sl_request_line *shown, bool vouched,
                                          struct sl_err *err)
{
    if ((vouched || strcmp(shown->requester, sl_rehearse_alias(SL_ACTOR_EDITOR)) == 0) &&
        strcmp(shown->locker, SL_CAMERA_LOCKER) == 0 && strcmp(shown->reason, REASON) == 0 &&
        strcmp(shown->id, request->request) == 0 && strcmp(shown->code, request->code) == 0)
        return SL_OK;
    return sl_fail(err, SL_E_BROKEN,
                   _("in the rehearsal, a trustee sees a different request from the one that the "
                     "editor made"));
}

static void format_answer_path(enum sl_actor person, char ret[NAME_BYTES])
{
    (void)snprintf(ret, NAME_BYTES, SL_WORK_MAIL "/%s.txt", sl_rehearse_alias(person));
}

static sl_rc approve_as_trustee(struct sl_rehearsal *r, const struct sl_raid *raid,
                                enum sl_actor person, const struct sl_unlock_result *request,
                                struct sl_err *err)
{
    char name[NAME_BYTES];
    struct sl_answered answer;

    SL_TRY(sl_check_cancelled(r->sl, err));
    format_answer_path(person, name);
    const struct sl_work_path in = sl_rehearse_work_path(r, REQUEST_FILE);
    const struct sl_work_path out = sl_rehearse_work_path(r, name);
    /* With no keeper left, a trustee cannot look up the editor's key, and must vouch for it.
     * expect_shown_request_matches() compares their verification codes. */
    const struct sl_answer_job job = { .at = r->at[person],
                                       .id = raid->uses_files ? NULL : request->request,
                                       .in = raid->uses_files ? in.path : NULL,
                                       .out = raid->uses_files ? out.path : NULL,
                                       .vouch = raid->takes_every_disk,
                                       .yes = true };
    sl_rc rc = sl_answer_request(r->quiet, &job, &answer, err);
    SL_TRY(sl_note(err, rc, _("trustee '%s' approves the request"), sl_rehearse_alias(person)));
    return expect_shown_request_matches(request, &answer.line, job.vouch, err);
}

/* ---- collecting the trustees' answers as the editor ---- */

/* Checks that one approval does not unlock the locker. A false answer must not count; this records
 * whether its trustee was identified. */
static sl_rc expect_too_few_approvals(struct sl_rehearsal *r, struct sl_raid *raid,
                                      const char *const *answer_files, struct sl_err *err)
{
    const struct sl_unlock job = { .locker = SL_CAMERA_LOCKER };
    struct sl_unlock_result state = { 0 };
    struct sl_err cause = { 0 };

    sl_rc rc = run_unlock_as_editor(r, &job, answer_files, &state, &cause);
    if (rc != SL_OK && rc != SL_E_RETRY && rc != SL_E_REFUSED)
        return sl_fail_from(err, rc, &cause);
    if (rc == SL_OK || state.unlocked)
        return sl_fail(err, SL_E_BROKEN,
                       _("the rehearsal failed: locker '%s' was unlocked with only one of the %u "
                         "required approvals"),
                       SL_CAMERA_LOCKER, SL_REHEARSE_QUORUM);
    if (state.yes != 1 || !state.trustees[raid->approvers[0] - SL_ACTOR_ANA].yes)
        return sl_fail(
            err, SL_E_BROKEN,
            _("in the rehearsal, %u approvals were counted, but exactly one trustee approved"),
            state.yes);
    if (raid->false_trustee != 0)
        raid->false_answer_caught =
            state.lied == 1 && state.trustees[raid->false_trustee - SL_ACTOR_ANA].lied;
    else if (state.lied != 0)
        return sl_fail(
            err, SL_E_BROKEN,
            _("in the rehearsal, an honest trustee was reported as giving a false answer"));
    return SL_OK;
}

static sl_rc expect_locker_unlocks(struct sl_rehearsal *r, const char *const *answer_files,
                                   struct sl_err *err)
{
    const struct sl_unlock job = { .locker = SL_CAMERA_LOCKER };
    struct sl_unlock_result state;

    sl_rc rc = run_unlock_as_editor(r, &job, answer_files, &state, err);
    SL_TRY(sl_note(err, rc, _("unlocking locker '%s'"), SL_CAMERA_LOCKER));
    if (!state.unlocked || state.yes != SL_REHEARSE_QUORUM)
        return sl_fail(
            err, SL_E_BROKEN,
            _("the rehearsal failed: locker '%s' did not unlock as expected, with %u approvals"),
            SL_CAMERA_LOCKER, state.yes);
    return SL_OK;
}

sl_rc sl_rehearse_unlock_locker(struct sl_rehearsal *r, struct sl_raid *raid, struct sl_err *err)
{
    char first[NAME_BYTES], second[NAME_BYTES], to_falsify[NAME_BYTES];
    const char *first_answers[] = { first, raid->false_trustee != 0 ? FALSE_ANSWER_FILE : NULL,
                                    NULL };
    const char *last_answers[] = { second, NULL };
    struct sl_unlock_result request;

    format_answer_path(raid->approvers[0], first);
    format_answer_path(raid->approvers[1], second);
    SL_TRY(request_camera_locker(r, raid, &request, err));
    SL_TRY(approve_as_trustee(r, raid, raid->approvers[0], &request, err));
    if (raid->false_trustee != 0) {
        format_answer_path(raid->false_trustee, to_falsify);
        SL_TRY(approve_as_trustee(r, raid, raid->false_trustee, &request, err));
        SL_TRY(sl_rehearse_corrupt_approval_proof(r, raid->false_trustee, to_falsify,
                                                  FALSE_ANSWER_FILE, err));
    }
    SL_TRY(expect_too_few_approvals(r, raid, raid->uses_files ? first_answers : NULL, err));
    SL_TRY(sl_rehearse_expect_restore_refused(r, SL_ACTOR_EDITOR,
                                              SL_CAMERA_LOCKER "/" SL_CAMERA_ROLL, err));
    SL_TRY(approve_as_trustee(r, raid, raid->approvers[1], &request, err));
    return expect_locker_unlocks(r, raid->uses_files ? last_answers : NULL, err);
}

/* ---- checking that the audio locker stays locked ---- */

struct locker_counts {
    unsigned unlocked, locked;
};

static sl_rc count_expected_locker_state(void *ctx, const struct sl_locker_line *locker,
                                         struct sl_err *err)
{
    struct locker_counts *counts = ctx;

    (void)err;
    counts->unlocked +=
        strcmp(locker->alias, SL_CAMERA_LOCKER) == 0 && locker->state == SL_LOCKER_UNLOCKED;
    counts->locked +=
        strcmp(locker->alias, SL_AUDIO_LOCKER) == 0 && locker->state == SL_LOCKER_LOCKED;
    return SL_OK;
}

sl_rc sl_rehearse_expect_audio_locked(struct sl_rehearsal *r, struct sl_err *err)
{
    const struct sl_unlock job = { .locker = SL_AUDIO_LOCKER,
                                   .reason = REASON,
                                   .out = AUDIO_REQUEST_FILE };
    const struct sl_unlock collect = { .locker = SL_AUDIO_LOCKER };
    struct locker_counts counts = { 0 };
    struct sl_unlock_result state = { 0 };
    struct sl_err cause = { 0 };

    SL_TRY(sl_locker_list(r->quiet, &r->at[SL_ACTOR_EDITOR], count_expected_locker_state, &counts,
                          err));
    if (counts.unlocked != 1 || counts.locked != 1)
        return sl_fail(err, SL_E_BROKEN,
                       _("in the rehearsal, the editor's key folder should list only locker '%s' "
                         "as unlocked, but does not"),
                       SL_CAMERA_LOCKER);
    SL_TRY(run_unlock_as_editor(r, &job, NULL, &state, err));
    sl_rc rc = state.unlocked ? SL_OK : run_unlock_as_editor(r, &collect, NULL, &state, &cause);
    if (rc != SL_OK && rc != SL_E_RETRY)
        return sl_fail_from(err, rc, &cause);
    if (rc == SL_OK || state.unlocked || state.yes > 0)
        return sl_fail(
            err, SL_E_BROKEN,
            _("in the rehearsal, an approval for locker '%s' wrongly counted for locker '%s' too"),
            SL_CAMERA_LOCKER, SL_AUDIO_LOCKER);
    return sl_rehearse_expect_restore_refused(r, SL_ACTOR_EDITOR, SL_AUDIO_LOCKER "/" SL_AUDIO_ROLL,
                                              err);
}
