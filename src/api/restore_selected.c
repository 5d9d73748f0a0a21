/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * A roll can be restored, be still on its way, be unfinished with the user's consent, or fail. Only
 * a failure gets advice of its own.
 */
#include "api/restore_selected.h"

#include <string.h>

#include "api/restore_advice.h"
#include "base/message.h"
#include "cut_match/awaited_rolls.h"
#include "cut_match/used_in.h"
#include "journal/answered.h"
#include "journal/missing_parts.h"
#include "receive/last_result.h"
#include "select/misread.h"
#include "select/proxy_copies.h"
#include "select/restore_warnings.h"
#include "select/restored_rolls.h"

struct rolls_restore {
    struct sl *sl;
    const struct sl_production *prod;
    const struct sl_restore *job;
    const struct sl_selection *selection;
    struct sl_restored *result;
    struct sl_used_in_progress progress;
    struct sl_proxy_copies *copies;
    struct sl_last_result *received;
    struct sl_restore_totals totals;
    uint64_t no_repair[SL_KEEPERS_MAX]; /* absent shards that a repair would not bring */
    char first_awaited[SL_ROLL_NAME_TEXT];
    size_t awaited_count;
};

/* What a copy from parcels lacks of a roll that had arrived is damage. */
static bool is_awaited(const struct rolls_restore *run, const struct sl_roll *roll)
{
    enum sl_arrival arrival = SL_ARRIVAL_ABSENT;

    (void)sl_last_result_find_roll(run->received, run->prod->vault, roll, &arrival);
    return !run->job->proxies && arrival != SL_ARRIVAL_ARRIVED &&
           sl_awaited_rolls_is_on_its_way(run->prod, run->selection->journal, roll);
}

static sl_rc restore_roll(struct rolls_restore *run, size_t index, struct sl_selection_item *item,
                          struct sl_err *err)
{
    const struct sl_restore *job = run->job;
    struct sl_journal *j = run->selection->journal;

    item->args.dest = job->dest;
    item->args.dry_run = job->dry_run;
    item->args.one_thread = job->one_thread;
    item->args.is_awaited = is_awaited(run, &item->roll);
    item->args.totals = &run->totals;
    run->totals.sums_up_awaited = item->args.is_awaited;
    run->totals.unwritten = 0;
    sl_used_in_count_files_of(&item->args, &run->progress);
    sl_restore_advice_warn_of_unsent_original(run->sl, job, j, &item->roll);
    if (item->roll.withheld)
        return sl_misread_fail_with_advice(run->sl, run->prod, j, &item->roll, err);
    SL_TRY(sl_proxy_copies_restore(run->copies, &item->args, run->result, err));
    if (!job->dry_run && !job->proxies && sl_selection_roll_at(run->selection, index).all_files &&
        sl_journal_is_only_from_parcels(j))
        sl_restored_rolls_add(run->sl, run->prod, &item->roll);
    return SL_OK;
}

/* A single roll also gets the advice on how much has come, or whom to ask. */
static sl_rc fail_one_awaited_roll(const struct rolls_restore *run, const struct sl_roll *roll,
                                   const uint64_t missing_before[SL_KEEPERS_MAX],
                                   struct sl_err *err)
{
    struct sl_err cause = { 0 };
    const sl_rc rc = sl_awaited_rolls_fail(roll->name, 1, &cause);

    sl_restore_advice_explain_failed_roll(run->prod, run->selection->journal, roll, missing_before,
                                          run->result, &cause);
    return sl_fail_as(err, rc, SL_CAUSE(&cause, .code = "not-uploaded"), "%s", cause.text);
}

