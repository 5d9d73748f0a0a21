/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The state of a keeper's copy of a shard, an entry or a whole roll. This is the only list of such
 * states. A roll's state is the worst state of its objects. Only SL_COPY_VERIFIED counts for "safe
 * to format".
 */
#pragma once

#include <stdbool.h>

/* Ordered from worst to best, so that a field that nobody has set verifies nothing. The numbers are
 * never stored. Compare them only through the functions below. */
enum sl_copy_state {
    SL_COPY_UNKNOWN,
    SL_COPY_ALTERED,     /* the keeper stores altered data */
    SL_COPY_MISSING,     /* neither at the keeper nor in the spool */
    SL_COPY_UNREACHABLE, /* the keeper was unreachable or gave no answer */
    SL_COPY_SPOOLED,     /* waiting in the spool for the keeper */
    SL_COPY_ACCEPTED,    /* accepted, but this machine cannot verify it */
    SL_COPY_CACHED,      /* stored, not verified: read back from memory, or left for later */
    SL_COPY_VERIFIED,    /* verified, bypassing every known cache */
};

static inline enum sl_copy_state sl_copy_worse_state(enum sl_copy_state a, enum sl_copy_state b)
{
    return a < b ? a : b;
}

/* The copy was read back and is correct, though perhaps from a cache. */
static inline bool sl_copy_matches(enum sl_copy_state state)
{
    return state >= SL_COPY_CACHED;
}

/* The keeper accepted the copy, whether or not it was read back. */
static inline bool sl_copy_is_delivered(enum sl_copy_state state)
{
    return state >= SL_COPY_ACCEPTED;
}

/* The copy is known to be missing or altered. */
static inline bool sl_copy_is_lost(enum sl_copy_state state)
{
    return state == SL_COPY_MISSING || state == SL_COPY_ALTERED;
}
