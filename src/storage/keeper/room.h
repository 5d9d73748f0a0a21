/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * A keeper's room for footage. Shards leave a reserve on each disk, so that a full disk still takes
 * entries, such as those that revoke a seized key (SHOOT-10).
 */
#pragma once

#include "keeper/keeper.h"

#define SL_ROOM_UNKNOWN UINT64_MAX

/* Returns the reserve on a disk of this size, which is at most 1 % of it. */
uint64_t sl_room_reserve_bytes(uint64_t disk_bytes);
/* Returns the free bytes less the reserve, or SL_ROOM_UNKNOWN. A server does not report its size,
 * and so has no reserve. */
uint64_t sl_room_for_footage(const struct sl_os *os, struct sl_keeper *k);
/* Does the same with half the reserve. A disk that was away may get entries before the last roll of
 * its set, which must still fit there. */
uint64_t sl_room_for_accepted_footage(const struct sl_os *os, struct sl_keeper *k);