/* Returns SL_OK also for a roll that needs no failure of its own. */
static sl_rc restore_and_explain(struct rolls_restore *run, size_t index, struct sl_err *err)
{
    const struct sl_journal *j = run->selection->journal;
    struct sl_restored *result = run->result;
    const uint64_t failed_before = result->failed_files, awaited_before = result->awaited_files;
    uint64_t missing_before[SL_KEEPERS_MAX];
    struct sl_selection_item item;

    for (size_t k = 0; k < SL_KEEPERS_MAX; k++)
        missing_before[k] = result->keepers[k].missing_shards;
    SL_TRY(sl_selection_get_restore_args(run->sl, run->prod, run->selection, index, &item, err));
    const sl_rc rc = restore_roll(run, index, &item, err);
    if (!run->job->dry_run)
        sl_restore_advice_record_gaps(run->prod, &item.roll, missing_before, result);
    if (rc == SL_OK || item.roll.withheld)
        return rc;
    const uint64_t awaited = result->awaited_files - awaited_before;
    if (awaited > 0 || sl_missing_parts_is_damage_accepted(j, &item.roll))
        for (size_t k = 0; k < SL_KEEPERS_MAX; k++)
            run->no_repair[k] += result->keepers[k].missing_shards - missing_before[k];
    if (rc != SL_E_BROKEN)
        return rc;
    if (!sl_selection_roll_at(run->selection, index).named && run->totals.unwritten == 0 &&
        sl_selection_accepts_failure(j, &item.roll, err) &&
        !sl_restore_advice_may_get_more(run->prod, j, &item.roll, result, err)) {
        sl_warn(run->sl, SL_CAUSE(err), "%s", err->text);
        return SL_OK;
    }
    if (run->totals.sums_up_awaited && awaited > 0 &&
        awaited == result->failed_files - failed_before) {
        if (run->selection->rolls.count == 1 && run->job->used_in_count == 0)
            return fail_one_awaited_roll(run, &item.roll, missing_before, err);
        if (run->awaited_count++ == 0)
            memcpy(run->first_awaited, item.roll.name, sizeof run->first_awaited);
        return SL_OK;
    }
    if (run->selection->rolls.count == 1 && sl_selection_roll_at(run->selection, 0).all_files)
        sl_restore_warn_of_same_name_roll(&item.args);
    sl_restore_advice_explain_failed_roll(run->prod, j, &item.roll, missing_before, result, err);
    return rc;
}

static sl_rc restore_each_roll(struct rolls_restore *run, struct sl_err *err)
{
    const struct sl_selection *selection = run->selection;
    sl_rc last_failure = SL_OK;

    for (size_t i = 0; i < selection->rolls.count; i++) {
        struct sl_err cause = { 0 };
        const sl_rc rc = restore_and_explain(run, i, &cause);
        if (rc == SL_OK)
            continue;
        const bool has_code =
            sl_selection_journal_roll(selection, i).withheld || sl_awaited_rolls_is_failure(&cause);
        const char *kind = has_code ? cause.kind : "";
        /* A server's refusal must not hide the failure of an earlier roll. */
        const bool refused = rc == SL_E_BROKEN && cause.rc == SL_E_RETRY;
        if (!refused || last_failure == SL_OK)
            last_failure = sl_fail_as(err, refused ? SL_E_RETRY : rc,
                                      SL_CAUSE(&cause, .code = kind), "%s", cause.text);
        if ((selection->rolls.count == 1 && !selection->in_folders) ||
            (rc != SL_E_BROKEN && rc != SL_E_SYSTEM))
            break;
        sl_warn(run->sl, SL_CAUSE(&cause), "%s", cause.text);
    }
    if (run->awaited_count == 0)
        return last_failure;
    struct sl_err awaited = { 0 };
    const sl_rc rc = sl_awaited_rolls_fail(run->first_awaited, run->awaited_count, &awaited);
    if (last_failure == SL_OK)
        return sl_fail_from(err, rc, &awaited);
    if (run->job->used_in_count == 0)
        sl_warn(run->sl, SL_CAUSE(&awaited), "%s", awaited.text);
    return last_failure;
}

sl_rc sl_restore_selected_rolls(struct sl *sl, const struct sl_production *prod,
                                const struct sl_restore *job, const struct sl_selection *selection,
                                struct sl_restored *ret, struct sl_cut_report *report,
                                struct sl_err *err)
{
    SL_AUTO_CLEAR(proxy_copies) copies = sl_proxy_copies_new(selection);
    SL_AUTO_CLEAR(last_result) received = { 0 };
    struct rolls_restore run = { .sl = sl,
                                 .prod = prod,
                                 .job = job,
                                 .selection = selection,
                                 .result = ret,
                                 .progress = { selection, report },
                                 .copies = &copies,
                                 .received = &received };

    /* A cut names the folder of each clip, so it gets every copy that it uses. */
    if (job->proxies && job->used_in_count == 0 && selection->rolls.count > 1)
        SL_TRY(sl_proxy_copies_add_selection(sl, prod, &copies, err));
    if (!job->proxies && sl_journal_is_only_from_parcels(selection->journal))
        sl_last_result_load(sl, prod, &received);
    for (size_t i = 0; i < selection->rolls.count; i++)
        run.totals.all_bytes += sl_selection_roll_at(selection, i).bytes;
    const sl_rc rc = restore_each_roll(&run, err);
    sl_restore_warn_of_faulty_keepers(sl, prod->vault, ret, run.no_repair,
                                      sl_restore_advice_disks_not_to_name(selection->journal));
    return rc;
}
