/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Identifies the file system on a device, and whether it is a poor choice for a keeper. The mount
 * table is not enough: ntfs-3g and exfat-fuse both appear there as "fuseblk".
 */
#pragma once

#include "base/os.h"

struct sl_file_system {
    char type[24];        /* as udev names it: "ntfs", "exfat", "crypto_LUKS"; "": unknown */
    char label[64];       /* any bytes; "": none, or unknown */
    bool on_block_device; /* on a block device, not in a file */
};

/* Queries udev, which any user may do. Without udev, reads the first sectors of `device`, which
 * usually requires root. Never fails: unknown fields are left empty. */
void sl_file_system_identify(const struct sl_os *os, const char *device,
                             struct sl_file_system *ret);

struct sl_disk_warning {
    const char *kind; /* stable: "read-only", "ntfs", "exfat-fuse", "fuse"; "": no warning */
    const char *text; /* the problem with the disk, then advice on a second line */
};

/* Returns the reason, if any, why the mounted file system that `space` describes should not hold a
 * keeper. */
struct sl_disk_warning sl_file_system_warning(const struct sl_os *os,
                                              const struct sl_os_space *space);
