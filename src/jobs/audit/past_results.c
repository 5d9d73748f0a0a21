/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Looks up earlier verifications of a roll's packs: by this home (transfer/ledger_verified.h), or
 * by the machine that offloaded it, as that machine reported in the journal. A keeper that was
 * found to lack data or to lie does not count until a check finds otherwise.
 */
#include "audit/internal.h"
#include "transfer/findings.h"
#include "transfer/spool.h"

/* The keepers in `pending` lacked only objects that waited in the spool. Returns those for which
 * the spool is now empty: an object leaves it only after verification, unless the ledger records an
 * exception. */
static uint32_t keepers_with_spool_fully_verified(const struct audit *audit, uint32_t pending)
{
    SL_AUTO_FREE(spool) *spool = NULL;
    const struct sl_vault *v = audit->args->vault;
    uint32_t verified = 0;

    if (pending == 0 || sl_spool_open(audit->args->home, v, &spool, NULL) != SL_OK)
        return 0;
    for (size_t i = 0; i < v->keeper_count; i++) {
        const struct sl_id *keeper = &v->keepers[i].id;
        uint64_t waiting = 0, unverified = 0;
        if ((pending >> i & 1) != 0 &&
            sl_spool_count_waiting(spool, keeper, &waiting, NULL) == SL_OK && waiting == 0 &&
            sl_spool_count_unverified(spool, keeper, &unverified, NULL) == SL_OK &&
            unverified == 0 && !sl_ledger_has_unverified_send(audit->args->home, v, keeper))
            verified |= 1u << i;
    }
    return verified;
}

static struct sl_ledger_roll_record look_up_roll_in_ledger(struct audit *audit,
                                                           const struct sl_roll *roll)
{
    if (!audit->uses_listings)
        return sl_ledger_get_roll_keeper_states(audit->args->home, audit->args->vault,
                                                roll->last_part_hash);
    if (audit->cached_roll != roll->index + 1)
        audit->cached_record = sl_ledger_get_roll_keeper_states_cached(
            audit->args->home, audit->args->vault, roll->last_part_hash);
    audit->cached_roll = roll->index + 1;
    return audit->cached_record;
}

uint32_t sl_audit_keepers_located_on_card(struct audit *audit, const struct sl_roll *roll)
{
    bool should_search = audit->args->find_keepers_on_cards != NULL &&
                         (!audit->uses_past_results || !audit->cards_searched);

    if (should_search)
        audit->in_card_folders = audit->args->find_keepers_on_cards(
            audit->args->os, audit->args->vault, &audit->unlocated);
    audit->cards_searched = true;
    /* The overview counts an unplugged disk only if the roll was verified there. */
    for (size_t i = 0; audit->uses_listings && i < audit->args->vault->keeper_count; i++)
        audit->unlocated &= audit->unreachable[i] ? ~(1u << i) : UINT32_MAX;
    return look_up_roll_in_ledger(audit, roll).on_card | roll->on_card |
           (audit->in_card_folders & ~(roll->verified_keepers | roll->read_back));
}

/* Returns the keepers with a shard of these packs that was found damaged or forged, or all of them
 * if a pack is disputed and the forger is not known. */
static uint32_t keepers_with_damage(const struct sl_journal *j, const struct sl_pack_runs *packs)
{
    struct sl_findings *f = j->findings;
    uint32_t keepers = sl_findings_keepers_with_dropped_findings(f);

    for (size_t i = 0; i < packs->at.count; i++) {
        const struct sl_pack_run run = sl_pack_run_at(packs, i);
        struct sl_item_id pack =
            sl_item_id_make(sl_journal_session_at(j, run.session).summary.session, run.first);
        keepers |=
            sl_findings_affected_keepers_in_range(f, SL_FOUND_DAMAGED_SHARD, pack, run.count);
        if (!sl_findings_has_disputed_pack(f, pack, run.count))
            continue;
        for (; pack.number - run.first < run.count; pack.number++) {
            const uint32_t forgers = sl_findings_affected_keepers(f, SL_FOUND_FORGED_SHARD, pack);
            keepers |=
                forgers == 0 && sl_findings_has_disputed_pack(f, pack, 1) ? UINT32_MAX : forgers;
        }
    }
    return keepers;
}

void sl_audit_apply_past_verifications(struct audit *audit, const struct sl_roll *roll)
{
    struct sl_ledger_roll_record local = look_up_roll_in_ledger(audit, roll);
    const uint32_t by_offload = roll->verified_keepers | roll->read_back;
    const uint32_t doubted =
        audit->args->incomplete_keepers | keepers_with_damage(audit->args->journal, &audit->packs);

    local.verified |= keepers_with_spool_fully_verified(audit, local.pending);
    for (size_t i = 0; i < audit->args->vault->keeper_count; i++) {
        struct sl_check_keeper *k = &audit->checked->keepers[i];
        bool verified = ((local.verified | (by_offload & ~local.failed)) & ~doubted) >> i & 1;
        k->verified_shards = verified ? sl_audit_pack_count(audit) : 0;
        k->unasked = !verified;
    }
    audit->relies_on_offload = (by_offload & ~local.verified & ~local.failed) != 0;
}
