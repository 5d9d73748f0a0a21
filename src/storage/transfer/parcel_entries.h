/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Reads the entries in a folder of parcels as if they were at keepers. A person who has no key
 * folder yet cannot run `receive`, and needs these entries to get one.
 */
#pragma once

#include "keeper/keeper.h"

/* Several productions may send their parcels to one folder. */
#define SL_PARCEL_KEEPERS_MAX 256u

struct sl_parcel_keepers {
    struct sl_id ids[SL_PARCEL_KEEPERS_MAX];
    size_t count;
};
/* Lists the keepers with entries in the parcels below `folder`. *unread gets the last I/O error. */
sl_rc sl_parcel_entries_list_keepers(const struct sl_os *os, const char *folder,
                                     struct sl_parcel_keepers *ret, struct sl_err *unread,
                                     struct sl_err *err);

/* Opens a read-only handle that counts as a received copy, and has no shards. *ret stays NULL if
 * the parcels have no entry of this keeper. */
sl_rc sl_parcel_entries_open_as_keeper(const struct sl_os *os, const char *folder,
                                       const struct sl_id *keeper, struct sl_keeper **ret,
                                       struct sl_err *err);
