/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Plans a fill from the keeper's list and this home's records. No shard is read.
 */
#include "audit/fill_plan.h"

#include "audit/roll_coverage.h"
#include "transfer/findings.h"
#include "transfer/inventory.h"

bool sl_fill_is_listed(const struct care *c, const struct sl_pack_at *pack, uint8_t shard,
                       uint32_t attempt, struct sl_object *name)
{
    enum sl_stock stock = SL_STOCK_NONE;

    sl_object_by_wrapped(&pack->names, SL_OBJECT_FULL, &c->in->vault->keepers[c->fill_place].id,
                         pack->number, shard, attempt, name);
    return sl_inventory_find(c->listed, name, &stock, NULL) == SL_OK && stock == SL_STOCK_WHOLE;
}

static bool seems_intact(const struct care *c, const struct sl_pack_at *pack)
{
    const uint32_t damaged = sl_findings_keepers(c->in->journal->findings, SL_FOUND_DAMAGED_SHARD,
                                                 sl_item_of(pack->session.session, pack->number));
    struct sl_object name;
    uint8_t shard = 0;
    bool given = false;

    return (damaged >> c->fill_place & 1) == 0 &&
           sl_shard_of(&pack->session, &c->in->vault->keepers[c->fill_place], &shard, &given) &&
           sl_fill_is_listed(c, pack, shard, 0, &name);
}

/* With two copies of the keeper connected, its list does not show which of them has a shard. */
static bool may_skip(const struct care *c)
{
    const uint32_t doubtful = c->in->vault->lost | sl_findings_overflowed(c->in->journal->findings);

    return c->in->quick && (doubtful >> c->fill_place & 1) == 0 &&
           c->hands[0].keepers[c->fill_place]->copy[0] == '\0';
}

static sl_rc find_verified(const struct care *c, struct sl_pack_runs *ret, struct sl_err *err)
{
    const struct sl_journal *j = c->in->journal;

    for (size_t i = 0; i < sl_journal_believed_rolls(j); i++) {
        const struct sl_roll roll = sl_roll_at(j, i);
        if ((sl_roll_coverage(c->in->home, c->in->vault, &roll).read >> c->fill_place & 1) == 0)
            continue;
        for (size_t n = 0; n < roll.part_count; n++) {
            const struct sl_journal_entry part = sl_roll_part(j, &roll, n);
            SL_TRY(sl_pack_runs_add(ret, j, &part, err));
        }
    }
    return sl_pack_runs_settle(ret, err);
}

/* Call it for packs in ascending order, with the same *cursor. */
static bool contains(const struct sl_pack_runs *settled, size_t *cursor, struct sl_pack_run pack)
{
    for (; *cursor < settled->at.count; ++*cursor) {
        const struct sl_pack_run r = sl_pack_run_at(settled, *cursor);
        if (r.session != pack.session ? r.session > pack.session : r.first + r.count > pack.first)
            return r.session == pack.session && r.first <= pack.first;
    }
    return false;
}

sl_rc sl_fill_plan(struct care *c, uint64_t *skipped, struct sl_err *err)
{
    const struct sl_journal *j = c->in->journal;
    SL_AUTO_CLEAR(pack_runs) all = c->packs;
    SL_AUTO_CLEAR(pack_runs) verified = sl_pack_runs_none(j);
    SL_AUTO_CLEAR(pack_runs) later = sl_pack_runs_none(j);
    size_t cursor = 0;

    *skipped = 0;
    c->packs = sl_pack_runs_none(j);
    if (may_skip(c))
        SL_TRY(find_verified(c, &verified, err));
    for (size_t i = 0; i < all.at.count; i++) {
        const struct sl_pack_run run = sl_pack_run_at(&all, i);
        const struct sl_journal_session session = sl_session_at(j, run.session);
        SL_TRY(sl_journal_sound(j, err));
        SL_TRY(sl_reporter_go_on(c->in->voice, err));
        for (uint64_t n = 0; n < run.count; n++) {
            const struct sl_pack_run one = { run.session, run.first + n, 1 };
            const struct sl_pack_at pack = sl_session_pack(&session, one.first);
            const bool intact = seems_intact(c, &pack);
            if (intact && contains(&verified, &cursor, one))
                ++*skipped;
            else
                SL_TRY(sl_pack_runs_append(intact ? &later : &c->packs, one, err));
        }
    }
    for (size_t i = 0; i < later.at.count; i++)
        SL_TRY(sl_pack_runs_append(&c->packs, sl_pack_run_at(&later, i), err));
    c->packs.packs = all.packs - *skipped;
    c->packs.lost = all.lost;
    return sl_journal_sound(j, err);
}
