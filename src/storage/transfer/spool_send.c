/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Sends spooled objects to their keepers, from idle upload queues and for the `send` command. Each
 * object is removed as soon as it is verified, so an interruption at any moment loses nothing and
 * causes no repeated upload.
 */
#include <string.h>

#include "base/message.h"
#include "home/lost_keepers.h"
#include "transfer/ledger_verified.h"
#include "transfer/upload_queue.h"

#define OBJECTS_PER_STEP 64u
#define SEND_BUFFERS_MAX 10u

/* ---- Sending one object ---- */

/* Discards an object that can never be delivered, because it would keep its keeper unverified for
 * every later card. The roll that needs the object notices the loss when it asks the spool about
 * it. */
static void discard_spooled_object(struct sl_uploader *up, struct upload_queue *queue,
                                   const struct sl_object *name)
{
    const struct sl_id none = { { 0 } };

    /* If the object cannot be discarded from the spool now, the next run discards it. */
    if (up->args.vault->journal_identity == NULL ||
        sl_ledger_mark_unverified_send(up->args.home, up->args.vault, &queue->info->id, NULL) ==
            SL_OK)
        (void)sl_spool_dequeue(queue->spool, SL_COPY_MISSING, &none, &queue->info->id, name, NULL);
}

static sl_rc read_item_from_spool(struct upload_item *item, bool unverified, uint8_t *buffer,
                                  struct sl_err *err)
{
    return sl_spool_read_and_verify(item->queue->spool, &item->queue->info->id, unverified,
                                    &item->name, buffer, &item->pieces[0], &item->group, err);
}

/* Returns whether the keeper holds different bytes under the object's name. The object can then
 * never be delivered: nothing at a keeper is overwritten, and deriving another name needs the keys
 * of its session. */
static bool keeper_has_conflicting_copy(struct sl_uploader *up, const struct upload_item *item,
                                        bool name_was_taken)
{
    struct upload_queue *queue = item->queue;
    enum sl_proof proof = SL_PROOF_NONE;
    struct sl_err cause = { 0 };

    if (sl_upload_queue_connect(queue, NULL) != SL_OK ||
        sl_keeper_verify(queue->keeper, &item->name, item->pieces, item->piece_count,
                         queue->scratch, &proof, NULL) != SL_E_BROKEN)
        return false;
    bool complete = false;
    if (name_was_taken && item->name.kind == SL_OBJECT_ENTRY &&
        sl_keeper_has_object(queue->keeper, &item->name, &complete, NULL) == SL_OK && complete) {
        /* `keeper fill` encrypts each entry again, so different bytes are expected here. Reporting
         * them as the keeper's first error would hide all later errors. */
        sl_mutex_lock(up->args.mutex);
        queue->had_entries = true;
        sl_mutex_unlock(up->args.mutex);
        return true;
    }
    (void)sl_fail_as(
        &cause, SL_E_BROKEN, SL_TAG("copy-differs"),
        _("the keeper's copy differs from the data that was sent; run: safelight keeper "
          "fill %s"),
        sl_shell_quoted(queue->info->alias).text);
    sl_upload_queue_record_failure(up, queue, SL_E_BROKEN, &cause);
    return true;
}

/* Somebody may have carried a disk with this object to the keeper, even while this command runs.
 * The object then need not be sent. */
static bool arrived_on_exported_disk(struct upload_item *item)
{
    struct upload_queue *queue = item->queue;
    enum sl_proof proof = SL_PROOF_NONE;

    if (!sl_spool_is_exported(queue->spool, &queue->info->id) ||
        sl_upload_queue_connect(queue, NULL) != SL_OK ||
        sl_keeper_verify(queue->keeper, &item->name, item->pieces, item->piece_count,
                         queue->scratch, &proof, NULL) != SL_OK)
        return false;
    item->result = sl_copy_state_from_proof(proof);
    item->arrived_on_disk = true;
    return true;
}

