/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Handles to keepers that are kept for the next who wants one: a far keeper takes a second to be
 * reached. A handle serves one thread at a time.
 */
#pragma once

#include "fleet/patience.h"

#define SL_HANDS_READY 3u /* kept open for each keeper */

struct sl_hands { /* outlives every handle that it gave */
    struct sl_way way;
    struct sl_keeper *ready[SL_KEEPERS_MAX][SL_HANDS_READY]; /* atomic */
    bool told_of_memory; /* by a gathering, for all that follow */
};

/* The caller owns *ret. */
sl_rc sl_hands_new(const struct sl_os *os, const struct sl_vault *v, enum sl_patience patience,
                   struct sl_hands **ret, struct sl_err *err);
void sl_hands_free(struct sl_hands *h);
SL_OWNED(hands)

/* A handle to keeper `place` for the caller's thread: one that is open already, else a new one, as
 * sl_way_reach() gives it. Give it back, or free it. Any thread. */
sl_rc sl_hands_take(struct sl_hands *h, size_t place, struct sl_keeper **ret, struct sl_err *err);
/* With a limit of connections none is kept. `k` may be NULL. */
void sl_hands_give(struct sl_hands *h, size_t place, struct sl_keeper *k);
/* Close those that are kept. */
void sl_hands_let_go(struct sl_hands *h);
bool sl_hands_are_ready(const struct sl_hands *h, size_t place);

/* About so much memory goes to speaking with far keepers, by so many handles for each: a journey
 * has that much less for packs. 0: all of them are folders. */
size_t sl_hands_memory(const struct sl_vault *v, unsigned each);
/* Warn that a pack of this production and its keepers may be too much for --low-memory. */
void sl_hands_tell_memory(const struct sl_vault *v, const struct sl_voice *voice);
