/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * `safelight restore --all`: reads the journal once, and restores each roll that restore_survey.c
 * has found worth trying. A film may need several runs, with other keepers or destinations.
 */
#include <safelight.h>

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "api/restore_advice.h"
#include "api/restore_layout.h"
#include "api/restore_survey.h"
#include "base/message.h"
#include "home/later_lockers.h"
#include "home/scratch.h"
#include "journal/missing_parts.h"
#include "journal/newer_entries.h"
#include "keeper_changes/follow_keepers.h"
#include "keeper_changes/received.h"
#include "members/revoked_rolls.h"
#include "open_production/open.h"
#include "open_production/sync_journal.h"
#include "select/hidden_rolls.h"
#include "select/proxies.h"
#include "select/restore_warnings.h"
#include "select/restored_rolls.h"
#include "select/saved_folders.h"
#include "select/selection.h"
#include "select/untrusted_rolls.h"
#include "user_files/private_path.h"

struct film_restore {
    struct sl *sl;
    const struct sl_production *prod;
    const struct sl_restore_all *job;
    struct sl_selection *selection;
    struct sl_proxy_copies *copies;
    struct sl_restored_all *result;
    struct sl_restore_totals totals;
    dev_t device; /* of the destination, if `has_device` */
    bool has_device;
};

/* Abroad, the originals follow their proxy clips by weeks. */
static bool is_daily_step(const struct film_restore *run)
{
    return run->job->only_new && run->result->from_parcels;
}

static bool is_worth_trying(const struct sl_roll_report *report)
{
    return report->outcome == SL_ROLL_PENDING || report->outcome == SL_ROLL_PARTLY_ARRIVED;
}

/* The daily step has already counted the rolls that it awaits. */
static bool may_be_saved_already(const struct film_restore *run,
                                 const struct sl_roll_report *report)
{
    return report->outcome == SL_ROLL_ELSEWHERE ||
           (report->outcome == SL_ROLL_NOT_ARRIVED && !is_daily_step(run));
}

static bool is_roll_due(const void *ctx, size_t roll)
{
    const struct film_restore *run = ctx;

    return is_worth_trying(&run->result->rolls[roll]) ||
           may_be_saved_already(run, &run->result->rolls[roll]);
}

/* Skipped rolls are selected too, so that each roll gets the same folder in every run. */
static sl_rc select_readable_rolls(struct film_restore *run, struct sl_err *err)
{
    const struct sl_journal *j = run->selection->journal;

    for (size_t i = 0; i < sl_journal_total_roll_count(j); i++) {
        const struct sl_roll roll = sl_journal_roll_at(j, i);
        if (roll.locker < 0 || (roll.revoked && !run->job->revoked))
            continue;
        SL_TRY(sl_selection_add_roll(run->selection, &roll, err));
        run->totals.all_bytes += is_worth_trying(&run->result->rolls[i]) ? roll.bytes : 0;
    }
    run->selection->in_folders = true;
    SL_TRY(sl_selection_finish(run->sl, run->prod, run->selection, err));
    const struct sl_saved_folders_job folders = { run->job->dest, is_roll_due, run };
    return sl_saved_folders_choose(run->sl, run->prod, &folders, run->selection, err);
}

/* Once a disk is unplugged, its mount point is a folder on this computer's own disk. */
static sl_rc require_same_destination(struct film_restore *run, struct sl_err *err)
{
    const struct sl_os *os = sl_context_os(run->sl);
    struct stat st = { 0 };
    const bool exists = os->fstatat(os->self, SL_OS_CWD, run->job->dest, &st) == 0;

    if (run->has_device && (!exists || st.st_dev != run->device))
        return sl_fail_as(err, SL_E_SYSTEM, SL_TAG("disk-gone"),
                          _("the destination is gone: plug in its disk, and restore again"));
    run->has_device = exists;
    run->device = st.st_dev;
    return SL_OK;
}

static enum sl_roll_outcome explain_missing_data(const struct film_restore *run,
                                                 const struct sl_roll *roll,
                                                 const struct sl_err *cause)
{
    struct sl_roll_report *report = &run->result->rolls[roll->index];
    const struct sl_journal *j = run->selection->journal;
    const bool is_accepted = sl_selection_accepts_failure(j, roll, cause);

    if (is_accepted && run->totals.unwritten > 0)
        return SL_ROLL_NOT_WRITTEN;
    if (run->result->from_parcels && is_accepted)
        return SL_ROLL_UNFINISHED;
    if (run->result->from_parcels &&
        (report->outcome == SL_ROLL_PENDING || run->totals.damaged > 0))
        return SL_ROLL_DAMAGED;
    if (run->result->from_parcels)
        return run->totals.unwritten > 0 ? SL_ROLL_NOT_WRITTEN : report->outcome;
    if (sl_missing_parts_is_unfinished(roll) &&
        !sl_meaning_has_kind(&cause->meaning, "files-failed"))
        return SL_ROLL_UNFINISHED;
    sl_restore_survey_find_keepers(run->prod, j, roll, &run->result->total, report);
    return report->plug_in != 0 ? SL_ROLL_ELSEWHERE
           : is_accepted        ? SL_ROLL_UNFINISHED
                                : SL_ROLL_DAMAGED;
}

