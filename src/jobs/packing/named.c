/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Resolves what the user named: rolls, and for a member also clips and cuts. Clips are selected
 * exactly as `restore` selects them, so the same arguments restore them abroad.
 */
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "cut_match/used_in.h"
#include "lockers/later_lockers.h"
#include "members/revoked_rolls.h"
#include "packing/journal_clips.h"
#include "packing/run.h"
#include "packing/source_journal.h"
#include "select/misread.h"
#include "select/restore_warnings.h"

static sl_rc name_whole_roll(struct sl_packing *run, size_t index, struct sl_err *err)
{
    struct sl_packing_roll *roll = &run->rolls[index];

    free(SL_TAKE(roll->wanted_packs));
    if (roll->is_named)
        return SL_OK;
    roll->is_named = true;
    return sl_number_list_add(&run->named, (uint32_t)index, err);
}

static sl_rc name_files_of_roll(struct sl_packing *run, size_t index,
                                const struct sl_restore_args *files, struct sl_err *err)
{
    struct sl_packing_roll *roll = &run->rolls[index];
    struct sl_err cause = { 0 };

    if (!roll->is_named) {
        SL_TRY(name_whole_roll(run, index, err));
        roll->wanted_packs = calloc((size_t)run->source->rolls[index].packs + 1, sizeof(bool));
        SL_TRY(sl_check_alloc(roll->wanted_packs, err));
    }
    if (roll->wanted_packs == NULL)
        return SL_OK;
    const sl_rc rc = sl_journal_clips_mark_packs(files, roll->wanted_packs, &cause);
    if (rc == SL_E_CANCELLED || rc == SL_E_SYSTEM)
        return sl_fail_from(err, rc, &cause);
    if (rc != SL_OK)
        sl_packing_report_roll_omission_once(run, index, &cause);
    return SL_OK;
}

static sl_rc name_selected_roll(struct sl_packing *run, const struct sl_selection *selection,
                                size_t position, struct sl_err *err)
{
    struct sl_selection_item item;
    struct sl_err cause = { 0 };
    size_t index = 0;

    SL_TRY(sl_selection_get_restore_args(run->sl, &run->prod, selection, position, &item, err));
    if (item.roll.withheld) {
        (void)sl_misread_fail_with_advice(run->sl, &run->prod, selection->journal, &item.roll,
                                          &cause);
        sl_packing_report_omission(run, &cause);
        return SL_OK;
    }
    SL_TRY(sl_source_find_journal_roll(run->source, &item.roll, &index, err));
    sl_revoked_roll_warn(run->sl, selection->journal, &item.roll);
    return sl_selection_roll_at(selection, position).all_files
               ? name_whole_roll(run, index, err)
               : name_files_of_roll(run, index, &item.args, err);
}

static sl_rc name_selection(struct sl_packing *run, const struct sl_restore *clips,
                            struct sl_selection *selection, struct sl_err *err)
{
    SL_TRY(sl_selection_resolve_in_journal(run->sl, &run->prod, clips, selection, err));
    SL_TRY(sl_selection_finish(run->sl, &run->prod, selection, err));
    if (clips->used_in_count > 0) {
        SL_TRY(sl_used_in_keep_clips_of_cuts(run->sl, &run->prod, clips, selection,
                                             &run->result->cut, err));
        SL_TRY(sl_selection_finish(run->sl, &run->prod, selection, err));
    }
    for (size_t i = 0; i < selection->rolls.count; i++)
        SL_TRY(name_selected_roll(run, selection, i, err));
    if (sl_restore_warn_of_locked_lockers(run->sl, clips, selection->journal)) {
        struct sl_err cause = { 0 };
        (void)sl_later_lockers_fail_locked(&cause);
        sl_packing_report_omission(run, &cause);
    }
    if (run->named.count > 0)
        return SL_OK;
    if (run->result->left_out > 0)
        return sl_fail_from(err, run->left_out_cause.rc, &run->left_out_cause);
    SL_TRY(sl_used_in_fail_if_video_missing(&run->result->cut, SL_OK, err));
    return sl_fail_as(err, SL_E_MISSING, SL_TAG("footage-not-found"),
                      _("none of these clips is stored, so nothing was packed"));
}

