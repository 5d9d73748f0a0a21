/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Decides whether a selection may lack files, because a part of a roll is missing. Only the path of
 * a file is certain: a name, a pattern or a folder may also mean files that the part lists.
 */
#include <string.h>

#include "journal/missing_parts.h"
#include "select/find.h"
#include "select/selection.h"

void sl_selection_note_roll_with_gap(struct sl_selection *selection, const struct sl_roll *roll)
{
    if (!sl_missing_parts_are_given_up(selection->journal, roll))
        memcpy(selection->lacking_roll, roll->name, sizeof roll->name);
}

void sl_selection_note_missing_parts(struct sl_selection *selection,
                                     const struct sl_find_term *term)
{
    const struct sl_journal *j = selection->journal;

    for (size_t i = 0; i < sl_journal_total_roll_count(j) && !selection->lacking_roll[0]; i++) {
        const struct sl_roll roll = sl_journal_roll_at(j, i);
        if (roll.lacks_parts && sl_find_term_may_match_in_roll(j, term, &roll))
            sl_selection_note_roll_with_gap(selection, &roll);
    }
}

sl_rc sl_selection_require_all_parts(const struct sl_selection *selection, struct sl_err *err)
{
    if (selection->lacking_roll[0] != '\0')
        return sl_restore_fail_incomplete_roll(selection->lacking_roll, err);
    for (size_t i = 0; i < selection->rolls.count; i++) {
        const struct sl_roll roll = sl_selection_journal_roll(selection, i);
        if (!roll.complete && sl_selection_roll_at(selection, i).all_files)
            return sl_restore_fail_incomplete_roll(roll.name, err);
    }
    return sl_selection_io_status(selection, err);
}
