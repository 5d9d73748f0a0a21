/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Allocates and frees the memory in which an offload encrypts its packs and computes their shards.
 */
#include <stdlib.h>

#include "base/aligned_memory.h"
#include "base/message.h"
#include "offload/internal.h"

static sl_rc create_erasure_code(struct offload *o, struct sl_err *err)
{
    uint8_t parity_shards[SL_KEEPERS_MAX];

    o->lazy_parity = sl_offload_uses_lazy_parity(o);
    for (size_t i = 0; i < o->slot_count && !o->lazy_parity; i++)
        if (o->slots[i].info->shard >= o->args->vault->need)
            parity_shards[o->parity_count++] = o->slots[i].info->shard;
    return sl_shard_coder_new(o->args->vault->need, NULL, parity_shards, o->parity_count,
                              &o->erasure_code, err);
}

static sl_rc alloc_pack_buffer(struct offload *o, struct pack_buffer *buffer, struct sl_err *err)
{
    SL_TRY(sl_pack_new(o->args->vault->need, &buffer->pack, err));
    buffer->shard_headers = sl_aligned_alloc(o->slot_count * SL_SHARD_HEADER_BYTES);
    if (o->parity_count > 0)
        buffer->parity = sl_aligned_alloc(o->parity_count * (size_t)SL_SLICE_BYTES);
    buffer->ranges.paths = sl_buf_upto(SIZE_MAX / 2);
    if (o->unplug != NULL)
        SL_TRY(sl_digest_set_new(&buffer->card_hash, err));
    if (buffer->shard_headers == NULL || (o->parity_count > 0 && buffer->parity == NULL))
        return sl_fail_as(err, SL_E_SYSTEM, SL_TAG("out-of-memory"),
                          _("out of memory for pack buffers"));
    return SL_OK;
}

sl_rc sl_offload_alloc_pack_buffers(struct offload *o, struct sl_err *err)
{
    SL_TRY(create_erasure_code(o, err));
    o->buffer_count = sl_offload_pack_buffer_count(o);
    for (size_t i = 0; i < o->buffer_count; i++) {
        SL_TRY(alloc_pack_buffer(o, &o->buffers[i], err));
        o->free_buffers[o->free_count++] = &o->buffers[i];
    }
    return SL_OK;
}

void sl_offload_free_pack_buffers(struct offload *o)
{
    for (size_t i = 0; i < o->buffer_count; i++) {
        sl_pack_free(o->buffers[i].pack);
        free(o->buffers[i].shard_headers);
        free(o->buffers[i].parity);
        sl_digest_set_free(o->buffers[i].card_hash);
        free(o->buffers[i].ranges.at);
        sl_buf_clear(&o->buffers[i].ranges.paths);
    }
    o->buffer_count = o->free_count = 0;
    o->newest_buffer = NULL;
    for (size_t i = 0; i < ENCRYPT_WORKERS; i++)
        sl_aead_free(SL_TAKE(o->tag_ciphers[i]));
    sl_aead_free(SL_TAKE(o->absent.cipher));
    free(SL_TAKE(o->absent.slice));
    sl_shard_coder_free(SL_TAKE(o->erasure_code));
}
