/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Keeps misread rolls out of a selection that was made by locker, pattern, clip name or cut.
 */
#include "base/message.h"
#include "select/misread.h"
#include "select/selection.h"

/* Returns whether every path that is selected in `bad` is also selected in the roll with the index
 * `good`. */
static bool is_covered_by_good_roll(const struct sl_selection *selection,
                                    const struct sl_selection_roll *bad, size_t good)
{
    const uint32_t position =
        good < selection->positions.count ? sl_table_get_number(&selection->positions, good) : 0;
    char path[SL_NAME_INDEX_NAME_MAX + 1];

    if (position == 0)
        return false;
    const struct sl_selection_roll other = sl_selection_roll_at(selection, position - 1);
    if (other.all_files || bad->all_files)
        return other.all_files;
    const size_t end = sl_name_index_lower_bound(&selection->paths, bad->group + 1, sl_view_of(""));
    for (size_t row = sl_name_index_lower_bound(&selection->paths, bad->group, sl_view_of(""));
         row < end; row++) {
        (void)sl_name_index_get_name(&selection->paths, row, path);
        if (!sl_name_index_has(&selection->paths, other.group, sl_view_of(path)))
            return false;
    }
    return true;
}

sl_rc sl_selection_resolve_misread(struct sl *sl, const struct sl_production *prod, bool for_cut,
                                   struct sl_selection *selection, struct sl_err *err)
{
    SL_TRY(sl_name_index_build(&selection->paths, err));
    for (size_t i = 0; i < selection->rolls.count; i++) {
        struct sl_selection_roll r = sl_selection_roll_at(selection, i);
        const struct sl_roll roll = sl_selection_journal_roll(selection, i);
        struct sl_misread m;
        SL_TRY(sl_misread_assess(sl, prod, selection->journal, &roll, &m, err));
        if (m.is_misread && r.numbered)
            sl_misread_warn(sl, &roll, &m);
        if (!m.is_misread || r.numbered)
            continue;
        sl_journal_flag_roll_as_withheld(selection->journal, roll.index);
        if (m.good_index == SIZE_MAX || !(m.same_card || for_cut))
            continue;
        const struct sl_roll good = sl_journal_roll_at(selection->journal, m.good_index);
        /* Add the good roll, because a pattern such as 'A00?' matches the misread A001 but not
         * A001~2. */
        if (r.all_files)
            SL_TRY(sl_selection_add_roll(selection, &good, err));
        if (!is_covered_by_good_roll(selection, &r, m.good_index))
            continue;
        r.all_files = false;
        r.count = 0;
        sl_table_set(&selection->rolls, i, &r);
        sl_warn(sl, SL_TAG("good-roll-used", .roll = roll.name, .name = m.good_path),
                _("roll '%s' is misread: the good roll '%s' is used instead"), roll.name,
                m.good_path);
    }
    return sl_selection_io_status(selection, err);
}
