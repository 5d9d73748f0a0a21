/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * How far a roll is on its way abroad, according to the sender's record. No verdict depends on it.
 */
#pragma once

#include <safelight.h>

#include "packing/record.h"

static inline enum sl_parcels_state sl_packing_roll_state(const struct sl_parcel_record *record,
                                                          const char *number)
{
    const struct sl_recorded_roll *roll = sl_parcel_record_find_roll(record, number);

    if (roll != NULL && roll->has_arrived)
        return SL_PARCELS_ARRIVED;
    return roll != NULL && roll->is_packed ? SL_PARCELS_PACKED : SL_PARCELS_ONLY_HERE;
}

static inline bool sl_packing_is_confirmed(const struct sl_parcel_record *record,
                                           const char *number)
{
    const struct sl_recorded_roll *roll = sl_parcel_record_find_roll(record, number);

    return roll != NULL && roll->has_arrived && roll->is_confirmed;
}
