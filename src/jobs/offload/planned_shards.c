/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Records the names that this session's next shards will get, before any of them is stored. If the
 * run is killed, no packing list has these shards, and a write-only key would otherwise take them
 * for another key's footage (PLIST-14). A failure can only cause that false warning.
 */
#include <string.h>

#include "offload/internal.h"

/* The reader begins the next part while the previous one is still being written. */
#define PLANNED_PACKS_MAX (UINT64_C(2) * SL_PART_PACKS_MAX)

/* Whole blocks hide the card's size as a list does. The extra one is for parts that end early. */
uint64_t sl_offload_count_planned_packs(const struct offload *o)
{
    const uint64_t left = sl_offload_bytes_left_per_keeper(o, &o->state) / SL_SHARD_BYTES;
    const uint64_t packs = (left / SL_PACKING_LIST_BLOCK_ROWS + 2) * SL_PACKING_LIST_BLOCK_ROWS;

    return packs < PLANNED_PACKS_MAX ? packs : PLANNED_PACKS_MAX;
}

static bool records_plan(const struct offload *o)
{
    return o->packing.lists != NULL && o->args->vault->journal_identity == NULL &&
           o->session != NULL && !o->verdict_only;
}

static struct sl_object name_shard(const struct offload *o, size_t slot, uint64_t pack,
                                   uint32_t attempt)
{
    const struct sl_keeper_info *keeper = o->slots[slot].info;
    struct sl_object name;

    sl_object_derive_name(&o->session->name_key, SL_OBJECT_SHARD, &keeper->id, pack, keeper->shard,
                          attempt, &name);
    return name;
}

static sl_rc append_name(struct sl_buf *names, const struct sl_object *name)
{
    return sl_buf_put(names, (struct sl_view){ name->name, SL_PACKING_LIST_PREFIX_BYTES }, NULL);
}

void sl_offload_note_failed_attempts(struct offload *o, struct pending_part *p)
{
    for (uint64_t pack = p->first_pack; pack < p->first_pack + p->pack_count; pack++) {
        for (size_t slot = 0; slot < o->slot_count && records_plan(o); slot++) {
            const uint8_t *listed = sl_offload_shard_in_packing_list(o, p, pack, slot)->name;
            for (uint32_t attempt = 0; attempt < SL_ATTEMPTS_MAX; attempt++) {
                const struct sl_object name = name_shard(o, slot, pack, attempt);
                if (memcmp(name.name, listed, sizeof name.name) == 0)
                    break;
                (void)append_name(&o->packing.failed_attempts, &name);
            }
        }
    }
}

static sl_rc store_plan(const struct offload *o, uint64_t packs)
{
    SL_AUTO_CLEAR(buf) names = sl_buf_upto(SIZE_MAX / 2);

    SL_TRY(sl_buf_put(&names, sl_buf_view(&o->packing.failed_attempts), NULL));
    for (uint64_t pack = o->state.packs; pack < o->state.packs + packs; pack++) {
        for (size_t slot = 0; slot < o->slot_count; slot++) {
            const struct sl_object name = name_shard(o, slot, pack, 0);
            SL_TRY(append_name(&names, &name));
        }
    }
    return names.len == 0
               ? SL_E_MISSING
               : sl_packing_lists_store_plan(o->packing.lists, o->session->session.session,
                                             sl_buf_view(&names), NULL);
}

/* A plan that is out of date would hide finished parts that have no list (PLIST-5). */
void sl_offload_plan_shards(const struct offload *o, bool more_follow)
{
    if (!records_plan(o))
        return;
    if (o->packing.has_warned ||
        store_plan(o, more_follow ? sl_offload_count_planned_packs(o) : 0) != SL_OK)
        sl_packing_lists_remove_plan(o->packing.lists, o->session->session.session);
}
