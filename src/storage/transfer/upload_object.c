/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Uploads one object to its keeper and verifies it against the local bytes. Temporary errors are
 * retried. If the upload fails, the object goes to the spool and the keeper is marked unreachable.
 * The other keepers continue, because footage must get out even when one is down.
 */
#include <stdio.h>
#include <string.h>

#include "transfer/fetch.h"
#include "transfer/ledger_verified.h"
#include "transfer/upload_queue.h"

#define TRIES    3u /* tries for one object after network errors */
/* The pause before the second try. It is four times as long before the third. */
#define PAUSE_MS 500u

/* ---- Storing an object at its keeper ---- */

/* The context for the callbacks of sl_put_and_verify(). */
struct put_context {
    struct sl_uploader *up;
    struct upload_item *item;
};

/* An item that is already in the spool keeps the name that it has there. */
static void rename_item_unless_spooled(void *ctx, const struct sl_object *name)
{
    const struct put_context *context = ctx;
    struct sl_mutex *mutex = context->up->args.mutex;

    sl_mutex_lock(mutex);
    while (context->item->state == ITEM_SPILLING)
        sl_mutex_wait(mutex, 0);
    if (context->item->state != ITEM_SPOOLED)
        context->item->name = *name;
    sl_mutex_unlock(mutex);
}

/* Only shards for remote keepers go through the scheduler. Entries are small, so they never
 * wait. */
static bool needs_scheduler_turn(const struct sl_uploader *up, const struct upload_item *item)
{
    return item->name.kind == SL_OBJECT_SHARD && !up->args.one_thread &&
           sl_keeper_is_server_url(item->queue->info->url);
}

/* An item that is not from the spool is sent at once, because the submitter needs its memory back.
 * Returns false if the upload was stopped. */
static bool wait_for_upload_turn(struct sl_uploader *up, struct upload_item *item)
{
    if (!needs_scheduler_turn(up, item))
        return true;
    if (item->submission == NULL)
        return sl_scheduler_wait_for_turn(up, item->queue, item->left_in_roll);
    sl_scheduler_mark_uploading(up, item->queue);
    return true;
}

static void notify_scheduler_of_upload(void *ctx)
{
    const struct put_context *context = ctx;

    if (needs_scheduler_turn(context->up, context->item))
        sl_scheduler_note_shard_sent(context->up, context->item->queue);
}

static sl_rc put_item(struct sl_uploader *up, struct upload_item *item, struct sl_err *err)
{
    const struct sl_upload_request *request =
        item->submission != NULL ? &item->submission->request : NULL;
    const bool is_new_shard = request != NULL && request->kind == SL_OBJECT_SHARD;
    struct put_context context = { up, item };
    struct sl_put_args args = { .name = item->name,
                                .pieces = item->pieces,
                                .count = item->piece_count,
                                .scratch = item->queue->scratch,
                                .is_new_shard = is_new_shard,
                                .defer_sync = item->batched || up->args.reads_back_later,
                                .skip_verify = is_new_shard && up->args.reads_back_later,
                                .name_key = request != NULL ? request->name_key : NULL,
                                .keeper = &item->queue->info->id,
                                .number = request != NULL ? request->number : 0,
                                .shard = request != NULL
                                             ? request->objects[item->queue->index].shard
                                             : 0,
                                .on_renamed = rename_item_unless_spooled,
                                .on_uploaded = notify_scheduler_of_upload,
                                .ctx = &context };

    if (up->args.write_meters != NULL)
        sl_keeper_set_write_meter(item->queue->keeper, &up->args.write_meters[item->queue->index]);
    return sl_put_sampled(up->args.vault, item->queue->status.keeper_index, item->queue->keeper,
                          &args, &item->result, err);
}

/* If the number of connections is limited, a queue waits for a free one before each upload, and
 * disconnects afterwards. */
static bool has_connection_limit(const struct sl_uploader *up, const struct upload_queue *queue)
{
    return up->args.vault->net.connections > 0 && sl_keeper_is_server_url(queue->info->url);
}

