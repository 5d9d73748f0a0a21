/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The upload queues and their worker threads: hands each submitted object to its keeper's queue,
 * and tracks when its memory can be reused.
 */
#include <stdlib.h>
#include <string.h>

#include "base/aligned_memory.h"
#include "base/message.h"
#include "keeper/login_guard.h"
#include "transfer/fetch.h"
#include "transfer/upload_queue.h"

#define PROBE_MS            10000u /* time between checks whether an unreachable keeper is back */
/* With `wait_for_all`, the time between checks doubles from PROBE_MIN_MS up to this limit. */
#define PROBE_MAX_MS        20000u
/* After the user cancels, journal entries get this long to reach a keeper or the spool. */
#define GRACE_MS            5000u
#define SCRATCH_BYTES       (2u << 20)   /* A queue reads back half a shard at a time. */
#define SCRATCH_LOW_BYTES   (256u << 10) /* the read-back buffer with --low-memory */
/* The limit for the read-back buffers of all queues. With more keepers, each buffer is smaller. */
#define SCRATCH_TOTAL_BYTES (10u << 20)

/* ---- Queueing upload items, reporting their results and releasing them ---- */

void sl_upload_list_append(struct item_list *list, struct upload_item *item)
{
    item->next = NULL;
    if (list->head == NULL)
        list->tail = &list->head;
    *list->tail = item;
    list->tail = &item->next;
}

struct upload_item *sl_upload_list_pop(struct item_list *list)
{
    struct upload_item *item = list->head;

    if (item != NULL)
        list->head = item->next;
    return item;
}

void sl_upload_item_notify_submitter(struct sl_uploader *up, struct upload_item *item,
                                     enum sl_copy_state state)
{
    /* A lost shard must not hide how well the shards before it were verified. */
    if (state == SL_COPY_MISSING && item->submission->request.kind == SL_OBJECT_SHARD)
        item->queue->status.lost_shard = true;
    else if (state == SL_COPY_MISSING)
        item->queue->status.worst_result = state;
    up->entries -= item->submission->request.kind == SL_OBJECT_ENTRY ? 1 : 0;
    up->args.on_result(up->args.ctx, &item->submission->request, item->queue->index, &item->name,
                       state);
    sl_mutex_wake_all(up->args.mutex);
}

static void release_request_memory(struct sl_uploader *up, struct upload_item *item)
{
    struct submission *submission = item->submission;

    if (!item->borrows_memory)
        return;
    item->borrows_memory = false;
    if (--submission->borrowers > 0)
        return;
    up->packs -= submission->request.kind == SL_OBJECT_SHARD ? 1 : 0;
    up->args.on_memory_released(up->args.ctx, &submission->request);
    sl_mutex_wake_all(up->args.mutex);
}

/* Once k+1 copies of a pack or entry are verified, the spool need not keep what other keepers
 * accepted without verification. While the spool still has any of its objects, the ledger records
 * the verified keepers. Errors are ignored, because they only keep objects longer. */
static void note_verified_copies(struct sl_uploader *up, struct sl_spool *spool,
                                 const struct submission *submission)
{
    const struct sl_id *verified[SL_KEEPERS_MAX];
    bool enough = (unsigned)__builtin_popcount(submission->verified) > up->args.vault->need;
    size_t verified_count = 0;

    for (size_t i = 0; i < up->args.queue_count; i++) {
        const struct sl_id *keeper = &up->queues[i].info->id;
        if (enough && (submission->unverified >> i & 1) != 0)
            (void)sl_spool_delete_unverified(spool, keeper, &submission->items[i].name, NULL);
        if ((submission->verified >> i & 1) != 0)
            verified[verified_count++] = keeper;
    }
    if (submission->spooled != 0 || (submission->unverified != 0 && !enough))
        (void)sl_spool_record_group_verified_in_ledger(spool, &submission->items[0].group, verified,
                                                       verified_count, NULL);
}

void sl_upload_item_release(struct sl_uploader *up, struct sl_spool *spool,
                            struct upload_item *item)
{
    struct submission *submission = item->submission, **link = &up->submissions;

    release_request_memory(up, item);
    if (--submission->unfinished > 0)
        return;
    while (*link != submission)
        link = &(*link)->next;
    *link = submission->next;
    sl_mutex_unlock(up->args.mutex);
    note_verified_copies(up, spool, submission);
    sl_mutex_lock(up->args.mutex);
    free(submission);
}