/* Before their originals come, the proxy clips of two cards may look like those of one. They are
 * saved again beside the original that gets a folder of its own. */
static bool must_follow_original(const struct film_restore *run, size_t index)
{
    const struct sl_selection_roll r = sl_selection_roll_at(run->selection, index);
    const struct sl_roll_report *report = &run->result->rolls[r.roll];

    return r.is_left_behind && report->outcome == SL_ROLL_SKIPPED && report->was_restored &&
           run->job->except_count == 0 && sl_proxies_is_proxy_roll(report->name) &&
           !sl_proxies_is_proxy_roll(sl_selection_journal_roll(run->selection, index).name);
}

static sl_rc prepare_roll(struct film_restore *run, size_t index,
                          const struct sl_roll_report *report, struct sl_selection_item *ret,
                          struct sl_err *err)
{
    SL_TRY(sl_selection_get_restore_args(run->sl, run->prod, run->selection, index, ret, err));
    ret->args.dest = run->job->dest;
    ret->args.totals = &run->totals;
    /* The layout has renamed this roll, so it shares its original's folder. */
    if (sl_proxies_is_proxy_roll(report->name) && !sl_proxies_is_proxy_roll(ret->roll.name)) {
        ret->args.card_only = true;
        ret->args.renames = &run->copies->for_proxies;
    } else if (!ret->roll.revoked) {
        ret->args.renames = &run->copies->for_originals;
    }
    return SL_OK;
}

/* A restore verifies and keeps the files that it finds, so it needs no keeper for a roll that an
 * earlier run has saved. The file that an unfinished roll cuts off is never saved. */
static sl_rc find_saved_roll(struct film_restore *run, size_t index,
                             const struct sl_roll_report *report, bool *ret, struct sl_err *err)
{
    const struct sl_os *os = sl_context_os(run->sl);
    char folder[SL_PATH_MAX + SL_SELECTION_FOLDER_TEXT + 2];
    struct sl_selection_item item;
    uint64_t missing_bytes = 0;
    struct stat st;

    SL_TRY(prepare_roll(run, index, report, &item, err));
    (void)snprintf(folder, sizeof folder, "%s/%s", run->job->dest, item.subfolder);
    if (os->fstatat(os->self, SL_OS_CWD, folder, &st) != 0 &&
        !(item.args.card_only && item.roll.complete))
        return SL_OK;
    if (item.roll.complete)
        SL_TRY(sl_proxy_copies_count_bytes_needed(run->copies, &item.args, &missing_bytes, err));
    *ret = missing_bytes == 0;
    return SL_OK;
}

/* Fails only if the other rolls would fail too. */
static sl_rc restore_one_roll(struct film_restore *run, size_t index, struct sl_roll_report *report,
                              struct sl_err *err)
{
    struct sl_restored *total = &run->result->total;
    uint64_t missing_before[SL_KEEPERS_MAX];
    struct sl_selection_item item;
    struct sl_err cause = { 0 };

    SL_TRY(require_same_destination(run, err));
    SL_TRY(prepare_roll(run, index, report, &item, err));
    for (size_t k = 0; k < SL_KEEPERS_MAX; k++)
        missing_before[k] = total->keepers[k].missing_shards;
    sl_revoked_roll_warn(run->sl, run->selection->journal, &item.roll);
    sl_revoked_roll_warn_of_namesake(run->sl, run->selection->journal, &item.roll);
    run->totals.sums_up_awaited = is_daily_step(run) && report->outcome == SL_ROLL_PARTLY_ARRIVED;
    run->totals.unwritten = run->totals.damaged = 0;
    const sl_rc rc = must_follow_original(run, index)
                         ? sl_restore_roll(&item.args, total, &cause)
                         : sl_proxy_copies_restore(run->copies, &item.args, total, &cause);
    sl_restore_advice_record_gaps(run->prod, &item.roll, missing_before, total);
    if (rc == SL_OK) {
        report->outcome = SL_ROLL_RESTORED;
        sl_restored_rolls_add(run->sl, run->prod, &item.roll);
    } else if ((run->totals.is_disk_full && run->totals.unwritten > 0) ||
               sl_meaning_has_kind(&cause.meaning, "disk-full")) {
        report->outcome = SL_ROLL_NO_SPACE;
    } else if (rc == SL_E_BROKEN) {
        report->outcome = explain_missing_data(run, &item.roll, &cause);
        /* Later parcels may bring a file that has failed. */
        if (report->outcome == SL_ROLL_UNFINISHED && report->is_accepted &&
            !(run->result->from_parcels && sl_meaning_has_kind(&cause.meaning, "files-failed")))
            sl_restored_rolls_add(run->sl, run->prod, &item.roll);
    } else if (rc == SL_E_CANCELLED) {
        return sl_fail_from(err, rc, &cause);
    } else {
        SL_TRY(require_same_destination(run, err));
        report->outcome = SL_ROLL_NOT_WRITTEN;
        sl_warn(run->sl, SL_CAUSE(&cause), "%s", cause.text);
    }
    return SL_OK;
}

