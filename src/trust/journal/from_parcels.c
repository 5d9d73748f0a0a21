/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Finds the sessions of rolls that were read from received copies.
 */
#include "journal/from_parcels.h"

#include "journal/disk_sets.h"
#include "transfer/received_reads.h"

bool sl_journal_is_roll_from_parcels(const struct sl_journal *j, size_t session)
{
    const uint32_t copies = sl_received_keepers_with_copy_in_use(j->vault);
    struct sl_journal_entry e;

    if (copies == 0 || !sl_disk_sets_session_has_roll(j, session))
        return false;
    for (struct sl_journal_walk w = sl_journal_begin_session_walk(j, session);
         sl_journal_walk_next(&w, &e);)
        if ((e.held_by & ~copies) == 0)
            return true;
    return false;
}
