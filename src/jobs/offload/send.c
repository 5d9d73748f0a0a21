/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Fourth pipeline stage: passes a checked pack to the keepers' upload queues, one shard each. The
 * pack buffer becomes free again when no queue needs its memory.
 */
#include "base/message.h"
#include "card/digests.h"
#include "offload/internal.h"

/* For each of its packs, the part waits for one upload result from every keeper. */
static void register_pack_with_part(struct offload *o, struct pack_buffer *buffer,
                                    struct pending_part *p)
{
    sl_mutex_lock(o->mutex);
    sl_offload_add_pending_part(o, p);
    buffer->part = NULL;
    p->closed |= buffer->closes_part;
    if (!buffer->is_empty) {
        o->checked_bytes += buffer->content_bytes;
        p->shards_pending += (unsigned)o->slot_count;
    } else {
        sl_offload_recycle_sent_buffer(o, buffer);
    }
    sl_mutex_wake_all(o->mutex);
    sl_mutex_unlock(o->mutex);
}

sl_rc sl_offload_record_shard_checksum(struct offload *o, const struct sl_upload_request *upload,
                                       size_t slot, const struct sl_view *pieces, size_t count,
                                       struct sl_err *err)
{
    struct sl_listed_shard *listed =
        sl_offload_shard_in_packing_list(o, upload->user_data, upload->number, slot);

    SL_TRY(sl_digest_xxh128_of_pieces(pieces, count, listed->xxh128, err));
    return sl_unplug_queue_object_checksum(o, slot, SL_OBJECT_SHARD, upload->number, listed->xxh128,
                                           err);
}

static sl_rc queue_pack_shards(struct offload *o, struct pack_buffer *buffer,
                               struct pending_part *p, struct sl_err *err)
{
    struct sl_upload_request upload = { .kind = SL_OBJECT_SHARD,
                                        .number = buffer->pack->header.number,
                                        .name_key = &o->session->name_key,
                                        .memory = buffer,
                                        .user_data = p };

    for (size_t i = 0; i < o->slot_count; i++) {
        upload.objects[i].shard = o->session->session.slots[i].shard;
        if (buffer->slices[i] == NULL)
            continue;
        upload.objects[i].pieces[0] =
            (struct sl_view){ buffer->shard_headers + i * SL_SHARD_HEADER_BYTES,
                              SL_SHARD_HEADER_BYTES };
        upload.objects[i].pieces[1] = (struct sl_view){ buffer->slices[i], SL_SLICE_BYTES };
        SL_TRY(sl_offload_record_shard_checksum(o, &upload, i, upload.objects[i].pieces, 2, err));
    }
    return sl_uploader_submit(o->uploader, &upload, err);
}

sl_rc sl_offload_queue_upload_stage(void *ctx, void *item, struct sl_pipeline *pipeline,
                                    struct sl_err *err)
{
    struct offload *o = ctx;
    struct pack_buffer *buffer = item;
    struct pending_part *p = buffer->part;
    bool is_empty = buffer->is_empty;

    (void)pipeline;
    SL_TRY(sl_reporter_check_cancelled(o->args->reporter, err));
    SL_TRY(sl_unplug_fail_if_keeper_gone(o, err));
    SL_TRY(sl_offload_check_all_stored(o, err));
    if (!is_empty)
        sl_offload_list_shards_of_absent_disks(o, buffer, p);
    register_pack_with_part(o, buffer, p);
    if (!is_empty)
        SL_TRY(queue_pack_shards(o, buffer, p, err));
    return o->args->one_thread ? sl_offload_wait_for_part_entries(o, err) : SL_OK;
}

sl_rc sl_offload_acquire_buffer(struct offload *o, struct sl_pipeline *pipeline,
                                struct pack_buffer **ret, struct sl_err *err)
{
    sl_rc rc = SL_OK;

    sl_mutex_lock(o->mutex);
    while (o->free_count == 0 && rc == SL_OK) {
        rc = sl_uploader_wait_one_tick(o->uploader, SL_WAIT_FOR_MEMORY, err);
        if (rc == SL_OK && sl_pipeline_has_failed(pipeline))
            rc = sl_fail(err, SL_E_CANCELLED, _("stopped"));
    }
    if (rc == SL_OK)
        *ret = o->free_buffers[--o->free_count];
    sl_mutex_unlock(o->mutex);
    return rc;
}