static void wait_for_connection_slot(struct sl_uploader *up, const struct upload_queue *queue)
{
    if (!has_connection_limit(up, queue))
        return;
    sl_mutex_lock(up->args.mutex);
    while (up->connections >= up->args.vault->net.connections && !up->quit)
        sl_mutex_wait(up->args.mutex, 0);
    up->connections++;
    sl_mutex_unlock(up->args.mutex);
}

static void release_connection(struct sl_uploader *up, struct upload_queue *queue)
{
    if (!has_connection_limit(up, queue))
        return;
    sl_keeper_disconnect(queue->keeper);
    sl_mutex_lock(up->args.mutex);
    up->connections--;
    sl_mutex_wake_all(up->args.mutex);
    sl_mutex_unlock(up->args.mutex);
}

sl_rc sl_upload_queue_connect(struct upload_queue *queue, struct sl_err *err)
{
    if (queue->keeper == NULL)
        SL_TRY(sl_connector_open_keeper(&queue->connector, queue->status.keeper_index,
                                        &queue->keeper, err));
    if (queue->keeper != NULL)
        queue->keeper->avoid_reupload = true;
    return SL_OK;
}

/* The probe uses a short timeout. With the timeout for transfers, a host that drops packets would
 * block its queue for minutes. */
bool sl_upload_queue_probe_if_keeper_answers(struct sl_uploader *up,
                                             const struct upload_queue *queue,
                                             struct sl_keeper_location *ret)
{
    SL_AUTO_FREE(keeper) *k = NULL;

    if (sl_connector_open_keeper(&up->probe_connector, queue->status.keeper_index, &k, NULL) !=
        SL_OK)
        return false;
    sl_keeper_get_location(k, ret);
    sl_connector_record_reachability(&up->probe_connector, queue->status.keeper_index,
                                     ret->no_response ? SL_E_RETRY : SL_OK, NULL);
    return !ret->no_response;
}

/* A server that was still starting may not have reported its location, so it is asked again after
 * the first successful upload. A folder's location is known as soon as it is opened. */
static void update_keeper_location(struct sl_uploader *up, struct upload_queue *queue)
{
    struct sl_keeper_location location;

    if (queue->located || !sl_keeper_is_server_url(queue->info->url))
        return;
    sl_keeper_get_location(queue->keeper, &location);
    sl_mutex_lock(up->args.mutex);
    queue->status.location = location;
    queue->located = true;
    sl_mutex_unlock(up->args.mutex);
}

/* Waits with exponential backoff and jitter. Returns false if the upload was stopped. */
static bool wait_before_retry(const struct sl_uploader *up, unsigned tried)
{
    unsigned ms = PAUSE_MS << (2 * (tried - 1));
    uint8_t jitter = 0;

    (void)up->args.os->random(up->args.os->self, &jitter, sizeof jitter);
    for (ms += ms * jitter / 512; ms > TICK_MS && !sl_uploader_is_stopped(up); ms -= TICK_MS)
        up->args.os->sleep_ms(up->args.os->self, TICK_MS);
    return !sl_uploader_is_stopped(up);
}

sl_rc sl_upload_item_send_with_retries(struct sl_uploader *up, struct upload_item *item,
                                       struct sl_err *err)
{
    struct upload_queue *queue = item->queue;

    for (unsigned tried = 1;; tried++) {
        if (!wait_for_upload_turn(up, item))
            return sl_fail(err, SL_E_CANCELLED, _("stopped"));
        wait_for_connection_slot(up, queue);
        __atomic_store_n(&queue->busy_since_ns, up->args.os->monotonic_ns(up->args.os->self),
                         __ATOMIC_RELAXED);
        sl_rc rc = sl_upload_queue_connect(queue, err);
        if (rc == SL_OK)
            rc = put_item(up, item, err);
        if (rc == SL_OK)
            update_keeper_location(up, queue);
        queue->can_batch =
            rc == SL_OK && up->args.batch_max > 0 && sl_keeper_can_defer_sync(queue->keeper);
        queue->batch_in_doubt |= rc != SL_OK && queue->batch_count > 0;
        __atomic_store_n(&queue->busy_since_ns, 0, __ATOMIC_RELAXED);
        release_connection(up, queue);
        if (rc != SL_OK && needs_scheduler_turn(up, item))
            sl_scheduler_mark_idle(up, queue);
        /* Callers take SL_E_BROKEN to mean damage on this machine's own disk. */
        if (rc == SL_E_BROKEN)
            rc = SL_E_REFUSED;
        if (rc != SL_E_RETRY || tried == TRIES || !wait_before_retry(up, tried))
            return rc;
        sl_keeper_free(SL_TAKE(queue->keeper));
    }
}

