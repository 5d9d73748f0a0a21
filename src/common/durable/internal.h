/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Internals of the durable file store: the handle, resolving a path to its parent folder
 * (parent_folder.c), temporary files (temp.c), and a browser's swap files (in_place.c).
 */
#pragma once

#include <linux/openat2.h>

#include "durable/store.h"

#define FILESTORE_RESOLVE_FLAGS (RESOLVE_BENEATH | RESOLVE_NO_SYMLINKS | RESOLVE_NO_MAGICLINKS)
#define FILESTORE_SYNCED_MAX    1024u /* folders remembered as durable; "f/00" to "s/ff" are 512 */

struct sl_filestore {
    const struct sl_os *os;
    int dir;
    int temp_dir;                 /* the open folder t/, or -1 until something is written */
    char *display_path;           /* the folder's path, for messages; NULL: not set */
    bool no_direct_io;            /* this file system does not support direct writes */
    bool leftovers_removed;       /* atomic */
    unsigned nested_depth;        /* see sl_filestore_set_nested_depth() */
    struct sl_meter *write_meter; /* may be NULL */
    /* atomic: hash table of paths, with linear probing */
    char *synced_folders[FILESTORE_SYNCED_MAX];
};

/* If errno is EACCES, replaces the message that sl_fail_errno() just put in *err with a more
 * helpful one. Preserves errno. */
sl_rc sl_durable_explain_eacces(const struct sl_filestore *store, sl_rc rc, struct sl_err *err);

/* A resolved path: its open parent folder and its last component. */
struct sl_durable_parent {
    const struct sl_filestore *store;
    int fd; /* -1 if the parent is the store's root folder */
    const char *name;
};

/* Opens the parent folder of `path`. With `create`, missing folders are created durably. */
sl_rc sl_durable_parent_open(struct sl_filestore *store, const char *path, bool create,
                             struct sl_durable_parent *ret, struct sl_err *err);
int sl_durable_parent_fd(const struct sl_durable_parent *parent);
/* Syncs the folder, to make its entry `name` durable. */
sl_rc sl_durable_parent_sync(const struct sl_durable_parent *parent, const char *name,
                             struct sl_err *err);
void sl_durable_parent_clear(struct sl_durable_parent *parent);
/* frees the cache of durable folders */
void sl_durable_free_folder_cache(struct sl_filestore *store);

/* Writes all pieces at the start of the file. Returns 0, or -1 with errno. */
int sl_durable_write_pieces(const struct sl_os *os, int fd, const struct sl_view *pieces,
                            size_t count);
/* Removes the swap file that a browser left while it wrote `parent->name`, if there is one. */
void sl_durable_remove_swap_file(const struct sl_durable_parent *parent);

/* A browser writes NAME through a swap file with this extension. */
#define BROWSER_SUFFIX  ".crswap"
#define TEMP_NAME_BYTES 33u /* 16 random bytes in hex, with NUL */

/* A file in t/ that is being written. It is locked, so that another writer's cleanup skips it. */
struct sl_durable_temp {
    const struct sl_filestore *store;
    int fd;
    char name[TEMP_NAME_BYTES]; /* "" once it has been renamed or removed */
};

/* Like sl_filestore_remove_leftovers(). If it fails, nothing may be created. */
sl_rc sl_durable_remove_leftovers(struct sl_filestore *store, struct sl_err *err);
/* Creates a temporary file. `flags` is 0 or O_DIRECT, which some file systems reject. */
sl_rc sl_durable_temp_new(struct sl_filestore *store, int flags, struct sl_durable_temp *ret,
                          struct sl_err *err);
void sl_durable_temp_clear(struct sl_durable_temp *t); /* removes the file unless it was renamed */