/* ---- The thread of one upload queue ---- */

static uint8_t *acquire_buffer(struct sl_uploader *up)
{
    return up->free_buffers > 0 ? up->buffers[--up->free_buffers] : NULL;
}

static void release_buffer(struct sl_uploader *up, uint8_t *buffer)
{
    if (buffer != NULL)
        up->buffers[up->free_buffers++] = buffer;
    sl_mutex_wake_all(up->args.mutex);
}

static bool next_item_needs_buffer(const struct upload_queue *queue)
{
    return queue->items.head != NULL && queue->items.head->piece_count == 0;
}

static bool has_sendable_item(const struct sl_uploader *up, const struct upload_queue *queue)
{
    return queue->items.head != NULL && (!next_item_needs_buffer(queue) || up->free_buffers > 0);
}

/* If there are several buffers, the last is reserved for shards that must be generated. */
bool sl_uploader_has_spare_buffer(const struct sl_uploader *up)
{
    bool spare =
        up->free_buffers > (up->args.generate_shard != NULL && up->args.buffer_count > 1 ? 1 : 0);

    for (size_t i = 0; spare && up->args.generate_shard != NULL && i < up->args.queue_count; i++)
        spare = !next_item_needs_buffer(&up->queues[i]);
    return spare;
}

bool sl_upload_item_generate_shard(struct sl_uploader *up, struct upload_item *item,
                                   uint8_t *buffer)
{
    struct sl_err cause = { 0 };

    if (item->piece_count > 0)
        return true;
    sl_mutex_unlock(up->args.mutex);
    sl_rc rc = up->args.generate_shard(up->args.ctx, &item->submission->request, item->queue->index,
                                       buffer, &cause);
    sl_mutex_lock(up->args.mutex);
    if (rc != SL_OK) {
        sl_uploader_set_error(up, &cause);
        return false;
    }
    item->pieces[0] = (struct sl_view){ buffer, SL_SHARD_BYTES };
    item->piece_count = 1;
    return true;
}

bool sl_uploader_submitter_waits_for_memory(const struct sl_uploader *up)
{
    return (up->waiting_for & SL_WAIT_FOR_MEMORY) != 0 && up->packs >= up->args.max_packs;
}

/* Copies the item's bytes, so that the submitter can reuse their memory without waiting for this
 * keeper. */
static void copy_item_to_buffer(struct sl_uploader *up, struct upload_item *item, uint8_t *buffer)
{
    size_t at = 0;

    sl_mutex_unlock(up->args.mutex);
    for (size_t i = 0; i < item->piece_count; i++) {
        memcpy(buffer + at, item->pieces[i].at, item->pieces[i].len);
        at += item->pieces[i].len;
    }
    sl_mutex_lock(up->args.mutex);
    /* Another thread is still writing the item's bytes to the spool. */
    while (item->state == ITEM_SPILLING)
        sl_mutex_wait(up->args.mutex, 0);
    item->pieces[0] = (struct sl_view){ buffer, at };
    item->piece_count = 1;
    release_request_memory(up, item);
}

void sl_upload_item_retire(struct sl_uploader *up, struct upload_item *item)
{
    if (item->state != ITEM_SPOOLED)
        sl_upload_item_notify_submitter(up, item, item->result);
    release_buffer(up, item->buffer);
    sl_upload_item_release(up, item->queue->spool, item);
    sl_mutex_wake_all(up->args.mutex);
}

/* Uploads the item, or spools it if its keeper is unreachable. The caller holds the mutex, which is
 * released during the transfer. */
static void dispatch_item(struct sl_uploader *up, struct upload_queue *queue,
                          struct upload_item *item)
{
    bool unreachable = queue->status.state == SL_UPLOAD_UNREACHABLE,
         is_shard = item->submission->request.kind == SL_OBJECT_SHARD;
    bool should_copy = is_shard && !unreachable && !up->args.one_thread &&
                       sl_uploader_submitter_waits_for_memory(up);
    const bool must_generate = item->piece_count == 0;

