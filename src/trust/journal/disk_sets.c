/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Reads the state of the sets of disks from sessions and NEXT_SET entries.
 */
#include "journal/disk_sets.h"

unsigned sl_disk_sets_of_roll(const struct sl_journal *j, const struct sl_roll *roll)
{
    /* A writer that knows no sets gives every disk a slot, so the verdict says more than those. */
    for (size_t i = 0; i < j->keeper_count; i++)
        if (((roll->verified_keepers | roll->read_back) >> i & 1) != 0 &&
            sl_sets_number_of(&j->vault->keepers[i]) != SL_SET_EVERY)
            return sl_sets_number_of(&j->vault->keepers[i]);
    if (roll->part_count == 0)
        return 1;
    const struct sl_journal_entry last = sl_journal_roll_part(j, roll, roll->part_count - 1);
    const struct sl_journal_session s = sl_journal_session_at(j, last.session);
    return sl_sets_of_session(&s.summary);
}
