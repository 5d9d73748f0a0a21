/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Random access to any part of any clip without a restore, directly or through a FUSE mount.
 */
#ifndef SAFELIGHT_TREE_H
#define SAFELIGHT_TREE_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include <safelight/context.h>
#include <safelight/err.h>
#include <safelight/key_location.h>

struct sl_tree; /* everything that a key folder can read, as a tree: LOCKER/ROLL/... */

struct sl_tree_job {
    struct sl_key_location at;
    /* cache of encrypted data from keepers; 0: 64 MiB, or 16 with at.low_memory */
    uint64_t cache_bytes;
};
/* Open the tree. The journal is read once, so later rolls do not appear. A roll's file names are
 * read on first access. The caller owns *ret, and must close it before ending `sl`. The functions
 * below may be called from several threads at once. */
sl_rc sl_tree_open(struct sl *sl, const struct sl_tree_job *job, struct sl_tree **ret,
                   struct sl_err *err);
void sl_tree_close(struct sl_tree *tree);

#define SL_TREE_ROOT UINT64_C(1) /* the root folder, which contains the lockers */

struct sl_tree_item {
    uint64_t id; /* valid while the tree is open; never 0 */
    bool folder;
    uint64_t bytes;
    int64_t mtime_s;
    uint32_t mtime_ns;
    char name[256]; /* not escaped; longer names are shortened as in a restore */
};
/* Look up an item. SL_E_MISSING: it does not exist. Any other failure means that the roll's file
 * names cannot be fetched at the moment. */
sl_rc sl_tree_get_item(struct sl_tree *tree, uint64_t id, struct sl_tree_item *ret,
                       struct sl_err *err);
sl_rc sl_tree_find_item(struct sl_tree *tree, uint64_t folder, const char *name,
                        struct sl_tree_item *ret, struct sl_err *err);
typedef bool sl_tree_each(void *ctx, uint64_t number, const struct sl_tree_item *item);
/* List a folder, starting at index `from`. It stops with SL_OK when `each` returns false. */
sl_rc sl_tree_list_folder(struct sl_tree *tree, uint64_t folder, uint64_t from, sl_tree_each *each,
                          void *ctx, struct sl_err *err);

struct sl_tree_clip {
    char key[1024]; /* the same for a clip's parts and its proxy clips; "" if it is no video */
    uint32_t part;  /* of a clip that the camera has split, from 1; or 0 */
    bool is_proxy;
};
/* Say what a file is to its clip, from its name and the name of its folder. */
sl_rc sl_tree_describe_clip(const char *folder, const char *name, struct sl_tree_clip *ret,
                            struct sl_err *err);

/* Read-ahead state for one reader of a file: sequential reads are prefetched. It must start zeroed,
 * and outlive every call that it is passed to. */
struct sl_tree_read_ahead {
    uint64_t next, ahead;
};
/* Read `count` bytes at offset `from`. *got is smaller only at the end of the file. `ahead` may be
 * NULL. Every byte is authenticated before it is returned, and keepers that lie are named in a
 * message. SL_E_BROKEN: these bytes cannot be rebuilt. SL_E_RETRY: they are temporarily
 * unavailable. Other bytes may still be readable in both cases. */
sl_rc sl_tree_read_file(struct sl_tree *tree, uint64_t file, struct sl_tree_read_ahead *ahead,
                        uint64_t from, size_t count, void *to, size_t *got, struct sl_err *err);

/* ---- the same tree as a file system ---- */

struct sl_mount {
    struct sl_tree_job tree;
    const char *dir; /* an empty folder, or the stale mount point of a killed mount */
    /* Called when the mount is ready, with the numbers of lockers and rolls. */
    sl_rc (*ready)(void *ctx, uint64_t lockers, uint64_t rolls, struct sl_err *err);
    void *ctx;
};
/* Mount everything that the key folder can read at `dir`, for this user account only. Runs until
 * sl_stop() or `fusermount3 -u`, which both give SL_OK. SL_E_USAGE: `dir` is not an empty folder.
 * SL_E_REFUSED: something is mounted there. SL_E_SYSTEM: FUSE is missing or not permitted. */
sl_rc sl_mount_serve(struct sl *sl, const struct sl_mount *job, struct sl_err *err);

#endif
