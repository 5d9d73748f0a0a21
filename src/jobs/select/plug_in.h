/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Finds the keepers to connect for a roll, so that nobody fetches a disk in vain (SHOOT-6).
 */
#pragma once

#include "journal/load.h"

struct sl_plug_in {
    const char *names[SL_KEEPERS_MAX]; /* borrowed from the vault */
    unsigned count;
    unsigned need; /* how many of them are enough; 0 if the connected keepers seem to be */
};

/* Returns those keepers of the mask `absent` that hold the roll. If too few are known to, it adds
 * those that may. */
struct sl_plug_in sl_plug_in_find(struct sl_home *home, const struct sl_journal *j,
                                  const struct sl_roll *roll, uint32_t absent);