    item->batched = sl_upload_batch_wants_item(up, item);
    if (must_generate || item->batched || (should_copy && sl_uploader_has_spare_buffer(up)))
        item->buffer = acquire_buffer(up);
    if (!sl_upload_item_generate_shard(up, item, item->buffer)) {
        item->result = SL_COPY_MISSING;
        sl_upload_item_retire(up, item);
        return;
    }
    queue->current = item;
    if (must_generate)
        release_request_memory(up, item);
    else if (item->buffer != NULL)
        copy_item_to_buffer(up, item, item->buffer);
    if (unreachable)
        item->state = ITEM_FINISHING;
    sl_mutex_unlock(up->args.mutex);
    if (!unreachable)
        sl_upload_item_send_or_spool(up, item);
    else if (!sl_upload_item_write_to_spool(up, queue->spool, item))
        item->result = SL_COPY_MISSING;
    sl_mutex_lock(up->args.mutex);
    queue->current = NULL;
    if (item->batched)
        sl_upload_batch_add_item(item);
    else
        sl_upload_item_retire(up, item);
}

static unsigned probe_interval_ms(const struct sl_uploader *up, const struct upload_queue *queue)
{
    unsigned ms = PROBE_MIN_MS << (queue->failed_probes < 4 ? queue->failed_probes : 4);

    if (up->retrying)
        return PROBE_MIN_MS;
    return !up->args.wait_for_all ? PROBE_MS : ms < PROBE_MAX_MS ? ms : PROBE_MAX_MS;
}

/* Checks at intervals whether an unreachable keeper responds, because it may be connected in the
 * middle of an offload. */
static void resume_queue_if_keeper_is_back(struct sl_uploader *up, struct upload_queue *queue)
{
    uint64_t now = up->args.os->monotonic_ns(up->args.os->self);
    bool finishing =
        (up->waiting_for & SL_WAIT_FOR_END) != 0 && !up->args.wait_for_all && !up->retrying;
    struct sl_keeper_location location;

    if (queue->status.state != SL_UPLOAD_UNREACHABLE || finishing ||
        sl_upload_queue_is_login_rejected(queue) ||
        now - queue->unreachable_ns < probe_interval_ms(up, queue) * UINT64_C(1000000))
        return;
    sl_keeper_free(SL_TAKE(queue->keeper));
    sl_mutex_unlock(up->args.mutex);
    bool reachable = sl_upload_queue_probe_if_keeper_answers(up, queue, &location);
    sl_mutex_lock(up->args.mutex);
    queue->unreachable_ns = up->args.os->monotonic_ns(up->args.os->self);
    queue->failed_probes = reachable ? 0 : queue->failed_probes + 1;
    if (!reachable)
        return;
    queue->status.state = SL_UPLOAD_DIRECT;
    queue->status.location = location;
    queue->located = true;
    /* Start again from the oldest spooled object, which includes the upload that was
     * interrupted. */
    sl_spool_iter_clear(&queue->iter);
}

struct queue_ref {
    const struct sl_uploader *up;
    const struct upload_queue *queue;
};

static bool should_wake_worker(const void *ctx)
{
    const struct sl_uploader *up = ((const struct queue_ref *)ctx)->up;
    const struct upload_queue *queue = ((const struct queue_ref *)ctx)->queue;

    return up->quit || has_sendable_item(up, queue) ||
           queue->status.state == SL_UPLOAD_UNREACHABLE ||
           (queue->backlog != BACKLOG_NONE && sl_uploader_has_spare_buffer(up));
}

static void run_upload_queue(struct sl_uploader *up, struct upload_queue *queue)
{
    while (!up->quit) {
        if (sl_upload_batch_is_due(up, queue)) {
            sl_upload_batch_commit(up, queue);
            continue;
        }
        struct upload_item *item =
            has_sendable_item(up, queue) ? sl_upload_list_pop(&queue->items) : NULL;
        bool unreachable = queue->status.state == SL_UPLOAD_UNREACHABLE;
        if (item != NULL) {
            dispatch_item(up, queue, item);
        } else if (unreachable) {
            sl_mutex_wait(up->args.mutex, probe_interval_ms(up, queue));
            resume_queue_if_keeper_is_back(up, queue);
        } else if (queue->backlog != BACKLOG_NONE && sl_uploader_has_spare_buffer(up)) {
            uint8_t *buffer = acquire_buffer(up);
            sl_upload_queue_work_on_spool(up, queue, buffer);
            release_buffer(up, buffer);
        } else {
            sl_mutex_wait_until(up->args.mutex, should_wake_worker,
                                &(struct queue_ref){ up, queue }, 0);
        }
    }
}

