/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Tracks the delivery of shards and entries. When every shard of a part is at its keeper or in the
 * spool, the part becomes a journal entry (write_entries.c). One thread writes the parts in order,
 * without blocking any upload queue.
 */
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "keeper/room.h"
#include "offload/internal.h"

/* ---- uploading journal entries to the keepers ---- */

/* Stops the run because neither the keeper nor the spool accepts the keeper's data. Everything
 * already written remains, and the offload can resume once there is space. The mutex must be
 * held. */
static sl_rc fail_cannot_store(const struct offload *o, unsigned slot, struct sl_err *err)
{
    const char *alias = o->slots[slot].info->alias;

    return sl_fail_as(
        err, SL_E_SYSTEM,
        SL_TAG("keeper-refuses", .keeper = alias, .cause = sl_uploader_spool_error(o->uploader)),
        _("the data for keeper '%s' can be stored neither at the keeper nor in the spool\n"
          "  do not format the card, and delete nothing at the keeper; make room on this computer, "
          "or leave the keeper out with --without %s\n"
          "  the spool: %s\n"
          "  the keeper: %s"),
        alias, alias, sl_uploader_spool_error(o->uploader)->text,
        sl_uploader_queue_status(o->uploader, slot)->first_error.text);
}

/* SHOOT-7: the connected disks of other sets get the entries too, unless only their reserve is
 * left. The roll does not depend on these copies, so a disk that fails gets no spool and no
 * warning. */
static void copy_entry_to_other_sets(const struct offload *o,
                                     const struct sl_encrypted_entry *entry)
{
    size_t copy = o->slot_count + o->absent.count;

    for (size_t i = 0; i < o->args->vault->keeper_count; i++) {
        SL_AUTO_FREE(keeper) *k = NULL;
        if ((o->choice.entries_only >> i & 1) == 0)
            continue;
        const struct sl_view bytes = { entry->copies + copy * SL_STORED_ENTRY_BYTES,
                                       SL_STORED_ENTRY_BYTES };
        if (sl_vault_open_keeper(o->os, o->args->vault, i, false, &k, NULL) == SL_OK &&
            sl_room_for_footage(o->os, k) >= bytes.len)
            (void)sl_keeper_put(k, &entry->names[copy], &bytes, 1, NULL);
        copy++;
    }
}

/* An entry's copies go through the upload queues like shards. They also stay in the saved resume
 * state, which is not replaced until each copy is at its keeper or in the spool. */
sl_rc sl_offload_queue_entry_upload(struct offload *o, struct sl_encrypted_entry *entry,
                                    struct sl_err *err)
{
    struct sl_upload_request upload = { .kind = SL_OBJECT_ENTRY,
                                        .number = entry->number,
                                        .name_key = &o->session->name_key,
                                        .memory = entry->copies };

    for (size_t i = 0; i < o->slot_count; i++)
        upload.objects[i].pieces[0] =
            (struct sl_view){ entry->copies + i * SL_STORED_ENTRY_BYTES, SL_STORED_ENTRY_BYTES };
    copy_entry_to_other_sets(o, entry);
    SL_TRY(sl_uploader_submit(o->uploader, &upload, err));
    entry->copies = NULL;
    return SL_OK;
}

/* The mutex must be held. */
static sl_rc check_stored(const struct offload *o, bool shards_too, struct sl_err *err)
{
    for (unsigned i = 0; i < o->slot_count; i++) {
        const struct sl_upload_status *queue = sl_uploader_queue_status(o->uploader, i);
        if (queue->worst_result == SL_COPY_MISSING || (shards_too && queue->lost_shard))
            return fail_cannot_store(o, i, err);
    }
    return SL_OK;
}

sl_rc sl_offload_check_all_stored(struct offload *o, struct sl_err *err)
{
    sl_mutex_lock(o->mutex);
    const sl_rc rc = check_stored(o, true, err);
    sl_mutex_unlock(o->mutex);
    return rc;
}

