/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Lets a guided offload finish a complete roll with disks that were absent when the card was copied
 * (SHOOT-14). Such a disk gets the roll by an update, and is then read back like any other.
 */
#pragma once

#include "base/err.h"

struct offload;
struct sl_evening;

/* Call this when a roll is resumed. Updates the disks of this run that lack the roll, and adds to
 * the state those that can be read back. It fails only if repeating the offload would help. */
sl_rc sl_updated_disks_add_to_roll(struct offload *o, struct sl_err *err);
/* Call this before earlier updates are read back, which rewrites damaged entries. The read-back of
 * a waiting card could then get such an entry from the cache. */
void sl_updated_disks_read_entries_of_waiting_cards(struct sl_evening *e);
/* PLIST-6: the shards at these keepers were read back, so no update needs to read them again. */
void sl_updated_disks_remove_supplements(const struct offload *o, uint32_t verified);
