/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Identifies the file system on a device, and whether it is a poor choice for a keeper. The mount
 * table is not enough: ntfs-3g and exfat-fuse both appear there as "fuseblk".
 */
#pragma once

#include "base/err.h"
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

struct sl_disk_warning { /* its strings are static, so a calling program may keep them */
    const char *kind;    /* the tag's reason code; "": no warning */
    const char *text;    /* the problem with the disk, then advice on a second line */
    struct sl_meaning text_meaning;
};
struct sl_disk_warning sl_disk_warning(const struct sl_tag *tag, const char *text);

/* Returns the reason, if any, why the mounted file system that `space` describes should not hold a
 * keeper. */
struct sl_disk_warning sl_file_system_warning(const struct sl_os *os,
                                              const struct sl_os_space *space);

/* Returns whether `folder` is on a disk that a program mounts (FUSE, as for NTFS), and this user
 * may not empty that disk's cache. A read then proves something only after an unplugging. */
bool sl_file_system_needs_unplugging(const struct sl_os *os, int folder);

/* Call this after a write in `folder` has failed. If the disk is read-only or faulty, the first
 * line of *err gets the cause and the advice, because many reports keep only that line. */
sl_rc sl_file_system_explain_write_error(const struct sl_os *os, int folder, sl_rc rc,
                                         struct sl_err *err);

/* Returns whether *err is one that the kernel gives for a damaged or disconnected disk. */
bool sl_file_system_is_disk_error(const struct sl_err *err);