static void run_uploader_thread(void *ctx, size_t index)
{
    struct sl_uploader *up = ctx;

    sl_mutex_lock(up->args.mutex);
    if (index < up->args.queue_count)
        run_upload_queue(up, &up->queues[index]);
    else
        sl_uploader_run_spill_thread(up);
    sl_mutex_unlock(up->args.mutex);
}

/* ---- Submitting objects ---- */

static void init_upload_item(struct submission *submission, const struct sl_id *group,
                             struct upload_queue *queue, struct upload_item *item)
{
    *item = (struct upload_item){ .queue = queue,
                                  .submission = submission,
                                  .result = SL_COPY_SPOOLED,
                                  .group = *group,
                                  .borrows_memory = true };
    memcpy(item->pieces, submission->request.objects[queue->index].pieces, sizeof item->pieces);
    item->piece_count = item->pieces[1].len > 0 ? 2 : item->pieces[0].len > 0 ? 1 : 0;
    sl_object_derive_name(submission->request.name_key, submission->request.kind, &queue->info->id,
                          submission->request.number,
                          submission->request.objects[queue->index].shard, 0, &item->name);
}

sl_rc sl_uploader_submit(struct sl_uploader *up, const struct sl_upload_request *request,
                         struct sl_err *err)
{
    struct submission *submission = calloc(1, sizeof *submission);
    size_t count = up->args.queue_count;
    struct sl_id group;

    SL_TRY(sl_check_alloc(submission, err));
    submission->request = *request;
    submission->unfinished = submission->borrowers = (unsigned)count;
    sl_id_generate(&group);
    for (size_t i = 0; i < count; i++)
        init_upload_item(submission, &group, &up->queues[i], &submission->items[i]);
    sl_mutex_lock(up->args.mutex);
    submission->next = up->submissions;
    up->submissions = submission;
    up->packs += request->kind == SL_OBJECT_SHARD ? 1 : 0;
    up->entries += request->kind == SL_OBJECT_ENTRY ? count : 0;
    for (size_t i = 0; i < count; i++) { /* Processing the last item may free the submission. */
        struct upload_queue *queue = &up->queues[i];
        queue->status.pending_bytes += sl_object_bytes(request->kind);
        if (up->args.one_thread)
            dispatch_item(up, queue, &submission->items[i]);
        else
            sl_upload_list_append(queue->status.state == SL_UPLOAD_BEHIND ? &up->to_spool
                                                                          : &queue->items,
                                  &submission->items[i]);
    }
    sl_mutex_wake_all(up->args.mutex);
    sl_mutex_unlock(up->args.mutex);
    return SL_OK;
}

bool sl_uploader_is_stopped(const struct sl_uploader *up)
{
    return __atomic_load_n(&up->quit, __ATOMIC_RELAXED) ||
           sl_reporter_check_cancelled(up->args.reporter, NULL) != SL_OK;
}

sl_rc sl_uploader_wait_for_entries(struct sl_uploader *up, struct sl_err *err)
{
    sl_mutex_lock(up->args.mutex);
    up->waiting_for |= SL_WAIT_FOR_ENTRIES;
    sl_mutex_wake_all(up->args.mutex);
    for (unsigned grace = GRACE_MS; up->entries > 0 && !up->quit && !up->failed && grace > 0;) {
        sl_mutex_wait(up->args.mutex, TICK_MS);
        grace -= sl_uploader_is_stopped(up) ? TICK_MS : 0;
    }
    up->waiting_for &= ~(unsigned)SL_WAIT_FOR_ENTRIES;
    sl_rc rc = sl_uploader_get_error(up, err);
    if (rc == SL_OK && up->entries > 0)
        rc = sl_fail(err, SL_E_CANCELLED, _("stopped"));
    sl_mutex_unlock(up->args.mutex);
    return rc;
}

sl_rc sl_uploader_wait_one_tick(struct sl_uploader *up, enum sl_upload_wait waiting_for,
                                struct sl_err *err)
{
    up->waiting_for |= waiting_for;
    sl_mutex_wake_all(up->args.mutex);
    sl_mutex_wait(up->args.mutex, TICK_MS);
    if (waiting_for != SL_WAIT_FOR_END)
        up->waiting_for &= ~(unsigned)waiting_for;
    SL_TRY(sl_uploader_get_error(up, err));
    return sl_reporter_check_cancelled(up->args.reporter, err);
}

void sl_uploader_set_error(struct sl_uploader *up, const struct sl_err *cause)
{
    if (!up->failed)
        up->first_error = *cause;
    up->failed = true;
    sl_mutex_wake_all(up->args.mutex);
}