static void send_spooled_object(struct sl_uploader *up, struct upload_queue *queue,
                                const struct sl_object *name, uint8_t *buffer)
{
    struct upload_item item = { .queue = queue,
                                .name = *name,
                                .piece_count = 1,
                                .state = ITEM_SPOOLED,
                                .left_in_roll = sl_spool_iter_shards_left_in_roll(&queue->iter) };
    struct sl_err cause = { 0 };

    sl_rc rc = read_item_from_spool(&item, false, buffer, &cause);
    if (rc == SL_E_MISSING) { /* Another run has already sent the object. */
        sl_upload_queue_count_sent_clear_stall(up, queue, name->kind);
        return;
    }
    /* The checksum failed on two reads, so the local disk has damaged the object. */
    if (rc == SL_E_BROKEN && read_item_from_spool(&item, false, buffer, NULL) == SL_E_BROKEN)
        discard_spooled_object(up, queue, name);
    if (rc == SL_OK && !arrived_on_exported_disk(&item)) {
        rc = sl_upload_item_send_with_retries(up, &item, &cause);
        if (rc == SL_E_REFUSED &&
            keeper_has_conflicting_copy(up, &item, cause.rc == SL_E_REFUSED)) {
            discard_spooled_object(up, queue, name);
            return;
        }
    }
    if (rc == SL_OK) {
        sl_upload_queue_count_sent_clear_stall(up, queue, name->kind);
        sl_upload_item_record_delivery(up, &item);
    } else if (rc != SL_E_CANCELLED) {
        sl_upload_queue_record_failure(up, queue, rc, &cause);
    }
}

/* ---- Verifying objects that a keeper accepted earlier ---- */

/* Returns false if this keeper's copies still cannot be verified, so that its other objects need
 * not be tried. */
static bool settle_accepted_object(struct sl_uploader *up, struct upload_queue *queue,
                                   const struct sl_object *name, uint8_t *buffer)
{
    struct upload_item item = {
        .queue = queue, .name = *name, .piece_count = 1, .state = ITEM_SPOOLED
    };
    enum sl_proof proof = SL_PROOF_NONE;

    if (read_item_from_spool(&item, true, buffer, NULL) != SL_OK)
        return true;
    if (sl_upload_queue_connect(queue, NULL) != SL_OK)
        return false;
    sl_rc rc = sl_keeper_verify(queue->keeper, name, item.pieces, 1, queue->scratch, &proof, NULL);
    item.result = sl_copy_state_from_proof(proof);
    /* The keeper accepted the object earlier but has lost it, so send it again. */
    if (rc == SL_E_MISSING || rc == SL_E_BROKEN)
        rc = sl_upload_item_send_with_retries(up, &item, NULL);
    /* The object stays in the spool until enough other keepers' copies are verified. */
    if (rc != SL_OK || item.result != SL_COPY_VERIFIED)
        return false;
    sl_upload_item_record_delivery(up, &item);
    return true;
}

/* ---- Working through one keeper's spool ---- */

static bool can_send_more(struct sl_uploader *up, const struct upload_queue *queue)
{
    sl_mutex_lock(up->args.mutex);
    bool can_continue =
        !up->quit && queue->status.state != SL_UPLOAD_UNREACHABLE && queue->items.head == NULL;
    sl_mutex_unlock(up->args.mutex);
    return can_continue && !(up->args.one_thread && sl_uploader_is_stopped(up));
}

/* Sends up to OBJECTS_PER_STEP spooled objects, oldest first. Sets *end if none are left. */
static sl_rc send_next_objects(struct sl_uploader *up, struct upload_queue *queue, uint8_t *buffer,
                               bool *end, struct sl_err *err)
{
    sl_rc rc = SL_OK;

    for (unsigned i = 0; i < OBJECTS_PER_STEP && rc == SL_OK && can_send_more(up, queue); i++) {
        struct sl_object name;
        rc = sl_spool_iter_next(queue->spool, &queue->info->id, &queue->iter, &name, err);
        if (rc == SL_OK)
            send_spooled_object(up, queue, &name, buffer);
    }
    *end = rc == SL_E_MISSING;
    if (rc != SL_OK)
        sl_scheduler_mark_idle(up, queue);
    return *end ? SL_OK : rc;
}

/* Tries to verify up to OBJECTS_PER_STEP objects that the keeper accepted earlier. Sets *end if no
 * more need to be tried. */
static void verify_next_accepted_objects(struct sl_uploader *up, struct upload_queue *queue,
                                         uint8_t *buffer, bool *end)
{
    struct sl_object names[OBJECTS_PER_STEP];
    bool is_first = queue->verify_after.kind == 0, more = true;
    size_t count = 0;

    (void)sl_spool_list_names(queue->spool, &queue->info->id, true,
                              is_first ? NULL : &queue->verify_after, names, OBJECTS_PER_STEP,
                              &count, NULL);
    for (size_t i = 0; i < count && more && can_send_more(up, queue); i++) {
        queue->verify_after = names[i];
        more = settle_accepted_object(up, queue, &names[i], buffer);
    }
    *end = count == 0 || !more;
}

