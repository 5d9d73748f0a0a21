/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Runs one `safelight setup` command from beginning to end.
 */
#include <safelight/plugged.h>
#include <stdlib.h>
#include <string.h>

#include "checklist/internal.h"
#include "home/setup_files.h"

static sl_setup_step *const STEPS[SL_SETUP_CLOSE + 1] = {
    [SL_SETUP_SET] = sl_setup_set,           [SL_SETUP_PERSON] = sl_setup_add_person,
    [SL_SETUP_KEEPER] = sl_setup_add_keeper, [SL_SETUP_REMOVE] = sl_setup_remove,
    [SL_SETUP_TAKE] = sl_setup_take,         [SL_SETUP_CREATE] = sl_setup_create,
    [SL_SETUP_MESSAGE] = sl_setup_message,   [SL_SETUP_SENT] = sl_setup_sent,
    [SL_SETUP_CONFIRM] = sl_setup_confirm,   [SL_SETUP_DIFFER] = sl_setup_differ,
    [SL_SETUP_RESTART] = sl_setup_restart,
};

static sl_rc begin_list(struct sl_setup *s, struct sl_err *err)
{
    SL_TRY(sl_setup_start(s, err));
    SL_TRY(sl_people_home(s->sl, &s->at, true, &s->home, err));
    SL_TRY(sl_people_identity(s->sl, s->home, &s->at, "maker", &s->me, err));
    SL_TRY(sl_setup_files_lock(s->home, &s->lock, err));
    if (sl_setup_files_exist(s->home))
        return SL_FAIL_AS("has-checklist", err, SL_E_REFUSED,
                          _("this key folder already has a checklist\n"
                            "  continue it with `safelight setup`, or end it with `safelight "
                            "setup close`"));
    if (sl_home_knows(s->home, s->list->production))
        return SL_FAIL_AS("name-taken", err, SL_E_REFUSED,
                          _("this key folder already has a production '%s'\n"
                            "  choose another name for the new production"),
                          s->list->production);
    return SL_OK;
}

static sl_rc open_list(struct sl_setup *s, struct sl_err *err)
{
    const sl_rc rc = sl_people_home(s->sl, &s->at, false, &s->home, err);

    if (rc == SL_E_MISSING || (rc == SL_OK && !sl_setup_files_exist(s->home)))
        return SL_FAIL_AS("no-checklist", err, SL_E_MISSING,
                          _("the key folder '%s' has no checklist\n"
                            "  begin one: safelight setup start NAME --situation trustees"),
                          sl_show(s->at.home).text);
    SL_TRY(rc);
    SL_TRY(sl_people_identity(s->sl, s->home, &s->at, NULL, &s->me, err));
    SL_TRY(sl_setup_files_lock(s->home, &s->lock, err));
    SL_TRY(sl_setup_load(s, err));
    if (s->at.production != NULL && strcmp(s->at.production, s->list->production) != 0)
        return SL_FAIL_AS("no-checklist", err, SL_E_MISSING,
                          _("the checklist in this key folder is for '%s', not for '%s'"),
                          s->list->production, sl_show(s->at.production).text);
    s->at.production = s->list->production;
    return sl_setup_open_production(s, err);
}

/* Most steps need not wait for a bad connection. A message must not forward a revoked editor's
 * request, and only the journal knows the kits. */
static bool asks_keepers(const struct sl_setup *s)
{
    const enum sl_setup_action a = s->job->action;

    if (a != SL_SETUP_MESSAGE && a != SL_SETUP_SENT)
        return a == SL_SETUP_SHOW || a == SL_SETUP_TAKE || a == SL_SETUP_CREATE ||
               a == SL_SETUP_CONFIRM || a == SL_SETUP_RESTART || a == SL_SETUP_CLOSE;
    const struct sl_list_person *to = sl_list_person(s->list, s->job->subject);
    return to != NULL && (to->role == SL_LIST_CREW || s->job->out != NULL);
}

/* Only `create` fails for an editor who cannot be invited yet: the list must stay usable. */
static sl_rc admit_editors(struct sl_setup *s, struct sl_err *err)
{
    struct sl_err why = { 0 };

    if (s->job->action == SL_SETUP_CREATE)
        return sl_setup_admit_editors(s, err);
    if (asks_keepers(s) && sl_setup_admit_editors(s, &why) != SL_OK)
        sl_tell(s->sl, SL_SAY_WARNING, "%s", why.text);
    return sl_go_on(s->sl, err);
}

static sl_rc run(struct sl_setup *s, struct sl_err *err)
{
    const enum sl_setup_action action = s->job->action;

    SL_TRY(action == SL_SETUP_START ? begin_list(s, err) : open_list(s, err));
    if (asks_keepers(s))
        SL_TRY(sl_setup_read_journal(s, err));
    SL_TRY(sl_setup_save(s, err)); /* also finishes what an interrupted command left */
    if (STEPS[action] != NULL)
        SL_TRY(STEPS[action](s, err));
    SL_TRY(sl_setup_save(s, err));
    SL_TRY(admit_editors(s, err));
    SL_TRY(sl_setup_describe(s, err));
    return action == SL_SETUP_CLOSE ? sl_setup_delete(s, err) : SL_OK;
}

void sl_setup_report_free(struct sl_setup_report *r)
{
    free(r);
}

sl_rc sl_setup_run(struct sl *sl, const struct sl_setup_job *job, struct sl_setup_report **ret,
                   struct sl_err *err)
{
    struct sl_setup s = { .sl = sl, .job = job, .at = job->at, .lock = { .fd = -1 } };

    *ret = s.report = calloc(1, sizeof *s.report);
    SL_TRY(sl_have(s.report, err));
    sl_keep_passphrase(sl); /* for the commands that the steps run */
    const sl_rc rc = run(&s, err);
    sl_journal_free(s.journal);
    sl_vault_open_clear(&s.open);
    sl_list_free(s.list);
    sl_fd_clear(&s.lock);
    sl_person_here_clear(&s.me);
    sl_home_free(s.home);
    return rc;
}
