/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Joins each proxy roll to its original's folder, and finds the originals that can wait.
 */
#include "api/restore_layout.h"

#include <stdio.h>
#include <string.h>

#include "select/proxies.h"
#include "select/proxy_origins.h"
#include "select/proxy_selection.h"
#include "select/proxy_versions.h"

struct layout {
    struct sl *sl;
    const struct sl_production *prod;
    struct sl_selection *selection;
    struct sl_restored_all *result;
    struct sl_table is_beside; /* by journal index */
};

/* A card of sound, or of a camera's proxies, is needed tonight, so it is not merely awaited. */
static sl_rc count_awaited_originals(const struct layout *l, struct sl_err *err)
{
    const struct sl_journal *j = l->selection->journal;

    for (size_t i = 0; i < l->result->roll_count; i++) {
        const struct sl_roll_report *report = &l->result->rolls[i];
        bool holds_proxies = false;
        if ((report->outcome != SL_ROLL_NOT_ARRIVED && report->outcome != SL_ROLL_PARTLY_ARRIVED) ||
            sl_proxies_is_proxy_roll(report->name))
            continue;
        if (i < sl_journal_total_roll_count(j))
            SL_TRY(sl_proxy_selection_warn_of_clips_without(l->sl, l->prod, l->selection, i,
                                                            &holds_proxies, err));
        l->result->awaited += !holds_proxies && !report->is_accepted;
    }
    return SL_OK;
}

/* Only an original that is saved, or is about to be, can take the place of a proxy clip. If the
 * proxy roll is elsewhere too, nothing is withheld, and the destination may already have both. */
static sl_rc index_original_of(const struct layout *l, const struct sl_roll *proxies,
                               struct sl_proxy_copies *copies, struct sl_err *err)
{
    struct sl_journal *j = l->selection->journal;

    for (size_t i = 0; i < j->roll_count; i++) {
        const struct sl_roll_report *report = &l->result->rolls[i];
        if (strcmp(report->name, proxies->name) != 0 ||
            (report->outcome != SL_ROLL_PENDING && !report->was_restored &&
             report->outcome != l->result->rolls[proxies->index].outcome))
            continue;
        const struct sl_roll original = sl_journal_roll_at(j, i);
        const struct sl_restore_args args = sl_restore_setup_args(l->sl, l->prod, j, &original);
        if (original.locker == proxies->locker)
            SL_TRY(sl_proxy_copies_add_original(copies, proxies, &args, err));
    }
    return SL_OK;
}

static sl_rc index_proxy_rolls(struct layout *l, struct sl_proxy_copies *copies, struct sl_err *err)
{
    struct sl_journal *j = l->selection->journal;

    for (size_t i = 0; i < sl_journal_total_roll_count(j); i++) {
        const struct sl_roll_report *report = &l->result->rolls[i];
        const struct sl_roll roll = sl_journal_roll_at(j, i);
        const struct sl_restore_args args = sl_restore_setup_args(l->sl, l->prod, j, &roll);
        bool fits_beside = false;
        if (sl_proxies_is_proxy_roll(report->name))
            SL_TRY(sl_proxy_copies_add(copies, &args, &fits_beside, err));
        if (fits_beside &&
            (report->outcome == SL_ROLL_PENDING || report->outcome == SL_ROLL_ELSEWHERE))
            SL_TRY(index_original_of(l, &roll, copies, err));
        if (report->outcome == SL_ROLL_SKIPPED && report->was_restored)
            sl_proxy_copies_mark_saved(copies, i);
        SL_TRY(sl_table_add_number(&l->is_beside, fits_beside, err));
    }
    return sl_proxy_copies_build(copies, err);
}

/* A thief's files must not mix with the film. A roll that somebody has merely named "-proxies" may
 * have the paths of the original's own files. Both keep their own folder. */
static bool keep_own_name_if_apart(const struct sl_journal *, struct sl_roll *roll, void *layout)
{
    const struct layout *l = layout;
    const char *name = l->result->rolls[roll->index].name;

    if (sl_proxies_is_proxy_roll(name) && sl_table_get_number(&l->is_beside, roll->index) == 0)
        (void)snprintf(roll->name, sizeof roll->name, "%.*s", (int)sizeof roll->name - 1, name);
    return true;
}

sl_rc sl_restore_layout_place_proxies(struct sl *sl, const struct sl_production *prod,
                                      bool is_daily_step, struct sl_selection *selection,
                                      struct sl_proxy_copies *copies,
                                      struct sl_restored_all *result, struct sl_err *err)
{
    struct layout l = { sl, prod, selection, result, sl_table_new_numbers(selection->pager) };
    struct sl_journal *j = selection->journal;

    SL_TRY(sl_proxy_origins_match_suffixes(sl, prod, j, err));
    SL_TRY(sl_proxies_rename_rolls_as_originals(j, &selection->proxy_rolls, err));
    SL_TRY(sl_proxy_versions_compare(sl, prod, selection, err));
    if (is_daily_step)
        SL_TRY(count_awaited_originals(&l, err));
    sl_rc rc = index_proxy_rolls(&l, copies, err);
    if (rc == SL_OK)
        rc = sl_journal_filter_rolls(j, keep_own_name_if_apart, &l, err);
    sl_table_clear(&l.is_beside);
    return rc;
}
