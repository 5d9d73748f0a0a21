/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Verifies packs as `check` does, and rebuilds the shards that are missing or damaged. Valid tags
 * do not show that a shard is true, so a shard is written only after the others were compared
 * (REPAIR-4). No pack is read twice in one run.
 */
#include "audit/repair_run.h"

static struct sl_item item_of(const struct look *l)
{
    return sl_item_of(l->pack.session.session, l->pack.number);
}

/* Fills row->heard, and returns the keepers that need a new shard. */
static uint32_t count_results(struct repair *r, const struct look *l, struct pack_row *row)
{
    const struct sl_vault *v = r->care.in->vault;
    uint32_t faulty = 0;

    for (size_t i = 0; i < v->keeper_count; i++) {
        const struct sl_said *said = &l->got.said[i];
        uint8_t shard = 0;
        bool given = false;
        if (!sl_has_keeper(sl_repair_reachable(r), i))
            continue;
        if (said->over && said->held == SL_HELD_UNHEARD) {
            __atomic_fetch_or(&r->away, 1u << i, __ATOMIC_RELAXED);
            continue;
        }
        row->heard |= 1u << i;
        if (!said->over || sl_said_right(said) ||
            !sl_shard_of(&l->pack.session, &v->keepers[i], &shard, &given))
            continue;
        faulty |= 1u << i;
        if (!sl_has_keeper(row->needed, i))
            sl_repair_count(&r->ret->keepers[i].damaged_shards, 1);
    }
    return faulty;
}

static sl_rc replace_shard(struct repair *r, struct hands *h, struct look *l, size_t place,
                           struct sl_err *err)
{
    struct repair_object o = { &l->pack.names, SL_OBJECT_FULL, .number = l->pack.number };
    enum sl_held held = SL_HELD_LACKS;
    bool given = false;

    (void)sl_shard_of(&l->pack.session, &r->care.in->vault->keepers[place], &o.shard, &given);
    SL_TRY(sl_care_rebuild(h, l, o.shard, h->other, err));
    SL_TRY(sl_repair_store(r, h, place, &o, &held, err));
    if (!sl_copy_matches(held))
        return SL_OK;
    l->got.said[place] = (struct sl_said){ .asked = true, .over = true, .held = held };
    sl_repair_count(&r->ret->keepers[place].rebuilt_shards, 1);
    return SL_OK;
}

static enum pack_state state_of(const struct care *c, const struct look *l, uint32_t faulty)
{
    if (l->disputed)
        return PACK_DISPUTED;
    if (l->unbuilt)
        return PACK_UNBUILT;
    const bool confirmed = sl_care_agreeing(c, l) > l->pack.session.need;
    return faulty == 0 || confirmed || sl_care_all_answered(c, l) ? PACK_FINE : PACK_WAITING;
}

static sl_rc repair_pack(struct care *c, struct hands *h, struct look *l, struct sl_err *err)
{
    struct repair *r = (struct repair *)c;
    const size_t at = sl_pack_map_find(&r->map, item_of(l));
    struct pack_row row = sl_pack_map_row(&r->map, at);

    l->pack.skip = c->in->vault->lost;
    SL_TRY(sl_care_prove_pack(c, h, l, err));
    const uint32_t faulty = count_results(r, l, &row);
    const uint64_t shards_read = (uint64_t)__builtin_popcount(row.heard & row.listed);
    row.state = (uint8_t)state_of(c, l, faulty);
    for (size_t i = 0; i < c->in->vault->keeper_count; i++) {
        const struct sl_said *said = &l->got.said[i];
        if (row.state == PACK_FINE && sl_has_keeper(faulty & sl_repair_writable(r), i))
            SL_TRY(replace_shard(r, h, l, i, err));
        row.listed |= sl_said_right(said) ? 1u << i : 0;
        if (sl_said_right(said) && said->held == SL_HELD_MEMORY)
            __atomic_fetch_or(&r->cached, 1u << i, __ATOMIC_RELAXED);
        else if (sl_said_right(said) && !l->unbuilt)
            row.proved |= 1u << i;
    }
    row.read = true;
    sl_table_set(&r->map.rows, at, &row);
    sl_repair_count(&r->ret->verified_packs, 1);
    sl_repair_count(&r->ret->read_bytes, shards_read * SL_FULL_BYTES);
    return SL_OK;
}

