/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Runs one `safelight setup` command from beginning to end.
 */
#include <safelight.h>
#include <stdlib.h>
#include <string.h>

#include "checklist/internal.h"
#include "home/setup_files.h"

static sl_checklist_step *const STEPS[SL_CHECKLIST_ACTIONS] = {
    [SL_CHECKLIST_SET] = sl_checklist_change_settings,
    [SL_CHECKLIST_PERSON] = sl_checklist_add_person,
    [SL_CHECKLIST_KEEPER] = sl_checklist_set_keeper,
    [SL_CHECKLIST_REMOVE] = sl_checklist_remove_row,
    [SL_CHECKLIST_TAKE] = sl_checklist_import_file,
    [SL_CHECKLIST_CREATE] = sl_checklist_create_production,
    [SL_CHECKLIST_MESSAGE] = sl_checklist_write_message,
    [SL_CHECKLIST_SENT] = sl_checklist_mark_sent,
    [SL_CHECKLIST_CONFIRM] = sl_checklist_confirm_code,
    [SL_CHECKLIST_DIFFER] = sl_checklist_mark_compromised,
    [SL_CHECKLIST_RESTART] = sl_checklist_restart_with_new_production,
    [SL_CHECKLIST_DAILY_KEY] = sl_checklist_make_daily_key,
    [SL_CHECKLIST_DEPOSIT] = sl_checklist_deposit_key,
    [SL_CHECKLIST_CHECK_DEPOSIT] = sl_checklist_check_deposit,
};

sl_rc sl_checklist_fail_exists(struct sl_err *err)
{
    return sl_fail_as(err, SL_E_REFUSED, SL_TAG("setup-not-ready", .code = "has-checklist"),
                      _("this key folder already has a checklist\n"
                        "  continue it with `safelight setup`, or end it with `safelight "
                        "setup close`"));
}

static sl_rc create_checklist(struct sl_checklist_cmd *cmd, struct sl_err *err)
{
    SL_TRY(sl_checklist_new_with_defaults(cmd, err));
    SL_TRY(sl_identity_open_home(cmd->sl, &cmd->at, true, &cmd->home, err));
    SL_TRY(sl_identity_load_or_create(cmd->sl, cmd->home, &cmd->at, "maker", &cmd->me, err));
    SL_TRY(sl_setup_files_lock(cmd->home, &cmd->lock, err));
    if (sl_setup_checklist_file_exists(cmd->home))
        return sl_checklist_fail_exists(err);
    if (sl_home_has_production(cmd->home, cmd->list->production))
        return sl_fail_as(err, SL_E_REFUSED,
                          SL_TAG("name-taken", .name = cmd->list->production, .code = "name-taken"),
                          _("this key folder already has a production '%s'\n"
                            "  choose another name for the new production"),
                          cmd->list->production);
    return SL_OK;
}

static sl_rc create_trust_checklist(struct sl_checklist_cmd *cmd, struct sl_err *err)
{
    SL_TRY(sl_identity_open_home(cmd->sl, &cmd->at, false, &cmd->home, err));
    if (sl_setup_checklist_file_exists(cmd->home))
        return sl_checklist_fail_exists(err);
    SL_TRY(sl_checklist_new_trust(cmd, err));
    SL_TRY(sl_identity_load_or_create(cmd->sl, cmd->home, &cmd->at, NULL, &cmd->me, err));
    return sl_setup_files_lock(cmd->home, &cmd->lock, err);
}

static sl_rc open_checklist(struct sl_checklist_cmd *cmd, struct sl_err *err)
{
    const sl_rc rc = sl_identity_open_home(cmd->sl, &cmd->at, false, &cmd->home, err);

    if (rc == SL_E_MISSING || (rc == SL_OK && !sl_setup_checklist_file_exists(cmd->home)))
        return sl_fail_as(err, SL_E_MISSING, SL_CODE("no-checklist"),
                          cmd->job->action > SL_CHECKLIST_START_TRUST
                              ? _("the key folder '%s' has no checklist\n"
                                  "  begin one: safelight entrust start")
                              : _("the key folder '%s' has no checklist\n"
                                  "  begin one: safelight setup start NAME --situation trustees"),
                          sl_printable(cmd->at.key_folder).text);
    SL_TRY(rc);
    SL_TRY(sl_identity_load_or_create(cmd->sl, cmd->home, &cmd->at, NULL, &cmd->me, err));
    SL_TRY(sl_setup_files_lock(cmd->home, &cmd->lock, err));
    SL_TRY(sl_checklist_load(cmd, err));
    if (cmd->at.production != NULL && strcmp(cmd->at.production, cmd->list->production) != 0 &&
        strcmp(cmd->at.production, cmd->list->trust.film) != 0)
        return sl_fail_as(err, SL_E_MISSING, SL_CODE("no-checklist"),
                          _("the checklist in this key folder is for '%s', not for '%s'"),
                          cmd->list->production, sl_printable(cmd->at.production).text);
    cmd->at.production = cmd->list->production;
    return sl_checklist_open_production(cmd, err);
}

