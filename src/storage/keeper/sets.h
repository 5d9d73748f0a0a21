/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Sets of disks. A film that outgrows its disks continues on a new set, and all shards of a roll
 * stay within one set (SHOOT-7). In a mask, bit i stands for keepers[i].
 */
#pragma once

#include "format/setup.h"

#define SL_SET_EVERY 0u  /* the set of a server without the label set= */
#define SL_SETS_MAX  16u /* a set has at least two of the SL_KEEPERS_MAX keepers */

/* Returns the number in the keeper's label set=. A disk without that label is in set 1. */
unsigned sl_sets_number_of(const struct sl_keeper_info *keeper);
/* Returns the keepers of a set, including the servers that are in every set. */
uint32_t sl_sets_members(const struct sl_keeper_info *keepers, size_t count, unsigned set);
/* Returns the highest number of a set, which is at least 1. */
unsigned sl_sets_newest(const struct sl_keeper_info *keepers, size_t count);
