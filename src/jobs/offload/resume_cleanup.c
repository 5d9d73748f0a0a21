/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Removes what a killed run left of the packs after its last finished part: no entry refers to
 * those, and nobody writes them any more. Their names are derived from the saved state, because
 * listing a full keeper takes minutes in a browser.
 */
#include "offload/internal.h"

/* A browser writes a shard under its final name (durable/in_place.c), so a kill leaves an empty
 * file and a swap file among the shards. */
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

/* A long part would otherwise occupy a slow connection for a day. */
static void remove_from_spool(const struct offload *o, struct sl_spool *spool,
                              const struct sl_keeper_info *info, const struct sl_name_key *name_key,
                              uint64_t first_pack)
{
    const uint64_t end = first_pack + sl_offload_count_planned_packs(o);
    uint64_t waiting = 0, unverified = 0;

    (void)sl_spool_count_waiting(spool, &info->id, &waiting, NULL);
    (void)sl_spool_count_unverified(spool, &info->id, &unverified, NULL);
    for (uint64_t pack = first_pack; pack < end && waiting + unverified > 0; pack++) {
        struct sl_object name;
        sl_object_derive_name(name_key, SL_OBJECT_SHARD, &info->id, pack, info->shard, 0, &name);
        sl_spool_discard(spool, &info->id, &name);
    }
}

/* Failures are ignored, because what remains only wastes space. */
void sl_offload_remove_unfinished_shards(const struct offload *o)
{
    const size_t sessions = sl_state_session_count(&o->state);
    const struct sl_vault *v = o->args->vault;
    SL_AUTO_FREE(spool) *spool = NULL;
    struct sl_name_key name_key = { NULL };
    uint64_t packs = 0, entries = 0;

    if (o->state.complete || sessions == 0 ||
        sl_state_get_session(&o->state, sessions - 1, &name_key, &packs, &entries, NULL) != SL_OK)
        return;
    for (size_t i = 0; i < o->slot_count; i++)
        remove_at_keeper(o, i, &name_key, packs);
    if (sl_spool_open(o->args->home, v, &spool, NULL) == SL_OK)
        for (size_t i = 0; i < v->keeper_count; i++)
            remove_from_spool(o, spool, &v->keepers[i], &name_key, packs);
    sl_secret_free(name_key.bytes);
}
