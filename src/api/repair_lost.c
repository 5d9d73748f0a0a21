/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * `safelight repair --lost` and `--lost-entries`: exclude a roll, or journal entries, that cannot
 * be repaired from the health that this key folder reports. Otherwise they would hide the state of
 * the other data for ever.
 */
#include <stdio.h>
#include <string.h>

#include "base/message.h"
#include "home/standing_messages.h"
#include "journal/answered.h"
#include "journal/disk_sets.h"
#include "journal/missing_parts.h"
#include "journal/roll_name.h"
#include "keeper_changes/misplaced_files.h"
#include "keeper_changes/received.h"
#include "open_production/open.h"
#include "open_production/sync_journal.h"
#include "production/production.h"
#include "status/health.h"
#include "status/received_surplus.h"
#include "transfer/findings.h"

/* No keeper here knows the roll, the receiver has looked for it in vain, and all other disks of its
 * set are lost. The disks abroad never answer here, so the health alone would wait for them. */
static bool is_on_no_disk(const struct sl_survey *survey, const struct sl_roll *roll)
{
    const struct sl_journal *j = survey->journal;
    const struct sl_vault *v = j->vault;
    const unsigned set = sl_disk_sets_of_roll(j, roll);
    SL_AUTO_CLEAR(standing) messages = { 0 };
    char code[SL_ARRIVAL_CODE_TEXT];

    if (sl_journal_roll_part(j, roll, 0).held_by != 0 ||
        sl_standing_load(survey->home, v, &messages, NULL) != SL_OK)
        return false;
    const struct sl_standing_message *report = sl_standing_find(&messages, set);
    sl_arrival_code_compute(v->production, &roll->id, code);
    if (report == NULL || report->lacks_codes ||
        sl_closing_count_code(sl_buf_view(&report->codes), code) > 0)
        return false;
    return (sl_sets_members(v->keepers, v->keeper_count, set) & ~v->lost &
            ~sl_disk_sets_answering_keepers(j) & ~sl_standing_keepers_of(v, &report->closing)) == 0;
}

/* A card that was offloaded twice has two rolls with one name, so only damaged ones are chosen. */
static sl_rc find_unrepairable_roll(const struct sl_survey *survey, const char *roll_name,
                                    struct sl_roll *ret, struct sl_err *err)
{
    const struct sl_journal *j = survey->journal;
    struct sl_roll numbered[2];
    const bool is_number = sl_journal_find_rolls_by_number(j, roll_name, numbered) > 0;
    size_t match_count = 0, damaged_count = 0;
    bool all_given_up = true;

    for (size_t i = 0; i < sl_journal_trusted_roll_count(j); i++) {
        const struct sl_roll roll = sl_journal_roll_at(j, i);
        struct sl_roll_health health;
        struct sl_roll_loss loss;
        if (is_number ? strcmp(roll.number, numbered[0].number) != 0
                      : !sl_roll_name_matches(j, &roll, roll_name))
            continue;
        match_count++;
        SL_TRY(sl_survey_roll_health(survey, &roll, &health, err));
        SL_TRY(sl_survey_find_roll_loss(survey, &roll, &loss, err));
        if (!sl_missing_parts_lacks_only_end(&roll) && !is_on_no_disk(survey, &roll) &&
            (!loss.is_beyond_repair || sl_journal_is_only_from_parcels(j)))
            continue;
        if (damaged_count++ > 0 && strcmp(roll.number, ret->number) != 0)
            return sl_fail(err, SL_E_USAGE,
                           _("several damaged rolls are called '%s'\n"
                             "  give the number of one of them: %s or %s"),
                           sl_printable(roll_name).text, ret->number, roll.number);
        /* If several rolls share one number, each run chooses the first that is not yet given
         * up. */
        if (all_given_up)
            *ret = roll;
        all_given_up &= health.given_up;
    }
    if (match_count == 0)
        return sl_fail_as(err, SL_E_MISSING, SL_TAG("footage-not-found", .code = "no-roll"),
                          _("this key folder knows of no trusted roll '%s'\n"
                            "  to list the rolls: safelight status"),
                          sl_printable(roll_name).text);
    if (damaged_count == 0)
        return sl_fail_as(
            err, SL_E_REFUSED, SL_TAG("not-beyond-repair"),
            _("roll '%s' was not given up as lost: it is not known to be beyond repair\n"
              "  connect the keepers that may have the data, or mark those that are gone as lost, "
              "then run: "
              "safelight repair"),
            sl_printable(roll_name).text);
    return SL_OK;
}

