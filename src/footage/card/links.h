/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Finds out whether a symbolic link on a card is only another name for something that the walk
 * reads anyway. Nothing is read through a link.
 */
#pragma once

#include "base/table.h"
#include "card/card.h"

/* Sets *ret if `link` resolves to a file or folder of the card that is not left out. `targets`
 * caches one walk of the card, in `pager`: start with all zeros, and end with sl_table_clear(). */
sl_rc sl_card_link_is_internal(struct sl_card *card, const struct sl_card_item *link,
                               struct sl_pager *pager, struct sl_table *targets, bool *ret,
                               struct sl_err *err);
