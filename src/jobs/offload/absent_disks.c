/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Computes for each absent disk what only this run can, because it needs the session's keys: the
 * names and heads of its shards, and its copies of the entries (SHOOT-1). update/ later rebuilds
 * the rest from the other disks. After its update, an absent disk holds what `keeper fill` would
 * have stored. Its checksums are recorded too, so that a later run can read it back
 * (updated_disks.c). A failure is only a warning (PLIST-3).
 */
#include <stdlib.h>
#include <string.h>

#include "base/aligned_memory.h"
#include "offload/internal.h"

size_t sl_offload_absent_memory_bytes(const struct offload *o)
{
    return o->choice.absent != 0 && o->args->vault->need > 1 ? SL_SLICE_BYTES : 0;
}

/* *ret is valid until the next call. */
static sl_rc get_slice(struct offload *o, const struct sl_pack *pack, uint8_t shard,
                       const uint8_t **ret, struct sl_err *err)
{
    SL_AUTO_FREE(shard_coder) *coder = NULL;

    /* With any 1 of n, every slice is a copy of the payload. */
    if (shard < pack->need || pack->need == 1) {
        *ret = pack->payload + (size_t)(pack->need == 1 ? 0 : shard) * SL_SLICE_BYTES;
        return SL_OK;
    }
    if (o->absent.slice == NULL)
        o->absent.slice = sl_aligned_alloc(SL_SLICE_BYTES);
    SL_TRY(sl_check_alloc(o->absent.slice, err));
    SL_TRY(sl_shard_coder_new(pack->need, NULL, &shard, 1, &coder, err));
    sl_shard_coder_encode_payload(coder, pack->payload, &o->absent.slice);
    *ret = o->absent.slice;
    return SL_OK;
}

static uint8_t *head_in_part(const struct pending_part *p, size_t disk, size_t pack)
{
    return p->heads + (disk * (p->max_packs + 1) + pack) * SL_PACKING_LIST_HEAD_BYTES;
}

static sl_rc list_shard(struct offload *o, const struct pack_buffer *buffer, struct pending_part *p,
                        size_t disk, struct sl_err *err)
{
    const struct sl_keeper_info *info = o->absent.disks[disk];
    const struct sl_shard_id id = { &o->session->tag_key, buffer->pack->header.number,
                                    info->shard };
    struct sl_listed_shard *listed =
        sl_offload_shard_in_packing_list(o, p, id.pack, o->slot_count + disk);
    uint8_t head[SL_SHARD_HEADER_BYTES];
    const uint8_t *slice = NULL;
    struct sl_object name;

    if (o->absent.cipher == NULL)
        SL_TRY(sl_aead_new(&o->absent.cipher, err));
    if (p->heads == NULL) /* Rows that stay unused are never touched, and so take no memory. */
        p->heads = malloc(o->absent.count * (p->max_packs + 1) * SL_PACKING_LIST_HEAD_BYTES);
    SL_TRY(sl_check_alloc(p->heads, err));
    SL_TRY(get_slice(o, buffer->pack, info->shard, &slice, err));
    sl_shard_header_make(o->absent.cipher, &id, slice, head);
    memcpy(head_in_part(p, disk, buffer->index_in_part), head, SL_PACKING_LIST_HEAD_BYTES);
    sl_object_derive_name(&o->session->name_key, SL_OBJECT_SHARD, &info->id, id.pack, info->shard,
                          0, &name);
    memcpy(listed->name, name.name, sizeof listed->name);
    const struct sl_view pieces[] = { { head, sizeof head }, { slice, SL_SLICE_BYTES } };
    SL_TRY(sl_digest_xxh128_of_pieces(pieces, 2, listed->xxh128, err));
    return sl_unplug_queue_object_checksum(o, o->slot_count + disk, SL_OBJECT_SHARD, id.pack,
                                           listed->xxh128, err);
}

void sl_offload_list_shards_of_absent_disks(struct offload *o, const struct pack_buffer *buffer,
                                            struct pending_part *p)
{
    for (size_t i = 0; i < o->absent.count && p->heads_error.rc == SL_OK; i++)
        (void)list_shard(o, buffer, p, i, &p->heads_error);
}

/* A part's entry gets its checksum only if all its shards have theirs. */
static sl_rc record_entry_checksum(struct offload *o, const struct sl_encrypted_entry *entry,
                                   size_t copy, struct sl_err *err)
{
    const struct sl_view bytes = { entry->copies + copy * SL_STORED_ENTRY_BYTES,
                                   SL_STORED_ENTRY_BYTES };
    uint8_t xxh128[SL_CONTENT_XXH128_BYTES];

    SL_TRY(sl_digest_xxh128_of_pieces(&bytes, 1, xxh128, err));
    return sl_unplug_queue_object_checksum(o, copy, SL_OBJECT_ENTRY, entry->number, xxh128, err);
}

void sl_offload_save_supplements(struct offload *o, const struct sl_encrypted_entry *entry,
                                 const struct pending_part *p)
{
    if (p != NULL && p->heads_error.rc != SL_OK) {
        sl_offload_warn_packing_list_not_saved(o, &p->heads_error);
        return;
    }
    for (size_t i = 0; i < o->absent.count; i++) {
        const size_t copy = o->slot_count + i;
        struct sl_supplement supplement = { .entry = entry->copies + copy * SL_STORED_ENTRY_BYTES,
                                            .is_part = p != NULL };
        struct sl_err cause = { 0 };
        memcpy(supplement.entry_name, entry->names[copy].name, sizeof supplement.entry_name);
        if (p != NULL && p->pack_count > 0) {
            supplement.pack_count = (uint16_t)p->pack_count;
            supplement.heads = head_in_part(p, i, 0);
        }
        if (sl_packing_lists_store_supplement(o->packing.lists, entry->hash, &entry->keepers[copy],
                                              &supplement, &cause) != SL_OK ||
            record_entry_checksum(o, entry, copy, &cause) != SL_OK)
            sl_offload_warn_packing_list_not_saved(o, &cause);
    }
}
