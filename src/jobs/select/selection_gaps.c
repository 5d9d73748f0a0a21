/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Decides whether a selection may lack files, because a roll is unfinished or a part of it is
 * missing. Only the path of a file is certain: a name, a pattern or a folder may also mean files
 * that the missing part lists.
 */
#include <string.h>

#include "base/message.h"
#include "journal/answered.h"
#include "journal/missing_parts.h"
#include "select/complete_roll.h"
#include "select/find.h"
#include "select/proxies.h"
#include "select/roll_presence.h"
#include "select/selection.h"

bool sl_selection_accepts_unfinished(const struct sl_journal *j, const struct sl_roll *roll)
{
    struct sl_roll original = *roll;

    if (!sl_missing_parts_is_unfinished(roll))
        return false;
    sl_proxies_original_roll_name(roll->name, original.name);
    original.claimed_time = INT64_MIN; /* Proxy clips may be made before or after it. */
    return sl_missing_parts_are_given_up(j, roll) ||
           (sl_proxies_is_proxy_roll(roll->name) &&
            sl_missing_parts_has_whole_namesake(j, &original));
}

bool sl_selection_accepts_failure(const struct sl_journal *j, const struct sl_roll *roll,
                                  const struct sl_err *failure)
{
    return sl_selection_accepts_unfinished(j, roll) &&
           (sl_meaning_has_kind(&failure->meaning, "roll-incomplete") ||
            sl_missing_parts_is_damage_accepted(j, roll) ||
            (sl_proxies_is_proxy_roll(roll->name) && !sl_journal_is_only_from_parcels(j)));
}

void sl_selection_note_roll_with_gap(struct sl_selection *selection, const struct sl_roll *roll)
{
    if (!sl_missing_parts_are_given_up(selection->journal, roll) &&
        !sl_selection_accepts_unfinished(selection->journal, roll))
        selection->lacking_roll = *roll;
}

sl_rc sl_selection_is_replaced_for_term(struct sl *sl, const struct sl_production *prod,
                                        const struct sl_selection *selection,
                                        const struct sl_find_term *term, const struct sl_roll *roll,
                                        bool *ret, struct sl_err *err)
{
    struct sl_roll whole = *roll;

    if (!selection->proxies)
        SL_TRY(sl_complete_roll_find_for_abandoned_roll(sl, prod, selection->journal, roll, &whole,
                                                        err));
    *ret = whole.index != roll->index &&
           sl_find_term_may_match_in_roll(selection->journal, term, &whole) &&
           !sl_roll_presence_exceeds(selection->journal, roll, &whole);
    return SL_OK;
}

sl_rc sl_selection_note_missing_parts(struct sl *sl, const struct sl_production *prod,
                                      struct sl_selection *selection,
                                      const struct sl_find_term *term, struct sl_err *err)
{
    const struct sl_journal *j = selection->journal;

    for (size_t i = 0; i < sl_journal_total_roll_count(j) && !selection->lacking_roll.name[0];
         i++) {
        const struct sl_roll roll = sl_journal_roll_at(j, i);
        bool is_replaced = false;
        if (roll.complete || !sl_find_term_may_match_in_roll(j, term, &roll))
            continue;
        SL_TRY(
            sl_selection_is_replaced_for_term(sl, prod, selection, term, &roll, &is_replaced, err));
        if (!is_replaced)
            sl_selection_note_roll_with_gap(selection, &roll);
    }
    return SL_OK;
}

void sl_selection_advise_on_unfinished(const struct sl_roll *roll, struct sl_err *failure)
{
    if (sl_missing_parts_is_unfinished(roll) && !roll->revoked)
        (void)sl_advise(failure, failure->rc, NULL,
                        _("finish its offload, or offload the card again; if the card is gone: "
                          "safelight repair --lost %s"),
                        roll->number);
}

static sl_rc fail_incomplete(const struct sl_journal *j, const struct sl_roll *roll,
                             struct sl_err *err)
{
    struct sl_err failure = { 0 };
    const sl_rc rc = sl_restore_fail_incomplete_roll(roll->name, &failure);

    if (!sl_missing_parts_are_given_up(j, roll))
        sl_selection_advise_on_unfinished(roll, &failure);
    return sl_fail_from(err, rc, &failure);
}

sl_rc sl_selection_require_all_parts(const struct sl_selection *selection, struct sl_err *err)
{
    if (selection->lacking_roll.name[0] != '\0')
        return fail_incomplete(selection->journal, &selection->lacking_roll, err);
    for (size_t i = 0; i < selection->rolls.count; i++) {
        const struct sl_roll roll = sl_selection_journal_roll(selection, i);
        const struct sl_selection_roll r = sl_selection_roll_at(selection, i);
        if (!roll.complete && r.all_files &&
            (r.named || !sl_selection_accepts_unfinished(selection->journal, &roll)))
            return fail_incomplete(selection->journal, &roll, err);
    }
    return sl_selection_io_status(selection, err);
}
