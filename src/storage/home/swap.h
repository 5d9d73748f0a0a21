/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Detects whether memory may be swapped to a disk unencrypted. Keys are locked in memory and never
 * swapped, but packs in progress are too large to lock.
 */
#pragma once

#include "base/os.h"

/* Returns true if the kernel swaps to anything that is not known to be encrypted or in memory: a
 * file, a partition or an LVM volume. Returns false for swap on dm-crypt, for zram without a
 * backing disk, for no swap, and if the system does not say (no /proc). */
bool sl_swap_may_be_unencrypted(const struct sl_os *os);
