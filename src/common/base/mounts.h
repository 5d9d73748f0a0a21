/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Reads the kernel's mount table, and finds the disks, USB sticks and cards that are mounted under
 * /media, /run/media and /mnt. It never opens a mount point, because any access to the folder of an
 * unreachable server would block.
 */
#pragma once

#include "base/os.h"
#include "base/own.h"

#define SL_MOUNTS_TABLE_PATH "/proc/self/mountinfo"

struct sl_mounts {
    struct sl_buf text; /* empty if the kernel provides no mount table */
};

/* Reads the mount table. Returns SL_E_SYSTEM if out of memory. The caller clears *ret. */
sl_rc sl_mounts_read(const struct sl_os *os, struct sl_mounts *ret, struct sl_err *err);
void sl_mounts_clear(struct sl_mounts *m);

/* Called with the mount point of each plugged-in disk, in the kernel's order. A failure stops the
 * iteration and is returned. */
typedef sl_rc sl_mounts_visit_fn(void *ctx, const char *folder, struct sl_err *err);
sl_rc sl_mounts_each_removable(const struct sl_mounts *m, sl_mounts_visit_fn *visit, void *ctx,
                               struct sl_err *err);

/* Like sl_mounts_visit_fn, with an ID that changes when something else is mounted on the same
 * folder. The ID consists of the mount's number, its device, and the mounted folder of that
 * device. */
typedef sl_rc sl_mounts_visit_id_fn(void *ctx, const char *folder, struct sl_view id,
                                    struct sl_err *err);
sl_rc sl_mounts_each_removable_with_id(const struct sl_mounts *m, sl_mounts_visit_id_fn *visit,
                                       void *ctx, struct sl_err *err);

/* Is this device ("/dev/sdb1") mounted anywhere? */
bool sl_mounts_has_device(const struct sl_mounts *m, const char *device);

/* Are the mounts the folders that the user has chosen in the app? */
bool sl_mounts_are_in_browser(const struct sl_mounts *m);

/* Does a program (FUSE) mount any device, as ntfs-3g does? */
bool sl_mounts_has_fuse_disk(const struct sl_mounts *m);

/* Finds the folder on which the root of this device is mounted. Returns false if there is none. */
bool sl_mounts_find_folder(const struct sl_mounts *m, const char *device, char *ret, size_t size);

/* The mount points of the file system with a given st_dev, as this process sees them. */
struct sl_mounts_summary {
    unsigned count;
    /* The following fields summarise all of the mount points: */
    bool in_media_folder; /* each is under /media, /run/media or /mnt */
    bool root_mounted;    /* each mounts the root of the file system */
    bool read_only;       /* at least one is read-only */
    char source[64];      /* device of the last one: "/dev/sdb1" */
};
void sl_mounts_summarise_device(const struct sl_mounts *m, uint64_t device,
                                struct sl_mounts_summary *ret);

/* Returns whether this mount point shows a mere folder (a bind mount) or an image file. */
bool sl_mounts_is_folder_or_image(const struct sl_mounts *m, const char *folder);

/* Returns whether this absolute path is on a file system served by another machine or by a
 * program. */
bool sl_mounts_is_remote_or_fuse(const struct sl_mounts *m, const char *path);
