/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Internal declarations of the keeper module: the kinds of keeper for the list in keeper.c, helpers
 * that they share, and the folder keeper's handle.
 */
#pragma once

#include "durable/store.h"
#include "format/setup.h"
#include "keeper/keeper.h"
#include "keeper/other_copies.h"
#include "keeper/received.h"
#include "net/net.h"

extern const struct sl_keeper_kind sl_keeper_dir;
extern const struct sl_keeper_kind sl_keeper_sftp;
extern const struct sl_keeper_kind sl_keeper_dav, sl_keeper_davs; /* without and with TLS */
extern const struct sl_keeper_kind sl_keeper_s3;
extern const struct sl_keeper_kind sl_keeper_keep;

/* Adds the keeper's name to an error. keeper.c does this for every operation except open() and
 * list(). */
sl_rc sl_keeper_add_name_to_error(const struct sl_keeper *k, sl_rc rc, struct sl_err *err);

#define DIR_COPIES_MAX 8u

struct dir_open_copy { /* an open copy of a keeper's folder */
    struct sl_filestore *store;
    char name[SL_KEEPER_DISPLAY_TEXT];
    bool duplicate; /* it is beside the keeper's folder, under a name such as "ID (1)" */
};

/* the files of one kind that were found away from their standard path */
struct misplaced_list {
    struct misplaced_file *files;
    size_t count, capacity;
    bool sorted, searched, prefix_searched[256];
};

struct dir_keeper { /* a keeper in a folder that is mounted on this machine */
    struct sl_keeper keeper;
    const struct sl_os *os;
    struct sl_filestore *store;
    bool in_memory;                        /* tmpfs: no proof can be better than SL_PROOF_MEMORY */
    bool has_lower_cache;                  /* O_DIRECT alone does not reach the disk (base/os.h) */
    bool zfs;                              /* the cache is that of ZFS */
    bool in_browser;                       /* a rename costs as much as hashing the file */
    bool syncfs_examined, syncfs_reliable; /* see sl_keeper_can_defer_sync() */
    char device[64];          /* the node of its removable disk, which goes with that disk; or "" */
    unsigned shards_stored;   /* shards stored through this handle */
    uint64_t shards_that_fit; /* before the free space must be asked for again */
    struct sl_folder_id found_in; /* as in struct sl_keeper_location */

    /* the first has `store`; the others are only read */
    struct dir_open_copy copies[DIR_COPIES_MAX];
    unsigned copy_count;
    bool siblings_searched;
    struct misplaced_list misplaced[2];
    struct sl_misplaced_count unsearched;
    uint8_t rejected_name[SL_NAME_BYTES]; /* see sl_keeper_dir_count_rejected_copies() */
    unsigned rejected;
};

/* ---- dir_put.c. keeper.h has the contracts. ---- */

sl_rc sl_keeper_dir_create_folders(struct sl_keeper *k, const struct sl_object *names, size_t count,
                                   struct sl_err *err);
sl_rc sl_keeper_dir_put(struct sl_keeper *k, const struct sl_object *name,
                        const struct sl_view *pieces, size_t count, struct sl_err *err);
sl_rc sl_keeper_dir_put_new_shard(struct sl_keeper *k, const struct sl_object *name,
                                  const struct sl_view *pieces, size_t count, bool defer_sync,
                                  struct sl_err *err);

/* ---- dir_misplaced.c ---- */

/* Adds a copy to read from. If the handle takes the descriptor, *folder becomes -1. */
void sl_keeper_dir_add_folder_to_search(struct dir_keeper *k, int *folder, const char *name,
                                        bool duplicate);
/* Returns whether one of the first `copy_count` copies of the folder has a file at the object's
 * standard path. */
bool sl_keeper_dir_is_in_first_folder_copies(const struct dir_keeper *k, unsigned copy_count,
                                             const struct sl_object *name);
/* These functions search for misplaced objects. The first searches folders such as "f (1)" and
 * "f/ac (1)". The second also searches "f/ac". */
void sl_keeper_dir_scan_sync_conflict_folders(struct dir_keeper *k, enum sl_object_kind kind);
void sl_keeper_dir_find_misplaced_in_prefix(struct dir_keeper *k, enum sl_object_kind kind,
                                            uint8_t prefix);
/* Lists the objects that only these searches have found. */
sl_rc sl_keeper_dir_list_misplaced(struct dir_keeper *k, enum sl_object_kind kind,
                                   sl_keeper_object_fn each, void *ctx, struct sl_err *err);
void sl_keeper_dir_forget_misplaced(struct dir_keeper *k, enum sl_object_kind kind);

/* Locates an object's file. It borrows from the handle, and `path` may point to `standard_path`. */
struct dir_file {
    const struct sl_filestore *store;
    const char *path;
    char standard_path[SL_OBJECT_TEXT];
};
/* Finds alternative `number` (from 0) to the file at an object's standard path. Only files of the
 * right length count. */
