/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Decides which stalled or unreachable keepers are still worth waiting for, after all other upload
 * queues have finished. Every case has a deadline, so the command ends even if a keeper is really
 * gone.
 */
#include "transfer/upload_queue.h"

#define NS_PER_MS UINT64_C(1000000)

/* A stalled connection gets SL_STALL_MAX_MS to recover. An unreachable keeper is probed once more,
 * because nobody probes it while the other queues finish, and that can take hours. */
static bool keeper_may_recover(const struct sl_uploader *up, const struct upload_queue *queue,
                               uint64_t now)
{
    uint64_t last_transfer = __atomic_load_n(&queue->last_transfer_ns, __ATOMIC_RELAXED);

    if (up->args.needs_more_keepers == NULL || !sl_keeper_is_server_url(queue->info->url))
        return false;
    if (queue->status.state == SL_UPLOAD_UNREACHABLE)
        return queue->unreachable_ns + PROBE_MIN_MS * NS_PER_MS < up->retry_ns;
    return now < (last_transfer > queue->stalled_ns ? last_transfer : queue->stalled_ns) +
                     SL_STALL_MAX_MS * NS_PER_MS;
}

uint32_t sl_upload_queues_to_retry(const struct sl_uploader *up)
{
    uint32_t queues = 0;

    for (size_t i = 0; i < up->args.queue_count && !up->failed; i++) {
        const struct upload_queue *queue = &up->queues[i];
        if (!sl_upload_queue_has_work(queue) || sl_upload_queue_is_login_rejected(queue) ||
            (queue->status.state != SL_UPLOAD_UNREACHABLE && !queue->stalled))
            continue;
        if (sl_net_has_just_woken(up->args.os, &up->args.vault->net) ||
            keeper_may_recover(up, queue, up->args.os->monotonic_ns(up->args.os->self)))
            queues |= 1u << i;
    }
    return queues;
}
