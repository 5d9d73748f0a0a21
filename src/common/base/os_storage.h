/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Asks the kernel about the storage under a file: the physical disks under partitions, volumes,
 * RAIDs and container files; the server, if it is remote; and the caches in between. Used only by
 * the real OS implementation (os_real.c).
 */
#pragma once

#include "base/os.h"

struct sl_os_storage {
    char disks[SL_OS_DISK_TEXT]; /* in the format of os->disk_names() */
    bool in_memory;              /* some layer is RAM, so nothing survives a power cut */
    bool seems_in_memory;        /* see struct sl_os_space */
    bool fuse;                   /* a program serves the file system (FUSE) */
    bool has_lower_cache;        /* a lower layer reads through its own cache (os.h) */
    bool zfs;                    /* that layer is ZFS */
    bool removable;              /* one of the disks can be removed while the machine runs */
};

/* Describes the storage under an open file. Never fails: `disks` is "" if they are unknown. */
void sl_os_storage_describe_file(int fd, struct sl_os_storage *ret);

/* Describes the storage under the block device major:minor, using the sysfs tree at `sysfs_root`
 * ("/sys", except in tests). */
void sl_os_storage_describe_device(const char *sysfs_root, unsigned major_number,
                                   unsigned minor_number, struct sl_os_storage *ret);

/* Returns whether this type of file system (statfs's f_type) reads through a cache that Safelight
 * cannot flush, regardless of O_DIRECT. */
bool sl_os_storage_always_caches(uint32_t fs_type);
#define SL_FS_TYPE_ZFS UINT32_C(0x2fc12fc1)

/* The removable disk that holds a file: a card, a USB stick or a container file. */
struct sl_os_storage_removable {
    char disk[512];  /* its folder in /sys, or "" */
    char volume[32]; /* the partition, or the disk itself: "sdb1" */
};
/* Returns 1 if the file is on a removable disk, otherwise 0. */
int sl_os_storage_find_removable(int fd, struct sl_os_storage_removable *ret);
void sl_os_storage_find_removable_by_device(const char *sys, unsigned major_number,
                                            unsigned minor_number,
                                            struct sl_os_storage_removable *ret);

/* How the file system that holds a file is mounted. sl_os_storage_get_mount() returns -1 if
 * unknown. */
struct sl_os_storage_mount {
    char device[64];
    char options[1024]; /* ",rw,unhide," */
    bool root_mounted;  /* its root is mounted, not a subfolder */
};
int sl_os_storage_get_mount(int fd, struct sl_os_storage_mount *ret);

/* Flushes every cache under an open file, except the file's own page cache. Returns 0, or -1 with
 * errno if a cache remains, in which case a read may not come from the disk. */
int sl_os_storage_drop_lower_layer_caches(int fd);
