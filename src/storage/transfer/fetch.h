/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Fetches and verifies packs at their keepers. Any k valid shards rebuild a pack, so the fastest
 * keepers are used and the rest are not waited for. Each keeper's own shard can also be verified.
 * The choice of keepers rotates with every pack, so that a lying keeper is eventually asked.
 * Authentication tags identify it before anything is decoded.
 *
 * Each keeper has a queue with three workers, each with its own handle, so that its connection is
 * never idle between responses, whatever the latency (fetch_workers.c). With `one_thread`,
 * everything runs sequentially in the caller's thread, in a fixed order.
 */
#pragma once

#include "crypto/keyring.h"
#include "format/session.h"
#include "shard/shard.h"
#include "transfer/copy_state.h"
#include "transfer/handle_pool.h"

#define SL_GATHER_HANDS 3u /* workers per keeper; there may be fewer with --low-memory */

/* Finds which shard of each pack in a session this keeper holds. That is the shard assigned to it
 * in the session (*given is true), or its own number if it was added and filled later. Returns
 * false if another keeper has that number in this session. */
bool sl_shard_of(const struct sl_session_brief *s, const struct sl_keeper_info *keeper,
                 uint8_t *ret, bool *given);

/* Copies the first line of an error text into `ret`, unless `ret` already holds one. */
void sl_first_line(char *ret, size_t room, const char *text);

/* Verifies that the keeper stores these bytes under `name`, bypassing caches. The object is read
 * back if this kind has no other way to verify it, or if the credentials do not permit one. *ret is
 * SL_HELD_PROVED or SL_HELD_MEMORY. */
sl_rc sl_prove_held(struct sl_keeper *k, const struct sl_object *name, struct sl_view bytes,
                    struct sl_pages scratch, enum sl_held *ret, struct sl_err *err);
/* Converts a failed read or verification into the state of the keeper's copy. */
enum sl_held sl_held_of(sl_rc rc);

struct sl_gather;
struct sl_gather_in {
    struct sl_hands *hands; /* must outlive the gatherer */
    const struct sl_reporter *voice;
    /* buffers of SL_FULL_BYTES: k per concurrent pack plus at least one, or fewer with `kept` */
    size_t rooms;
    size_t kept;    /* buffers (k) reserved for the pack whose turn it is */
    uint32_t away;  /* keepers that were recently unreachable (bit i: keeper i) */
    uint32_t last;  /* keepers to ask after the others */
    uint32_t never; /* keepers never to ask */
    bool one_thread;
    bool lean;   /* unused buffers take no memory; a buffer's holder may drop its pages */
    bool eager;  /* shards will be needed, so connect to every keeper immediately */
    bool seldom; /* at most one thread fetches; memory and workers are set up at its first pack */
    /* Whole shards are read past the page cache, so that fetching one also verifies it. Not for use
     * with sl_gather_rest(). */
    bool uncached;
};
/* The caller owns *ret. */
sl_rc sl_gather_new(const struct sl_gather_in *in, struct sl_gather **ret, struct sl_err *err);
/* Cancels any requests in progress. */
void sl_gather_free(struct sl_gather *g);
SL_OWNED(gather)

struct sl_pack_at { /* a pack to fetch; the seats and the keyring must outlive the gatherer */
    struct sl_session_brief session; /* how many shards suffice, and which keeper has which */
    struct sl_wrapped_key names, tags;
    uint64_t number;
    size_t turn;   /* see sl_gather_turn() */
    uint32_t skip; /* keepers not to fetch this pack from (bit i: keeper i) */
};

struct sl_said {      /* one keeper's result for one pack */
    bool asked, over; /* `over` is false if the response was not waited for */
    enum sl_held held;
    bool unfilled; /* the shard is missing, but was never promised: the keeper was added later */
    bool unread;   /* the keeper has the shard, but its disk cannot read it */
    /* Set by a verification: the keeper has a different shard whose tags are valid. Either that
     * shard or the one that it was compared with is forged. */
    bool contradicts;
    char trouble[256]; /* first line of the first error, or "" */
};

/* Returns true if the keeper has the shard, whether or not it was verified on disk. */
static inline bool sl_said_right(const struct sl_said *s)
{
    return s->over && sl_copy_matches(s->held);
}

struct sl_gathered { /* shards with valid authentication tags */
    unsigned count;
    uint8_t number[SL_KEEPERS_MAX];
    unsigned place[SL_KEEPERS_MAX]; /* index of the keeper in the vault */
    uint8_t *object[SL_KEEPERS_MAX];
    unsigned more;                       /* how many of them sl_gather_rest() added */
    struct sl_said said[SL_KEEPERS_MAX]; /* indexed like the vault's keepers */
};

/* Fetches k valid shards of a pack, or as many as exist. Fails only on a local error or on
 * cancellation. The caller holds *ret until sl_gather_done(), even after a failure. */
sl_rc sl_gather_pack(struct sl_gather *g, const struct sl_pack_at *p, struct sl_gathered *ret,
                     struct sl_err *err);
/* Fetches only the selected leaves of the k data shards (bit n of leaves[i]: leaf n of shard i).
 * Each leaf is at its own offset in the object, and the remaining bytes are undefined. If a shard
 * cannot be fetched this way, *ret has fewer than requested, and the whole pack must be fetched
 * instead. Failures and ownership are as for sl_gather_pack(). */
sl_rc sl_gather_leaves(struct sl_gather *g, const struct sl_pack_at *p,
                       const uint64_t leaves[SL_NEED_MAX], struct sl_gathered *ret,
                       struct sl_err *err);
/* Fetches all other available shards, one after another. */
void sl_gather_rest(struct sl_gather *g, const struct sl_pack_at *p, struct sl_gathered *ret);
void sl_gather_done(struct sl_gather *g, struct sl_gathered *done);
/* Marks the pack that all others are waiting for while holding their buffers. This pack is
 * guaranteed to get buffers. */
void sl_gather_turn(struct sl_gather *g, size_t turn);

/* Verifies the keepers' shards of a pack. bytes[i] is the complete shard of keeper i, or NULL to
 * skip that keeper. Waits for all of them, and stores each result in `said`. Fails like
 * sl_gather_pack(). */
sl_rc sl_gather_prove(struct sl_gather *g, const struct sl_pack_at *p,
                      const uint8_t *const bytes[SL_KEEPERS_MAX], struct sl_said *said,
                      struct sl_err *err);

/* Marks a keeper that returned bad data, so that it is asked after the others. */
void sl_gather_doubt(struct sl_gather *g, unsigned place);
