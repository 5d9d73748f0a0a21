/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Looks up earlier verifications of a roll's packs: by this home (transfer/ledger_verified.h), or
 * by the machine that offloaded it, as that machine reported in the journal. A keeper that was
 * found to lack data or to lie does not count until a check finds otherwise.
 */
#include "audit/internal.h"
#include "transfer/findings.h"
#include "transfer/spool.h"

/* Of those that lacked only what waited here: who has proved it since, for nothing leaves the spool
 * otherwise. */
static uint32_t caught_up(const struct care *c, uint32_t all_but)
{
    SL_AUTO_FREE(spool) *spool = NULL;
    const struct sl_vault *v = c->in->vault;
    uint32_t since = 0;

    if (all_but == 0 || sl_spool_open(c->in->home, v, &spool, NULL) != SL_OK)
        return 0;
    for (size_t i = 0; i < v->keeper_count; i++) {
        const struct sl_id *keeper = &v->keepers[i].id;
        uint64_t waiting = 0, answered = 0;
        if ((all_but >> i & 1) != 0 && sl_spool_count(spool, keeper, &waiting, NULL) == SL_OK &&
            waiting == 0 && sl_spool_answered(spool, keeper, &answered, NULL) == SL_OK &&
            answered == 0 && !sl_proved_is_doubted(c->in->home, v, keeper))
            since |= 1u << i;
    }
    return since;
}

static struct sl_proved_roll known_here(struct care *c, const struct sl_roll *roll)
{
    if (roll->part_count == 0)
        return (struct sl_proved_roll){ 0 };
    if (!c->glances)
        return sl_proved_roll(c->in->home, c->in->vault, roll->last);
    if (c->known_of != roll->index + 1)
        c->known = sl_proved_roll_before(c->in->home, c->in->vault, roll->last);
    c->known_of = roll->index + 1;
    return c->known;
}

uint32_t sl_care_on_card(struct care *c, const struct sl_roll *roll)
{
    bool looks = c->in->in_cards != NULL && (!c->recalls || !c->cards_looked);

    if (looks)
        c->in_cards = c->in->in_cards(c->in->os, c->in->vault, &c->unplaced);
    c->cards_looked = true;
    return known_here(c, roll).on_card | roll->on_card |
           (c->in_cards & ~(roll->proved | roll->read_back));
}

/* Returns the keepers with a shard of these packs that was found damaged or forged, or all of them
 * if a pack is disputed and the forger is not known. */
static uint32_t found_damaged(const struct sl_journal *j, const struct sl_pack_runs *packs)
{
    struct sl_findings *f = j->findings;
    uint32_t keepers = sl_findings_overflowed(f);

    for (size_t i = 0; i < packs->at.count; i++) {
        const struct sl_pack_run run = sl_pack_run_at(packs, i);
        struct sl_item pack =
            sl_item_of(sl_session_at(j, run.session).explained.session, run.first);
        keepers |= sl_findings_keepers_in(f, SL_FOUND_DAMAGED_SHARD, pack, run.count);
        if (!sl_findings_disputed(f, pack, run.count))
            continue;
        for (; pack.number - run.first < run.count; pack.number++) {
            const uint32_t forgers = sl_findings_keepers(f, SL_FOUND_FORGED_SHARD, pack);
            keepers |= forgers == 0 && sl_findings_disputed(f, pack, 1) ? UINT32_MAX : forgers;
        }
    }
    return keepers;
}

void sl_care_recall_packs(struct care *c, const struct sl_roll *roll)
{
    struct sl_proved_roll here = known_here(c, roll);
    const uint32_t there = roll->proved | roll->read_back;
    const uint32_t doubted = c->in->lacking | found_damaged(c->in->journal, &c->packs);

    here.all |= caught_up(c, here.all_but);
    for (size_t i = 0; i < c->in->vault->keeper_count; i++) {
        struct sl_check_keeper *k = &c->checked->keepers[i];
        bool proved = ((here.all | (there & ~here.not_all)) & ~doubted) >> i & 1;
        k->proved_shards = proved ? sl_care_wanted(c) : 0;
        k->unasked = !proved;
    }
    c->by_word = (there & ~here.all & ~here.not_all) != 0;
}
