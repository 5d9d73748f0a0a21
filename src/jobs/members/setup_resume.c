/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Resumes `init` when the home already has the production. If the first run was killed after it
 * wrote the vault, the administrator has not yet seen the verification codes of the invitations.
 */
#include <stdio.h>
#include <string.h>

#include "base/message.h"
#include "members/setup.h"
#include "open_production/open.h"
#include "open_production/sync_journal.h"
#include "transfer/spool.h"

static void hash_person_arg(struct sl_resume *resume, const struct sl_contact_file *contact)
{
    sl_resume_hash_text_arg(resume, contact->alias);
    sl_resume_hash_arg(
        resume, (struct sl_view){ contact->contact.sign_key, sizeof contact->contact.sign_key });
}

static void hash_number_arg(struct sl_resume *resume, unsigned number)
{
    /* Every count and index that is hashed fits in one byte. */
    const uint8_t byte = (uint8_t)number;

    sl_resume_hash_arg(resume, (struct sl_view){ &byte, 1 });
}

void sl_setup_hash_args(struct setup_run *run)
{
    const struct sl_init *job = run->job;
    struct sl_resume *resume = &run->resume;

    sl_resume_hash_text_arg(resume, "init");
    hash_number_arg(resume, job->need);
    hash_number_arg(resume, job->quorum);
    for (size_t i = 0; i < job->keeper_count; i++)
        sl_resume_hash_text_arg(resume, job->keepers[i]);
    hash_number_arg(resume, (unsigned)job->locker_count);
    for (size_t i = 0; i < job->locker_count; i++)
        sl_resume_hash_text_arg(resume, job->lockers[i]);
    hash_number_arg(resume, (unsigned)job->trustee_count);
    for (size_t i = 0; i < job->trustee_count; i++)
        hash_person_arg(resume, &run->trustees[i]);
    for (size_t i = 0; i < run->grantee_count; i++) {
        hash_person_arg(resume, &run->grantees[i].contact);
        for (size_t k = 0; k < run->grantees[i].count; k++)
            hash_number_arg(resume, (unsigned)run->grantees[i].lockers[k]);
    }
}

sl_rc sl_setup_fail_name_taken(const struct setup_run *run, struct sl_err *err)
{
    return sl_fail_as(err, SL_E_REFUSED, SL_TAG("name-taken", .name = run->job->at.production),
                      _("this key folder already has a production '%s'\n"
                        "  choose another name for the new production"),
                      run->job->at.production);
}

/* Adds an invitation to the result if its file is still where the first run wrote it. One that was
 * moved away is skipped. */
static sl_rc add_old_invitation_to_result(struct setup_run *run,
                                          const struct sl_contact_file *contact, bool trustee,
                                          struct sl_init_done *result, struct sl_err *err)
{
    struct sl_init_invited *invited = &result->invitations[result->invited];
    bool written = false;

    SL_TRY(sl_file_path_from_contact(run->sl, contact, run->job->invitations, ".invite",
                                     invited->out, sizeof invited->out, err));
    SL_TRY(sl_resume_wrote_file(&run->resume, invited->out, invited->code, &written, err));
    if (!written)
        return SL_OK;
    if (run->resume.finished)
        sl_resume_log_already_written(&run->resume, invited->out, invited->code);
    (void)snprintf(invited->alias, sizeof invited->alias, "%s", contact->alias);
    memcpy(invited->contact_code, contact->code, sizeof invited->contact_code);
    invited->trustee = trustee;
    result->invited++;
    return SL_OK;
}

static sl_rc add_old_invitations_to_result(struct setup_run *run, struct sl_init_done *result,
                                           struct sl_err *err)
{
    SL_TRY(sl_setup_init_invitation_results(run, run->resume.vault, result, err));
    for (size_t i = 0; i < run->job->trustee_count; i++)
        SL_TRY(add_old_invitation_to_result(run, &run->trustees[i], true, result, err));
    for (size_t i = 0; i < run->grantee_count; i++)
        SL_TRY(add_old_invitation_to_result(run, &run->grantees[i].contact, false, result, err));
    return SL_OK;
}

static sl_rc finish_interrupted_setup(struct setup_run *run, struct sl_production *prod,
                                      struct sl_init_done *result, struct sl_err *err)
{
    SL_AUTO_FREE(journal) *j = NULL;

    run->resume.home = prod->home;
    run->resume.vault = prod->vault;
    SL_TRY(sl_resume_load_note(&run->resume, err));
    if (!run->resume.interrupted && !run->resume.finished)
        return sl_setup_fail_name_taken(run, err);
    SL_TRY(add_old_invitations_to_result(run, result, err));
    if (run->resume.finished)
        return sl_setup_fail_name_taken(run, err);
    sl_setup_warn_if_test_uploads_fail(run, prod->vault);
    /* Loading the journal sends the entries that the first run left in the spool. */
    SL_TRY(sl_production_sync_journal(run->sl, prod, false, &j, err));
    return sl_resume_mark_finished(&run->resume, err);
}

sl_rc sl_setup_resume(struct setup_run *run, struct sl_init_done *result, struct sl_err *err)
{
    SL_AUTO_CLEAR(production) prod = { 0 };

    if (run->job->dry_run)
        return sl_setup_fail_name_taken(run, err);
    sl_rc rc = sl_production_open_requiring_role(run->sl, &run->job->at, SL_ROLE_ADMIN, &prod, err);
    /* There is no terminal to ask for the passphrase, so only report that the name is taken. */
    if (rc == SL_E_USAGE)
        return sl_setup_fail_name_taken(run, err);
    SL_TRY(rc);
    return finish_interrupted_setup(run, &prod, result, err);
}

sl_rc sl_setup_discard_old_spool(const struct setup_run *run, struct sl_home *home,
                                 struct sl_err *err)
{
    SL_AUTO_FREE(spool) *spool = NULL;
    const struct sl_id none = { { 0 } };

    SL_TRY(sl_spool_open(home, run->vault, &spool, err));
    for (size_t i = 0; i < run->vault->keeper_count; i++) {
        const struct sl_id *keeper = &run->vault->keepers[i].id;
        struct sl_object entry;
        size_t count = 0;
        SL_TRY(sl_spool_list_names(spool, keeper, false, NULL, &entry, 1, &count, err));
        while (count > 0) {
            SL_TRY(sl_spool_dequeue(spool, SL_COPY_MISSING, &none, keeper, &entry, err));
            SL_TRY(sl_spool_list_names(spool, keeper, false, NULL, &entry, 1, &count, err));
        }
    }
    return SL_OK;
}
