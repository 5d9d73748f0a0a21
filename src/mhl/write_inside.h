/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The hashes of folders that are open (folders.c), which the writer writes down (write.c) and a
 * check compares (compare.c). Seen by this room only.
 */
#pragma once

#include "mhl/write.h"

struct sl_mhl_folder { /* one that is open */
    size_t path_bytes; /* of the path at hand that are this folder's */
    int64_t mtime_s;
    size_t children;
    unsigned lacks; /* SL_HASH_BIT of those that not all of its children came with */
    struct sl_sorted content[SL_HASH_COUNT], structure[SL_HASH_COUNT]; /* of its children */
};

struct sl_mhl_folders {
    unsigned hashes;
    bool
        may_lack; /* past SL_MHL_CHILDREN_BYTES_MAX a folder has no hashes; else that is an error */
    const struct sl_aside *aside; /* for the children of a large one, or NULL */
    struct sl_digest_set *set;
    struct sl_mhl_folder *open;
    size_t count, room;
    size_t held; /* bytes of children, of all of them */
};

/* One more child of the deepest open folder: its name, the hashes of its content, and those that
 * its structure hash is made of (of a file the same). The folder lacks what a child lacks. */
sl_rc sl_mhl_folders_child(struct sl_mhl_folders *f, struct sl_view name,
                           const struct sl_digests *content, const struct sl_digests *structure,
                           struct sl_err *err);
sl_rc sl_mhl_folders_open(struct sl_mhl_folders *f, size_t path_bytes, int64_t mtime_s,
                          struct sl_err *err);
/* Close the deepest and give its hashes, less those that it lacks. */
sl_rc sl_mhl_folders_close(struct sl_mhl_folders *f, struct sl_mhl_roots *ret, struct sl_err *err);
void sl_mhl_folders_clear(struct sl_mhl_folders *f);
