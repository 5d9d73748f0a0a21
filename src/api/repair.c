/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * `safelight repair`: updates returning disks, sends the spool, runs the repair, and then judges
 * the production's health.
 */
#include "audit/repair.h"
#include "audit/health.h"

#include "base/message.h"
#include "entry_writing/access_copies.h"
#include "home/lost_keepers.h"
#include "home/seen_folder.h"
#include "journal/missing_parts.h"
#include "journal/second_copy.h"
#include "keeper_changes/misplaced_files.h"
#include "open_production/open.h"
#include "open_production/sync_journal.h"
#include "production/production.h"
#include "status/health.h"
#include "status/received_surplus.h"
#include "transfer/findings.h"
#include "transfer/samples.h"
#include "transfer/upload.h"
#include "update/update.h"

/* Two concurrent repairs would read everything twice, and use up two object names for each damaged
 * entry. A read-only key folder repairs without the lock, and warns when it cannot save its
 * findings. */
static sl_rc take_repair_lock(const struct sl_production *prod, struct sl_seen_folder *lock,
                              struct sl_err *err)
{
    if (sl_seen_folder_open(lock, prod->home, prod->vault, true, NULL) != SL_OK ||
        !sl_seen_folder_lock_or_is_busy(lock, "repairing"))
        return SL_OK;
    return sl_fail_as(err, SL_E_RETRY, SL_TAG("busy", .code = "repair-running"),
                      _("another repair is running with this key folder, so this one "
                        "did nothing\n"
                        "  wait until the other one has finished"));
}

/* A roll that was given up as lost may become complete again, for example when an old disk is
 * found. It must then count in the health again, or new damage to it would not be reported. */
static sl_rc clear_given_up_flag_of_whole_rolls(struct sl *sl, const struct sl_survey *survey,
                                                struct sl_err *err)
{
    const struct sl_journal *j = survey->journal;

    for (size_t i = 0; i < sl_journal_trusted_roll_count(j); i++) {
        const struct sl_roll roll = sl_journal_roll_at(j, i);
        struct sl_roll_loss loss;
        if (!sl_missing_parts_is_damage_accepted(j, &roll))
            continue;
        SL_TRY(sl_survey_find_roll_loss(survey, &roll, &loss, err));
        if (!loss.is_restorable)
            continue;
        SL_TRY(sl_missing_parts_stop_accepting_damage(j, &roll, err));
        if (sl_missing_parts_is_unfinished(&roll))
            continue;
        sl_log(sl, SL_LEVEL_INFO,
               _("roll %s was given up as lost, but is whole again and counts again in the "
                 "production's health"),
               roll.number);
    }
    sl_findings_try_save(j->findings);
    return SL_OK;
}

/* Lowers the number of entries given up as lost when some are readable again. Otherwise that number
 * would hide the loss of other entries. */
static sl_rc lower_given_up_entry_count(const struct sl_survey *survey, struct sl_err *err)
{
    struct sl_findings *findings = survey->journal->findings;

    if (survey->unreadable_entries >= sl_findings_given_up_entry_count(findings))
        return SL_OK;
    SL_TRY(sl_findings_set_given_up_entry_count(findings, survey->unreadable_entries, err));
    sl_findings_try_save(findings);
    return SL_OK;
}

/* Returns a bit mask of the reachable keepers for which data waits in the spool. */
static sl_rc find_keepers_with_spooled_data(const struct sl_production *prod,
                                            const struct sl_journal *j, uint32_t *ret,
                                            struct sl_err *err)
{
    SL_AUTO_FREE(spool) *spool = NULL;

    *ret = 0;
    SL_TRY(sl_spool_open_for_reading(prod->home, prod->vault, &spool, err));
    if (spool == NULL)
        return SL_OK;
    SL_TRY(sl_survey_keepers_with_data_in_spool(spool, prod->vault, ret, err));
    for (size_t i = 0; i < j->keeper_count; i++)
        if (j->keepers[i].unreachable || sl_vault_keeper_is_lost(prod->vault, i) ||
            sl_journal_keeper_has_duplicate_folder(j, i))
            *ret &= ~(1u << i);
    return SL_OK;
}

