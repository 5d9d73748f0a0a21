/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Keeps v->full_sets and v->spare_sets. The key folder saves what the journal last said, for the
 * commands that do not load it. No majority relies on this.
 */
#pragma once

#include "production/production.h"

void sl_set_state_load(struct sl_production *prod);
void sl_set_state_update(struct sl_production *prod, const struct sl_journal *j);
/* Returns the disks of full and spare sets (bit i: keeper i). Nothing waits for them. */
uint32_t sl_set_state_resting_disks(const struct sl_vault *v);
