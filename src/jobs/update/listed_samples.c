/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Chooses samples from the index of rolls, and verifies samples of a resumed roll.
 */
#include "update/listed_samples.h"

#include <stdlib.h>
#include <string.h>

#include "card/digests.h"
#include "transfer/samples.h"
#include "update/spot_check.h"

#define SCRATCH_BYTES (64u << 10)

/* ---- earlier rolls ---- */

static bool has_shards_at(const struct sl_indexed_roll *roll, size_t keeper)
{
    return roll->packs > 0 &&
           (roll->copies[keeper].was_given || sl_holding_is_whole(roll->copies[keeper].state));
}

/* A disk whose addresses wrap around overwrites its oldest roll first, and one that reuses its last
 * blocks overwrites its newest. */
static void suggest_for_keeper(const struct sl_roll_index *index, size_t keeper)
{
    const size_t between = SL_SAMPLES_SUGGESTED_MAX - 2 * SL_ROLL_INDEX_PROBES;
    size_t probes = 0, seen = 0;

    for (size_t i = 0; i < index->count; i++)
        probes += has_shards_at(&index->rolls[i], keeper) ? SL_ROLL_INDEX_PROBES : 0;
    for (size_t i = 0; i < index->count; i++) {
        const struct sl_indexed_roll *roll = &index->rolls[i];
        for (size_t p = 0; p < SL_ROLL_INDEX_PROBES && has_shards_at(roll, keeper); p++, seen++) {
            const struct sl_object name =
                sl_spot_check_name(SL_OBJECT_SHARD, roll->copies[keeper].names.probes[p]);
            if (seen < SL_ROLL_INDEX_PROBES || seen + SL_ROLL_INDEX_PROBES >= probes ||
                seen % (probes / between + 1) == 0)
                sl_samples_suggest(index->vault, keeper, &name);
        }
    }
}

void sl_listed_samples_suggest(const struct sl_roll_index *index)
{
    for (size_t i = 0; i < index->vault->keeper_count; i++)
        suggest_for_keeper(index, i);
}

/* ---- a resumed roll ---- */

/* A shard that is missing may be in the spool. The offload itself looks for those. */
static bool is_damaged(struct sl_keeper *k, const struct sl_listed_shard *listed, uint8_t *buffer)
{
    const struct sl_object name = sl_spot_check_name(SL_OBJECT_SHARD, listed->name);
    const struct sl_view bytes = { buffer, SL_SHARD_BYTES };
    const struct sl_aligned_memory scratch = { buffer + SL_SHARD_BYTES, SCRATCH_BYTES };
    uint8_t xxh128[sizeof listed->xxh128];
    enum sl_proof proof = SL_PROOF_NONE;

    sl_rc rc = sl_keeper_get_uncached_if_possible(k, &name, buffer, &proof, NULL);
    if (rc == SL_OK && !sl_proof_is_sufficient(proof)) /* This drops the cache. */
        rc = sl_keeper_verify(k, &name, &bytes, 1, scratch, &proof, NULL);
    if (rc != SL_OK)
        return rc == SL_E_BROKEN || rc == SL_E_SYSTEM;
    return sl_digest_xxh128_of_pieces(&bytes, 1, xxh128, NULL) != SL_OK ||
           memcmp(xxh128, listed->xxh128, sizeof xxh128) != 0;
}

static uint32_t find_damage_in_pack(const struct sl_open_disks *disks,
                                    const struct sl_packing_list *list, size_t pack,
                                    uint8_t *buffer)
{
    const struct sl_listed_shard *row = &list->shards[pack * list->keeper_count];
    uint32_t damaged = 0;

    for (size_t i = 0, column = 0; i < disks->vault->keeper_count; i++) {
        if (disks->at[i] == NULL ||
            !sl_roll_parts_find_column(list, &disks->vault->keepers[i].id, &column) ||
            !is_damaged(disks->at[i], &row[column], buffer))
            continue;
        /* One failed read is no reason to copy the whole card again. */
        if (is_damaged(disks->at[i], &row[column], buffer) && sl_open_disks_still_has(disks, i))
            damaged |= 1u << i;
    }
    return damaged;
}

sl_rc sl_listed_samples_find_damage(const struct sl_os *os, const struct sl_vault *v,
                                    struct sl_packing_lists *lists, const struct sl_id *roll,
                                    uint32_t disks, uint32_t *ret, struct sl_err *err)
{
    SL_AUTO_CLEAR(roll_parts) parts = { 0 };
    SL_AUTO_CLEAR(open_disks) open = { 0 };
    const struct sl_id folder = sl_packing_lists_folder_of(lists, roll);
    uint32_t damaged = 0;

    SL_TRY(sl_roll_parts_read(lists, &folder, &(struct sl_roll_parts){ 0 }, &parts, err));
    sl_open_disks_open(os, v, disks, &open);
    uint8_t *buffer = sl_aligned_alloc(SL_SHARD_BYTES + SCRATCH_BYTES);
    sl_rc rc = sl_check_alloc(buffer, err);
    /* The steps grow from the last pack to the first. */
    for (uint64_t pack = parts.packs; pack > 0 && rc == SL_OK;) {
        const uint64_t step = 1 + (parts.packs - pack) / 4;
        struct sl_packing_list list;
        pack -= step < pack ? step : pack;
        const struct sl_listed_part *part = sl_roll_parts_find_pack(&parts, pack);
        rc = sl_roll_parts_load_list(lists, part, &list, err);
        if (rc == SL_OK)
            damaged |= find_damage_in_pack(&open, &list, (size_t)(pack - part->first_pack), buffer);
    }
    free(buffer);
    SL_TRY(rc);
    *ret = damaged;
    return SL_OK;
}