/* The spool is sent first (REPAIR-1): it may have the only copy of a shard, and its copies need no
 * confirmation. The journal is loaded again afterwards, because the spool holds entries too. */
static sl_rc send_spool_first(struct sl *sl, const struct sl_repair *job,
                              struct sl_production *prod, struct sl_journal **j,
                              struct sl_repaired *ret, struct sl_err *err)
{
    struct sl_sent sent = { 0 };
    struct sl_err cause = { 0 };
    uint32_t waiting = 0;

    SL_TRY(find_keepers_with_spooled_data(prod, *j, &waiting, err));
    if (waiting == 0)
        return SL_OK;
    const struct sl_uploader_args args = { .os = sl_context_os(sl),
                                           .reporter = &prod->reporter,
                                           .home = prod->home,
                                           .vault = prod->vault,
                                           .one_thread = job->one_thread || job->at.one_thread,
                                           .low_memory = job->at.low_memory,
                                           .skipped = ~waiting };
    sl_journal_free(SL_TAKE(*j));
    const sl_rc rc = sl_upload_spooled_objects(&args, &sent, &cause);
    SL_TRY(sl_check_cancelled(sl, err));
    /* A failure at one keeper must not stop the repair of the others (REPAIR-9). */
    if (rc != SL_OK)
        sl_warn(sl, SL_TAG("data-waiting", .cause = &cause),
                _("the data that waits in this key folder could not be sent: %s"), cause.text);
    ret->sent_objects = sent.objects;
    return sl_production_sync_journal_with_timeout(sl, prod, false, SL_TIMEOUT_INTERACTIVE, j, err);
}

/* The repair would rebuild the same shards, but the supplements would then stay in the key folder
 * (SHOOT-1). It also deals with whatever this update cannot do. */
static sl_rc update_returning_disks(struct sl *sl, const struct sl_repair *job,
                                    struct sl_production *prod, struct sl_err *err)
{
    const struct sl_update_args args = { .os = sl_context_os(sl),
                                         .reporter = &prod->reporter,
                                         .home = prod->home,
                                         .vault = prod->vault,
                                         .one_thread = job->one_thread || job->at.one_thread,
                                         .low_memory = job->at.low_memory };
    struct sl_updated updated = { 0 };

    (void)sl_update_disks(&args, &updated, NULL);
    for (unsigned i = 0; i < updated.count; i++)
        sl_log(sl, SL_LEVEL_INFO, _("updated disk '%s': rolls %u"),
               sl_printable(updated.disks[i].name).text, updated.disks[i].rolls);
    return sl_check_cancelled(sl, err);
}

/* Saves why each keeper could not be repaired. Another repair would fail in the same way, so
 * `status` needs the reason for its advice (REPAIR-11). */
static sl_rc save_why_repairs_failed(const struct sl_production *prod, const struct sl_journal *j,
                                     struct sl_repaired *result, struct sl_err *err)
{
    uint32_t waiting = 0;

    SL_TRY(find_keepers_with_spooled_data(prod, j, &waiting, err));
    for (unsigned i = 0; i < result->keeper_count; i++) {
        struct sl_repaired_keeper *keeper = &result->keepers[i];
        if (keeper->unreachable || keeper->lost)
            continue;
        if (keeper->obstacle == SL_OBSTACLE_NONE && (waiting >> i & 1) != 0 &&
            keeper->missing_shards > keeper->rebuilt_shards) {
            keeper->obstacle = SL_OBSTACLE_STORAGE;
            SL_SET_MESSAGE(keeper->trouble, SL_TAG("data-waiting"),
                           _("it did not take the data that waits in this key folder"));
        }
        sl_findings_set_obstacle(j->findings, i, keeper->obstacle);
    }
    sl_findings_try_save(j->findings);
    return SL_OK;
}