void sl_upload_queue_work_on_spool(struct sl_uploader *up, struct upload_queue *queue,
                                   uint8_t *buffer)
{
    struct sl_err cause = { 0 };
    bool verifying = queue->pass == VERIFY_PASS, end = false;
    sl_rc rc = SL_OK;

    if (queue->iter.last == NULL && !verifying)
        queue->backlog = BACKLOG_IN_PROGRESS;
    sl_mutex_unlock(up->args.mutex);
    if (verifying)
        verify_next_accepted_objects(up, queue, buffer, &end);
    else
        rc = send_next_objects(up, queue, buffer, &end, &cause);
    if (rc != SL_OK)
        sl_upload_queue_record_failure(up, queue, rc, &cause);
    sl_mutex_lock(up->args.mutex);
    if (end) {
        queue->verify_after = (struct sl_object){ 0 };
        queue->pass = queue->pass == FIRST_PASS ? VERIFY_PASS : LATER_PASS;
        if (queue->pass == LATER_PASS && queue->backlog == BACKLOG_IN_PROGRESS)
            queue->backlog = BACKLOG_NONE;
    }
    sl_mutex_wake_all(up->args.mutex);
}

/* ---- Waiting for the uploads, and reporting ---- */

void sl_uploader_update_spooled_counts(struct sl_uploader *up)
{
    up->sent.waiting = 0;
    for (size_t i = 0; i < up->args.queue_count; i++) {
        struct upload_queue *queue = &up->queues[i];
        uint64_t waiting = 0, unverified = 0;
        if (sl_spool_count_waiting(up->spool, &queue->info->id, &waiting, NULL) != SL_OK ||
            (waiting == 0 &&
             sl_spool_count_unverified(up->spool, &queue->info->id, &unverified, NULL) != SL_OK))
            waiting = 1; /* If the spool cannot be read, assume that something waits in it. */
        sl_mutex_lock(up->args.mutex);
        up->sent.waiting += waiting;
        queue->status.waiting = waiting;
        queue->status.has_unverified = unverified > 0;
        sl_mutex_unlock(up->args.mutex);
    }
}

bool sl_uploader_has_warnings(const struct sl_uploader *up)
{
    bool pending = false;

    for (size_t i = 0; i < up->args.queue_count; i++)
        pending |= !up->queues[i].status.error_reported &&
                   up->queues[i].status.first_error.text[0] != '\0';
    return pending;
}

static void report_keeper_already_had_entries(struct sl_uploader *up, struct upload_queue *queue)
{
    sl_mutex_lock(up->args.mutex);
    const bool should_report = queue->had_entries && !queue->reported_entries;
    queue->reported_entries |= should_report;
    sl_mutex_unlock(up->args.mutex);
    if (!should_report)
        return;
    sl_reporter_say(up->args.reporter, SL_LEVEL_INFO,
                    SL_TAG("keeper-unverified", .keeper = queue->info->alias),
                    _("keeper '%s' seems to have been updated from other keepers; if nobody did "
                      "that, run: safelight keeper fill %s"),
                    queue->info->alias, sl_shell_quoted(queue->info->alias).text);
}

void sl_uploader_report_warnings(struct sl_uploader *up)
{
    const struct sl_reporter *reporter = up->args.reporter;

    for (size_t i = 0; i < up->args.queue_count; i++) {
        struct upload_queue *queue = &up->queues[i];
        report_keeper_already_had_entries(up, queue);
        sl_mutex_lock(up->args.mutex);
        /* Our own connection is down, so do not blame this keeper. */
        if (!queue->status.error_reported && sl_uploader_is_network_down(up) &&
            !sl_upload_queue_is_login_rejected(queue))
            queue->status.first_error = (struct sl_err){ 0 };
        bool should_warn =
                 queue->status.first_error.text[0] != '\0' && !queue->status.error_reported,
             warn_cached = queue->status.read_from_cache && !queue->reported_cached;
        queue->status.error_reported |= should_warn;
        queue->reported_cached |= warn_cached;
        const struct sl_err cause = queue->status.first_error;
        sl_mutex_unlock(up->args.mutex);
        if (should_warn)
            sl_reporter_warn(reporter,
                             SL_TAG("keeper-failed", .keeper = queue->info->alias, .cause = &cause),
                             _("keeper '%s': %s"), queue->info->alias, cause.text);
        /* On Windows an offload needs no warning here, because its verdict already says that reads
         * may come from the cache. */
        if (warn_cached && !up->args.expects_cached_reads &&
            !(up->args.os->cannot_bypass_cache && up->args.card_count > 0))
            sl_reporter_warn(
                reporter, SL_TAG("keeper-cached", .keeper = queue->info->alias),
                up->args.os->cannot_bypass_cache
                    ? _("Windows may have read the data of keeper '%s' from its cache, so the copy "
                        "on "
                        "its disk is not proved: to prove it, run 'safelight check' on Linux")
                : queue->status.location.needs_unplugging
                    ? _("keeper '%s' is on NTFS, or mounted through FUSE: its copy matches, but "
                        "may "
                        "have come from a cache. An offload with --unplug proves a copy, and so "
                        "does "
                        "'safelight check' as root")
                    : _("keeper '%s' is on a RAM disk, or its cache cannot be bypassed: it "
                        "received "
                        "the waiting data, but does not count until a check has verified it"),
                queue->info->alias);
    }
}