sl_rc sl_offload_await_entries_stored(struct offload *o, struct sl_err *err)
{
    SL_TRY(sl_uploader_wait_for_entries(o->uploader, err));
    sl_mutex_lock(o->mutex);
    const sl_rc rc = check_stored(o, false, err);
    sl_mutex_unlock(o->mutex);
    return rc;
}

/* ---- parts that wait for their shards to be delivered ---- */

static void free_pending_part(struct pending_part *p)
{
    sl_part_keys_free(p->keys);
    sl_early_end_free_possible_ends(p);
    sl_buf_clear(&p->manifest);
    free(p->heads);
    sl_wipe(&p->end, sizeof p->end);
    free(p);
}

/* A part is added when the first of its packs arrives. The list is kept sorted, because packs of
 * different parts may overtake each other. */
void sl_offload_add_pending_part(struct offload *o, struct pending_part *p)
{
    struct pending_part **at = &o->pending_parts;

    while (*at != NULL && (*at)->number < p->number)
        at = &(*at)->next;
    if (*at == p)
        return;
    p->next = *at;
    *at = p;
}

/* ---- callbacks of the upload queues ---- */

void sl_offload_record_upload_result(void *ctx, const struct sl_upload_request *upload, size_t slot,
                                     const struct sl_object *name, enum sl_copy_state state)
{
    struct offload *o = ctx;
    struct pending_part *p = upload->user_data;
    struct sl_err cause = { 0 };

    if (state == SL_COPY_SPOOLED &&
        sl_offload_record_spooled(o, &o->slots[slot].info->id, name, &cause) != SL_OK)
        sl_uploader_set_error(o->uploader, &cause);
    /* An entry counts only if its keeper is unreachable, because entries pass briefly through the
     * spool whenever a run is resumed. */
    o->spool_grows |=
        state == SL_COPY_SPOOLED &&
        (p != NULL || sl_uploader_queue_status(o->uploader, slot)->state == SL_UPLOAD_UNREACHABLE);
    if (p == NULL || p->ends_early) /* An upload without a part is a journal entry. */
        return;
    memcpy(sl_offload_shard_in_packing_list(o, p, upload->number, slot)->name, name->name,
           sizeof name->name);
    p->verified_slots &= state != SL_COPY_VERIFIED ? ~(1u << slot) : UINT32_MAX;
    p->shards_pending--;
    if (state != SL_COPY_MISSING)
        p->shards_delivered[upload->number - p->first_pack]++;
    while (p->packs_delivered < sizeof p->shards_delivered &&
           p->shards_delivered[p->packs_delivered] == o->slot_count)
        p->packs_delivered++;
    sl_early_end_drop_passed_ends(p);
}

void sl_offload_recycle_sent_buffer(struct offload *o, struct pack_buffer *buffer)
{
    if (!buffer->is_empty) {
        o->packs++;
        sl_offload_count_pack_sent(o, buffer);
    }
    sl_offload_wipe_pack_ranges(buffer);
    o->free_buffers[o->free_count++] = buffer;
}

void sl_offload_free_upload_memory(void *ctx, const struct sl_upload_request *upload)
{
    if (upload->kind == SL_OBJECT_ENTRY)
        free(upload->memory);
    else
        sl_offload_recycle_sent_buffer(ctx, upload->memory);
}

/* ---- the thread that writes parts as entries ---- */

static bool is_next_part_delivered(const struct offload *o)
{
    const struct pending_part *p = o->pending_parts;

    return p != NULL && p->number == o->state.next_part && p->closed &&
           p->packs_delivered == p->pack_count;
}

static bool part_writer_has_work(const struct offload *o)
{
    return is_next_part_delivered(o) || sl_uploader_has_warnings(o->uploader) ||
           sl_offload_is_progress_due(o);
}

/* Reports pending messages and progress, then writes the next part's entry if all its shards are
 * delivered. */
