/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Second pipeline stage: encrypts the pack to its locker, computes the parity slices, and writes a
 * header of authentication tags for every shard. After this stage the pack buffer holds no
 * plaintext content.
 *
 * Parity and tags share one pass over the data, which saves a thirtieth of an offload's user CPU
 * time on a Xeon with AVX-512. Encryption has its own pass: combining all three saves under 1% on
 * an AMD EPYC, and an older Xeon is limited by its core, not by memory.
 */
#include "offload/internal.h"

static void assign_slices_to_slots(const struct offload *o, struct pack_buffer *buffer)
{
    size_t parity_index = 0;

    for (size_t i = 0; i < o->slot_count; i++) {
        uint8_t shard = o->session->session.slots[i].shard;
        if (shard < buffer->pack->need)
            buffer->slices[i] = buffer->pack->payload + (size_t)shard * SL_SLICE_BYTES;
        else
            buffer->slices[i] =
                o->lazy_parity ? NULL : buffer->parity + SL_SLICE_BYTES * parity_index++;
    }
}

static struct sl_shard_output shard_output_for_slot(const struct offload *o,
                                                    const struct pack_buffer *buffer, size_t slot)
{
    return (struct sl_shard_output){ { &o->session->tag_key, buffer->pack->header.number,
                                       o->session->session.slots[slot].shard },
                                     buffer->slices[slot],
                                     buffer->shard_headers + slot * SL_SHARD_HEADER_BYTES };
}

sl_rc sl_offload_recompute_shard(void *ctx, const struct sl_upload_request *upload, size_t slot,
                                 uint8_t *to, struct sl_err *err)
{
    const struct pack_buffer *buffer = upload->memory;
    const struct sl_shard_output shard = shard_output_for_slot(ctx, buffer, slot);

    SL_TRY(sl_shard_recompute(buffer->pack->need, buffer->pack->payload, &shard, to, err));
    return sl_offload_record_shard_checksum(ctx, upload, slot,
                                            &(struct sl_view){ to, SL_SHARD_BYTES }, 1, err);
}

sl_rc sl_offload_encrypt_stage(void *ctx, void *item, struct sl_pipeline *pipeline,
                               struct sl_err *err)
{
    struct offload *o = ctx;
    struct pack_buffer *buffer = item;
    struct sl_aead **cipher = &o->tag_ciphers[sl_pipeline_worker_index(pipeline)];
    struct sl_shard_output shards[SL_KEEPERS_MAX];
    uint8_t *parity[SL_KEEPERS_MAX];

    if (buffer->is_empty)
        return sl_pipeline_push(pipeline, buffer, err);
    sl_hashing_wait_for_pieces(o, buffer->pieces_to_hash);
    if (*cipher == NULL)
        SL_TRY(sl_aead_new(cipher, err));
    SL_TRY(sl_pack_encrypt(buffer->pack, err));
    for (size_t i = 0; i < o->parity_count; i++)
        parity[i] = buffer->parity + SL_SLICE_BYTES * i;
    assign_slices_to_slots(o, buffer);
    sl_offload_set_newest_pack(o, buffer);
    for (size_t i = 0; i < o->slot_count; i++)
        shards[i] = shard_output_for_slot(o, buffer, i);
    /* With lazy parity, this call also test-decodes the k shards that check.c would otherwise
     * choose. */
    if (o->lazy_parity)
        SL_TRY(sl_shard_make_verified_headers(*cipher, buffer->pack->need, buffer->pack->payload,
                                              shards, o->slot_count, buffer->pack->header.number,
                                              err));
    else
        sl_shard_build_all(*cipher, o->erasure_code, buffer->pack->payload, parity, shards,
                           o->slot_count);
    return sl_pipeline_push(pipeline, buffer, err);
}