static sl_rc fail_unless_entries_are_lost(const struct sl_survey *survey, struct sl_err *err)
{
    if (survey->lost_entries > 0 && survey->lost_entries == survey->unreadable_entries)
        return SL_OK;
    return sl_fail_as(err, SL_E_REFUSED, SL_TAG("not-beyond-repair"),
                      _("no journal entries were given up: they are not known to be beyond repair\n"
                        "  connect the keepers that may have the data, or mark those that are gone "
                        "as lost, then run: "
                        "safelight repair"));
}

/* What a copy from parcels lacks may still come, so only a second command accepts its loss. */
static sl_rc mark_roll(const struct sl_survey *survey, const struct sl_roll *roll,
                       struct sl_err *err)
{
    const struct sl_journal *j = survey->journal;
    struct sl_roll_loss loss;

    SL_TRY(sl_survey_find_roll_loss(survey, roll, &loss, err));
    const bool is_lost = sl_received_keepers_with_copy_in_use(j->vault) != 0
                             ? sl_missing_parts_are_given_up(j, roll)
                             : loss.is_beyond_repair;
    return sl_missing_parts_give_up(j, roll, is_lost && !loss.is_restorable, err);
}

static bool has_roll(const struct sl_journal *j, const char *roll_name, bool only_unfinished)
{
    struct sl_roll numbered[2];
    const bool is_number = sl_journal_find_rolls_by_number(j, roll_name, numbered) > 0;

    for (size_t i = 0; i < sl_journal_trusted_roll_count(j); i++) {
        const struct sl_roll roll = sl_journal_roll_at(j, i);
        if ((!only_unfinished || sl_missing_parts_lacks_only_end(&roll)) &&
            (is_number ? strcmp(roll.number, numbered[0].number) == 0
                       : sl_roll_name_matches(j, &roll, roll_name)))
            return true;
    }
    return false;
}

/* A copy from parcels shows that a roll is unfinished, but not that anything is beyond repair. */
static sl_rc load_journal(struct sl *sl, const struct sl_give_up *job, struct sl_production *prod,
                          struct sl_journal **j, struct sl_err *err)
{
    SL_TRY(sl_production_open(sl, &job->at, prod, err));
    if (job->roll != NULL && sl_received_is_any_copy_available(sl, prod)) {
        sl_received_allow_reading_copies(sl, prod, SL_RECEIVED_ALWAYS);
        SL_TRY(sl_production_sync_journal_with_timeout(sl, prod, false, SL_TIMEOUT_INTERACTIVE, j,
                                                       err));
        if (has_roll(*j, job->roll, true))
            return SL_OK;
        sl_journal_free(SL_TAKE(*j));
        sl_production_clear(prod);
        SL_TRY(sl_production_open(sl, &job->at, prod, err));
    }
    SL_TRY(
        sl_production_sync_journal_with_timeout(sl, prod, false, SL_TIMEOUT_INTERACTIVE, j, err));
    sl_received_warn_of_surplus(sl, prod, *j);
    if (job->roll == NULL || (*j)->missing == 0 || has_roll(*j, job->roll, false))
        return SL_OK;
    /* The comparison with the receiver's message also names rolls that no disk here knows. */
    sl_journal_free(SL_TAKE(*j));
    return sl_journal_load_all_ever_seen(prod->home, prod->vault, &prod->reporter, j, err);
}

sl_rc sl_repair_give_up(struct sl *sl, const struct sl_give_up *job, struct sl_given_up *ret,
                        struct sl_err *err)
{
    SL_DRY_RUN_IF(sl, job->dry_run);
    SL_AUTO_CLEAR(production) prod = { 0 };
    SL_AUTO_FREE(journal) *j = NULL;
    SL_AUTO_CLEAR(survey) survey = { 0 };
    struct sl_given_up result = { 0 };
    struct sl_roll roll = { 0 };

    SL_TRY(load_journal(sl, job, &prod, &j, err));
    sl_misplaced_files_warn(sl, j);
    SL_TRY(sl_health_survey_keepers(&prod, j, true, &survey, &result.health, err));
    SL_TRY(job->roll != NULL ? find_unrepairable_roll(&survey, job->roll, &roll, err)
                             : fail_unless_entries_are_lost(&survey, err));
    if (!job->dry_run) {
        SL_TRY(job->roll != NULL
                   ? mark_roll(&survey, &roll, err)
                   : sl_findings_set_given_up_entry_count(j->findings, survey.lost_entries, err));
        SL_TRY(sl_findings_save(j->findings, err));
        SL_TRY(sl_survey_production_health(&survey, &result.health, err));
    }
    (void)snprintf(result.number, sizeof result.number, "%s", roll.number);
    result.detail = survey.detail;
    *ret = result;
    return SL_OK;
}
