/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * A received copy is a keeper's folder that was built from parcels. It is old and partial, so it
 * must never pass for the keeper. A file in it marks it, on every machine and under every path:
 * sl_keeper_open() does not accept it, and no read from it counts as a proof.
 */
#pragma once

#include "format/setup.h"
#include "keeper/keeper.h"

/* How a command uses received copies. */
enum sl_received_use {
    SL_RECEIVED_NEVER,
    SL_RECEIVED_IF_AWAY, /* in place of a keeper that does not answer */
    SL_RECEIVED_ALWAYS,  /* also for the objects that an answering keeper lacks */
    SL_RECEIVED_ONLY,    /* no real keeper is contacted */
};

/* Opens the received copy of keeper `id` in the existing folder `root`, an absolute path. With
 * `create`, a missing copy is created and marked, and the handle accepts sl_keeper_put().
 * SL_E_MISSING: there is no copy. SL_E_USAGE: the keeper itself is there. The caller owns *ret. */
sl_rc sl_keeper_open_received(const struct sl_os *os, const char *root, const struct sl_id *id,
                              bool create, struct sl_keeper **ret, struct sl_err *err);

/* Returns SL_E_USAGE if `root` has a folder of keeper `id` that `receive` did not create. */
sl_rc sl_keeper_refuse_original_folder(const struct sl_os *os, const char *root,
                                       const struct sl_id *id, struct sl_err *err);

#define SL_RECEIVED_FOLDERS_MAX 8u

struct sl_received_folders { /* absolute paths, the newest first */
    char at[SL_RECEIVED_FOLDERS_MAX][SL_KEEPER_URL_MAX + 1];
    size_t count;
};

/* Opens one read-only handle for all received copies of a keeper: those in `folders`, and those
 * that the search for the keeper itself passes over. *ret stays NULL if there is none. */
sl_rc sl_keeper_open_received_copies(const struct sl_keeper_config *config,
                                     const struct sl_received_folders *folders,
                                     struct sl_keeper **ret, struct sl_err *err);

/* Opens the keeper `id` in `root`, or its received copy, for a caller that only reads. */
sl_rc sl_keeper_open_received_or_original(const struct sl_os *os, const char *root,
                                          const struct sl_id *id, struct sl_keeper **ret,
                                          struct sl_err *err);

/* Stores an entry through a read-only handle of a received copy. The keeper still needs it. */
sl_rc sl_keeper_put_in_received(struct sl_keeper *k, const struct sl_object *name,
                                struct sl_view entry, struct sl_err *err);

/* Makes `k` list and read from `received` whatever the keeper does not return, and set *used when
 * it does. It takes `received`, even after a failure. `used` must outlive the handle's use. */
sl_rc sl_keeper_set_fallback(struct sl_keeper *k, struct sl_keeper *received, bool *used,
                             struct sl_err *err);
/* Returns whether the keeper's own file was damaged, so that the received one is read instead. */
bool sl_keeper_fallback_is_selected_for_object(const struct sl_keeper *k,
                                               const struct sl_object *name);

/* Returns `rc`, with the message that this location has only a received copy. */
sl_rc sl_keeper_fail_only_received_copy(const char *display_name, sl_rc rc, struct sl_err *err);

/* Returns a folder's path as messages show it. */
struct sl_received_path {
    char text[SL_KEEPER_DISPLAY_TEXT];
};
struct sl_received_path sl_received_path_display(const char *path);