static bool keeper_has_faults(const struct sl_repaired_keeper *keeper)
{
    return keeper->missing_shards + keeper->damaged_shards + keeper->missing_entries +
               keeper->damaged_entries >
           0;
}

static sl_rc fail_if_unhealthy_after_repair(const struct sl_journal *j,
                                            const struct sl_repaired *result, struct sl_err *err)
{
    SL_TRY(sl_samples_refuse_counterfeit(j->vault, ~j->vault->lost, err));
    if (result->health.level != SL_HEALTH_GOOD)
        return sl_fail_as(
            err, sl_health_rc(&result->health), SL_TAG("health-not-good"),
            _("the production's health is not good: some stored data is not verified, "
              "at risk, damaged or possibly forged"));
    for (unsigned i = 0; i < result->keeper_count; i++)
        if (result->keepers[i].obstacle != SL_OBSTACLE_NONE ||
            (sl_journal_keeper_has_duplicate_folder(j, i) &&
             keeper_has_faults(&result->keepers[i])))
            return sl_fail_as(err, SL_E_UNSAFE,
                              SL_TAG("keeper-not-repaired",
                                     .keeper = sl_printable(result->keepers[i].alias).text,
                                     .code = "not-repaired"),
                              _("keeper '%s' could not be repaired"),
                              sl_printable(result->keepers[i].alias).text);
    return SL_OK;
}

sl_rc sl_repair_run(struct sl *sl, const struct sl_repair *job, struct sl_repaired *ret,
                    struct sl_err *err)
{
    SL_DRY_RUN_IF(sl, job->dry_run);
    SL_AUTO_CLEAR(production) prod = { 0 };
    SL_AUTO_CLEAR(seen_folder) lock = { 0 };
    SL_AUTO_FREE(journal) *j = NULL;
    SL_AUTO_CLEAR(survey) survey = { 0 };

    *ret = (struct sl_repaired){ 0 };
    SL_TRY(sl_production_open(sl, &job->at, &prod, err));
    if (!job->dry_run && prod.vault->journal_identity != NULL) {
        SL_TRY(take_repair_lock(&prod, &lock, err));
        SL_TRY(update_returning_disks(sl, job, &prod, err));
    }
    /* Do not use sl_production_sync_journal() here: it copies entries between keepers
     * without comparing their copies first. */
    SL_TRY(
        sl_production_sync_journal_with_timeout(sl, &prod, false, SL_TIMEOUT_INTERACTIVE, &j, err));
    if (!job->dry_run)
        SL_TRY(send_spool_first(sl, job, &prod, &j, ret, err));
    const struct sl_audit_args args = { .os = sl_context_os(sl),
                                        .reporter = &prod.reporter,
                                        .home = prod.home,
                                        .vault = prod.vault,
                                        .journal = j,
                                        .one_thread = job->one_thread,
                                        .low_memory = job->at.low_memory };
    SL_TRY(sl_audit_repair(&args, job, ret, err));
    sl_misplaced_files_warn(sl, j);
    if (!job->dry_run) {
        (void)sl_access_copies_update(prod.home, j);
        SL_TRY(save_why_repairs_failed(&prod, j, ret, err));
    }
    SL_TRY(sl_health_survey_keepers(&prod, j, true, &survey, &ret->health, err));
    if (!job->dry_run) {
        SL_TRY(clear_given_up_flag_of_whole_rolls(sl, &survey, err));
        SL_TRY(lower_given_up_entry_count(&survey, err));
    }
    ret->detail = survey.detail;
    sl_health_advise_repair_if_new_keeper(&prod, &ret->health);
    if (!ret->health.restorable)
        sl_received_warn_of_surplus(sl, &prod, j);
    sl_samples_warn_of_counterfeits(prod.vault, &prod.reporter);
    ret->ran = true;
    return fail_if_unhealthy_after_repair(j, ret, err);
}