/* ---- Recording an upload's result in the spool and in the queue's status ---- */

void sl_upload_queue_record_failure(struct sl_uploader *up, struct upload_queue *queue, sl_rc rc,
                                    const struct sl_err *cause)
{
    sl_mutex_lock(up->args.mutex);
    if (rc != SL_E_BROKEN) { /* SL_E_BROKEN is a fault of the local disk, not of the keeper. */
        queue->status.state = SL_UPLOAD_UNREACHABLE;
        queue->unreachable_ns = up->args.os->monotonic_ns(up->args.os->self);
    }
    if (rc != SL_E_CANCELLED) {
        sl_upload_queue_set_error(queue, cause);
        queue->status.refuses = sl_upload_error_is_refusal(rc);
    }
    sl_mutex_wake_all(up->args.mutex);
    sl_mutex_unlock(up->args.mutex);
}

bool sl_upload_item_write_to_spool(struct sl_uploader *up, struct sl_spool *spool,
                                   struct upload_item *item)
{
    struct upload_queue *queue = item->queue;
    struct sl_err cause = { 0 };

    sl_rc rc = sl_spool_put_in_group(spool, &item->group, &queue->info->id, &item->name,
                                     item->pieces, item->piece_count, &cause);
    sl_mutex_lock(up->args.mutex);
    if (rc == SL_OK) {
        item->state = ITEM_SPOOLED;
        item->submission->spooled |= 1u << queue->index;
        queue->backlog = BACKLOG_NEW;
        queue->spilled++;
        sl_upload_item_notify_submitter(up, item, SL_COPY_SPOOLED);
    } else {
        up->spool_error = (struct sl_err){ 0 };
        sl_keep_first_error(&up->spool_error, &cause);
        sl_upload_queue_set_error(queue, &cause);
    }
    sl_mutex_unlock(up->args.mutex);
    return rc == SL_OK;
}

/* Formatting the card may erase a keeper on the same disk, so that keeper does not count among the
 * k+1 verified copies that let the spool delete its own. */
static bool is_keeper_on_card(const struct sl_uploader *up, const struct upload_queue *queue)
{
    struct sl_domain_keeper keeper = { queue->info, &queue->status.location };

    return sl_domain_overlap_with_cards(&keeper, up->args.cards, up->args.card_count) ==
           SL_DOMAIN_ON_CARD;
}

/* An object that the keeper accepted without verification is kept until k+1 other copies are
 * verified. Before an unverified object leaves the queue, a home that records verifications must
 * note that an empty spool no longer proves anything about this keeper. */
static sl_rc dequeue_from_spool(struct sl_uploader *up, struct upload_item *item, bool on_card,
                                bool has_enough_verified, struct sl_err *err)
{
    const struct sl_id none = { { 0 } }, *keeper = &item->queue->info->id;
    struct sl_spool *spool = item->queue->spool;
    bool spooled = item->state == ITEM_SPOOLED, only_accepted = item->result == SL_COPY_ACCEPTED;

    if (item->submission == NULL && item->result != SL_COPY_VERIFIED &&
        up->args.vault->journal_identity != NULL)
        SL_TRY(sl_ledger_mark_unverified_send(up->args.home, up->args.vault, keeper, err));
    if (only_accepted && !has_enough_verified)
        return (spooled ? sl_spool_move_to_unverified : sl_spool_put_unverified)(
            spool, &item->group, keeper, &item->name, item->pieces, item->piece_count, err);
    return spooled ? sl_spool_dequeue(spool, item->result, on_card ? &none : &item->group, keeper,
                                      &item->name, err)
                   : SL_OK;
}

