/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Finds the packs of rolls that the user gave up as lost. Rolls can share packs, so a pack is given
 * up only if every roll that needs it is.
 */
#include "audit/given_up.h"

#include "audit/health_survey.h"
#include "journal/missing_parts.h"

static sl_rc collect_packs_by_given_up_state(const struct sl_journal *j, bool given_up,
                                             struct sl_pack_runs *ret, struct sl_err *err)
{
    for (size_t i = 0; i < sl_journal_trusted_roll_count(j); i++) {
        const struct sl_roll roll = sl_journal_roll_at(j, i);
        if (sl_missing_parts_is_damage_accepted(j, &roll) != given_up)
            continue;
        for (size_t n = 0; n < roll.part_count; n++) {
            const struct sl_journal_entry part = sl_journal_roll_part(j, &roll, n);
            SL_TRY(sl_pack_runs_add_part(ret, j, &part, err));
        }
    }
    return sl_pack_runs_normalise(ret, err);
}

sl_rc sl_given_up_list_packs(const struct sl_journal *j, struct sl_pack_runs *ret,
                             struct sl_err *err)
{
    SL_AUTO_CLEAR(pack_runs) given_up = sl_pack_runs_new(j), needed = sl_pack_runs_new(j);

    *ret = sl_pack_runs_new(j);
    SL_TRY(collect_packs_by_given_up_state(j, true, &given_up, err));
    if (given_up.packs + given_up.lost == 0)
        return SL_OK;
    SL_TRY(collect_packs_by_given_up_state(j, false, &needed, err));
    ret->lost = needed.lost == 0 ? given_up.lost : 0;
    for (size_t i = 0; i < given_up.at.count; i++) {
        const struct sl_pack_run run = sl_pack_run_at(&given_up, i);
        for (uint64_t n = 0; n < run.count; n++) {
            const struct sl_pack_run single = { run.session, run.first + n, 1 };
            if (!sl_survey_runs_overlap(&needed, single))
                SL_TRY(sl_pack_runs_append(ret, single, err));
        }
    }
    return sl_pack_runs_normalise(ret, err);
}
