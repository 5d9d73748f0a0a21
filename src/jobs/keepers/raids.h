/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Works out what each possible raid would leave.
 */
#pragma once

#include "context/production.h"
#include "keeper/keeper.h"

/* Works out which keepers are lost in a raid on each device, operator and country, and on this
 * machine. `lines` and `locations` have one element for each of the production's keepers. */
void sl_keepers_group_by_shared_risk(const struct sl_vault *v, const struct sl_keeper_line *lines,
                                     const struct sl_keeper_location *locations,
                                     struct sl_status_raid ret[SL_RAIDS_MAX], unsigned *count);
/* Counts the keepers that remain now and after each raid, from the keepers' results in *status.
 * `roll_keeper_masks` has a bit mask for each set of keepers that lists all of some roll. A keeper
 * that is unreachable, lies or lacks data does not count, whatever it once held. */
void sl_keepers_count_raid_survivors(struct sl_status *status,
                                     const struct sl_table *roll_keeper_masks);
