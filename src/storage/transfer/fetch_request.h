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
    struct sl_pack_at pack;
    unsigned place; /* index of the keeper in the vault */
    uint8_t number;
    bool added;        /* the keeper was added after the session, and may have been filled since */
    unsigned standing; /* priority: lower is asked first */
    const uint8_t *proves; /* the complete shard to verify against; NULL: fetch it */
    uint64_t leaves;       /* bit i: fetch leaf i; 0: fetch the whole shard */
};

struct hand { /* one worker's handle to one keeper */
    struct sl_keeper *keeper;
    struct sl_aead *tags;
    struct sl_tag_key key; /* for the current request */
};

struct wish;
struct lane {
    const struct sl_gather *gather;
    struct wish *head;
    unsigned waiting, at_work;
    unsigned stuck;   /* requests in progress that nobody waits for any more */
    uint64_t took_ns; /* moving average of the response time */
};

struct sl_gather {
    struct sl_gather_in in;
    const struct sl_os *os;
    const struct sl_vault *vault;
    /* one block for all buffers, because each block of huge pages wastes some space */
    uint8_t *memory;
    uint8_t **rooms; /* free buffers; protected by the mutex, like `lanes` */
    size_t room_count;
    size_t turn;
    bool down[SL_KEEPERS_MAX], doubted[SL_KEEPERS_MAX]; /* atomic */
    /* Atomic: when each keeper timed out (0: it has not), how long it was silent, and the time of
     * the last response from any keeper. */
    uint64_t silent_ns[SL_KEEPERS_MAX], silence_ns[SL_KEEPERS_MAX], heard_ns;
    struct sl_gate *gate; /* NULL with one_thread */
    struct sl_crew *crew;
    struct lane lanes[SL_KEEPERS_MAX];
    unsigned at_work;
    bool quit;
};

/* fetch.c: callable from any thread. `room` has SL_FULL_BYTES, for the shard or as scratch space
 * to verify it. */
void sl_errand_do(struct sl_gather *g, struct hand *h, const struct shard_request *e, uint8_t *room,
                  struct sl_said *ret);
void sl_hand_clear(struct sl_gather *g, struct hand *h, unsigned place);
sl_rc sl_hand_reach(struct sl_gather *g, struct hand *h, unsigned place, struct sl_err *err);
void sl_gathered_add(struct sl_gathered *g, const struct shard_request *e, uint8_t *object);

/* fetch_workers.c */
sl_rc sl_gather_start(struct sl_gather *g, struct sl_err *err);
void sl_gather_end(struct sl_gather *g);
/* Fetches `need` shards from whichever keepers respond. */
sl_rc sl_gather_any(struct sl_gather *g, const struct shard_request *from, unsigned count,
                    unsigned need, struct sl_gathered *ret, struct sl_err *err);
sl_rc sl_gather_each(struct sl_gather *g, const struct shard_request *from, unsigned count,
                     struct sl_said *said, struct sl_err *err);
