/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * What is mounted, as the kernel lists it; and of that where disks, sticks and cards are plugged
 * in: beneath /media, /run/media and /mnt. Nothing is opened: a server that is away would hold up
 * whoever only looks at its folder.
 */
#pragma once

#include "base/os.h"
#include "base/own.h"

#define SL_MOUNTS_LIST "/proc/self/mountinfo"

struct sl_mounts {
    struct sl_buf text; /* empty where the kernel gives no list */
};

/* SL_E_SYSTEM: out of memory. The caller clears *ret. */
sl_rc sl_mounts_read(const struct sl_os *os, struct sl_mounts *ret, struct sl_err *err);
void sl_mounts_clear(struct sl_mounts *m);

/* Shown the folder of each disk that is plugged in, in the kernel's order. May fail, which ends
 * the walk with its failure. */
typedef sl_rc sl_mounts_each(void *who, const char *folder, struct sl_err *err);
sl_rc sl_mounts_plugged(const struct sl_mounts *m, sl_mounts_each *each, void *who,
                        struct sl_err *err);

/* The same walk, with a text that changes when something else is mounted on the same folder: the
 * mount's number, its device and the folder of that device. */
typedef sl_rc sl_mounts_each_id(void *who, const char *folder, struct sl_view id,
                                struct sl_err *err);
sl_rc sl_mounts_plugged_ids(const struct sl_mounts *m, sl_mounts_each_id *each, void *who,
                            struct sl_err *err);

/* Is this device ("/dev/sdb1") mounted anywhere? */
bool sl_mounts_has_source(const struct sl_mounts *m, const char *device);

/* Where the file system with this st_dev is mounted, as this process sees it. */
struct sl_mounts_where {
    unsigned count;
    /* Of all of these places together: */
    bool plugged;    /* each lies where disks are plugged in */
    bool whole;      /* each shows it from its top */
    bool read_only;  /* one of them cannot be written to */
    char source[64]; /* of the last: "/dev/sdb1" */
};
void sl_mounts_where(const struct sl_mounts *m, uint64_t device, struct sl_mounts_where *ret);

/* Does another machine, or a program, serve what lies at this absolute path? */
bool sl_mounts_is_served(const struct sl_mounts *m, const char *path);
