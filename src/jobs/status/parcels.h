/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * What `status` knows about the parcels of this kit or key folder.
 */
#pragma once

#include <safelight.h>

#include "packing/record.h"
#include "packing/source.h"

struct sl_parcels_overview {
    struct sl_parcel_record record;
    const struct sl_journal *journal; /* borrowed; has a member's rolls */
    struct sl_source *lists;          /* has the rolls if there is no journal */
    size_t roll_count;
    struct sl_wrap_count abroad; /* zeros if no message stands */
};

/* Contacts no keeper. `journal` is NULL for a write-only key. A failure is only a warning, and
 * returns false, because the rest of the status matters more. The caller clears *ret. */
bool sl_parcels_overview_load(struct sl *sl, struct sl_production *prod,
                              const struct sl_journal *journal, struct sl_parcels_overview *ret);
void sl_parcels_overview_clear(struct sl_parcels_overview *overview);

/* `index` must be less than `roll_count`. */
sl_rc sl_parcels_overview_get_roll(const struct sl_parcels_overview *overview, size_t index,
                                   struct sl_status_parcels *ret, struct sl_err *err);
