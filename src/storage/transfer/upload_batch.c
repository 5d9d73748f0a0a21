/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Lets a disk that cannot keep up sync the folders of several shards at once. Each shard is still
 * synced and verified by itself. Its queue then keeps its bytes, and reports no result, until the
 * batch is synced. So a disk that is unplugged meanwhile loses nothing: the batch is spooled.
 *
 * A queue that keeps up has no shard waiting, and never begins a batch.
 */
#include "transfer/upload_queue.h"

static bool is_shard_waiting(const struct upload_queue *queue)
{
    return queue->items.head != NULL && queue->items.head->name.kind == SL_OBJECT_SHARD;
}

bool sl_upload_batch_wants_item(const struct sl_uploader *up, const struct upload_item *item)
{
    const struct upload_queue *queue = item->queue;

    return up->args.batch_max > 0 && item->name.kind == SL_OBJECT_SHARD && queue->can_batch &&
           queue->status.state == SL_UPLOAD_DIRECT &&
           (queue->batch_count > 0 || is_shard_waiting(queue)) && sl_uploader_has_spare_buffer(up);
}

void sl_upload_batch_add_item(struct upload_item *item)
{
    sl_upload_list_append(&item->queue->batch, item);
    item->queue->batch_count++;
}

bool sl_upload_batch_is_due(const struct sl_uploader *up, const struct upload_queue *queue)
{
    return queue->batch_count > 0 &&
           (queue->batch_count >= up->args.batch_max || queue->batch_in_doubt ||
            !is_shard_waiting(queue) || !sl_uploader_has_spare_buffer(up));
}

/* After a failure, the disk may have been disconnected, so a successful sync means nothing. */
static bool sync_batch(struct sl_uploader *up, struct upload_queue *queue)
{
    struct sl_err cause = { 0 };

    if (queue->batch_in_doubt)
        return false;
    const sl_rc rc = sl_keeper_sync_deferred(queue->keeper, &cause);
    if (rc != SL_OK)
        sl_upload_queue_record_failure(up, queue, rc, &cause);
    return rc == SL_OK;
}

void sl_upload_batch_commit(struct sl_uploader *up, struct upload_queue *queue)
{
    sl_mutex_unlock(up->args.mutex);
    const bool durable = sync_batch(up, queue);
    for (struct upload_item *item = queue->batch.head; item != NULL; item = item->next)
        sl_upload_item_settle(up, item, durable);
    sl_mutex_lock(up->args.mutex);
    for (struct upload_item *item; (item = sl_upload_list_pop(&queue->batch)) != NULL;)
        sl_upload_item_retire(up, item);
    queue->batch_count = 0;
    queue->batch_in_doubt = false;
    sl_mutex_wake_all(up->args.mutex);
}
