/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The thread that diverts ("spills") a slow keeper's objects to the spool. If the submitter is
 * waiting, all memory is queued and at least one queue is idle, the longest queues are the
 * bottleneck. After a short delay their objects are written to the spool, and those queues count as
 * behind until they catch up.
 *
 * Some networks pass small requests but drop large ones, so that a keeper responds but accepts
 * nothing. Such a keeper is reported and its objects are spooled. upload_retry.c decides whether
 * the command waits for it at the end.
 */
#include "base/message.h"
#include "transfer/upload_queue.h"

#define DELAY_MAX_MS      1000u /* One slow keeper may delay the others for this long at a time. */
/* All delays by slow keepers together may take 1/32 of the run's time. */
#define DELAY_DIVISOR     32u
/* A slow keeper gets this long when the submitter only waits for the last uploads. */
#define END_DELAY_MAX_MS  5000u
#define STALL_MS          10000u /* A keeper counts as stalled after this time without traffic. */
#define CHECK_INTERVAL_MS 1000u  /* time between checks while the submitter is not waiting */

/* Counts the queue's items that are neither at the keeper nor in the spool. */
static unsigned count_pending_items(const struct upload_queue *queue)
{
    unsigned count = queue->current != NULL && queue->current->state == ITEM_PENDING ? 1 : 0;

    for (const struct upload_item *item = queue->items.head; item != NULL; item = item->next)
        count++;
    return count;
}

static void mark_spool_full(struct sl_uploader *up, struct upload_queue *queue)
{
    up->spool_full = true;
    if (queue->status.state == SL_UPLOAD_BEHIND)
        queue->status.state = SL_UPLOAD_DIRECT;
}

static void move_queued_item_to_spool(struct sl_uploader *up, struct upload_item *item)
{
    struct upload_queue *queue = item->queue;
    const size_t pieces = item->piece_count;

    up->spilling = true;
    const bool generated = sl_upload_item_generate_shard(up, item, up->spill_buffer);
    sl_mutex_unlock(up->args.mutex);
    bool spooled = generated && sl_upload_item_write_to_spool(up, up->spill_spool, item);
    sl_mutex_lock(up->args.mutex);
    up->spilling = false;
    /* Forget a generated shard, because the next item reuses the spill buffer. */
    item->piece_count = pieces;
    /* The spool is full, so the item returns to its queue, and the upload must wait for this
     * keeper. */
    if (!spooled && generated && queue->status.state != SL_UPLOAD_UNREACHABLE) {
        mark_spool_full(up, queue);
        sl_upload_list_append(&queue->items, item);
        sl_mutex_wake_all(up->args.mutex);
        return;
    }
    if (!spooled)
        sl_upload_item_notify_submitter(up, item, SL_COPY_MISSING);
    sl_upload_item_release(up, up->spill_spool, item);
}

/* Writes the item that is being uploaded to the spool. Its upload continues, and the queue's thread
 * sees afterwards that the item is spooled. */
static void copy_uploading_item_to_spool(struct sl_uploader *up, struct upload_item *item)
{
    item->state = ITEM_SPILLING;
    sl_mutex_unlock(up->args.mutex);
    bool spooled = sl_upload_item_write_to_spool(up, up->spill_spool, item);
    sl_mutex_lock(up->args.mutex);
    if (!spooled) {
        item->state = ITEM_PENDING;
        mark_spool_full(up, item->queue);
    }
    sl_mutex_wake_all(up->args.mutex);
}

static void divert_queue_to_spool(struct sl_uploader *up, struct upload_queue *queue)
{
    if (queue->status.state == SL_UPLOAD_DIRECT)
        queue->status.state = SL_UPLOAD_BEHIND;
    for (struct upload_item *item; (item = sl_upload_list_pop(&queue->items)) != NULL;)
        sl_upload_list_append(&up->to_spool, item);
    if (queue->current != NULL && queue->current->state == ITEM_PENDING)
        copy_uploading_item_to_spool(up, queue->current);
}

/* ---- Stalled keepers ---- */

/* A local folder never counts as stalled: its traffic is not measured, and its disk may just be
 * slow. */
static bool is_queue_stalled(const struct upload_queue *queue, uint64_t wake_ns, uint64_t now)
{
    uint64_t since = __atomic_load_n(&queue->busy_since_ns, __ATOMIC_RELAXED);
    uint64_t last_transfer = __atomic_load_n(&queue->last_transfer_ns, __ATOMIC_RELAXED);

    if (since == 0 || queue->status.state == SL_UPLOAD_UNREACHABLE ||
        !sl_keeper_is_server_url(queue->info->url))
        return false;
    since = last_transfer > since ? last_transfer : since;
    since = wake_ns > since ? wake_ns : since;
    return now > since && now - since >= STALL_MS * UINT64_C(1000000);
}