static sl_rc name_clips(struct sl_packing *run, const struct sl_restore *clips, struct sl_err *err)
{
    struct sl_journal *j = sl_source_get_journal(run->source);

    if (j == NULL)
        return sl_fail_as(
            err, SL_E_USAGE, SL_TAG("clips-need-key"),
            _("this key cannot read the names of clips, so it sends only whole rolls\n"
              "  give the roll's nine-digit number, which 'safelight status' shows, "
              "or use a member's key folder that has the locker"));
    SL_AUTO_CLEAR(selection) selection = sl_selection_empty(j->pager);
    selection.journal = j;
    const sl_rc rc = name_selection(run, clips, &selection, err);
    selection.journal = NULL; /* The source owns it. */
    if (j->locked_count > 0 &&
        (rc == SL_E_REFUSED || rc == SL_E_MISSING || sl_used_in_misses_media(&run->result->cut)))
        sl_warn(run->sl, SL_TAG("clips-need-key"),
                _("clips cannot be found in the lockers that are locked here\n"
                  "  to send a whole roll, give its nine-digit number, which 'safelight status' "
                  "shows"));
    return rc;
}

/* Anything else may be a mistyped roll. */
static bool is_clip_or_pattern(const char *typed)
{
    return strpbrk(typed, ".*?") != NULL || strchr(typed, '/') != strrchr(typed, '/');
}

/* Sets *ret to the roll that an argument names, or leaves it if the argument is for the selection.
 * With a cut, a name only says where to search, as in a restore. */
static sl_rc find_whole_roll(struct sl_packing *run, const char *typed, size_t *ret,
                             struct sl_err *err)
{
    char number[SL_ROLL_NUMBER_TEXT];
    struct sl_err cause = { 0 };

    if (typed[0] == '\0' || sl_session_parse_roll_number(typed, number))
        return sl_source_find_roll(run->source, typed, ret, err);
    if (run->job->used_in_count > 0)
        return SL_OK;
    const sl_rc rc = sl_source_find_roll(run->source, typed, ret, &cause);
    const bool may_be_clip =
        sl_source_get_journal(run->source) != NULL ? rc == SL_E_MISSING : is_clip_or_pattern(typed);
    return rc == SL_OK || may_be_clip ? SL_OK : sl_fail_from(err, rc, &cause);
}

/* `clip_args` has space for all arguments. Clips go before whole rolls, because they are small. */
static sl_rc resolve_arguments(struct sl_packing *run, const char **clip_args, struct sl_err *err)
{
    const struct sl_parcels_send *job = run->job;
    SL_AUTO_CLEAR(number_list) rolls = { 0 };
    struct sl_restore clips = { .paths = clip_args,
                                .used_in = job->used_in,
                                .used_in_count = job->used_in_count,
                                .revoked = true };

    for (size_t i = 0; i < job->roll_count; i++) {
        size_t roll = SIZE_MAX;
        SL_TRY(find_whole_roll(run, job->rolls[i], &roll, err));
        if (roll != SIZE_MAX)
            SL_TRY(sl_number_list_add(&rolls, (uint32_t)roll, err));
        else
            clip_args[clips.path_count++] = job->rolls[i];
    }
    const sl_rc rc =
        clips.path_count + clips.used_in_count > 0 ? name_clips(run, &clips, err) : SL_OK;
    /* For a single name that is no clip either, the search for a roll has the better advice. */
    if ((rc == SL_E_MISSING || rc == SL_E_REFUSED) && clips.used_in_count == 0 &&
        clips.path_count == 1 && !is_clip_or_pattern(clip_args[0]))
        SL_TRY(sl_source_find_roll(run->source, clip_args[0], &(size_t){ 0 }, err));
    SL_TRY(rc);
    for (size_t i = 0; i < rolls.count; i++)
        SL_TRY(name_whole_roll(run, rolls.at[i], err));
    return SL_OK;
}

sl_rc sl_packing_resolve_names(struct sl_packing *run, struct sl_err *err)
{
    const char **clip_args = calloc(run->job->roll_count + 1, sizeof *clip_args);

    SL_TRY(sl_check_alloc(clip_args, err));
    const sl_rc rc = resolve_arguments(run, clip_args, err);
    free(clip_args);
    return rc;
}
