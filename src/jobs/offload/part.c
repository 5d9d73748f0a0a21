/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Begins and ends the parts of a roll on the reader's side, places each part's manifest, and passes
 * full packs to the next stage. Ending a part fixes the content of its entry and the walk position
 * for resuming.
 */
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "offload/internal.h"

sl_rc sl_offload_begin_part(struct offload *o, struct sl_err *err)
{
    struct reader *r = &o->reader;
    struct pending_part *p =
        calloc(1, sizeof *p + (o->slot_count + o->absent.count) * SL_PACKING_LIST_PACKS_MAX *
                                  sizeof *p->listed);

    SL_TRY(sl_check_alloc(p, err));
    p->number = r->next_part++;
    p->first_pack = r->next_pack;
    /* PART-20: after a kill, the next run resumes at the end of a part, so the first ends soon. */
    p->max_packs = p->number == 0 ? SL_PART_FIRST_PACKS_MAX : sl_offload_max_long_part_packs(o);
    p->manifest = sl_buf_upto(SL_MANIFEST_RAW_MAX);
    p->verified_slots = sl_session_slot_mask(o->slot_count);
    r->part = p;
    r->last_reused = (struct sl_extent){ 0 };
    r->part_start_ns = o->os->monotonic_ns(o->os->self);
    r->suspended_ns = o->os->suspended_ns(o->os->self);
    return sl_part_keys_new(&o->args->vault->lockers[o->args->locker].recipient, p->first_pack,
                            sl_offload_max_packs(p) + 1, &p->keys, err);
}

/* Acquires a pack buffer, and starts the current part's next pack in it. */
sl_rc sl_offload_begin_pack(struct offload *o, struct sl_pipeline *pipeline, struct sl_err *err)
{
    struct reader *r = &o->reader;
    const struct sl_locker_info *locker = &o->args->vault->lockers[o->args->locker];
    struct sl_pack_header header = { .locker = locker->id, .epoch = locker->epoch };
    struct pack_buffer *buffer = NULL;

    SL_TRY(sl_offload_acquire_buffer(o, pipeline, &buffer, err));
    r->buffer = buffer;
    memcpy(header.production, o->session->session.production, sizeof header.production);
    memcpy(header.session, o->session->session.session, sizeof header.session);
    header.number = r->next_pack++;
    buffer->is_empty = buffer->closes_part = false;
    buffer->part = r->part;
    buffer->index_in_part = r->part->pack_count++;
    sl_offload_wipe_pack_ranges(buffer);
    sl_pack_begin(buffer->pack, &header);
    SL_TRY(sl_part_keys_move_next(r->part->keys, buffer->pack, err));
    return buffer->card_hash != NULL
               ? sl_digest_set_start(buffer->card_hash, SL_HASH_BIT(SL_HASH_XXH128), err)
               : SL_OK;
}

void sl_offload_wipe_pack_ranges(struct pack_buffer *buffer)
{
    if (buffer->ranges.paths.len > 0)
        sl_wipe(buffer->ranges.paths.at, buffer->ranges.paths.len);
    buffer->ranges.paths.len = 0;
    buffer->ranges.count = 0;
}

sl_rc sl_offload_add_pack_range(struct pack_buffer *buffer, struct sl_view path,
                                const struct pack_range *range, struct sl_err *err)
{
    struct pack_ranges *ranges = &buffer->ranges;
    struct pack_range *last = ranges->count > 0 ? &ranges->at[ranges->count - 1] : NULL;

    if (last != NULL && last->path_bytes == path.len && path.len > 0 &&
        last->offset + last->bytes == range->offset && last->generated == range->generated &&
        last->file_offset + last->bytes == range->file_offset &&
        memcmp(ranges->paths.at + last->path_at, path.at, path.len) == 0) {
        last->bytes += range->bytes;
        return SL_OK;
    }
    void *at = ranges->at;
    SL_TRY(sl_array_grow(&at, ranges->count, &ranges->capacity, sizeof *ranges->at, err));
    ranges->at = at;
    ranges->at[ranges->count] = *range;
    ranges->at[ranges->count].path_at = ranges->paths.len;
    ranges->at[ranges->count].path_bytes = path.len;
    SL_TRY(sl_buf_put(&ranges->paths, path, err));
    ranges->count++;
    return SL_OK;
}

