/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Restores a roll, a few parts at a time. Their manifests determine what is wanted and what already
 * exists (plan.c, plan_join.c, plan_wanted.c). Their packs then pass through a pipeline:
 *
 *   want     selects the next pack that holds wanted data (pipeline.c, plan_pack_order.c)
 *   fetch    decodes and decrypts any k valid shards (fetch.c, shard_search.c)
 *   write    writes large files to temporary files, in order (write.c)
 *   finish   checks the hash, sets mode and time, syncs, renames (verify_files.c, dest_rename.c)
 */
#include "restore/restore.h"

#include <inttypes.h>
#include <stdio.h>

#include "base/message.h"
#include "restore/internal.h"

static const struct sl_stage STAGES[] = {
    /* work               workers        waiting */
    { sl_restore_want, 1, 0 },
    { sl_restore_fetch, FETCH_WORKERS, CARGOES_MAX },
    { sl_restore_write, 1, CARGOES_MAX },
    { sl_restore_finish, 1, CARGOES_MAX },
};

/* From *part on, which becomes the last that is done with. */
static sl_rc restore_parts(struct restore *r, size_t *part, struct sl_err *err)
{
    sl_restore_await_shard_count(r); /* the plan asks the journal */
    SL_TRY(sl_plan_part(r, *part, err));
    SL_TRY(sl_plan_join(r, part, err));
    SL_TRY(sl_plan_mark_wanted(r, err));
    if (!r->in->dry_run)
        SL_TRY(sl_plan_route(r, err));
    SL_TRY(sl_restore_start_shard_count(r, err));
    if (r->in->dry_run)
        return SL_OK;
    r->writing = r->finishing = (struct place_in_plan){ 0 };
    sl_rc rc = sl_restore_go(r, STAGES, sizeof STAGES / sizeof *STAGES, err);
    if (rc == SL_OK)
        sl_finish_rest(r);
    sl_names_give(r); /* whole files stay, whatever ended the line */
    return rc;
}

/* A part that cannot be read costs its files, not the others. */
static void lose_part(struct restore *r, const struct sl_err *why)
{
    char text[700];

    r->ret->failed_files++;
    r->unrebuilt = true;
    (void)snprintf(text, sizeof text, _("a part of roll '%s' could not be restored: %s"),
                   r->in->roll->name, why->text);
    r->in->voice->say(r->in->voice->who, SL_SAY_WARNING, text);
}

static sl_rc all_parts(struct restore *r, struct sl_err *err)
{
    const struct sl_roll *roll = r->in->roll;

    for (size_t i = 0; i < roll->part_count; i++) {
        struct sl_err why = { 0 };
        sl_rc rc = restore_parts(r, &i, &why);
        sl_restore_drop_open_files(r);
        if (rc == SL_OK)
            continue;
        if (rc != SL_E_BROKEN && rc != SL_E_REFUSED)
            return sl_fail(err, rc, "%s", why.text);
        lose_part(r, &why);
    }
    return SL_OK;
}

/* A file that was cut at a part's end, and never goes on. */
static void lose_carry(struct restore *r)
{
    struct sl_err why = { 0 };
    char name[PATH_SHOWN];

    if (r->carry == NULL)
        return;
    r->ret->failed_files++;
    (void)sl_fail(&why, SL_E_BROKEN, _("'%s' was not restored: its end is missing"),
                  sl_dest_shown(r->carry->path, name));
    sl_restore_said(r, &why);
    sl_open_file_free(r, SL_TAKE(r->carry));
}

static sl_rc judge_restore(const struct restore *r, struct sl_err *err)
{
    const struct sl_roll *roll = r->in->roll;

    SL_TRY(sl_plan_matched_soundly(r, err));
    if (sl_plan_is_all(r))
        sl_restore_report_same_name(r, r->unrebuilt || !roll->whole);
    if (!r->found && roll->whole && !sl_plan_is_all(r) && !r->unrebuilt)
        return sl_fail(err, SL_E_MISSING, _("roll '%s' has no such file or folder"), roll->name);
    if (r->unrebuilt)
        return sl_fail(
            err, SL_E_BROKEN,
            _("requested files that were not restored: %" PRIu64 "; all others were restored"),
            r->ret->failed_files);
    if (r->unwritable)
        return sl_fail(err, SL_E_SYSTEM,
                       _("requested files that were not restored: %" PRIu64
                         "; all others were restored\n"
                         "  fix the problems above (such as a full disk) and run the same command "
                         "again: restored files are kept and are not fetched again"),
                       r->ret->failed_files);
    if (!roll->whole && r->found_files < (r->in->paths != NULL ? r->in->path_count : 1))
        return sl_fail(err, SL_E_BROKEN,
                       _("roll '%s' is incomplete: its offload was interrupted, or parts of it are "
                         "missing; the available files were restored"),
                       roll->name);
    return SL_OK;
}

sl_rc sl_restore_run(const struct sl_restore_in *in, struct sl_restored *ret, struct sl_err *err)
{
    AUTO_RESTORE *r = NULL;

    SL_TRY(sl_restore_prepare(in, !in->dry_run, ret, &r, err));
    r->all_bytes = in->roll->bytes;
    if (!in->dry_run) {
        SL_TRY(sl_dest_open(r, err));
        SL_TRY(sl_twins_find(r, err));
        SL_TRY(sl_restore_apart(r, err));
        SL_TRY(sl_dest_check_space(r, err));
        SL_TRY(sl_dest_foresee(r, err));
    }
    SL_TRY(all_parts(r, err));
    if (!in->dry_run) {
        lose_carry(r);
        sl_dest_drop_temps(r);
        SL_TRY(sl_dest_folder_times(r, err));
        sl_other_names_sum_up(r);
        SL_TRY(sl_names_sync(r, err));
    }
    SL_TRY(sl_restore_start_shard_count(r, err)); /* of a roll without parts */

    /* What each keeper lacks by its own list, and what it listed and did not give. */
    sl_restore_await_shard_count(r);
    SL_TRY(sl_journal_sound(in->journal, err)); /* or a keeper would seem to be away */
    /* parts were read meanwhile: who gave wrong ones is known by now */
    sl_restore_report_entries(r);
    sl_restore_report_shards(r);
    return sl_journal_unless_lost(in->journal, judge_restore(r, err), err);
}
