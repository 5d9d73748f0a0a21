/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Recognises what a sync client leaves in place of a file that it has not downloaded (SAFE-33).
 */
#pragma once

#include "card/card.h"

/* Returns whether the file `item` stands for content that is not on the card. Opens no file. */
bool sl_card_is_placeholder(const struct sl_card *card, const struct sl_card_item *item);
/* Judges only a name and a size, for any kind of file. On a match, it writes the name of the real
 * file, which is shorter than `name`. */
bool sl_card_match_placeholder_name(const char *name, uint64_t bytes, char *ret);
