/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * `safelight repair`: sends the spool, runs the repair, and then judges the production's health.
 */
#include "audit/repair.h"

#include <stdio.h>

#include "base/message.h"
#include "context/misplaced_files.h"
#include "context/production.h"
#include "home/lost_keepers.h"
#include "home/seen_folder.h"
#include "journal/second_copy.h"
#include "status/health.h"
#include "transfer/findings.h"
#include "transfer/upload.h"

/* Two runs would read everything twice, and use up two names for each damaged entry. A home that
 * cannot be written still repairs, and warns when it cannot save its findings. */
static sl_rc run_alone(const struct sl_vault_open *o, struct sl_seen_folder *lock,
                       struct sl_err *err)
{
    if (sl_seen_folder_open(lock, o->home, o->vault, true, NULL) != SL_OK ||
        !sl_seen_folder_is_busy(lock, "repairing"))
        return SL_OK;
    return sl_fail_kind(err,
                        sl_fail(err, SL_E_RETRY,
                                _("another repair is running with this key folder, so this one "
                                  "did nothing\n"
                                  "  wait until the other one has finished")),
                        "repair-running");
}

/* An old disk may turn up. A roll that is whole again must count again, or its next damage would
 * go unreported. */
static sl_rc take_back_rolls(struct sl *sl, const struct sl_survey *survey, struct sl_err *err)
{
    const struct sl_journal *j = survey->journal;

    for (size_t i = 0; i < sl_journal_believed_rolls(j); i++) {
        const struct sl_roll roll = sl_roll_at(j, i);
        const struct sl_item item = sl_roll_item(j, &roll);
        struct sl_roll_health found;
        if (!sl_findings_given_up(j->findings, item))
            continue;
        SL_TRY(sl_survey_roll(survey, &roll, &found, err));
        if (found.given_up)
            continue;
        SL_TRY(sl_findings_give_up(j->findings, item, false, err));
        sl_tell(sl, SL_SAY_INFO,
                _("roll %s was given up as lost, but is whole again and counts again in the "
                  "production's health"),
                roll.number);
    }
    sl_findings_save_or_warn(j->findings);
    return SL_OK;
}

/* Likewise, entries that have come back must not hide the loss of others. */
static sl_rc take_back_entries(const struct sl_survey *survey, struct sl_err *err)
{
    struct sl_findings *f = survey->journal->findings;

    if (survey->unreadable_entries >= sl_findings_given_up_entries(f))
        return SL_OK;
    SL_TRY(sl_findings_give_up_entries(f, survey->unreadable_entries, err));
    sl_findings_save_or_warn(f);
    return SL_OK;
}

/* Returns the reachable keepers for which the spool has anything. */
static sl_rc find_waiting(const struct sl_vault_open *o, const struct sl_journal *j, uint32_t *ret,
                          struct sl_err *err)
{
    SL_AUTO_FREE(spool) *spool = NULL;

    *ret = 0;
    if (sl_spool_open(o->home, o->vault, &spool, NULL) != SL_OK) /* see run_alone() */
        return SL_OK;
    SL_TRY(sl_spool_keepers(spool, o->vault, ret, err));
    for (size_t i = 0; i < j->keeper_count; i++)
        if (j->keepers[i].away || sl_vault_lost(o->vault, i) || sl_journal_keeper_is_copied(j, i))
            *ret &= ~(1u << i);
    return SL_OK;
}

/* REPAIR-1: the spool may have the only copy of a shard, and its copies need no confirmation. The
 * journal is loaded again afterwards, because the spool holds entries too. */
static sl_rc send_spool(struct sl *sl, const struct sl_repair *job, struct sl_vault_open *o,
                        struct sl_journal **j, struct sl_repaired *ret, struct sl_err *err)
{
    struct sl_sent sent = { 0 };
    struct sl_err why = { 0 };
    uint32_t waiting = 0;

    SL_TRY(find_waiting(o, *j, &waiting, err));
    if (waiting == 0)
        return SL_OK;
    const struct sl_sending_in in = { .os = sl_os_of(sl),
                                      .voice = &o->voice,
                                      .home = o->home,
                                      .vault = o->vault,
                                      .one_thread = job->one_thread || job->at.one_thread,
                                      .low_memory = job->at.low_memory,
                                      .skipped = ~waiting };
    sl_journal_free(SL_TAKE(*j));
    const sl_rc rc = sl_send_waiting(&in, &sent, &why);
    SL_TRY(sl_go_on(sl, err));
    if (rc != SL_OK) /* REPAIR-9 */
        sl_tell(sl, SL_SAY_WARNING,
                _("the data that waits in this key folder could not be sent: %s"), why.text);
    ret->sent_objects = sent.objects;
    return sl_vault_journal_within(sl, o, false, SL_PATIENCE_ANSWER, j, err);
}

