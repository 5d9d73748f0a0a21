/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Uses this key's packing lists in the search for counterfeit disks (SAFE-34, transfer/samples.h).
 */
#pragma once

#include "update/roll_index.h"

/* Suggests shards of each disk's oldest roll, of its newest, and of others between them. */
void sl_listed_samples_suggest(const struct sl_roll_index *index);