sl_rc sl_offload_push_pack_to_pipeline(struct offload *o, struct sl_pipeline *pipeline,
                                       struct sl_err *err)
{
    struct pack_buffer *buffer = o->reader.buffer;

    o->reader.buffer = NULL;
    buffer->content_bytes = buffer->is_empty ? 0 : sl_pack_used_bytes(buffer->pack);
    buffer->pieces_to_hash = o->hashing.posted;
    return sl_pipeline_push(pipeline, buffer, err);
}

size_t sl_offload_inline_manifest_capacity(const struct reader *r, const struct pending_part *p)
{
    size_t reference_bytes = p->journal_body.earlier_count * SL_PART_EARLIER_BYTES;

    return r->manifest_capacity > reference_bytes ? r->manifest_capacity - reference_bytes : 0;
}

sl_rc sl_offload_set_part_manifest(struct pending_part *p, struct sl_manifest_writer *lines,
                                   struct sl_err *err)
{
    p->manifest.len = 0;
    p->manifest_in_pack = false;
    p->manifest_raw_bytes = sl_manifest_uncompressed_bytes(lines);
    SL_TRY(sl_manifest_compress(lines, &p->manifest, err));
    sl_sha256_of(sl_buf_view(&p->manifest), p->manifest_hash);
    return SL_OK;
}

/* A manifest that does not fit in the part's stored entry goes at the end of the part's last pack,
 * or into an extra pack. */
static sl_rc put_large_manifest_in_pack(struct offload *o, struct sl_pipeline *pipeline,
                                        struct sl_err *err)
{
    struct reader *r = &o->reader;
    struct pending_part *p = r->part;
    struct sl_view compressed = sl_buf_view(&p->manifest);

    if (compressed.len <= sl_offload_inline_manifest_capacity(r, p))
        return SL_OK;
    if (r->buffer != NULL && sl_pack_free_bytes(r->buffer->pack) < compressed.len)
        SL_TRY(sl_offload_push_pack_to_pipeline(o, pipeline, err));
    if (r->buffer == NULL)
        SL_TRY(sl_offload_begin_pack(o, pipeline, err));
    struct sl_pack *pack = r->buffer->pack;
    p->manifest_in_pack = true;
    p->manifest_offset = sl_pack_used_bytes(pack);
    struct pack_range range = { .offset = p->manifest_offset, .bytes = compressed.len };
    SL_TRY(sl_offload_add_pack_range(r->buffer, (struct sl_view){ 0 }, &range, err));
    sl_pack_append(pack, compressed);
    return SL_OK;
}

static sl_rc acquire_buffer_without_pack(struct offload *o, struct sl_pipeline *pipeline,
                                         struct sl_err *err)
{
    struct pack_buffer *buffer = NULL;

    SL_TRY(sl_offload_acquire_buffer(o, pipeline, &buffer, err));
    o->reader.buffer = buffer;
    buffer->is_empty = true;
    buffer->closes_part = false;
    buffer->part = o->reader.part;
    sl_offload_wipe_pack_ranges(buffer);
    return SL_OK;
}

sl_rc sl_offload_end_part(struct offload *o, struct sl_pipeline *pipeline, bool last,
                          struct sl_err *err)
{
    struct reader *r = &o->reader;
    struct pending_part *p = r->part;

    p->last = last;
    sl_offload_get_read_position(o, &p->end);
    sl_hashing_wait_for_pieces(o, UINT64_MAX);
    SL_TRY(sl_offload_set_part_manifest(p, r->manifest, err));
    SL_TRY(put_large_manifest_in_pack(o, pipeline, err));
    if (r->buffer == NULL)
        SL_TRY(acquire_buffer_without_pack(o, pipeline, err));
    sl_part_keys_wipe_unused(p->keys);
    r->buffer->closes_part = true;
    r->part = NULL;
    return sl_offload_push_pack_to_pipeline(o, pipeline, err);
}