sl_rc sl_uploader_get_error(const struct sl_uploader *up, struct sl_err *err)
{
    if (!up->failed)
        return SL_OK;
    if (err != NULL)
        *err = up->first_error;
    return up->first_error.rc;
}

/* ---- The status of a queue ---- */

const struct sl_upload_status *sl_uploader_queue_status(const struct sl_uploader *up,
                                                        size_t queue_index)
{
    return &up->queues[queue_index].status;
}

const struct sl_err *sl_uploader_spool_error(const struct sl_uploader *up)
{
    return &up->spool_error;
}

bool sl_upload_queue_has_work(const struct upload_queue *queue)
{
    return queue->current != NULL || queue->items.head != NULL || queue->batch_count > 0 ||
           queue->backlog != BACKLOG_NONE;
}

bool sl_upload_queue_is_login_rejected(const struct upload_queue *queue)
{
    return queue->status.state == SL_UPLOAD_UNREACHABLE &&
           sl_login_guard_blocks_uploads(queue->connector.net.login_guard, &queue->info->id);
}

void sl_upload_queue_set_error(struct upload_queue *queue, const struct sl_err *cause)
{
    sl_keep_first_error(&queue->status.first_error, cause);
}

/* ---- Creating and freeing the uploader ---- */

static void signal_workers_to_quit(void *ctx)
{
    struct sl_uploader *up = ctx;

    sl_mutex_lock(up->args.mutex);
    __atomic_store_n(&up->quit, true, __ATOMIC_RELAXED);
    for (size_t i = 0; i < up->args.queue_count; i++)
        sl_connector_set_cancelled(&up->queues[i].connector, true);
    sl_connector_set_cancelled(&up->probe_connector, true);
    sl_mutex_wake_all(up->args.mutex);
    sl_mutex_unlock(up->args.mutex);
}

/* With one_thread, all queues share the first queue's scratch buffer and spool handle. */
static bool owns_resources(const struct sl_uploader *up, const struct upload_queue *queue)
{
    return queue->index == 0 || !up->args.one_thread;
}

static sl_rc init_upload_queue(struct sl_uploader *up, unsigned index, struct sl_err *err)
{
    struct upload_queue *queue = &up->queues[index];

    *queue =
        (struct upload_queue){ .status = up->args.queues[index],
                               .info =
                                   &up->args.vault->keepers[up->args.queues[index].keeper_index],
                               .index = index,
                               .backlog = BACKLOG_NEW,
                               .unreachable_ns = up->start_ns };
    /* Start with the best state, which each result can only make worse. */
    queue->status.worst_result = SL_COPY_VERIFIED;
    sl_connector_init(&queue->connector, up->args.os, up->args.vault, SL_TIMEOUT_TRANSFER);
    queue->connector.reporter = up->args.reporter;
    queue->connector.net.progress_ns = &queue->last_transfer_ns;
    queue->connector.net.acked_bytes = &queue->transferred_bytes;
    /* upload_spill.c detects a stalled keeper itself, and gives its own warning. */
    queue->connector.net.on_stall = NULL;
    /* An error is ignored, because the count is only for the progress display. */
    (void)sl_spool_waiting_bytes(up->spool, &queue->info->id, &queue->status.pending_bytes, NULL);
    if (!owns_resources(up, queue)) {
        queue->scratch = up->queues[0].scratch;
        queue->spool = up->queues[0].spool;
        return SL_OK;
    }
    queue->scratch.bytes = up->args.low_memory ? SCRATCH_LOW_BYTES : SCRATCH_BYTES;
    while (queue->scratch.bytes > SCRATCH_LOW_BYTES &&
           up->args.queue_count * queue->scratch.bytes > SCRATCH_TOTAL_BYTES)
        queue->scratch.bytes /= 2;
    queue->scratch.at = sl_aligned_alloc(queue->scratch.bytes);
    SL_TRY(sl_check_alloc(queue->scratch.at, err));
    SL_TRY(sl_spool_open(up->args.home, up->args.vault, &queue->spool, err));
    sl_spool_set_roll_time(queue->spool, up->args.roll_start_s);
    return SL_OK;
}

