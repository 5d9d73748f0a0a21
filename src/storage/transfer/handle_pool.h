/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * A pool of open keeper handles, because connecting to a remote keeper takes about a second. A
 * handle serves one thread at a time.
 */
#pragma once

#include "transfer/timeouts.h"

#define SL_HANDS_READY 3u /* handles kept open per keeper */

struct sl_hands { /* must outlive every handle taken from it */
    struct sl_way way;
    struct sl_keeper *ready[SL_KEEPERS_MAX][SL_HANDS_READY]; /* atomic */
    bool told_of_memory; /* a gatherer has given the memory warning, so later ones do not */
};

/* The caller owns *ret. */
sl_rc sl_hands_new(const struct sl_os *os, const struct sl_vault *v, enum sl_patience patience,
                   struct sl_hands **ret, struct sl_err *err);
void sl_hands_free(struct sl_hands *h);
SL_OWNED(hands)

/* Returns a handle to keeper `place` for the calling thread: an open one from the pool, or a new
 * one from sl_way_reach(). Return it to the pool or free it. Thread-safe. */
sl_rc sl_hands_take(struct sl_hands *h, size_t place, struct sl_keeper **ret, struct sl_err *err);
/* Returns a handle to the pool, disconnected if connections are limited. `k` may be NULL. */
void sl_hands_give(struct sl_hands *h, size_t place, struct sl_keeper *k);
/* Closes all handles in the pool. */
void sl_hands_let_go(struct sl_hands *h);
bool sl_hands_are_ready(const struct sl_hands *h, size_t place);

/* Estimates the memory that all processes use for remote keepers, with `each` busy handles per
 * keeper, less the 6 MiB by which each handle raises the bounds. An operation has that much less
 * for packs. Returns 0 if all keepers are folders. */
size_t sl_hands_memory(const struct sl_vault *v, unsigned each);
/* Warns that this production's packs and keepers may exceed the limit of --low-memory. */
void sl_hands_tell_memory(const struct sl_vault *v, const struct sl_reporter *voice);
