/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Keepers that the administrator has replaced, as the label replaces= of a new keeper says
 * (AWAY-5). A thief with that key can write the label too, so it only makes the table of copies
 * more cautious, and never sets v->lost. In each mask, bit i stands for keeper i.
 */
#pragma once

#include "home/home.h"

#define SL_REPLACED_NOTE "replaced"

/* Returns the keeper that the label of `successor` names, or 0. */
uint32_t sl_replaced_keepers_named_by(const struct sl_vault *v,
                                      const struct sl_keeper_info *successor);
/* Returns the replaced keepers: from the note of the last reading of the journal, or else from a
 * kit's own labels. */
uint32_t sl_replaced_keepers_load(struct sl_home *h, const struct sl_vault *v);