static sl_rc allocate_buffers(struct sl_uploader *up, struct sl_err *err)
{
    while (up->free_buffers < up->args.buffer_count && up->free_buffers < SL_KEEPERS_MAX) {
        up->buffers[up->free_buffers] = sl_aligned_alloc(SL_SPOOL_BUFFER_BYTES);
        if (up->buffers[up->free_buffers++] == NULL)
            return sl_fail_as(err, SL_E_SYSTEM, SL_TAG("out-of-memory"),
                              _("out of memory while transferring shards"));
    }
    if (up->args.generate_shard == NULL || up->args.one_thread)
        return SL_OK;
    up->spill_buffer = sl_aligned_alloc(SL_SHARD_BYTES);
    return sl_check_alloc(up->spill_buffer, err);
}

/* Sends all spooled objects without worker threads, one keeper after another. */
static sl_rc send_spool_in_this_thread(struct sl_uploader *up, struct sl_err *err)
{
    for (size_t i = 0; i < up->args.queue_count; i++) {
        struct upload_queue *queue = &up->queues[i];
        sl_mutex_lock(up->args.mutex);
        while (queue->backlog != BACKLOG_NONE && queue->status.state != SL_UPLOAD_UNREACHABLE &&
               !sl_uploader_is_stopped(up))
            sl_upload_queue_work_on_spool(up, queue, up->buffers[0]);
        sl_mutex_unlock(up->args.mutex);
        SL_TRY(sl_reporter_check_cancelled(up->args.reporter, err));
    }
    sl_uploader_report_warnings(up);
    return SL_OK;
}

sl_rc sl_uploader_start(const struct sl_uploader_args *args, struct sl_uploader **ret,
                        struct sl_err *err)
{
    SL_AUTO_FREE(uploader) *up = calloc(1, sizeof *up);

    SL_TRY(sl_check_alloc(up, err));
    up->args = *args;
    up->start_ns = up->measured_ns = args->os->monotonic_ns(args->os->self);
    sl_connector_init(&up->probe_connector, args->os, args->vault, SL_TIMEOUT_INTERACTIVE);
    up->probe_connector.retry_unreachable = true;
    /* `send` starts with one upload at a time. An offload starts without a limit, so that the card
     * does not wait while the connection is measured. */
    up->limiter.limit = args->on_result == NULL ? 1 : 0;
    up->probe_connector.reporter = args->reporter;
    SL_TRY(sl_spool_open(args->home, args->vault, &up->spool, err));
    SL_TRY(sl_spool_open(args->home, args->vault, &up->spill_spool, err));
    sl_spool_set_roll_time(up->spill_spool, args->roll_start_s);
    SL_TRY(allocate_buffers(up, err));
    for (unsigned i = 0; i < args->queue_count; i++)
        SL_TRY(init_upload_queue(up, i, err));
    if (args->one_thread)
        SL_TRY(send_spool_in_this_thread(up, err));
    else
        SL_TRY(sl_threads_start(args->queue_count + 1, run_uploader_thread, signal_workers_to_quit,
                                up, &up->threads, err));
    *ret = SL_TAKE(up);
    return SL_OK;
}

void sl_uploader_stop(struct sl_uploader *up)
{
    if (up == NULL || up->threads == NULL)
        return;
    signal_workers_to_quit(up);
    sl_threads_join(SL_TAKE(up->threads));
}

void sl_uploader_free(struct sl_uploader *up)
{
    if (up == NULL)
        return;
    sl_uploader_stop(up);
    for (size_t i = 0; i < up->args.queue_count; i++)
        for (struct upload_item *item = up->queues[i].batch.head; item != NULL; item = item->next)
            free(item->buffer);
    while (up->submissions != NULL) { /* Submissions remain only after a failed run. */
        struct submission *submission = up->submissions;
        up->submissions = submission->next;
        if (submission->borrowers > 0)
            up->args.on_memory_released(up->args.ctx, &submission->request);
        free(submission);
    }
    for (size_t i = 0; i < up->args.queue_count; i++) {
        struct upload_queue *queue = &up->queues[i];
        sl_keeper_free(queue->keeper);
        sl_connector_clear(&queue->connector);
        sl_spool_iter_clear(&queue->iter);
        if (owns_resources(up, queue)) {
            sl_spool_free(queue->spool);
            free(queue->scratch.at);
        }
    }
    for (size_t i = 0; i < up->free_buffers; i++)
        free(up->buffers[i]);
    free(up->spill_buffer);
    sl_spool_free(up->spool);
    sl_spool_free(up->spill_spool);
    sl_connector_clear(&up->probe_connector);
    free(up);
}
