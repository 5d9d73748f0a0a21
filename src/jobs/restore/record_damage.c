/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Records the damage that a restore or mount finds, for `status` and `repair`. A successful read
 * never clears recorded damage, because it may cover only part of a shard, or come from a cache.
 */
#include "restore/record_damage.h"

#include "home/lost_keepers.h"
#include "transfer/findings.h"

static struct sl_item_id findings_key_of_pack(const struct sl_pack_ref *pack)
{
    return sl_item_id_make(pack->session.session, pack->number);
}

bool sl_restore_is_pack_disputed(const struct sl_journal *j, const struct sl_pack_ref *pack)
{
    return sl_findings_has_disputed_pack(j->findings, findings_key_of_pack(pack), 1);
}

static bool all_keepers_answered(const struct sl_vault *v, const struct sl_pack_ref *pack,
                                 const struct sl_fetched_shards *fetched)
{
    for (size_t i = 0; i < v->keeper_count; i++) {
        uint8_t number = 0;
        bool assigned = false;
        if (!sl_vault_keeper_is_lost(v, i) &&
            sl_fetch_find_shard_number(&pack->session, &v->keepers[i], &number, &assigned) &&
            (!fetched->results[i].finished || fetched->results[i].state == SL_COPY_UNREACHABLE))
            return false;
    }
    return true;
}

void sl_restore_record_bad_shards(const struct sl_journal *j, const struct sl_pack_ref *pack,
                                  const struct sl_fetched_shards *fetched, uint32_t forged_mask,
                                  bool all_shards_compared)
{
    for (size_t i = 0; i < j->vault->keeper_count; i++) {
        const struct sl_shard_result *result = &fetched->results[i];
        if ((forged_mask >> i & 1) != 0)
            sl_findings_record_forgery(j->findings, i, findings_key_of_pack(pack));
        else if (result->finished && (result->state == SL_COPY_ALTERED || result->unreadable))
            sl_findings_set_damaged(j->findings, SL_FOUND_DAMAGED_SHARD, i,
                                    findings_key_of_pack(pack), true);
    }
    if (all_shards_compared && forged_mask == 0 && all_keepers_answered(j->vault, pack, fetched))
        sl_findings_set_pack_disputed(j->findings, findings_key_of_pack(pack), false);
}

void sl_restore_record_damaged_shard(const struct sl_journal *j, const struct sl_pack_ref *pack,
                                     size_t keeper_index)
{
    sl_findings_set_damaged(j->findings, SL_FOUND_DAMAGED_SHARD, keeper_index,
                            findings_key_of_pack(pack), true);
    sl_findings_try_save(j->findings);
}

void sl_restore_record_disputed_pack(const struct sl_journal *j, const struct sl_pack_ref *pack)
{
    if (!sl_restore_is_pack_disputed(j, pack))
        sl_findings_set_pack_disputed(j->findings, findings_key_of_pack(pack), true);
    sl_findings_try_save(j->findings);
}
