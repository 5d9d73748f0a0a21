/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The partitions of a disk, as the kernel lists them, and which of them are nobody's; and which
 * medium is in its drive. Part of the seam's ordinary filling (os_real.c) and used by nothing else.
 */
#pragma once

#include "base/os.h"
#include "base/os_beneath.h"

/* As os->volumes(), of the disk in `of`. `udev`: "/run/udev/data"; tests have their own. */
ssize_t sl_volumes_of(const struct sl_beneath_plugged *of, const char *udev,
                      struct sl_os_volume *ret, size_t room);

/* As os->removable(), by the trees at `sys` ("/sys") and `udev`. */
size_t sl_removable_volumes(const char *sys, const char *udev, struct sl_os_removable *ret,
                            size_t max);

/* All but the file system, of the disk in `of`. */
void sl_medium_of(const struct sl_beneath_plugged *of, struct sl_os_medium *ret);

/* Is a partition's kind, as udev writes it (a GPT's GUID, or "0xef"), one that holds no files of
 * anybody: EFI's, a reserved one? */
bool sl_volume_kind_is_reserved(const char *kind);

#define SL_TABLE_BYTES (32u << 10) /* of a disk's beginning, in which its table stands */

/* The kind of the partition that begins at byte `at`, by the table (GPT or MBR) at the beginning of
 * its disk; "" where it has none there. */
void sl_volume_kind_in(struct sl_view table, uint64_t at, char ret[40]);
