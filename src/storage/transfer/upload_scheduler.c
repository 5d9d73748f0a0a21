/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Measures a slow connection to decide how many objects to upload at a time, and which keeper goes
 * next.
 */
#include "transfer/upload_scheduler.h"

#include "transfer/upload_queue.h"

#define SECOND          UINT64_C(1000000000)
#define FIRST_SAMPLE_NS (4 * SECOND)  /* measuring time to detect a slow connection */
#define SAMPLE_NS       (12 * SECOND) /* measuring time for each number of concurrent uploads */
/* A longer gap without traffic is an outage, and is left out of the measured rate. */
#define OUTAGE_NS       (3 * SECOND)
#define RETEST_NS       (180 * SECOND) /* time until one more concurrent upload is tested again */
/* An extra upload must raise the rate to this percentage of the previous rate. */
#define GAIN_PERCENT    115u
/* The queue with priority keeps its turn for this long between two objects. */
#define PAUSE_MAX_NS    SECOND
/* After this time without traffic, test whether the keeper or our connection is at fault. */
#define STALL_NS        (10 * SECOND)
/* time for stalled uploads to resume after our connection has returned */
#define RECOVERY_NS     (5 * SECOND)

/* ---- The number of concurrent uploads ---- */

static void reset_measurement(struct sl_scheduler_limiter *limiter)
{
    limiter->bytes = limiter->ns = limiter->idle_ns = 0;
}

static void adjust_concurrent_upload_limit(struct sl_scheduler_limiter *limiter, uint64_t rate)
{
    if (limiter->testing && rate * 100 < limiter->baseline_rate * GAIN_PERCENT) {
        limiter->testing = false;
        limiter->limit--;
        limiter->since_test_ns = 1;
    } else if (limiter->since_test_ns == 0 || limiter->since_test_ns > RETEST_NS) {
        /* Test one more upload if the last increase helped, or if the last test was long ago. */
        limiter->baseline_rate = rate;
        limiter->testing = true;
        limiter->limit++;
        limiter->since_test_ns = 0;
    }
}

void sl_scheduler_tune_concurrency(struct sl_scheduler_limiter *limiter, uint64_t ns,
                                   uint64_t bytes, unsigned active)
{
    if (limiter->since_test_ns > 0)
        limiter->since_test_ns += ns;
    /* Discard the measurement, because it was not made with the number of uploads being tested. */
    if (limiter->limit == 0 ? active < 2 : active != limiter->limit) {
        reset_measurement(limiter);
        return;
    }
    if (bytes == 0) {
        limiter->idle_ns += ns;
        return;
    }
    limiter->ns += ns + (limiter->idle_ns < OUTAGE_NS ? limiter->idle_ns : 0);
    limiter->bytes += bytes;
    limiter->idle_ns = 0;
    uint64_t rate = limiter->bytes / (limiter->ns / 1000000 + 1) * 1000;
    if (limiter->limit > 0 && limiter->ns >= SECOND && rate > UINT64_C(2) * SL_SLOW_BYTES_PER_S) {
        *limiter = (struct sl_scheduler_limiter){ 0 };
        return;
    }
    if (limiter->ns < (limiter->limit == 0 ? FIRST_SAMPLE_NS : SAMPLE_NS))
        return;
    reset_measurement(limiter);
    if (limiter->limit > 0)
        adjust_concurrent_upload_limit(limiter, rate);
    else if (rate < SL_SLOW_BYTES_PER_S)
        limiter->limit = 1;
}

/* ---- Choosing the next queue ---- */

bool sl_scheduler_has_less_sent_plus_unsent(const struct sl_scheduler_turn *x,
                                            const struct sl_scheduler_turn *y)
{
    uint64_t a = x->sent + x->left, b = y->sent + y->left;

    return a != b ? a < b : x->shard < y->shard;
}

static uint64_t now_ns(const struct sl_uploader *up)
{
    return up->args.os->monotonic_ns(up->args.os->self);
}

static void set_turn_state(struct sl_uploader *up, struct upload_queue *queue,
                           enum sl_scheduler_state state)
{
    queue->turn.state = state;
    queue->turn.since_ns = now_ns(up);
    sl_mutex_wake_all(up->args.mutex);
}

static bool is_upload_stalled(const struct upload_queue *queue, uint64_t now)
{
    uint64_t last_transfer = __atomic_load_n(&queue->last_transfer_ns, __ATOMIC_RELAXED);

    last_transfer = last_transfer > queue->turn.since_ns ? last_transfer : queue->turn.since_ns;
    return now > last_transfer && now - last_transfer >= STALL_NS;
}

