/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Turns the results of a restore or mount into findings. A successful read never clears damage,
 * because it may cover only part of a shard, or come from a cache.
 */
#include "restore/record_damage.h"

#include "home/lost_keepers.h"
#include "transfer/findings.h"

static struct sl_item item_of(const struct sl_pack_at *pack)
{
    return sl_item_of(pack->session.session, pack->number);
}

bool sl_restore_is_disputed(const struct sl_journal *j, const struct sl_pack_at *pack)
{
    return sl_findings_disputed(j->findings, item_of(pack), 1);
}

static bool all_answered(const struct sl_vault *v, const struct sl_pack_at *pack,
                         const struct sl_gathered *got)
{
    for (size_t i = 0; i < v->keeper_count; i++) {
        uint8_t number = 0;
        bool given = false;
        if (!sl_vault_lost(v, i) && sl_shard_of(&pack->session, &v->keepers[i], &number, &given) &&
            (!got->said[i].over || got->said[i].held == SL_HELD_UNHEARD))
            return false;
    }
    return true;
}

void sl_restore_record(const struct sl_journal *j, const struct sl_pack_at *pack,
                       const struct sl_gathered *got, uint32_t misfits, bool compared)
{
    for (size_t i = 0; i < j->vault->keeper_count; i++) {
        const struct sl_said *said = &got->said[i];
        if ((misfits >> i & 1) != 0)
            sl_findings_forgery(j->findings, i, item_of(pack));
        else if (said->over && (said->held == SL_HELD_LIES || said->unread))
            sl_findings_damage(j->findings, SL_FOUND_DAMAGED_SHARD, i, item_of(pack), true);
    }
    if (compared && misfits == 0 && all_answered(j->vault, pack, got))
        sl_findings_dispute(j->findings, item_of(pack), false);
}

void sl_restore_record_damaged(const struct sl_journal *j, const struct sl_pack_at *pack,
                               size_t place)
{
    sl_findings_damage(j->findings, SL_FOUND_DAMAGED_SHARD, place, item_of(pack), true);
    sl_findings_save_or_warn(j->findings);
}

void sl_restore_record_disputed(const struct sl_journal *j, const struct sl_pack_at *pack)
{
    if (!sl_restore_is_disputed(j, pack))
        sl_findings_dispute(j->findings, item_of(pack), true);
    sl_findings_save_or_warn(j->findings);
}
