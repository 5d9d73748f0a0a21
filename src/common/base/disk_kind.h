/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Whether a folder's disk can leave the computer. A drive letter, or a mount point under /media,
 * does not show that: built-in partitions and cloud drives get them too.
 */
#pragma once

#include "base/file_system.h"
#include "base/os.h"

/* The top folder of the running system. safelight.exe maps this path to the drive of Windows. */
#define SL_DISK_KIND_SYSTEM_PATH "/proc/self/root"

/* All members are false for an external disk, and if the system does not say. */
struct sl_disk_kind {
    /* On the system's disk, or on a bus that does not unplug. Windows may report a Thunderbolt disk
     * in the same way. */
    bool built_in;
    bool system;  /* on the same physical disk as the running system */
    bool no_disk; /* Windows only: a cloud drive, a network folder or a container file */
};
struct sl_disk_kind sl_disk_kind_of(const struct sl_os *os, int fd);

/* Returns whether a keeper in this folder can never count for a verdict, because this system proves
 * a copy only by unplugging its disk (PAGE-5, SAFE-25). */
bool sl_disk_kind_never_counts(const struct sl_os *os, const char *folder);

struct sl_disk_warning sl_disk_kind_never_counts_warning(void);
struct sl_disk_warning sl_disk_kind_no_disk_warning(void);
