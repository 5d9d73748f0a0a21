/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Schedules uploads on a slow connection. There, parallel uploads all finish late, and a kill or a
 * long outage loses the partial progress of each. So the number of concurrent uploads, across all
 * keepers, is limited to what the connection is measured to need. On a fast connection nothing
 * waits.
 *
 * Uploads run one at a time, in the order in which they would finish if they shared the connection,
 * so no roll reaches a keeper later than with sharing. If keepers lack the same data, the lowest
 * shard number goes first, so a k-of-n roll is restorable after k/n of its upload time.
 */
#pragma once

#include <stdbool.h>
#include <stdint.h>

/* ---- number of concurrent uploads ---- */

#define SL_SLOW_BYTES_PER_S 524288u /* a connection with less total throughput counts as slow */

struct sl_scheduler_limiter { /* initially all zero */
    unsigned limit;           /* concurrent uploads allowed; 0: unlimited */
    bool testing;             /* testing one more upload than `baseline_rate` was measured with */
    uint64_t baseline_rate;
    uint64_t bytes, ns, idle_ns; /* of the current measurement */
    uint64_t since_test_ns;      /* time since an extra upload last brought no gain */
};
/* Updates the limit, given that `bytes` were transferred in the last `ns` over `active`
 * connections. */
void sl_scheduler_tune_concurrency(struct sl_scheduler_limiter *limiter, uint64_t ns,
                                   uint64_t bytes, unsigned active);

/* ---- order of uploads ---- */

enum sl_scheduler_state { SL_TURN_IDLE, SL_TURN_WAITING, SL_TURN_UPLOADING, SL_TURN_PAUSED };

/* One queue's scheduling state, protected by the mutex. */
struct sl_scheduler_turn {
    enum sl_scheduler_state state;
    uint64_t since_ns; /* when `state` last changed */
    uint64_t pause_ns; /* pause between its last two objects, mostly for verification */
    uint64_t sent;     /* objects sent; a queue that rejoins starts at its fair share */
    uint64_t left;     /* objects left of its current roll */
    uint8_t shard;
    bool is_fast; /* it has a separate or fast connection, so it never waits */
    uint64_t counted_bytes;
};
/* Returns true if x goes before y. */
bool sl_scheduler_has_less_sent_plus_unsent(const struct sl_scheduler_turn *x,
                                            const struct sl_scheduler_turn *y);

/* ---- taking turns: call these without the mutex ---- */

struct sl_uploader;
struct upload_queue;
/* Waits until this queue may send an object of a roll that has `shards_left_in_roll` objects
 * remaining. Returns false if stopped. */
bool sl_scheduler_wait_for_turn(struct sl_uploader *up, struct upload_queue *queue,
                                uint64_t shards_left_in_roll);
/* Records that the queue starts sending without waiting for its turn. */
void sl_scheduler_mark_uploading(struct sl_uploader *up, struct upload_queue *queue);
/* Records that the keeper has received the bytes. */
void sl_scheduler_note_shard_sent(struct sl_uploader *up, struct upload_queue *queue);
/* Records that the queue has nothing more to send, or no connection. */
void sl_scheduler_mark_idle(struct sl_uploader *up, struct upload_queue *queue);

/* Measures the throughput. Call it about once a second, with the mutex held. */
void sl_scheduler_update_limit(struct sl_uploader *up, uint64_t elapsed_ns);
