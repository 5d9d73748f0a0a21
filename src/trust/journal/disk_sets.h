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