/* Returns true if a queue was marked as stalled, or its items were moved to the spool. */
static bool divert_stalled_queues_to_spool(struct sl_uploader *up, uint64_t now)
{
    uint64_t wake_ns = sl_net_last_wake_ns(up->args.os, &up->args.vault->net);
    bool changed = false;

    for (size_t i = 0; i < up->args.queue_count; i++) {
        struct upload_queue *queue = &up->queues[i];
        struct sl_err cause = { 0 };
        if (!queue->stalled &&
            (!is_queue_stalled(queue, wake_ns, now) || sl_uploader_is_network_down(up)))
            continue;
        if (!queue->stalled) {
            (void)sl_fail_as(
                &cause, SL_E_RETRY, SL_TAG("no-connection"),
                _("no data has reached the keeper for %u s; the network may be dropping "
                  "large requests; unsent data waits on this computer"),
                STALL_MS / 1000);
            sl_upload_queue_set_error(queue, &cause);
            queue->stalled = changed = true;
            queue->stalled_ns = now;
        }
        if (count_pending_items(queue) > 0 && !up->spool_full) {
            divert_queue_to_spool(up, queue);
            changed = true;
        }
    }
    return changed;
}

/* ---- Slow keepers that delay the others ---- */

/* Returns whether the submitter is waiting for some queues while others are idle. Sets *max_pending
 * to the length of the longest queue. */
static bool is_delayed_by_slow_queue(struct sl_uploader *up, unsigned *max_pending)
{
    bool idle = false;

    *max_pending = 0;
    for (size_t i = 0; i < up->args.queue_count; i++) {
        unsigned items = count_pending_items(&up->queues[i]);
        idle |= items == 0;
        *max_pending = items > *max_pending ? items : *max_pending;
    }
    return idle && *max_pending > 0 &&
           (sl_uploader_submitter_waits_for_memory(up) ||
            (up->waiting_for & ~(unsigned)SL_WAIT_FOR_MEMORY) != 0) &&
           !up->spool_full && up->to_spool.head == NULL && !up->args.reads_back_later;
}

/* Moves the items of the longest queues to the spool, if they have delayed the others for too long.
 * Returns true if it did. */
static bool divert_slowest_queues_to_spool(struct sl_uploader *up, uint64_t elapsed_ns)
{
    uint64_t now = up->args.os->monotonic_ns(up->args.os->self),
             max_delay_ns = END_DELAY_MAX_MS * UINT64_C(1000000);
    unsigned max_pending = 0;

    if (!is_delayed_by_slow_queue(up, &max_pending)) {
        up->delay_ns = 0;
        return false;
    }
    if ((up->waiting_for & (SL_WAIT_FOR_MEMORY | SL_WAIT_FOR_ENTRIES)) != 0)
        max_delay_ns = DELAY_MAX_MS * UINT64_C(1000000);
    up->delay_ns += elapsed_ns;
    up->total_delay_ns += (up->waiting_for & SL_WAIT_FOR_MEMORY) != 0 ? elapsed_ns : 0;
    if (up->delay_ns < max_delay_ns &&
        up->total_delay_ns <
            DELAY_MAX_MS * UINT64_C(1000000) + (now - up->start_ns) / DELAY_DIVISOR)
        return false;
    for (size_t i = 0; i < up->args.queue_count; i++)
        if (count_pending_items(&up->queues[i]) == max_pending)
            divert_queue_to_spool(up, &up->queues[i]);
    up->delay_ns = 0;
    return true;
}

void sl_uploader_run_spill_thread(struct sl_uploader *up)
{
    uint64_t last = 0, waited_from = 0; /* `waited_from` is 0 unless a timed wait has just ended. */

    while (!up->quit) {
        struct upload_item *item = sl_upload_list_pop(&up->to_spool);
        if (item != NULL) {
            move_queued_item_to_spool(up, item);
            waited_from = 0;
            continue;
        }
        uint64_t now = up->args.os->monotonic_ns(up->args.os->self),
                 elapsed = last > 0 ? now - last : 0;
        /* If this thread wakes up late, the extra time does not count as a delay caused by a
         * keeper. */
        uint64_t max_step_ns = UINT64_C(4000000) * TICK_MS;
        last = now;
        if (waited_from != 0)
            sl_net_record_wake_if_clock_jumped(&up->args.vault->net, waited_from, now);
        waited_from = 0;
        if (now - up->measured_ns >= CHECK_INTERVAL_MS * UINT64_C(1000000)) {
            sl_scheduler_update_limit(up, now - up->measured_ns);
            up->measured_ns = now;
        }
        if (divert_stalled_queues_to_spool(up, now))
            continue;
        if (divert_slowest_queues_to_spool(up, elapsed < max_step_ns ? elapsed : max_step_ns))
            continue;
        bool submitter_waits = up->waiting_for != 0;
        bool has_work = false;
        for (size_t i = 0; i < up->args.queue_count; i++)
            has_work |= sl_upload_queue_has_work(&up->queues[i]);
        waited_from = submitter_waits || has_work ? now : 0;
        sl_mutex_wait(up->args.mutex, submitter_waits ? TICK_MS : has_work ? CHECK_INTERVAL_MS : 0);
        /* The submitter was not waiting, so this sleep does not count as a delay. */
        if (!submitter_waits)
            last = 0;
    }
}