void sl_upload_queue_count_sent_clear_stall(struct sl_uploader *up, struct upload_queue *queue,
                                            enum sl_object_kind kind)
{
    uint64_t bytes = sl_object_bytes(kind), *pending = &queue->status.pending_bytes;

    sl_mutex_lock(up->args.mutex);
    *pending -= *pending < bytes ? *pending : bytes;
    queue->stalled = queue->status.refuses = false;
    /* Drop an unreported error, because it came from a connection problem that is over. */
    if (up->args.wait_for_all && !queue->status.error_reported)
        queue->status.first_error = (struct sl_err){ 0 };
    sl_mutex_unlock(up->args.mutex);
}

/* Records one keeper's result in the submission and in its queue's status. The caller must hold the
 * uploader's mutex. */
static void set_keeper_result_in_submission(struct submission *submission,
                                            struct upload_queue *queue, enum sl_copy_state state,
                                            bool verified, bool kept_in_spool)
{
    uint32_t bit = 1u << queue->index;

    queue->status.worst_result = sl_copy_worse_state(queue->status.worst_result, state);
    submission->spooled &= ~bit;
    submission->verified |= verified ? bit : 0;
    submission->unverified |= kept_in_spool ? bit : 0;
}

void sl_upload_item_record_delivery(struct sl_uploader *up, struct upload_item *item)
{
    struct upload_queue *queue = item->queue;
    struct submission *submission = item->submission;
    struct sl_err cause = { 0 };

    sl_mutex_lock(up->args.mutex);
    bool on_card = is_keeper_on_card(up, queue), spooled = item->state == ITEM_SPOOLED;
    bool enough = submission != NULL &&
                  (unsigned)__builtin_popcount(submission->verified) > up->args.vault->need;
    sl_mutex_unlock(up->args.mutex);
    sl_rc rc = dequeue_from_spool(up, item, on_card, enough, &cause);
    if (rc != SL_OK && submission == NULL) {
        sl_upload_queue_record_failure(up, queue, rc, &cause);
        return;
    }
    sl_mutex_lock(up->args.mutex);
    if (rc != SL_OK)
        sl_upload_queue_set_error(queue, &cause);
    if (submission == NULL)
        queue->status.read_from_cache |= item->result == SL_COPY_CACHED;
    else
        set_keeper_result_in_submission(submission, queue, item->result,
                                        item->result == SL_COPY_VERIFIED && !on_card,
                                        item->result == SL_COPY_ACCEPTED && !enough && rc == SL_OK);
    if (rc == SL_OK && spooled && queue->spilled > 0 && --queue->spilled == 0 &&
        queue->status.state == SL_UPLOAD_BEHIND)
        queue->status.state = SL_UPLOAD_DIRECT;
    up->sent.objects++;
    up->sent.bytes += item->arrived_on_disk ? 0 : sl_object_bytes(item->name.kind);
    sl_mutex_unlock(up->args.mutex);
}

void sl_upload_item_settle(struct sl_uploader *up, struct upload_item *item, bool durable)
{
    struct upload_queue *queue = item->queue;

    if (durable) {
        sl_upload_queue_count_sent_clear_stall(up, queue, item->name.kind);
        sl_upload_item_record_delivery(up, item);
    } else if (item->state != ITEM_SPOOLED &&
               !sl_upload_item_write_to_spool(up, queue->spool, item)) {
        item->result = SL_COPY_MISSING;
    }
}

void sl_upload_item_send_or_spool(struct sl_uploader *up, struct upload_item *item)
{
    struct sl_err cause = { 0 };
    sl_rc rc = sl_upload_item_send_with_retries(up, item, &cause);

    sl_mutex_lock(up->args.mutex);
    while (item->state == ITEM_SPILLING)
        sl_mutex_wait(up->args.mutex, 0);
    if (item->state == ITEM_PENDING)
        item->state = ITEM_FINISHING;
    sl_mutex_unlock(up->args.mutex);
    if (rc != SL_OK) {
        item->batched = false;
        sl_upload_queue_record_failure(up, item->queue, rc, &cause);
    }
    if (!item->batched)
        sl_upload_item_settle(up, item, rc == SL_OK);
}
