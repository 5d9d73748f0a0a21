/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Chooses samples from the index of rolls.
 */
#include "update/listed_samples.h"

#include "transfer/samples.h"
#include "update/spot_check.h"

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