static sl_rc advance_delivery(struct offload *o, struct sl_err *err)
{
    struct pending_part *p = NULL;

    sl_uploader_report_warnings(o->uploader);
    sl_offload_warn_if_spool_in_ram(o);
    sl_mutex_lock(o->mutex);
    bool progress_due = sl_offload_is_progress_due(o);
    if (is_next_part_delivered(o)) {
        p = o->pending_parts;
        o->pending_parts = p->next;
    }
    sl_mutex_unlock(o->mutex);
    if (progress_due)
        sl_offload_report_progress(o);
    if (p == NULL)
        return SL_OK;
    const sl_rc rc = sl_offload_write_part_entry(o, p, err);
    free_pending_part(p);
    return rc;
}

static void part_writer_thread(void *ctx, size_t number)
{
    struct offload *o = ctx;
    struct sl_err err = { 0 };
    sl_rc rc = SL_OK;

    (void)number;
    sl_mutex_lock(o->mutex);
    while (rc == SL_OK && !o->part_writer_quit) {
        if (!part_writer_has_work(o)) {
            sl_mutex_wait(o->mutex, SL_PROGRESS_INTERVAL_MS);
            continue;
        }
        sl_mutex_unlock(o->mutex);
        rc = advance_delivery(o, &err);
        /* Leave no file names from progress reports on the stack while this thread waits. */
        sl_wipe_stack_deep();
        sl_mutex_lock(o->mutex);
    }
    if (rc != SL_OK)
        sl_uploader_set_error(o->uploader, &err);
    sl_mutex_unlock(o->mutex);
}

static void signal_part_writer_quit(void *ctx)
{
    struct offload *o = ctx;

    sl_mutex_lock(o->mutex);
    o->part_writer_quit = true;
    sl_mutex_wake_all(o->mutex);
    sl_mutex_unlock(o->mutex);
}

sl_rc sl_offload_start_part_writer(struct offload *o, struct sl_err *err)
{
    return o->args->one_thread ? SL_OK
                               : sl_threads_start(1, part_writer_thread, signal_part_writer_quit, o,
                                                  &o->part_writer, err);
}

void sl_offload_stop_part_writer(struct offload *o)
{
    if (o->part_writer == NULL)
        return;
    signal_part_writer_quit(o);
    sl_threads_join(SL_TAKE(o->part_writer));
}

sl_rc sl_offload_write_delivered_parts(struct offload *o, struct sl_err *err)
{
    for (bool more = true; more;) {
        SL_TRY(advance_delivery(o, err));
        sl_mutex_lock(o->mutex);
        more = is_next_part_delivered(o);
        sl_mutex_unlock(o->mutex);
    }
    return SL_OK;
}

sl_rc sl_offload_wait_for_part_entries(struct offload *o, struct sl_err *err)
{
    if (o->args->one_thread)
        SL_TRY(sl_offload_write_delivered_parts(o, err));
    sl_mutex_lock(o->mutex);
    sl_rc rc = check_stored(o, true, err);
    while (rc == SL_OK && !o->args->one_thread && o->pending_parts != NULL) {
        rc = sl_uploader_wait_one_tick(o->uploader, SL_WAIT_FOR_END, err);
        if (rc == SL_OK)
            rc = check_stored(o, true, err);
    }
    sl_mutex_unlock(o->mutex);
    return rc;
}

void sl_offload_free_pending_parts(struct offload *o)
{
    sl_hashing_wait_for_pieces(o, UINT64_MAX); /* The worker writes digests into the parts. */
    for (size_t i = 0; i < o->buffer_count; i++)
        if (o->buffers[i].part != NULL)
            sl_offload_add_pending_part(o, o->buffers[i].part);
    if (o->reader.part != NULL)
        sl_offload_add_pending_part(o, o->reader.part);
    o->reader.part = NULL;
    while (o->pending_parts != NULL) {
        struct pending_part *p = o->pending_parts;
        o->pending_parts = p->next;
        free_pending_part(p);
    }
}
