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

#define SL_FETCH_WORKERS 3u /* workers per keeper; there may be fewer with --low-memory */

/* Finds which shard of each pack in a session this keeper holds. That is the shard assigned to it
 * in the session (*assigned is true), or its own number if it was added and filled later. Returns
 * false if another keeper has that number in this session, or the session is of another set. */
bool sl_fetch_find_shard_number(const struct sl_session_summary *s,
                                const struct sl_keeper_info *keeper, uint8_t *ret, bool *assigned);

/* Copies an error, without its later lines, into *first, unless that already holds one. */
void sl_keep_first_error(struct sl_err *first, const struct sl_err *cause);

/* Verifies that the keeper stores these bytes under `name`, bypassing caches. The object is read
 * back if this kind has no other way to verify it, or if the credentials do not permit one. *ret is
 * SL_COPY_VERIFIED or SL_COPY_CACHED. */
sl_rc sl_fetch_verify_object(struct sl_keeper *k, const struct sl_object *name,
                             struct sl_view expected, struct sl_aligned_memory scratch,
                             enum sl_copy_state *ret, struct sl_err *err);
/* Converts a failed read or verification into the state of the keeper's copy. */
enum sl_copy_state sl_copy_state_from_error(sl_rc rc);

struct sl_fetcher;
struct sl_fetcher_args {
    struct sl_handle_pool *pool; /* must outlive the fetcher */
    const struct sl_reporter *reporter;
    /* Buffers of SL_SHARD_BYTES: k per concurrent pack plus at least one, or fewer with
     * `reserved_buffers`. */
    size_t buffer_count;
    /* k buffers for the priority pack; see sl_fetcher_set_priority_pack() */
    size_t reserved_buffers;
    uint32_t unreachable; /* keepers that were recently unreachable (bit i: keeper i) */
    uint32_t ask_last;    /* keepers to ask after the others */
    uint32_t excluded;    /* keepers never to ask */
    bool one_thread;
    /* unused buffers take no memory; a buffer's holder may drop its pages */
    bool drop_unused_pages;
    bool connect_early; /* shards will be needed, so connect to every keeper immediately */
    /* at most one thread fetches; memory and workers are set up at its first pack */
    bool lazy_start;
    /* Whole shards are read past the page cache, so that fetching one also verifies it. Not for use
     * with sl_fetcher_get_remaining_shards(). */
    bool uncached;
};
/* The caller owns *ret. */
sl_rc sl_fetcher_new(const struct sl_fetcher_args *args, struct sl_fetcher **ret,
                     struct sl_err *err);
/* Cancels any requests in progress. */
void sl_fetcher_free(struct sl_fetcher *fetcher);
SL_OWNED(fetcher)

/* A pack to fetch. The session's keeper slots and the keyring must outlive the fetcher. */
struct sl_pack_ref {
    struct sl_session_summary session; /* how many shards suffice, and which keeper has which */
    struct sl_wrapped_key name_key, tag_key;
    uint64_t number;
    size_t sequence; /* see sl_fetcher_set_priority_pack() */
    uint32_t skip;   /* keepers not to fetch this pack from (bit i: keeper i) */
};

struct sl_shard_result {  /* one keeper's result for one pack */
    bool asked, finished; /* `finished` is false if the response was not waited for */
    enum sl_copy_state state;
    bool unfilled;   /* the shard is missing, but was never promised: the keeper was added later */
    bool unreadable; /* the keeper has the shard, but its disk cannot read it */
    /* Set by a verification: the keeper has a different shard whose tags are valid. Either that
     * shard or the one that it was compared with is forged. */
    bool contradicts;
    struct sl_err first_error; /* see sl_keep_first_error() */
};

/* Returns true if the keeper has the shard, whether or not it was verified on disk. */
static inline bool sl_shard_result_is_valid(const struct sl_shard_result *result)
{
    return result->finished && sl_copy_matches(result->state);
}

struct sl_fetched_shards { /* shards with valid authentication tags */
    unsigned count;
    uint8_t number[SL_KEEPERS_MAX];
    unsigned keeper_index[SL_KEEPERS_MAX]; /* index of the keeper in the vault */
    uint8_t *object[SL_KEEPERS_MAX];
    unsigned extra_count; /* how many of them sl_fetcher_get_remaining_shards() added */
    struct sl_shard_result results[SL_KEEPERS_MAX]; /* indexed like the vault's keepers */
};

/* Fetches k valid shards of a pack, or as many as exist. Fails only on a local error or on
 * cancellation. The caller holds *ret until sl_fetcher_release_shards(), even after a failure. */
sl_rc sl_fetcher_get_shards(struct sl_fetcher *fetcher, const struct sl_pack_ref *pack,
                            struct sl_fetched_shards *ret, struct sl_err *err);
/* Fetches only the selected leaves of the k data shards (bit n of leaves[i]: leaf n of shard i).
 * Each leaf is at its own offset in the object, and the remaining bytes are undefined. If a shard
 * cannot be fetched this way, *ret has fewer than requested, and the whole pack must be fetched
 * instead. Failures and ownership are as for sl_fetcher_get_shards(). */
sl_rc sl_fetcher_get_leaves(struct sl_fetcher *fetcher, const struct sl_pack_ref *pack,
                            const uint64_t leaves[SL_NEED_MAX], struct sl_fetched_shards *ret,
                            struct sl_err *err);
/* Fetches all other available shards, one after another. */
void sl_fetcher_get_remaining_shards(struct sl_fetcher *fetcher, const struct sl_pack_ref *pack,
                                     struct sl_fetched_shards *ret);
void sl_fetcher_release_shards(struct sl_fetcher *fetcher, struct sl_fetched_shards *fetched);
/* Marks the pack that all others are waiting for while holding their buffers. This pack is
 * guaranteed to get buffers. */
void sl_fetcher_set_priority_pack(struct sl_fetcher *fetcher, size_t sequence);

/* Verifies the keepers' shards of a pack. bytes[i] is the complete shard of keeper i, or NULL to
 * skip that keeper. Waits for all of them, and stores each result in `results`. Fails like
 * sl_fetcher_get_shards(). */
sl_rc sl_fetcher_verify_shards(struct sl_fetcher *fetcher, const struct sl_pack_ref *pack,
                               const uint8_t *const expected_shards[SL_KEEPERS_MAX],
                               struct sl_shard_result *results, struct sl_err *err);

/* Marks a keeper that returned bad data, so that it is asked after the others. */
void sl_fetcher_demote_keeper(struct sl_fetcher *fetcher, unsigned keeper_index);
