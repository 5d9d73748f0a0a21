/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Public API: random access to any part of any clip without a restore, directly or through a FUSE
 * mount. Include safelight.h, not this file.
 */
#ifndef SAFELIGHT_LOOK_H
#define SAFELIGHT_LOOK_H

#include <safelight.h>

struct sl_look; /* everything that a home can read, as a tree: LOCKER/ROLL/... */

struct sl_look_job {
    struct sl_home_at at;
    /* cache of encrypted data from keepers; 0: 64 MiB, or 16 with at.low_memory */
    uint64_t cache_bytes;
};
/* Open the tree. The journal is read once, so later rolls do not appear. A roll's file names are
 * read on first access. The caller owns *ret, and must close it before ending `sl`. The functions
 * below may be called from several threads at once. */
sl_rc sl_look_open(struct sl *sl, const struct sl_look_job *job, struct sl_look **ret,
                   struct sl_err *err);
void sl_look_close(struct sl_look *l);

#define SL_LOOK_TOP UINT64_C(1) /* the root folder, which contains the lockers */

struct sl_look_thing {
    uint64_t id; /* valid while the tree is open; never 0 */
    bool folder;
    uint64_t bytes;
    int64_t mtime_s;
    uint32_t mtime_ns;
    char name[256]; /* not escaped; longer names are shortened as in a restore */
};
/* Look up an item. SL_E_MISSING: it does not exist. Any other failure means that the roll's file
 * names cannot be fetched at the moment. */
sl_rc sl_look_at(struct sl_look *l, uint64_t id, struct sl_look_thing *ret, struct sl_err *err);
sl_rc sl_look_find(struct sl_look *l, uint64_t folder, const char *name, struct sl_look_thing *ret,
                   struct sl_err *err);
/* sl_look_names() lists a folder, starting at index `from`. It stops with SL_OK when `each` returns
 * false. */
typedef bool sl_look_each(void *who, uint64_t number, const struct sl_look_thing *thing);
sl_rc sl_look_names(struct sl_look *l, uint64_t folder, uint64_t from, sl_look_each *each,
                    void *who, struct sl_err *err);

/* Read-ahead state for one reader of a file: sequential reads are prefetched. It must start zeroed,
 * and outlive every call that it is passed to. */
struct sl_look_pace {
    uint64_t next, ahead;
};
/* Read `count` bytes at offset `from`. *got is smaller only at the end of the file. `pace` may be
 * NULL. Every byte is authenticated before it is returned, and keepers that lie are named in a
 * message. SL_E_BROKEN: these bytes cannot be rebuilt. SL_E_RETRY: they are temporarily
 * unavailable. Other bytes may still be readable in both cases. */
sl_rc sl_look_read(struct sl_look *l, uint64_t file, struct sl_look_pace *pace, uint64_t from,
                   size_t count, void *to, size_t *got, struct sl_err *err);

/* ---- the same tree as a file system ---- */

struct sl_mount {
    struct sl_look_job look;
    const char *dir; /* an empty folder, or the stale mount point of a killed mount */
    /* Called when the mount is ready, with the numbers of lockers and rolls. */
    sl_rc (*ready)(void *who, uint64_t lockers, uint64_t rolls, struct sl_err *err);
    void *who;
};
/* Mount everything that the home can read at `dir`, for this user account only. Runs until
 * sl_stop() or `fusermount3 -u`, which both give SL_OK. SL_E_USAGE: `dir` is not an empty folder.
 * SL_E_REFUSED: something is mounted there. SL_E_SYSTEM: FUSE is missing or not permitted. */
sl_rc sl_mount_serve(struct sl *sl, const struct sl_mount *job, struct sl_err *err);

#endif
