/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * A card whose offload was interrupted, or that could be read only in part, is offloaded again. It
 * then has two rolls, A001 and A001~2. This looks for the roll that has all of A001 plus the rest.
 */
#include "select/complete_roll.h"

#include "journal/disk_sets.h"
#include "journal/later_lockers.h"
#include "journal/missing_parts.h"
#include "select/roll_content.h"

sl_rc sl_complete_roll_find_for_partial_roll(struct sl *sl, const struct sl_production *prod,
                                             struct sl_journal *j, const struct sl_roll *roll,
                                             struct sl_roll *ret, struct sl_err *err)
{
    SL_AUTO_CLEAR(roll_content) own = { 0 };
    const struct sl_roll partial = *roll;
    bool is_own_read = false;

    *ret = partial;
    for (struct sl_roll later = { .index = j->roll_count };
         sl_missing_parts_previous_whole_namesake(j, &partial, &later);) {
        SL_AUTO_CLEAR(roll_content) other = { 0 };
        if (!is_own_read)
            SL_TRY(sl_roll_content_read(sl, prod, j, &partial, &own, err));
        is_own_read = true;
        if (own.is_whole && !sl_missing_parts_are_given_up(j, &partial))
            break;
        SL_TRY(sl_roll_content_read(sl, prod, j, &later, &other, err));
        if (sl_roll_content_replaces(&other, &own)) {
            *ret = later;
            break;
        }
    }
    return sl_journal_io_status(j, err);
}

sl_rc sl_complete_roll_find_for_abandoned_roll(struct sl *sl, const struct sl_production *prod,
                                               struct sl_journal *j, const struct sl_roll *roll,
                                               struct sl_roll *ret, struct sl_err *err)
{
    if (!roll->revoked &&
        (sl_missing_parts_is_unfinished(roll) || sl_missing_parts_are_given_up(j, roll)))
        return sl_complete_roll_find_for_partial_roll(sl, prod, j, roll, ret, err);
    *ret = *roll;
    return SL_OK;
}

sl_rc sl_complete_roll_find_repeat(struct sl *sl, const struct sl_production *prod,
                                   struct sl_journal *j, const struct sl_roll *roll,
                                   struct sl_roll *ret, struct sl_err *err)
{
    *ret = *roll;
    for (size_t i = 0; roll->locker >= 0 && ret->index == roll->index && i < j->roll_count; i++) {
        SL_AUTO_CLEAR(roll_content) own = { 0 }, repeated = { 0 };
        const struct sl_roll other = sl_journal_roll_at(j, i);
        if ((!sl_journal_same_roll_name(&other, roll) &&
             !sl_journal_same_roll_in_replacement(j, roll, &other)) ||
            !other.complete || other.misread || other.revoked ||
            (!roll->revoked && sl_disk_sets_of_roll(j, &other) <= sl_disk_sets_of_roll(j, roll)))
            continue;
        SL_TRY(sl_roll_content_read(sl, prod, j, roll, &own, err));
        SL_TRY(sl_roll_content_read(sl, prod, j, &other, &repeated, err));
        if (sl_roll_content_replaces(&repeated, &own))
            *ret = other;
    }
    return sl_journal_io_status(j, err);
}
