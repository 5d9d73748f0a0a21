/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * A browser writes a shard under its final name (durable/in_place.c), so a kill leaves an empty
 * file and a swap file among the shards. The next run derives their names from the saved state,
 * because listing a full keeper takes minutes in a browser. It looks only at the packs after the
 * last finished part: no entry refers to those, and nobody writes them any more.
 */
#include "offload/internal.h"

static void remove_at_keeper(const struct offload *o, size_t slot,
                             const struct sl_name_key *name_key, uint64_t first_pack)
{
    const struct sl_keeper_info *info = o->slots[slot].info;
    SL_AUTO_FREE(keeper) *k = NULL;

    if (sl_keeper_is_server_url(info->url) ||
        sl_vault_open_keeper(o->os, o->args->vault, o->slots[slot].queue.keeper_index, false, &k,
                             NULL) != SL_OK)
        return;
    /* Packs overtake each other in the pipeline, so a short gap is not the end. */
    for (uint64_t pack = first_pack, gap = 0; gap <= PACK_BUFFERS_MAX; pack++) {
        struct sl_object name;
        sl_object_derive_name(name_key, SL_OBJECT_SHARD, &info->id, pack, info->shard, 0, &name);
        gap = sl_keeper_remove_unfinished_shard(k, &name) ? 0 : gap + 1;
    }
}

/* Failures are ignored: what remains wastes at most one shard's space at each keeper. */
void sl_offload_remove_unfinished_shards(const struct offload *o)
{
    const size_t sessions = sl_state_session_count(&o->state);
    struct sl_name_key name_key = { NULL };
    uint64_t packs = 0, entries = 0;

    if (o->state.complete || sessions == 0 ||
        sl_state_get_session(&o->state, sessions - 1, &name_key, &packs, &entries, NULL) != SL_OK)
        return;
    for (size_t i = 0; i < o->slot_count; i++)
        remove_at_keeper(o, i, &name_key, packs);
    sl_secret_free(name_key.bytes);
}