struct sl_progress_keeper sl_upload_status_to_progress(const struct sl_upload_status *status,
                                                       const char *alias, uint64_t done,
                                                       uint64_t total)
{
    return (struct sl_progress_keeper){ .alias = alias,
                                        .done_bytes = done,
                                        .all_bytes = total,
                                        .waiting_bytes = status->pending_bytes,
                                        .unreachable = status->state == SL_UPLOAD_UNREACHABLE,
                                        .unverified = status->worst_result == SL_COPY_ACCEPTED ||
                                                      status->worst_result == SL_COPY_CACHED ||
                                                      status->read_from_cache };
}

/* Reports the progress since `baseline`, which was taken after the last object was submitted. */
static void report_progress(struct sl_uploader *up, const struct sl_sent *baseline)
{
    struct sl_progress_keeper keepers[SL_KEEPERS_MAX];
    struct sl_progress p = { .task = "send",
                             .all_files = baseline->waiting,
                             .keeper_count = (unsigned)up->args.queue_count,
                             .keepers = keepers };

    if (up->args.reporter->progress == NULL || baseline->waiting == 0)
        return;
    sl_mutex_lock(up->args.mutex);
    p.done_bytes = p.all_bytes = up->sent.bytes - baseline->bytes;
    p.done_files = up->sent.objects - baseline->objects;
    p.done_files = p.done_files < p.all_files ? p.done_files : p.all_files;
    for (size_t i = 0; i < up->args.queue_count; i++) {
        const struct upload_queue *queue = &up->queues[i];
        uint64_t due = queue->status.pending_bytes,
                 total = due > queue->pending_at_finish ? due : queue->pending_at_finish;
        keepers[i] =
            sl_upload_status_to_progress(&queue->status, queue->info->alias, total - due, total);
        p.refusing |= queue->status.refuses ? 1u << i : 0;
        p.all_bytes += due;
    }
    sl_mutex_unlock(up->args.mutex);
    up->args.reporter->progress(up->args.reporter->ctx, &p);
}

static bool has_active_uploads(const struct sl_uploader *up)
{
    bool active = up->to_spool.head != NULL || up->spilling;

    for (size_t i = 0; i < up->args.queue_count; i++) {
        const struct upload_queue *queue = &up->queues[i];
        active |= (up->args.wait_for_all ||
                   (queue->status.state != SL_UPLOAD_UNREACHABLE && !queue->stalled)) &&
                  sl_upload_queue_has_work(queue) && !sl_upload_queue_is_login_rejected(queue);
    }
    return active && !up->failed;
}

/* The caller holds the mutex, which is released while waiting and reporting. */
static sl_rc wait_with_progress(struct sl_uploader *up, const struct sl_sent *baseline,
                                struct sl_err *err)
{
    /* Wake the queues' threads, so that each can check whether it is time to retry its keeper. */
    if (up->args.wait_for_all || up->retrying)
        sl_mutex_wake_all(up->args.mutex);
    sl_mutex_wait(up->args.mutex, SL_PROGRESS_INTERVAL_MS);
    sl_mutex_unlock(up->args.mutex);
    report_progress(up, baseline);
    sl_uploader_report_warnings(up);
    if (up->args.on_waiting != NULL)
        up->args.on_waiting(up->args.ctx);
    if (up->args.wait_for_all)
        sl_uploader_report_connection(up);
    sl_rc rc = sl_reporter_check_cancelled(up->args.reporter, err);
    sl_mutex_lock(up->args.mutex);
    return rc;
}

/* Returns the stalled or unreachable queues to wait for (one bit each), after all others have
 * finished. The caller holds the mutex, which is released temporarily. */
