/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Lists the partitions of a disk as the kernel sees them, recognises reserved partitions, and
 * identifies the medium in a drive. Used only by the real OS implementation (os_real.c).
 */
#pragma once

#include "base/os.h"
#include "base/os_storage.h"

/* Implements os->volumes() for a removable disk. `udev` is "/run/udev/data", except in tests. */
ssize_t sl_os_volumes_list_disk_partitions(const struct sl_os_storage_removable *removable,
                                           const char *udev, struct sl_os_volume *ret,
                                           size_t capacity);

/* Implements os->removable(), using the trees at `sys` ("/sys") and `udev`. */
size_t sl_os_volumes_list_removable(const char *sys, const char *udev, struct sl_os_removable *ret,
                                    size_t max);

/* Fills in all of *ret except the file system type. */
void sl_os_volumes_identify_medium(const struct sl_os_storage_removable *removable,
                                   struct sl_os_medium *ret);

/* Returns whether a partition type in udev's notation (a GPT GUID, or "0xef") is one that holds no
 * user files: an EFI or reserved partition. */
bool sl_os_volumes_is_reserved_type(const char *type);

/* bytes at the start of a disk that hold its partition table */
#define SL_PARTITION_TABLE_BYTES (32u << 10)

/* Looks up the type of the partition that starts at byte `offset` in the partition table (GPT or
 * MBR) from the start of its disk. Writes "" if there is no such partition. */
void sl_os_volumes_find_partition_type(struct sl_view table, uint64_t offset, char ret[40]);
