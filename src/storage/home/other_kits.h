/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Finds traces of other kits in a key folder. Their files cannot be read without those kits.
 */
#pragma once

#include "home/home.h"

struct sl_other_kits {
    bool have_rolls;    /* another kit has offloaded here, perhaps for another production */
    bool share_keepers; /* such a kit has spooled data for one of this vault's keepers */
};

sl_rc sl_other_kits_find(struct sl_home *h, const struct sl_vault *v, struct sl_other_kits *ret,
                         struct sl_err *err);
/* Finds the keepers for which another kit's spool has a shard (bit i: keeper i). */
sl_rc sl_other_kits_find_spooled_footage(struct sl_home *h, const struct sl_vault *v, uint32_t *ret,
                                         struct sl_err *err);