bool sl_keeper_dir_find_nth_other_object_copy(struct dir_keeper *k, const struct sl_object *name,
                                              unsigned number, struct dir_file *ret);
/* Returns how many files of this object sl_keeper_switch_to_next_object_copy() has rejected. */
unsigned sl_keeper_dir_count_rejected_copies(const struct dir_keeper *k,
                                             const struct sl_object *name);

/* ---- received.c and received_fallback.c ---- */

/* Returns SL_E_MISSING if the open `folder`, called `name` in `root`, is a received copy. */
sl_rc sl_keeper_dir_check_not_received(const struct sl_os *os, int root, int folder,
                                       const char *name, const char *display_name,
                                       struct sl_err *err);

/* These implement the keeper's operations for a handle that has a fallback. */
void sl_keeper_fallback_free(struct sl_keeper_fallback *fallback);
sl_rc sl_keeper_get_with_fallback(struct sl_keeper *k, const struct sl_object *name, uint64_t from,
                                  size_t count, uint8_t *to, struct sl_err *err);
sl_rc sl_keeper_list_including_fallback(struct sl_keeper *k, enum sl_object_kind kind,
                                        sl_keeper_object_fn each, void *ctx,
                                        uint64_t *foreign_count, struct sl_err *err);
/* These two return false for a handle without a fallback. */
bool sl_keeper_fallback_has(struct sl_keeper *k, const struct sl_object *name);
bool sl_keeper_fallback_toggle_for_object(struct sl_keeper *k, const struct sl_object *name);

/* ---- the other files ---- */

/* One copy of a keeper's folder, wherever its disk is mounted. */
struct dir_found_copy {
    int root, folder; /* open during the callback, which can keep `folder` by setting it to -1 */
    char display_name[SL_KEEPER_DISPLAY_TEXT]; /* the root's path */
    struct sl_folder_id found_in;
};
/* An error from this callback ends the search and is returned. */
typedef sl_rc dir_copy_fn(void *ctx, struct dir_found_copy *copy, struct sl_err *err);
/* Calls `each` once for every copy of this keeper's folder, starting with the one at the configured
 * path, if it exists. */
sl_rc sl_keeper_dir_find_copies(const struct sl_keeper_config *config, dir_copy_fn *each, void *ctx,
                                struct sl_err *err);
/* Does the same for the received copies, starting with those in `folders`. */
sl_rc sl_keeper_dir_find_received(const struct sl_keeper_config *config,
                                  const struct sl_received_folders *folders, dir_copy_fn *each,
                                  void *ctx, struct sl_err *err);

#define DIR_FLAGS         (O_RDONLY | O_DIRECTORY)
/* Nothing of ours on a keeper's disk is reached through a link. */
#define DIR_RESOLVE_FLAGS (RESOLVE_BENEATH | RESOLVE_NO_SYMLINKS | RESOLVE_NO_MAGICLINKS)

/* Implements sl_keeper_get_location() for a folder keeper. */
void sl_keeper_dir_get_location(struct sl_keeper *k, struct sl_keeper_location *ret);
/* Returns true if the user declared primarycache=metadata or none, meaning that ZFS caches none of
 * the keeper's files. */
bool sl_keeper_is_declared_uncached(const char *labels);

/* Rewrites a server address in place, from another common notation to a scheme in KINDS.
 * SL_E_USAGE: the address is ambiguous, and the message shows both meanings. Any other text is left
 * unchanged. */
sl_rc sl_keeper_normalise_url(char url[SL_KEEPER_URL_MAX + 1], struct sl_err *err);
/* Returns whether a path shows that its server speaks WebDAV. */
bool sl_keeper_is_webdav_path(const char *path);
/* Returns the length of a keeper's URL or path without the labels that follow it. */
size_t sl_keeper_labels_offset(const char *url);

sl_rc sl_keeper_dir_list(struct sl_keeper *k, enum sl_object_kind kind, sl_keeper_object_fn each,
                         void *ctx, uint64_t *foreign_count, struct sl_err *err);

/* ---- dir_errors.c ---- */

void sl_keeper_dir_note_device(struct dir_keeper *k, const struct sl_os_space *space);
/* Replaces an error of the system if the keeper's disk was unplugged. Returns the new result. */
sl_rc sl_keeper_dir_explain_if_unplugged(const struct dir_keeper *k, sl_rc rc, struct sl_err *err);
/* The same for an error below the open folder `root` at `path`, before there is a handle. */
sl_rc sl_keeper_dir_explain_open_error(const struct sl_os *os, const char *path, int root, sl_rc rc,
                                       struct sl_err *err);
/* The same after a write, which may also have failed on a read-only or damaged disk. */
sl_rc sl_keeper_dir_explain_write_error(const struct dir_keeper *k, sl_rc rc, struct sl_err *err);
