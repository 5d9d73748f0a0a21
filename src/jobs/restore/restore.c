/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Restores a roll, a few parts at a time. Their manifests determine what is wanted and what already
 * exists (plan.c, plan_join.c, plan_wanted.c). Their packs then pass through a pipeline:
 *
 *   schedule  selects the next pack that holds wanted data (pipeline.c, plan_pack_order.c)
 *   fetch     decodes and decrypts any k valid shards (fetch.c, shard_search.c)
 *   write     writes large files to temporary files, in order (write.c)
 *   finish    checks the hash, sets mode and time, syncs, renames (verify_files.c, dest_rename.c)
 */
#include "restore/restore.h"

#include <inttypes.h>
#include <stdio.h>

#include "base/message.h"
#include "restore/internal.h"

static const struct sl_pipeline_stage STAGES[] = {
    /* Each row has the stage's function, its number of workers, and the length of its queue. */
    { sl_restore_queue_next_pack_stage, 1, 0 },
    { sl_restore_fetch_stage, FETCH_WORKERS, PACK_JOBS_MAX },
    { sl_restore_write_large_files_stage, 1, PACK_JOBS_MAX },
    { sl_restore_commit_stage, 1, PACK_JOBS_MAX },
};

/* Restores the part *part and those that can be joined to it, and sets *part to the last of
 * them. */
static sl_rc restore_next_parts(struct restore *r, size_t *part, struct sl_err *err)
{
    /* Loading a plan needs the journal's connections, which the background count of shards also
     * uses. */
    sl_restore_await_missing_shard_count(r);
    SL_TRY(sl_restore_plan_load_part(r, *part, err));
    SL_TRY(sl_restore_plan_join_parts(r, part, err));
    SL_TRY(sl_restore_prepare_wanted(r, err));
    if (!r->args->dry_run)
        SL_TRY(sl_restore_plan_pack_order(r, err));
    SL_TRY(sl_restore_add_needed_packs_of_plan(r, err));
    SL_TRY(sl_restore_start_missing_shard_count(r, err));
    if (r->args->dry_run)
        return SL_OK;
    r->write_cursor = r->finish_cursor = (struct plan_cursor){ 0 };
    sl_rc rc = sl_restore_run_pipeline(r, STAGES, sizeof STAGES / sizeof *STAGES, err);
    if (rc == SL_OK)
        sl_restore_commit_last_empty_files(r);
    /* Complete files get their final names even if the pipeline failed. */
    sl_restore_commit_queued(r);
    return rc;
}

/* If a part cannot be read, only its own files fail. The other parts are still restored. */
static void report_failed_part(struct restore *r, const struct sl_err *cause)
{
    r->result->failed_files++;
    r->rebuild_failed = true;
    sl_reporter_warn(
        r->args->reporter, SL_TAG("roll-unreadable", .roll = r->args->roll->name, .cause = cause),
        _("a part of roll '%s' could not be restored: %s"), r->args->roll->name, cause->text);
}

static sl_rc restore_all_parts(struct restore *r, struct sl_err *err)
{
    const struct sl_roll *roll = r->args->roll;

    for (size_t i = 0; i < roll->part_count; i++) {
        struct sl_err cause = { 0 };
        sl_rc rc = restore_next_parts(r, &i, &cause);
        sl_restore_discard_open_files(r);
        if (rc == SL_OK)
            continue;
        if (rc != SL_E_BROKEN && rc != SL_E_REFUSED)
            return sl_fail_from(err, rc, &cause);
        report_failed_part(r, &cause);
    }
    return SL_OK;
}

sl_rc sl_restore_fail_incomplete_roll(const char *name, struct sl_err *err)
{
    return sl_fail_as(err, SL_E_BROKEN, SL_TAG("roll-incomplete", .roll = name),
                      _("roll '%s' is incomplete: its offload was interrupted, or parts of it are "
                        "missing; the available files were restored"),
                      name);
}

/* `failures` counts those of this roll. */
static sl_rc decide_restore_result(const struct restore *r, uint64_t failures, struct sl_err *err)
{
    const struct sl_roll *roll = r->args->roll;

    SL_TRY(sl_restore_path_index_io_status(r, err));
    if (!r->found && roll->complete && !sl_restore_wants_whole_roll(r) && !r->rebuild_failed)
        return sl_fail_as(err, SL_E_MISSING, SL_TAG("footage-not-found"),
                          _("roll '%s' has no such file or folder"), roll->name);
    const bool may_lack_files =
        !roll->complete && r->found_files < (r->args->paths != NULL ? r->args->path_count : 1);
    /* The files of a missing part cannot be counted, so no count of failed files is right. */
    if (may_lack_files && !r->write_failed &&
        (roll->lacks_parts || (failures == 1 && r->has_cut_off_file)))
        return sl_restore_fail_incomplete_roll(roll->name, err);
    if (r->rebuild_failed)
        return sl_fail_as(
            err, SL_E_BROKEN, SL_TAG("files-failed", .count = SL_NUMBER(r->result->failed_files)),
            _("requested files that were not restored: %" PRIu64 "; all others were restored"),
            r->result->failed_files);
    if (r->write_failed)
        return sl_fail_as(
            err, SL_E_SYSTEM, SL_TAG("files-failed", .count = SL_NUMBER(r->result->failed_files)),
            _("requested files that were not restored: %" PRIu64 "; all others were restored\n"
              "  fix the problems above (such as a full disk) and run the same command "
              "again: restored files are kept and are not fetched again"),
            r->result->failed_files);
    return may_lack_files ? sl_restore_fail_incomplete_roll(roll->name, err) : SL_OK;
}

sl_rc sl_restore_roll(const struct sl_restore_args *args, struct sl_restored *ret,
                      struct sl_err *err)
{
    AUTO_RESTORE *r = NULL;
    const uint64_t earlier_failures = ret->failed_files;

    SL_TRY(sl_restore_new_state(args, !args->dry_run, ret, &r, err));
    if (!args->dry_run) {
        SL_TRY(sl_restore_prepare_dest(r, err));
        SL_TRY(sl_restore_find_case_collisions(r, err));
        SL_TRY(sl_restore_check_mhl_conflict(r, err));
        SL_TRY(sl_restore_dest_check_space(r, err));
        SL_TRY(sl_restore_warn_of_unstorable(r, err));
    }
    SL_TRY(restore_all_parts(r, err));
    if (!args->dry_run) {
        sl_restore_discard_unfinished_file(r);
        SL_TRY(sl_restore_write_sound_wavs(r, err));
        sl_restore_remove_temp_dir(r);
        SL_TRY(sl_restore_apply_folder_metadata(r, err));
        sl_restore_report_rename_total(r);
        SL_TRY(sl_restore_dest_sync(r, err));
    }
    /* The report needs the count, to distinguish shards that a keeper does not list from those that
     * it listed but did not return. */
    SL_TRY(sl_restore_finish_missing_shard_count(r, err));
    /* A local error in reading the journal's tables must not be reported as an unreachable
     * keeper. */
    SL_TRY(sl_journal_io_status(args->journal, err));
    /* Update the report, because fetching the parts may have shown that keepers altered entries. */
    sl_restore_fill_keeper_reports_from_journal(r);
    sl_restore_tally_absent_shards(r);
    const sl_rc rc = decide_restore_result(r, ret->failed_files - earlier_failures, err);
    return sl_journal_final_status(args->journal, rc, err);
}
