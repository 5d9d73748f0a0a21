/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Internal types for fetching a pack: a request for one shard at one keeper, and the workers that
 * carry it out.
 */
#pragma once

#include "crypto/aead.h"
#include "pipeline/threads.h"
#include "transfer/fetch.h"

struct shard_request { /* a request to fetch or verify one shard of a pack */
    struct sl_pack_ref pack;
    unsigned keeper_index; /* index of the keeper in the vault */
    uint8_t number;
    bool added_later; /* the keeper was added after the session, and may have been filled since */
    unsigned rank;    /* priority: lower is asked first */
    const uint8_t *expected; /* the complete shard to verify against; NULL: fetch it */
    uint64_t leaves;         /* bit i: fetch leaf i; 0: fetch the whole shard */
};

struct fetch_worker { /* one worker's handle to one keeper */
    struct sl_keeper *keeper;
    struct sl_aead *aead;
    struct sl_tag_key tag_key; /* for the current request */
};

struct fetch_job;
struct fetch_queue {
    const struct sl_fetcher *fetcher;
    struct fetch_job *head;
    unsigned waiting, active;
    unsigned abandoned;  /* requests in progress that nobody waits for any more */
    uint64_t average_ns; /* moving average of the response time */
};

struct sl_fetcher {
    struct sl_fetcher_args args;
    const struct sl_os *os;
    const struct sl_vault *vault;
    /* one block for all buffers, because each block of huge pages wastes some space */
    uint8_t *memory;
    uint8_t **buffers; /* free buffers; protected by the mutex, like `queues` */
    size_t free_buffers;
    size_t priority_sequence;
    bool unreachable[SL_KEEPERS_MAX], demoted[SL_KEEPERS_MAX]; /* atomic */
    /* Atomic: when each keeper timed out (0: it has not), how long it was silent, and the time of
     * the last response from any keeper. */
    uint64_t timed_out_at_ns[SL_KEEPERS_MAX], timeout_length_ns[SL_KEEPERS_MAX], last_response_ns;
    struct sl_mutex *mutex; /* NULL with one_thread */
    struct sl_threads *threads;
    struct fetch_queue queues[SL_KEEPERS_MAX];
    unsigned active;
    bool quit;
};

/* fetch.c: callable from any thread. `buffer` has SL_SHARD_BYTES, for the shard or as scratch space
 * to verify it. */
void sl_fetch_run_request(struct sl_fetcher *fetcher, struct fetch_worker *worker,
                          const struct shard_request *request, uint8_t *buffer,
                          struct sl_shard_result *ret);
void sl_fetch_worker_clear(struct sl_fetcher *fetcher, struct fetch_worker *worker,
                           unsigned keeper_index);
sl_rc sl_fetch_worker_connect(struct sl_fetcher *fetcher, struct fetch_worker *worker,
                              unsigned keeper_index, struct sl_err *err);
void sl_fetched_shards_add(struct sl_fetched_shards *fetched, const struct shard_request *request,
                           uint8_t *object);

/* fetch_workers.c */
sl_rc sl_fetcher_start_workers(struct sl_fetcher *fetcher, struct sl_err *err);
void sl_fetcher_stop_workers(struct sl_fetcher *fetcher);
/* Fetches `need` shards from whichever keepers respond. */
sl_rc sl_fetcher_get_from_fastest(struct sl_fetcher *fetcher, const struct shard_request *requests,
                                  unsigned count, unsigned need, struct sl_fetched_shards *ret,
                                  struct sl_err *err);
sl_rc sl_fetcher_run_all_requests(struct sl_fetcher *fetcher, const struct shard_request *requests,
                                  unsigned count, struct sl_shard_result *results,
                                  struct sl_err *err);
