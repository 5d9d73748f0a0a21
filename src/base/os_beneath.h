/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * What lies beneath a file, as the kernel tells it: the disks below partitions, volumes, RAIDs and
 * container files; who serves it, where that is another machine; and which caches are on the way.
 * Part of the seam's ordinary filling (os_real.c) and used by nothing else.
 */
#pragma once

#include "base/os.h"

struct sl_beneath {
    char disks[SL_OS_DISK_TEXT]; /* as os->disk() gives them */
    bool in_memory;              /* some of it is memory: nothing there outlives a power cut */
    bool seems_in_memory;        /* see struct sl_os_space */
    bool by_program;             /* a program serves the file system */
    bool cached;  /* something on the way down reads through a cache of its own (os.h) */
    bool zfs;     /* that is ZFS */
    bool unplugs; /* one of the disks can be taken out while the machine runs */
};

/* Never fails: what cannot be known is "". */
void sl_beneath_file(int fd, struct sl_beneath *ret);

/* The same of the block device major:minor, by the tree at `sys` ("/sys"; tests have their own). */
void sl_beneath_device(const char *sys, unsigned major_number, unsigned minor_number,
                       struct sl_beneath *ret);

/* Does a file system of this kind (statfs's f_type) read through a cache that nothing here empties,
 * whatever O_DIRECT says? */
bool sl_beneath_hoards(uint32_t kind);
#define SL_BENEATH_ZFS UINT32_C(0x2fc12fc1)

/* The disk that can be unplugged on which a file lies: a card, a stick, a container file. */
struct sl_beneath_plugged {
    char disk[512];  /* its folder in /sys, or "" */
    char volume[32]; /* the partition of it, or the disk itself: "sdb1" */
};
/* 1, or 0 where there is none. */
int sl_beneath_plugged(int fd, struct sl_beneath_plugged *ret);
void sl_beneath_plugged_device(const char *sys, unsigned major_number, unsigned minor_number,
                               struct sl_beneath_plugged *ret);

/* How the file system is mounted that a file lies on. -1: it cannot be known. */
struct sl_beneath_mount {
    char device[64];
    char options[1024]; /* ",rw,unhide," */
    bool whole;         /* from its top, and not a folder of it */
};
int sl_beneath_mount(int fd, struct sl_beneath_mount *ret);

/* Empty every cache on the way down from an open file, its own excepted. 0, or -1 with errno where
 * one is left: then nobody knows whether a reading comes from the disk. */
int sl_beneath_forget(int fd);
