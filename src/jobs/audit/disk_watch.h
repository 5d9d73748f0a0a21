/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Watches which keepers' disks are connected while the user unplugs them (PAGE-4, PAGE-5). Each
 * function looks only at the keepers in the mask `among`.
 */
#pragma once

#include "home/home.h"

#define SL_DISK_POLL_MS   250u
#define SL_DISK_GONE_MS   3000u /* A disk counts as unplugged only if it stays absent so long. */
#define SL_DISK_RETURN_MS 5000u /* This is long enough for a desktop to mount a disk. */
#define SL_DISK_RETEST_MS 1000u /* No disk is pulled out and mounted again in less time. */

/* A keeper does not count as connected while two copies of its folder are present, because we could
 * not tell which one was unplugged. */
uint32_t sl_disk_watch_connected(const struct sl_os *os, const struct sl_vault *v, uint32_t among);

/* Only "unreachable" and "not found" count. A keeper that gives any other error is neither
 * connected nor absent. */
uint32_t sl_disk_watch_absent(const struct sl_os *os, const struct sl_vault *v, uint32_t among);

/* A folder can still be listed from memory after its disk has gone. Only a keeper that stores a new
 * file now is known to be on another disk than the one in the user's hand. */
uint32_t sl_disk_watch_failing_write_test(const struct sl_os *os, const struct sl_vault *v,
                                          uint32_t among);
