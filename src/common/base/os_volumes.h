/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Lists the partitions of a disk as the kernel sees them, recognises reserved partitions, and
 * identifies the medium in a drive. Used only by the real OS implementation (os_real.c).
 */
#pragma once

#include "base/os.h"
#include "base/os_storage.h"

/* Implements os->volumes() for the disk in `of`. `udev` is "/run/udev/data", except in tests. */
ssize_t sl_volumes_of(const struct sl_beneath_plugged *of, const char *udev,
                      struct sl_os_volume *ret, size_t room);

/* Implements os->removable(), using the trees at `sys` ("/sys") and `udev`. */
size_t sl_removable_volumes(const char *sys, const char *udev, struct sl_os_removable *ret,
                            size_t max);

/* Fills in all of *ret except the file system type, for the disk in `of`. */
void sl_medium_of(const struct sl_beneath_plugged *of, struct sl_os_medium *ret);

/* Returns whether a partition type in udev's notation (a GPT GUID, or "0xef") is one that holds no
 * user files: an EFI or reserved partition. */
bool sl_volume_kind_is_reserved(const char *kind);

#define SL_TABLE_BYTES (32u << 10) /* bytes at the start of a disk that hold its partition table */

/* Looks up the type of the partition that starts at byte `at` in the partition table (GPT or MBR)
 * from the start of its disk. Writes "" if there is no such partition. */
void sl_volume_kind_in(struct sl_view table, uint64_t at, char ret[40]);
