/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The running hashes of open folders (folder_hash.c), used by both the writer (write.c) and the
 * check (folder_compare.c). Internal to this module.
 */
#pragma once

#include "mhl/write.h"

struct sl_mhl_folder { /* an open folder */
    size_t path_bytes; /* length of its path within the current path */
    int64_t mtime_s;
    size_t children;
    unsigned missing_hashes; /* SL_HASH_BIT mask of the hashes that some child lacks */
    /* its children's hashes */
    struct sl_external_sort content[SL_HASH_COUNT], structure[SL_HASH_COUNT];
};

struct sl_mhl_folders {
    unsigned hashes;
    /* beyond SL_MHL_CHILDREN_BYTES_MAX, omit a folder's hashes instead of failing */
    bool may_omit_hashes;
    const struct sl_spill *spill; /* spill space for large folders, or NULL */
    struct sl_digest_set *set;
    struct sl_mhl_folder *open;
    size_t count, capacity;
    size_t digest_bytes; /* bytes of children's hashes in all open folders */
};

/* Adds a child to the deepest open folder, with its name, its content hashes, and the hashes that
 * go into the structure hash (the same for a file). The folder gets no hash of a type that any
 * child lacks. */
sl_rc sl_mhl_folders_add_child_digests(struct sl_mhl_folders *f, struct sl_view name,
                                       const struct sl_digests *content,
                                       const struct sl_digests *structure, struct sl_err *err);
sl_rc sl_mhl_folders_push(struct sl_mhl_folders *f, size_t path_bytes, int64_t mtime_s,
                          struct sl_err *err);
/* Closes the deepest folder, and returns its hashes except those in `missing_hashes`. */
sl_rc sl_mhl_folders_pop(struct sl_mhl_folders *f, struct sl_mhl_folder_hashes *ret,
                         struct sl_err *err);
void sl_mhl_folders_clear(struct sl_mhl_folders *f);