/* With `ignore_stalled`, uploads that transfer nothing do not count towards the limit. */
static bool can_start_upload(const struct sl_uploader *up, const struct upload_queue *queue,
                             bool ignore_stalled)
{
    uint64_t now = now_ns(up);
    unsigned active = 0;

    if (up->limiter.limit == 0 || queue->turn.is_fast || !sl_keeper_is_server_url(queue->info->url))
        return true;
    for (size_t i = 0; i < up->args.queue_count; i++) {
        const struct upload_queue *other = &up->queues[i];
        const struct sl_scheduler_turn *t = &other->turn;
        if (other == queue || t->is_fast || t->state == SL_TURN_IDLE)
            continue;
        if (t->state == SL_TURN_UPLOADING)
            active += ignore_stalled && is_upload_stalled(other, now) ? 0 : 1;
        else if (sl_scheduler_has_less_sent_plus_unsent(t, &queue->turn) &&
                 (t->state == SL_TURN_WAITING ||
                  (t->pause_ns < PAUSE_MAX_NS && now - t->since_ns < PAUSE_MAX_NS)))
            return false;
    }
    return active < up->limiter.limit;
}

/* The active uploads are stalled. If this queue's keeper responds and they stay stalled, our own
 * connection works, so this queue need not wait for them. */
static bool probe_if_only_others_are_stalled(struct sl_uploader *up, struct upload_queue *queue)
{
    struct sl_keeper_location location;

    sl_mutex_unlock(up->args.mutex);
    bool reachable = sl_upload_queue_probe_if_keeper_answers(up, queue, &location);
    sl_mutex_lock(up->args.mutex);
    for (uint64_t start_ns = now_ns(up); !up->quit && now_ns(up) - start_ns < RECOVERY_NS;)
        sl_mutex_wait(up->args.mutex, TICK_MS * 5);
    return reachable && can_start_upload(up, queue, true);
}

bool sl_scheduler_wait_for_turn(struct sl_uploader *up, struct upload_queue *queue,
                                uint64_t shards_left_in_roll)
{
    sl_mutex_lock(up->args.mutex);
    if (queue->turn.state == SL_TURN_PAUSED)
        queue->turn.pause_ns = now_ns(up) - queue->turn.since_ns;
    else if (queue->turn.state == SL_TURN_IDLE && queue->turn.sent < up->last_turn_sent)
        queue->turn.sent = up->last_turn_sent;
    queue->turn.left = shards_left_in_roll;
    queue->turn.shard = queue->info->shard;
    set_turn_state(up, queue, SL_TURN_WAITING);
    while (!up->quit && !can_start_upload(up, queue, false) &&
           !(can_start_upload(up, queue, true) && probe_if_only_others_are_stalled(up, queue)))
        sl_mutex_wait(up->args.mutex, TICK_MS * 5);
    up->last_turn_sent = queue->turn.sent;
    set_turn_state(up, queue, SL_TURN_UPLOADING);
    bool can_continue = !up->quit;
    sl_mutex_unlock(up->args.mutex);
    return can_continue;
}

void sl_scheduler_mark_uploading(struct sl_uploader *up, struct upload_queue *queue)
{
    sl_mutex_lock(up->args.mutex);
    set_turn_state(up, queue, SL_TURN_UPLOADING);
    sl_mutex_unlock(up->args.mutex);
}

void sl_scheduler_note_shard_sent(struct sl_uploader *up, struct upload_queue *queue)
{
    sl_mutex_lock(up->args.mutex);
    uint64_t duration_ns = now_ns(up) - queue->turn.since_ns;
    queue->turn.is_fast =
        SL_SHARD_BYTES * SECOND / (duration_ns + 1) > UINT64_C(2) * SL_SLOW_BYTES_PER_S;
    queue->turn.sent++;
    queue->turn.left -= queue->turn.left > 0 ? 1 : 0;
    set_turn_state(up, queue, SL_TURN_PAUSED);
    sl_mutex_unlock(up->args.mutex);
}

void sl_scheduler_mark_idle(struct sl_uploader *up, struct upload_queue *queue)
{
    sl_mutex_lock(up->args.mutex);
    set_turn_state(up, queue, SL_TURN_IDLE);
    sl_mutex_unlock(up->args.mutex);
}

void sl_scheduler_update_limit(struct sl_uploader *up, uint64_t elapsed_ns)
{
    unsigned active = 0;
    uint64_t bytes = 0;

    for (size_t i = 0; i < up->args.queue_count; i++) {
        struct upload_queue *queue = &up->queues[i];
        uint64_t transferred = __atomic_load_n(&queue->transferred_bytes, __ATOMIC_RELAXED);
        if (!queue->turn.is_fast) {
            active +=
                queue->turn.state == SL_TURN_UPLOADING && sl_keeper_is_server_url(queue->info->url)
                    ? 1
                    : 0;
            bytes += transferred - queue->turn.counted_bytes;
        }
        queue->turn.counted_bytes = transferred;
    }
    sl_scheduler_tune_concurrency(&up->limiter, elapsed_ns, bytes, active);
}
