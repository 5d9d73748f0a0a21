/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The state of a keeper's copy of a shard, an entry or a whole roll. This is the only list of such
 * states. A roll's state is the worst state of its objects. Only SL_HELD_PROVED counts for "safe to
 * format".
 */
#pragma once

#include <stdbool.h>

/* Ordered from worst to best, so that a field that nobody has set verifies nothing. The numbers are
 * never stored. Compare them only through the functions below. */
enum sl_held {
    SL_HELD_UNKNOWN,
    SL_HELD_LIES,    /* the keeper stores altered data */
    SL_HELD_LACKS,   /* neither at the keeper nor in the spool */
    SL_HELD_UNHEARD, /* the keeper was unreachable or gave no answer */
    SL_HELD_WAITS,   /* waiting in the spool for the keeper */
    SL_HELD_TAKEN,   /* accepted, but this machine cannot verify it */
    SL_HELD_MEMORY,  /* read back, but possibly from memory: stored, not verified */
    SL_HELD_PROVED,  /* verified, bypassing every known cache */
};

static inline enum sl_held sl_held_worse(enum sl_held a, enum sl_held b)
{
    return a < b ? a : b;
}

/* The copy was read back and is correct, though perhaps from a cache. */
static inline bool sl_copy_matches(enum sl_held state)
{
    return state >= SL_HELD_MEMORY;
}

/* The keeper accepted the copy, whether or not it was read back. */
static inline bool sl_copy_delivered(enum sl_held state)
{
    return state >= SL_HELD_TAKEN;
}

/* The copy is known to be missing or altered. */
static inline bool sl_copy_lost(enum sl_held state)
{
    return state == SL_HELD_LACKS || state == SL_HELD_LIES;
}