static void after_pack(struct care *c, const struct look *l)
{
    (void)l;
    sl_rounds_pass_packs((struct repair *)c);
    sl_rounds_save_often((struct repair *)c);
}

static sl_rc process_queue(struct repair *r, struct sl_err *err)
{
    struct care *c = &r->care;

    c->tell = after_pack;
    c->done = 0;
    const sl_rc rc = c->packs.packs > 0 ? sl_care_packs(c, err) : SL_OK;
    sl_pack_runs_clear(&c->packs);
    return rc;
}

/* ---- what is known to be missing ---- */

/* A dispute is examined again in every run, because `keeper lost` may have ended it. Shards that
 * were found damaged are read again too, because the cause may have been a cable. */
static bool is_worth_reading(const struct repair *r, const struct pack_row *row)
{
    const int enough = row->need + (sl_repair_reachable(r) != r->wanted ? 1 : 0);

    return row->state == PACK_DISPUTED ||
           ((row->needed & sl_repair_writable(r)) != 0 &&
            __builtin_popcount(row->listed & sl_repair_reachable(r)) >= enough);
}

/* A keeper that has become full or unreachable must not cost the reading of all its packs. */
static sl_rc rebuild_pack(struct care *c, struct hands *h, struct look *l, struct sl_err *err)
{
    const struct repair *r = (struct repair *)c;
    const struct pack_row row = sl_pack_map_row(&r->map, sl_pack_map_find(&r->map, item_of(l)));

    return is_worth_reading(r, &row) ? repair_pack(c, h, l, err) : SL_OK;
}

static void plan_rebuilding(const struct repair *r)
{
    for (size_t at = 0; at < r->map.rows.count; at++) {
        const struct pack_row row = sl_pack_map_row(&r->map, at);
        for (size_t i = 0; row.state == PACK_FINE && i < r->ret->keeper_count; i++)
            r->ret->keepers[i].rebuilt_shards += (row.needed & sl_repair_writable(r)) >> i & 1;
    }
}

sl_rc sl_repair_rebuild_packs(struct repair *r, struct sl_err *err)
{
    struct care *c = &r->care;

    if (r->dry_run) {
        plan_rebuilding(r);
        return SL_OK;
    }
    c->work = rebuild_pack;
    c->packs = sl_pack_runs_none(c->in->journal);
    for (size_t spare = 0; spare < c->in->vault->keeper_count; spare++) { /* least margin first */
        for (size_t at = 0; at < r->map.rows.count; at++) {
            const struct pack_row row = sl_pack_map_row(&r->map, at);
            const size_t margin = row.good > row.need ? (size_t)(row.good - row.need) : 0;
            if (margin == spare && is_worth_reading(r, &row))
                SL_TRY(sl_pack_map_queue(&r->map, at, &c->packs, err));
        }
    }
    return process_queue(r, err);
}

/* ---- the rounds ---- */

static sl_rc queue_round(struct repair *r, const struct cursor *cursor, struct sl_err *err)
{
    r->care.packs = sl_pack_runs_none(r->care.in->journal);
    for (size_t i = 0; i < cursor->left && r->budget > 0; i++) {
        const size_t at = (cursor->next + i) % r->map.rows.count;
        const struct pack_row row = sl_pack_map_row(&r->map, at);
        const uint64_t bytes =
            (uint64_t)__builtin_popcount(row.listed & sl_repair_reachable(r)) * SL_FULL_BYTES;
        if (row.read)
            continue;
        SL_TRY(sl_pack_map_queue(&r->map, at, &r->care.packs, err));
        r->budget -= bytes < r->budget ? bytes : r->budget;
    }
    return SL_OK;
}

/* The cursors differ only after a keeper was away. Each then leads once, and the other cursors move
 * along wherever the run passes them. */
sl_rc sl_repair_verify_packs(struct repair *r, struct sl_err *err)
{
    uint32_t led = 0;

    r->care.work = repair_pack;
    SL_TRY(sl_repair_queue_unverified(r, err));
    SL_TRY(process_queue(r, err));
    sl_rounds_pass_packs(r);
    while (r->budget > 0 && (sl_rounds_in(r, PHASE_PACKS) & ~led) != 0) {
        const size_t leader = sl_rounds_leader(r, sl_rounds_in(r, PHASE_PACKS) & ~led);
        led |= 1u << leader;
        SL_TRY(queue_round(r, &r->cursors[leader], err));
        SL_TRY(process_queue(r, err));
    }
    return SL_OK;
}
