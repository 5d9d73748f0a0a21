/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * A guided offload keeps each disk's copy of its entries until it has read that disk back
 * (PLIST-15). If the offload is forgotten, these and the lists' checksums let an update verify the
 * roll without its card. They are supplements under another id, so they give an update no work
 * while the offload may still be finished.
 */
#pragma once

#include "home/packing_list.h"

/* Returns the id under which the supplements with this keeper's kept entries are stored. */
struct sl_id sl_kept_entries_owner(const struct sl_id *keeper);
/* Removes those of the selected roll. A failure only wastes space. */
void sl_kept_entries_remove(struct sl_packing_lists *lists, const struct sl_id *keeper);
/* Makes the next update or read-back verify every copy that has kept entries. */
sl_rc sl_kept_entries_request_verification(struct sl_home *h, const struct sl_vault *v,
                                           struct sl_err *err);