/* A roll that is known not to fit is skipped. A browser learns that only by filling the disk. */
static sl_rc restore_surveyed_rolls(struct film_restore *run, struct sl_err *err)
{
    SL_TRY(sl_restore_layout_place_proxies(run->sl, run->prod, is_daily_step(run), run->selection,
                                           run->copies, run->result, err));
    SL_TRY(select_readable_rolls(run, err));
    for (size_t i = 0; i < run->selection->rolls.count; i++) {
        struct sl_roll_report *report =
            &run->result->rolls[sl_selection_roll_at(run->selection, i).roll];
        bool is_saved = false;
        if (may_be_saved_already(run, report))
            SL_TRY(find_saved_roll(run, i, report, &is_saved, err));
        if (is_saved || must_follow_original(run, i))
            run->totals.all_bytes += report->bytes;
        else if (!is_worth_trying(report))
            continue;
        if (run->totals.is_disk_full && !is_saved)
            report->outcome = SL_ROLL_NO_SPACE;
        else
            SL_TRY(restore_one_roll(run, i, report, err));
    }
    sl_restore_warn_of_faulty_keepers(run->sl, run->prod->vault, &run->result->total,
                                      (const uint64_t[SL_KEEPERS_MAX]){ 0 },
                                      sl_restore_advice_disks_not_to_name(run->selection->journal));
    return SL_OK;
}

static size_t count_unconfirmed_rolls(const struct sl_restored_all *result)
{
    size_t count = 0;

    for (size_t i = 0; i < result->roll_count; i++)
        count += result->rolls[i].outcome == SL_ROLL_UNTRUSTED;
    return count;
}

static bool has_locked_successor(const struct sl_production *prod, int locker)
{
    for (int i = 0; i < (int)prod->vault->locker_count; i++)
        if (sl_later_locker_replaces(prod->vault, i, locker) &&
            sl_production_require_unlocked(prod, i, &(struct sl_err){ 0 }) != SL_OK)
            return true;
    return false;
}

/* A locked roll does not show its locker. It may be the editor's footage if its author has written
 * some of that, or if her locker was replaced. Otherwise it is something else, such as her cut. */
static bool may_be_own_footage(const struct film_restore *run, size_t index)
{
    const struct sl_journal *j = run->selection->journal;
    const struct sl_roll locked = sl_journal_roll_at(j, index);

    for (size_t i = 0; i < j->roll_count; i++) {
        const struct sl_roll readable = sl_journal_roll_at(j, i);
        if (strcmp(readable.author, locked.author) == 0 ||
            has_locked_successor(run->prod, readable.locker))
            return true;
    }
    return j->roll_count == 0;
}

static sl_rc fail_if_film_incomplete(const struct film_restore *run, struct sl_err *err)
{
    const struct sl_restored_all *result = run->result;
    sl_rc rc = SL_E_RETRY;
    size_t count = 0;

    for (size_t i = 0; i < result->roll_count; i++) {
        const enum sl_roll_outcome outcome = result->rolls[i].outcome;
        if (outcome == SL_ROLL_LOCKED && is_daily_step(run) && !may_be_own_footage(run, i))
            continue;
        if (outcome == SL_ROLL_UNFINISHED && result->rolls[i].is_accepted)
            continue;
        if (is_daily_step(run) && result->rolls[i].is_accepted &&
            !sl_proxies_is_proxy_roll(result->rolls[i].name) &&
            (outcome == SL_ROLL_NOT_ARRIVED || outcome == SL_ROLL_PARTLY_ARRIVED))
            continue;
        count += outcome >= SL_ROLL_PENDING;
        if (outcome == SL_ROLL_DAMAGED || outcome == SL_ROLL_MISREAD ||
            outcome == SL_ROLL_UNFINISHED)
            rc = SL_E_BROKEN;
        else if (outcome >= SL_ROLL_NO_SPACE && rc != SL_E_BROKEN)
            rc = SL_E_SYSTEM;
    }
    if (rc == SL_E_RETRY && count >= result->awaited)
        count -= result->awaited;
    if (count > 0 && count == count_unconfirmed_rolls(result))
        return sl_left_out_fail_if_unconfirmed(count, err);
    if (count > 0)
        return sl_fail_as(err, rc, SL_TAG("rolls-not-restored"),
                          _("rolls that are not restored completely: %zu"), count);
    if (result->late_count > 0)
        return sl_fail_as(err, SL_E_RETRY, SL_TAG("parcels-missing"),
                          _("parcels are missing: wait for the upload to finish, or read these "
                            "numbers to the sender"));
    return SL_OK;
}