/* REPAIR-11: another repair would meet the same obstacles, so `status` has to know them. */
static sl_rc record_obstacles(const struct sl_vault_open *o, const struct sl_journal *j,
                              struct sl_repaired *r, struct sl_err *err)
{
    uint32_t waiting = 0;

    SL_TRY(find_waiting(o, j, &waiting, err));
    for (unsigned i = 0; i < r->keeper_count; i++) {
        struct sl_repaired_keeper *k = &r->keepers[i];
        if (k->away || k->lost)
            continue;
        if (k->obstacle == SL_OBSTACLE_NONE && (waiting >> i & 1) != 0 &&
            k->missing_shards > k->rebuilt_shards) {
            k->obstacle = SL_OBSTACLE_STORAGE;
            (void)snprintf(k->trouble, sizeof k->trouble, "%s",
                           _("it did not take the data that waits in this key folder"));
        }
        sl_findings_set_obstacle(j->findings, i, k->obstacle);
    }
    sl_findings_save_or_warn(j->findings);
    return SL_OK;
}

static bool has_faults(const struct sl_repaired_keeper *k)
{
    return k->missing_shards + k->damaged_shards + k->missing_entries + k->damaged_entries > 0;
}

static sl_rc judge(const struct sl_journal *j, const struct sl_repaired *r, struct sl_err *err)
{
    if (r->health.level != SL_HEALTH_GOOD)
        return sl_fail(err, sl_health_rc(&r->health),
                       _("the production's health is not good: some stored data is not verified, "
                         "at risk, damaged or possibly forged"));
    for (unsigned i = 0; i < r->keeper_count; i++)
        if (r->keepers[i].obstacle != SL_OBSTACLE_NONE ||
            (sl_journal_keeper_is_copied(j, i) && has_faults(&r->keepers[i])))
            return sl_fail_kind(err,
                                sl_fail(err, SL_E_UNSAFE, _("keeper '%s' could not be repaired"),
                                        sl_show(r->keepers[i].alias).text),
                                "not-repaired");
    return SL_OK;
}

sl_rc sl_repair_run(struct sl *sl, const struct sl_repair *job, struct sl_repaired *ret,
                    struct sl_err *err)
{
    SL_AUTO_CLEAR(vault_open) open = { 0 };
    SL_AUTO_CLEAR(seen_folder) lock = { 0 };
    SL_AUTO_FREE(journal) *j = NULL;
    SL_AUTO_CLEAR(survey) survey = { 0 };

    *ret = (struct sl_repaired){ 0 };
    SL_TRY(sl_vault_open(sl, &job->at, &open, err));
    if (!job->dry_run && open.vault->care_identity != NULL)
        SL_TRY(run_alone(&open, &lock, err));
    /* Not sl_vault_journal(), which forwards entries without comparing their copies. */
    SL_TRY(sl_vault_journal_within(sl, &open, false, SL_PATIENCE_ANSWER, &j, err));
    if (!job->dry_run)
        SL_TRY(send_spool(sl, job, &open, &j, ret, err));
    const struct sl_care_in in = { .os = sl_os_of(sl),
                                   .voice = &open.voice,
                                   .home = open.home,
                                   .vault = open.vault,
                                   .journal = j,
                                   .one_thread = job->one_thread,
                                   .low_memory = job->at.low_memory };
    SL_TRY(sl_care_repair(&in, job, ret, err));
    sl_misplaced_tell(sl, j);
    if (!job->dry_run)
        SL_TRY(record_obstacles(&open, j, ret, err));
    SL_TRY(sl_health_look(&open, j, true, &survey, &ret->health, err));
    if (!job->dry_run) {
        SL_TRY(take_back_rolls(sl, &survey, err));
        SL_TRY(take_back_entries(&survey, err));
    }
    ret->detail = survey.detail;
    sl_health_expect_keepers(&open, &ret->health);
    ret->ran = true;
    return judge(j, ret, err);
}
