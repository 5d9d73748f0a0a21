/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Records at which keepers a roll has ever been read back (REPAIR-10). A keeper's round says
 * nothing about a roll that arrived after the round began. Whether a copy was found damaged is
 * recorded separately (transfer/findings.h). In each set, bit i is keeper i.
 */
#pragma once

#include "journal/load.h"

struct sl_roll_coverage {
    uint32_t read;     /* by the machine that offloaded, or by a repair or fill of this home */
    uint32_t in_round; /* the keeper's current round will have read it when it is complete */
};

struct sl_roll_coverage sl_roll_coverage_get(struct sl_home *home, const struct sl_vault *v,
                                             const struct sl_roll *roll);
/* Adds to the record. After an error the roll merely stays unverified. */
void sl_roll_coverage_add(struct sl_home *home, const struct sl_vault *v,
                          const struct sl_roll *roll, struct sl_roll_coverage added);

/* A fill may have read its own writes from a cache. That verifies nothing, and only spares the next
 * quick fill from repeating it. */
uint32_t sl_roll_coverage_get_cached(struct sl_home *home, const struct sl_vault *v,
                                     const struct sl_roll *roll);
void sl_roll_coverage_add_cached(struct sl_home *home, const struct sl_vault *v,
                                 const struct sl_roll *roll, uint32_t keepers);
