/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Internal declarations of the keeper module: the kinds of keeper for the list in keeper.c, helpers
 * that they share, and the folder keeper's handle.
 */
#pragma once

#include "durable/store.h"
#include "format/setup.h"
#include "keeper/keeper.h"
#include "net/net.h"

extern const struct sl_keeper_kind sl_keeper_dir;
extern const struct sl_keeper_kind sl_keeper_sftp;
extern const struct sl_keeper_kind sl_keeper_dav, sl_keeper_davs; /* without and with TLS */
extern const struct sl_keeper_kind sl_keeper_s3;
extern const struct sl_keeper_kind sl_keeper_keep;

/* Adds the keeper's name to an error. keeper.c does this for every operation except open() and
 * list(). */
sl_rc sl_keeper_named(const struct sl_keeper *k, sl_rc rc, struct sl_err *err);

struct dir_keeper { /* a keeper in a folder that is mounted on this machine */
    struct sl_keeper keeper;
    const struct sl_os *os;
    struct sl_shelf *shelf;
    bool in_memory;             /* tmpfs: no proof can be better than SL_PROOF_MEMORY */
    bool cached_below;          /* O_DIRECT alone does not reach the disk (base/os.h) */
    bool zfs;                   /* the cache is that of ZFS */
    unsigned shards;            /* shards stored through this handle */
    struct sl_folder_id within; /* as in struct sl_keeper_place */
};

/* One copy of a keeper's folder, wherever its disk is mounted. */
struct dir_copy {
    int root, folder; /* open during the callback, which can keep `folder` by setting it to -1 */
    char plain[SL_KEEPER_PLAIN]; /* the root's path */
    struct sl_folder_id within;
};
/* An error from this callback ends the search and is returned. */
typedef sl_rc dir_copy_each(void *who, struct dir_copy *copy, struct sl_err *err);
/* Calls `each` once for every copy of this keeper's folder, starting with the one at the configured
 * path, if it exists. */
sl_rc sl_keeper_dir_find(const struct sl_keeper_at *at, dir_copy_each *each, void *who,
                         struct sl_err *err);

#define DIR_FLAGS  (O_RDONLY | O_DIRECTORY)
/* Nothing of ours on a keeper's disk is reached through a link. */
#define DIR_INSIDE (RESOLVE_BENEATH | RESOLVE_NO_SYMLINKS | RESOLVE_NO_MAGICLINKS)

/* Implements sl_keeper_place_of() for a folder keeper. */
void sl_keeper_dir_place(struct sl_keeper *k, struct sl_keeper_place *ret);
/* Returns true if the user declared primarycache=metadata or none, meaning that ZFS caches none of
 * the keeper's files. */
bool sl_keeper_is_uncached(const char *labels);

/* Rewrites a server address in place, from another common notation to a scheme in KINDS.
 * SL_E_USAGE: the address is ambiguous, and the message shows both meanings. Any other text is left
 * unchanged. */
sl_rc sl_keeper_spell(char url[SL_KEEPER_URL_MAX + 1], struct sl_err *err);
/* Returns whether a path shows that its server speaks WebDAV. */
bool sl_keeper_leads_to_dav(const char *rest);
/* Returns the length of a place without its labels. */
size_t sl_keeper_labels_at(const char *url);

sl_rc sl_keeper_dir_list(struct sl_keeper *k, enum sl_object_kind kind, sl_keeper_each each,
                         void *who, uint64_t *odd, struct sl_err *err);
