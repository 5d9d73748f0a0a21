/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Recognises the folder of any production's keeper, without a key.
 */
#pragma once

#include "card/card.h"

/* A keeper's folder has a name of 32 hex digits, and a subfolder for shards or entries. The name
 * alone says little, because apps name their caches by MD5 sums. A folder with such a name that
 * cannot be read counts as a keeper's. `path` is relative to the card. */
bool sl_card_is_keeper_folder(const struct sl_os *os, struct sl_card *card, const char *path);
bool sl_card_is_keeper_name(const char *name);
