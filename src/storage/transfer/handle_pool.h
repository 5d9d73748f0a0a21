/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * A pool of open keeper handles, because connecting to a remote keeper takes about a second. A
 * handle serves one thread at a time.
 */
#pragma once

#include "transfer/connector.h"

#define SL_HANDLE_POOL_SIZE 3u /* handles kept open per keeper */

struct sl_handle_pool { /* must outlive every handle taken from it */
    struct sl_connector connector;
    struct sl_keeper *idle[SL_KEEPERS_MAX][SL_HANDLE_POOL_SIZE]; /* atomic */
    bool warned_of_memory; /* a fetcher has given the memory warning, so later ones do not */
};

/* The caller owns *ret. */
sl_rc sl_handle_pool_new(const struct sl_os *os, const struct sl_vault *v,
                         enum sl_timeout_policy policy, struct sl_handle_pool **ret,
                         struct sl_err *err);
void sl_handle_pool_free(struct sl_handle_pool *pool);
SL_OWNED(handle_pool)

/* Returns a handle to a keeper for the calling thread: an open one from the pool, or a new one from
 * sl_connector_open_keeper(). Return it to the pool or free it. Thread-safe. */
sl_rc sl_handle_pool_acquire(struct sl_handle_pool *pool, size_t keeper_index,
                             struct sl_keeper **ret, struct sl_err *err);
/* Returns a handle to the pool, disconnected if connections are limited. `k` may be NULL. */
void sl_handle_pool_release(struct sl_handle_pool *pool, size_t keeper_index, struct sl_keeper *k);
/* Closes all handles in the pool. */
void sl_handle_pool_close_all(struct sl_handle_pool *pool);
bool sl_handle_pool_has_idle(const struct sl_handle_pool *pool, size_t keeper_index);

/* Estimates the memory that all processes use for remote keepers, with `handles_per_keeper` busy
 * handles, less the 6 MiB by which each handle raises the bounds. An operation has that much less
 * for packs. Returns 0 if all keepers are folders. */
size_t sl_handle_pool_estimate_memory(const struct sl_vault *v, unsigned handles_per_keeper);
/* Warns that this production's packs and keepers may exceed the limit of --low-memory. */
void sl_handle_pool_warn_low_memory(const struct sl_vault *v, const struct sl_reporter *reporter);