/* Most actions skip the journal, so that a bad connection does not delay them. A message needs it
 * if it might forward a revoked editor's request, or if it is about a kit, which only the journal
 * records. */
static bool action_needs_journal(const struct sl_checklist_cmd *cmd)
{
    const enum sl_checklist_action a = cmd->job->action;

    if (a != SL_CHECKLIST_MESSAGE && a != SL_CHECKLIST_SENT)
        return a == SL_CHECKLIST_SHOW || a == SL_CHECKLIST_TAKE || a == SL_CHECKLIST_CREATE ||
               a == SL_CHECKLIST_CONFIRM || a == SL_CHECKLIST_RESTART || a == SL_CHECKLIST_CLOSE ||
               a == SL_CHECKLIST_DEPOSIT || a == SL_CHECKLIST_CHECK_DEPOSIT;
    const struct sl_checklist_person *to = sl_checklist_find_person(cmd->list, cmd->job->subject);
    return to != NULL && (to->role == SL_CHECKLIST_KIT_USER || cmd->job->out != NULL);
}

/* If an editor cannot be invited yet, only `setup create` fails. Other actions just warn, so that
 * the checklist stays usable. */
static sl_rc try_admit_editors(struct sl_checklist_cmd *cmd, struct sl_err *err)
{
    struct sl_err cause = { 0 };

    if (cmd->job->action == SL_CHECKLIST_CREATE)
        return sl_checklist_admit_editors(cmd, err);
    if (action_needs_journal(cmd) && sl_checklist_admit_editors(cmd, &cause) != SL_OK)
        sl_warn(cmd->sl, SL_CAUSE(&cause), "%s", cause.text);
    return sl_check_cancelled(cmd->sl, err);
}

static sl_rc run_checklist(struct sl_checklist_cmd *cmd, struct sl_err *err)
{
    const enum sl_checklist_action action = cmd->job->action;

    SL_TRY(action == SL_CHECKLIST_START         ? create_checklist(cmd, err)
           : action == SL_CHECKLIST_START_TRUST ? create_trust_checklist(cmd, err)
                                                : open_checklist(cmd, err));
    if (action_needs_journal(cmd))
        SL_TRY(sl_checklist_update_from_journal(cmd, err));
    /* Saving also finishes the work of an interrupted command. */
    SL_TRY(sl_checklist_commit(cmd, err));
    if (STEPS[action] != NULL)
        SL_TRY(STEPS[action](cmd, err));
    /* A trust that is left behind would count as another film in the key folder. */
    if (action == SL_CHECKLIST_CLOSE && sl_checklist_is_trust(cmd->list))
        SL_TRY(sl_checklist_restart_with_new_production(cmd, err));
    SL_TRY(sl_checklist_commit(cmd, err));
    SL_TRY(try_admit_editors(cmd, err));
    SL_TRY(sl_checklist_fill_report(cmd, err));
    return action == SL_CHECKLIST_CLOSE ? sl_checklist_delete(cmd, err) : SL_OK;
}

void sl_checklist_report_free(struct sl_checklist_report *report)
{
    if (report != NULL)
        sl_buf_clear(&report->trust.readers);
    free(report);
}

sl_rc sl_checklist_run(struct sl *sl, const struct sl_checklist_job *job,
                       struct sl_checklist_report **ret, struct sl_err *err)
{
    struct sl_checklist_cmd cmd = { .sl = sl, .job = job, .at = job->at, .lock = { .fd = -1 } };

    *ret = cmd.report = calloc(1, sizeof *cmd.report);
    SL_TRY(sl_check_alloc(cmd.report, err));
    /* Remember the passphrase, so that the commands that the steps run do not ask for it again. */
    sl_remember_passphrase(sl);
    const sl_rc rc = run_checklist(&cmd, err);
    sl_journal_free(cmd.journal);
    sl_production_clear(&cmd.prod);
    sl_checklist_free(cmd.list);
    sl_fd_clear(&cmd.lock);
    sl_identity_clear(&cmd.me);
    sl_home_free(cmd.home);
    return rc;
}
