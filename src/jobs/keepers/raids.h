/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Works out what each possible raid would leave.
 */
#pragma once

#include <safelight.h>

#include "keeper/keeper.h"
#include "production/production.h"

/* Works out which keepers are lost in a raid on each device, operator and country, and on this
 * machine. `lines` and `locations` have one element for each of the production's keepers. */
void sl_keepers_group_by_shared_risk(const struct sl_vault *v, const struct sl_keeper_line *lines,
                                     const struct sl_keeper_location *locations,
                                     struct sl_status_raid ret[SL_RAIDS_MAX], unsigned *count);
/* Returns whether a thief who has this machine could erase the keeper: a local disk, or an account
 * whose saved credentials allow more than appending. */
bool sl_keepers_can_machine_erase(const struct sl_vault *v, size_t keeper_index,
                                  const struct sl_keeper_line *line);
/* Returns the keepers that answer, are not marked lost, and were not seen to lie. */
uint32_t sl_keepers_find_usable(const struct sl_status *status);
/* Counts the keepers that remain now and after each raid, from status->here and disks->copies.
 * An unplugged disk counts with what it is known to hold, and the seizure of this machine does not
 * take it. */
void sl_keepers_count_raid_survivors(struct sl_status *status, struct sl_status_disks *disks);
