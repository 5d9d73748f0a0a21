/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Which file system is on a device, and whether it is a poor choice for a keeper. The mount table
 * does not say: ntfs-3g and exfat-fuse both appear there as "fuseblk".
 */
#pragma once

#include "base/os.h"

struct sl_file_system {
    char type[24];  /* as udev names it: "ntfs", "exfat", "crypto_LUKS"; "": unknown */
    char label[64]; /* any bytes; "": none, or unknown */
    bool block;     /* it is on a block device, not in a file */
};

/* Asks udev, which any user may do. Without udev it reads the first sectors of `device`, which
 * usually takes root. Never fails: what cannot be known is left empty. */
void sl_file_system_on(const struct sl_os *os, const char *device, struct sl_file_system *ret);

struct sl_disk_warning {
    const char *kind; /* stable: "read-only", "ntfs", "exfat-fuse", "fuse"; "": no warning */
    const char *text; /* what is wrong with the disk, and on a second line what to do */
};

/* Why the mounted file system that `space` describes should not hold a keeper. */
struct sl_disk_warning sl_file_system_warning(const struct sl_os *os,
                                              const struct sl_os_space *space);
