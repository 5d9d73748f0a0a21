/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The handle of a keeper on a server. remote_keeper.c forwards its operations to a network process,
 * where client/ carries them out. remote_proof.c checks the evidence that comes back.
 */
#pragma once

#include "format/setup.h"
#include "keeper/remote_call.h"

struct remote_keeper {
    struct sl_keeper keeper;
    struct sl_remote remote;
    /* for opening it again in a new process */
    struct sl_keeper_config config;
    struct sl_secret *credentials; /* a copy, because the vault may replace its own meanwhile */
    char url[SL_NET_URL_MAX + 1], labels[SL_KEEPER_LABELS_MAX + 1];
    struct sl_id folder;

    bool needs_cleanup;       /* WebDAV: an upload has left a temporary folder */
    bool write_only;          /* keep://: it has neither a read nor an audit token */
    bool verified_from_cache; /* keep://: the server could not bypass its cache */
};

static inline struct remote_keeper *as_remote_keeper(struct sl_keeper *k)
{
    return (struct remote_keeper *)k;
}

struct sl_remote_request sl_remote_make_object_request(enum sl_remote_operation operation,
                                                       const struct sl_object *name);
/* Like sl_remote_call(), but first opens the keeper again if that is necessary. */
sl_rc sl_remote_keeper_call_with_restart(struct sl_keeper *keeper, struct sl_remote_request request,
                                         struct sl_remote_result *ret, struct sl_err *err);
/* Removes the keeper's folder after sl_server_test_run(), if the account may. */
void sl_remote_keeper_remove_folder(struct sl_keeper *k);

/* The three ways to implement sl_keeper_verify(). */
typedef sl_rc sl_remote_verify_fn(struct sl_keeper *k, const struct sl_object *name,
                                  const struct sl_view *pieces, size_t count,
                                  struct sl_aligned_memory scratch, enum sl_proof *ret,
                                  struct sl_err *err);
sl_remote_verify_fn sl_remote_verify_by_mac, sl_remote_verify_by_reading,
    sl_remote_verify_by_etag_or_reading;
