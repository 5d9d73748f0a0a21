/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * What the journal says about the sets of disks: which set holds a roll, and which sets are in use,
 * full or closed (SHOOT-7, SHOOT-9).
 */
#pragma once

#include "journal/load.h"
#include "keeper/sets.h"

/* Returns the set that holds the shards of a roll. */
unsigned sl_disk_sets_of_roll(const struct sl_journal *j, const struct sl_roll *roll);

/* In each mask, bit n stands for set n. Every set is either closed, in use or spare. */
struct sl_disk_sets {
    unsigned current; /* the newest set in use */
    uint32_t closed, in_use, spare;
    uint32_t full; /* closed, or still in use for majorities until its closing is done */
};
struct sl_disk_sets sl_disk_sets_read(const struct sl_journal *j);

/* ---- In these masks, bit i stands for keeper i. ---- */

/* A keeper that was only partly read does not count (unread.h). */
uint32_t sl_disk_sets_answering_keepers(const struct sl_journal *j);
/* Returns the disks of closed and spare sets. No majority counts them. */
uint32_t sl_disk_sets_uncounted(const struct sl_journal *j);
/* Returns the disks that a check or a repair leaves for another day: no disk of their set answers,
 * and it is not the current set, or the user has connected another. */
uint32_t sl_disk_sets_put_away(const struct sl_journal *j);

struct sl_set_tally {
    unsigned count, total;
};
/* Counts `keepers` among the members of each of `sets` that are not `ignored`. Returns the tally of
 * the set that is furthest from a majority, so a majority there is a majority in each. */
struct sl_set_tally sl_disk_sets_weakest_tally(const struct sl_vault *v, uint32_t sets,
                                               uint32_t keepers, uint32_t ignored);

/* Returns whether a keeper should hold the entries of a session. A full disk has no room for the
 * entries of later sets' rolls. */
bool sl_disk_sets_takes_entries(const struct sl_keeper_info *keeper,
                                const struct sl_session_summary *s);
/* Returns whether the session has a part or a verdict, or may have one that was not read. */
bool sl_disk_sets_session_has_roll(const struct sl_journal *j, size_t session);
