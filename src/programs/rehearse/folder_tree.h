/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Operations on folder trees inside the rehearsal's own folder: copy them before a raid, erase them
 * in it, and walk them to inspect them. The user's own card is never passed to these functions.
 */
#pragma once

#include "base/limits.h"
#include "base/os.h"

#define SL_TREE_DEPTH_MAX   16u        /* maximum nesting of folders in homes and keepers */
#define SL_TREE_CHUNK_BYTES (1u << 20) /* bytes read or written at a time */

/* Open the folder `path` under `dir`, never following a symlink. The path may be longer than one
 * system call accepts. The caller closes the descriptor. SL_E_MISSING: it does not exist. */
sl_rc sl_tree_open_folder(const struct sl_os *os, int dir, const char *path, int *ret,
                          struct sl_err *err);

/* Create the folder `name` (0700) in `dir`. SL_E_SYSTEM: that name already exists. */
sl_rc sl_tree_create_folder(const struct sl_os *os, int dir, const char *name, struct sl_err *err);

/* Remove everything under the folder `name` of `dir`, and the folder itself unless `keep_root` is
 * set. A missing folder is not an error. Read-only folders are made writable first. No symlink is
 * followed, and no memory is allocated, whatever the depth. */
sl_rc sl_tree_remove(const struct sl_os *os, int dir, const char *name, bool keep_root,
                     struct sl_err *err);

/* Copy the folder `from` to `to`, which must not exist; both are in `dir`. Files are hard-linked if
 * `use_hard_links` is set and the file system allows it, and copied otherwise. Copies do not keep
 * modes and times. The depth is limited to SL_TREE_DEPTH_MAX. */
sl_rc sl_tree_copy(const struct sl_os *os, int dir, const char *from, const char *to,
                   bool use_hard_links, struct sl_err *err);

/* Copy the whole open file `from` to the open, empty file `to`. */
sl_rc sl_tree_copy_file_contents(const struct sl_os *os, int from, int to, struct sl_err *err);

/* One regular file of a tree: `name` in the open folder `dir`, with `path` relative to the top of
 * the walk. All are valid only during the callback. A failure of the callback stops the walk. */
struct sl_tree_file {
    int dir;
    const char *name, *path;
    uint64_t bytes;
};
typedef sl_rc sl_tree_file_fn(void *ctx, const struct sl_tree_file *file, struct sl_err *err);

/* Call `on_file` for every regular file under `name` of `dir`, in the file system's order. The
 * callback may change a file's contents, but must not add or remove files. The depth is limited to
 * SL_TREE_DEPTH_MAX. */
sl_rc sl_tree_walk(const struct sl_os *os, int dir, const char *name, sl_tree_file_fn *on_file,
                   void *ctx, struct sl_err *err);