static uint32_t queues_worth_waiting_for(struct sl_uploader *up)
{
    if (up->retry_ns == 0)
        up->retry_ns = up->args.os->monotonic_ns(up->args.os->self);
    uint32_t queues = sl_upload_queues_to_retry(up);
    if (queues == 0 || up->args.needs_more_keepers == NULL)
        return queues;
    sl_mutex_unlock(up->args.mutex);
    bool needed = up->args.needs_more_keepers(up->args.ctx);
    sl_mutex_lock(up->args.mutex);
    return needed ? queues : 0;
}

static sl_rc wait_for_queues(struct sl_uploader *up, const struct sl_sent *baseline,
                             struct sl_err *err)
{
    for (;;) {
        while (has_active_uploads(up))
            SL_TRY(wait_with_progress(up, baseline, err));
        uint32_t needed = queues_worth_waiting_for(up);
        up->retrying = needed != 0;
        if (needed == 0 && !has_active_uploads(up))
            return sl_uploader_get_error(up, err);
        while (needed != 0 && sl_upload_queues_to_retry(up) == needed && !has_active_uploads(up))
            SL_TRY(wait_with_progress(up, baseline, err));
    }
}

sl_rc sl_uploader_wait_for_uploads(struct sl_uploader *up, struct sl_err *err)
{
    if (up->args.one_thread)
        return SL_OK;
    sl_uploader_update_spooled_counts(up);
    sl_mutex_lock(up->args.mutex);
    struct sl_sent baseline = up->sent;
    for (size_t i = 0; i < up->args.queue_count; i++)
        up->queues[i].pending_at_finish = up->queues[i].status.pending_bytes;
    up->waiting_for |= SL_WAIT_FOR_END;
    sl_rc rc = wait_for_queues(up, &baseline, err);
    sl_mutex_unlock(up->args.mutex);
    sl_uploader_report_warnings(up);
    return rc;
}

/* ---- The `send` command ---- */

/* With `send --stay`, objects that were spooled meanwhile need another pass. They may belong to an
 * older roll, which the last pass had already gone past. */
static bool requeue_if_spool_not_empty(struct sl_uploader *up)
{
    uint64_t waiting = 0;

    if (!up->args.wait_for_all || up->args.one_thread)
        return false;
    sl_uploader_update_spooled_counts(up);
    sl_mutex_lock(up->args.mutex);
    for (size_t i = 0; i < up->args.queue_count; i++) {
        struct upload_queue *queue = &up->queues[i];
        queue->backlog = queue->status.waiting > 0 ? BACKLOG_NEW : queue->backlog;
        waiting += sl_upload_queue_is_login_rejected(queue) ? 0 : queue->status.waiting;
    }
    /* Pause to avoid a busy loop, because the remaining objects may be impossible to send. */
    if (waiting > 0)
        sl_mutex_wait(up->args.mutex, 10 * SL_PROGRESS_INTERVAL_MS);
    sl_mutex_unlock(up->args.mutex);
    return waiting > 0;
}

static sl_rc send_whole_spool(const struct sl_uploader_args *args, struct sl_sent *ret,
                              struct sl_err *err)
{
    SL_AUTO_FREE(uploader) *up = NULL;

    SL_TRY(sl_uploader_start(args, &up, err));
    do {
        SL_TRY(sl_uploader_wait_for_uploads(up, err));
    } while (requeue_if_spool_not_empty(up));
    sl_uploader_stop(up);
    SL_TRY(sl_spool_tidy(up->spool, err));
    sl_uploader_update_spooled_counts(up);
    *ret = up->sent;
    return SL_OK;
}

sl_rc sl_upload_spooled_objects(const struct sl_uploader_args *base_args, struct sl_sent *ret,
                                struct sl_err *err)
{
    struct sl_uploader_args args = *base_args;

    *ret = (struct sl_sent){ 0 };
    SL_TRY(sl_mutex_new(&args.mutex, err));
    for (unsigned i = 0; i < args.vault->keeper_count; i++)
        if (!sl_vault_keeper_is_lost(args.vault, i) && (args.skipped >> i & 1) == 0)
            args.queues[args.queue_count++].keeper_index = i;
    args.buffer_count = args.queue_count < SEND_BUFFERS_MAX ? args.queue_count : SEND_BUFFERS_MAX;
    sl_rc rc = send_whole_spool(&args, ret, err);
    sl_mutex_free(args.mutex);
    return rc;
}
