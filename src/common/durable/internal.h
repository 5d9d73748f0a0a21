/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Internals of the durable file store: the handle, resolving a path to its parent folder
 * (parent_folder.c), and temporary files (temp.c).
 */
#pragma once

#include <linux/openat2.h>

#include "durable/store.h"

#define SHELF_INSIDE (RESOLVE_BENEATH | RESOLVE_NO_SYMLINKS | RESOLVE_NO_MAGICLINKS)
#define SHELF_KNOWN  1024u /* folders remembered as durable; "f/00" to "s/ff" are 512 */

struct sl_shelf {
    const struct sl_os *os;
    int dir;
    int temp;                 /* t/, -1 until something is written */
    char *lies_at;            /* the folder's path, for messages; NULL: not set */
    bool buffered;            /* this file system does not support direct writes */
    char *known[SHELF_KNOWN]; /* atomic: hash table of paths, with linear probing */
};

/* If errno is EACCES, replaces the message that sl_fail_errno() just put in *err with a more
 * helpful one. Preserves errno. */
sl_rc sl_shelf_shut(const struct sl_shelf *s, sl_rc rc, struct sl_err *err);

/* A resolved path: its open parent folder and its last component. */
struct sl_place {
    const struct sl_shelf *shelf;
    int opened; /* -1 if the parent is the store's root folder */
    const char *leaf;
};

/* Opens the parent folder of `path`. With `make`, missing folders are created durably. */
sl_rc sl_place_find(struct sl_shelf *s, const char *path, bool make, struct sl_place *ret,
                    struct sl_err *err);
int sl_place_dir(const struct sl_place *p);
/* Syncs the folder, to make its entry `name` durable. */
sl_rc sl_place_sync(const struct sl_place *p, const char *name, struct sl_err *err);
void sl_place_clear(struct sl_place *p);
void sl_place_forget(struct sl_shelf *s); /* frees the cache of durable folders */

#define SHELF_TEMP_TEXT 33u /* 16 random bytes in hex, with NUL */

/* A file in t/ that is being written. It is locked, so that another writer's cleanup skips it. */
struct sl_temp {
    const struct sl_shelf *shelf;
    int fd;
    char name[SHELF_TEMP_TEXT]; /* "" once it has been renamed or removed */
};

/* Creates a temporary file. On first use, opens t/ and removes what dead writers left there.
 * `flags` is 0 or O_DIRECT, which some file systems reject. */
sl_rc sl_temp_new(struct sl_shelf *s, int flags, struct sl_temp *ret, struct sl_err *err);
void sl_temp_clear(struct sl_temp *t); /* removes the file unless it was renamed */