/* For a run that has restored every roll that the journal lists. */
static sl_rc fail_if_rolls_may_be_unlisted(const struct film_restore *run, struct sl_err *err)
{
    const struct sl_restored_all *result = run->result;

    /* A server that has just become known was not counted, and may have the other copy. */
    if (result->unread != 0 && run->prod->has_deferred_keepers)
        return sl_keepers_check_none_deferred(run->prod, err);
    SL_TRY(sl_left_out_fail_if_dropped(run->selection->journal, run->job->revoked, err));
    if (result->roll_count == 0)
        return sl_fail_as(err, SL_E_MISSING, SL_TAG("footage-not-found"),
                          _("there is no roll that this key folder can read"));
    /* Parcels bring the journal in parts, and have their own account of what is late. */
    if (!result->from_parcels && run->selection->journal->missing > 0)
        return sl_restore_advice_fail_entries_missing(err);
    return SL_OK;
}

static sl_rc restore_and_judge(struct film_restore *run, struct sl_err *err)
{
    sl_rc rc = restore_surveyed_rolls(run, err);

    if (rc == SL_OK && sl_newer_entries_may_hide_parts(run->selection->journal, -1))
        return sl_newer_entries_fail(run->selection->journal, err);
    if (rc == SL_OK)
        rc = fail_if_film_incomplete(run, err);
    /* With --new, the next run brings what this one could not see (AWAY-6). */
    rc = sl_restore_advice_require_keepers(run->sl, run->prod, run->selection->journal,
                                           run->job->only_new, rc, err);
    return rc == SL_OK ? fail_if_rolls_may_be_unlisted(run, err) : rc;
}

sl_rc sl_restore_all_rolls(struct sl *sl, const struct sl_restore_all *job,
                           struct sl_restored_all *ret, struct sl_err *err)
{
    SL_DRY_RUN_IF(sl, job->dry_run);
    SL_AUTO_CLEAR(production) prod = { 0 };
    struct sl_scratch_spill scratch;

    *ret = (struct sl_restored_all){ 0 };
    if (!job->dry_run && (job->dest == NULL || job->dest[0] == '\0'))
        return sl_fail(err, SL_E_USAGE, _("missing arguments: expected %s"), "DEST");
    if (!job->dry_run)
        SL_TRY(sl_private_path_check(sl, job->dest, err));
    SL_TRY(sl_production_open(sl, &job->at, &prod, err));
    sl_received_allow_reading_copies(sl, &prod, SL_RECEIVED_ALWAYS);
    SL_AUTO_CLEAR(pager) pager = { .spill =
                                       sl_scratch_spill_in_home(&scratch, prod.home, prod.vault),
                                   .max_cached = prod.low_memory ? SL_PAGER_LOW_MEMORY_PAGES : 0 };
    SL_AUTO_CLEAR(selection) selection = sl_selection_empty(&pager);
    SL_TRY(sl_production_sync_journal(sl, &prod, false, &selection.journal, err));
    SL_TRY(sl_restore_survey_rolls(sl, &prod, selection.journal, job, ret, err));
    ret->ran = true;
    sl_restore_advice_warn_unsent(sl, &prod, selection.journal);
    const struct sl_hidden_rolls hidden =
        sl_hidden_rolls_find_at_keepers(&prod, selection.journal, SL_HIDING_SETS_OPEN);
    ret->unread |= hidden.keepers;
    if (job->dry_run) {
        sl_hidden_rolls_warn(sl, prod.vault, hidden);
        return sl_left_out_fail_if_unconfirmed(count_unconfirmed_rolls(ret), err);
    }
    SL_AUTO_CLEAR(proxy_copies) copies = sl_proxy_copies_new(&selection);
    struct film_restore run = { .sl = sl,
                                .prod = &prod,
                                .job = job,
                                .selection = &selection,
                                .copies = &copies,
                                .result = ret };
    return restore_and_judge(&run, err);
}

void sl_restored_all_clear(struct sl_restored_all *restored)
{
    free(restored->rolls);
    free(restored->late);
    *restored = (struct sl_restored_all){ 0 };
}
