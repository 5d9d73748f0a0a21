/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Lists the stored entries of the connected keepers, and compares them with the record of parcels.
 */
#pragma once

#include "packing/run.h"

struct sl_listed_entry {
    bool is_connected; /* a connected keeper has it */
    bool is_packed;    /* a written parcel holds it; for a courier, a parcel on their disks */
    bool is_included;  /* this run needs no further copy of it */
};

struct sl_entry_listing {
    struct sl_listed_entry *entries; /* by index in the record */
    size_t known_count;              /* the entries from this index on are new to the record */
    uint32_t keepers;                /* bit i: keeper i was listed completely */
};

/* Appends the new entries to the record, keeper by keeper, and sets `is_connected`. SL_E_RETRY: no
 * keeper is connected. Clear *ret even after a failure. */
sl_rc sl_entry_listing_scan_keepers(struct sl_packing *run, struct sl_entry_listing *ret,
                                    struct sl_err *err);
void sl_entry_listing_clear(struct sl_entry_listing *listing);
