/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Verifies packs as `check` does, and rebuilds the shards that are missing or damaged. Valid tags
 * do not show that a shard is true, so a shard is written only after the others were compared or
 * decrypted (REPAIR-4). No pack is read twice in one run.
 */
#include "audit/authenticate.h"
#include "audit/repair_run.h"

static struct sl_item_id pack_item_id(const struct pack_check *check)
{
    return sl_item_id_make(check->pack.session.session, check->pack.number);
}

/* Records in the row which keepers answered, and returns the keepers that need a new shard. */
static uint32_t find_faulty_keepers(struct repair *r, const struct pack_check *check,
                                    struct pack_row *row)
{
    const struct sl_vault *v = r->audit.args->vault;
    uint32_t faulty = 0;

    for (size_t i = 0; i < v->keeper_count; i++) {
        const struct sl_shard_result *result = &check->fetched.results[i];
        uint8_t shard = 0;
        bool assigned = false;
        if (!sl_keeper_in_set(sl_repair_reachable_mask(r), i))
            continue;
        if (result->finished && result->state == SL_COPY_UNREACHABLE) {
            __atomic_fetch_or(&r->unreachable, 1u << i, __ATOMIC_RELAXED);
            continue;
        }
        row->answered |= 1u << i;
        if (!result->finished || sl_shard_result_is_valid(result) ||
            !sl_fetch_find_shard_number(&check->pack.session, &v->keepers[i], &shard, &assigned))
            continue;
        faulty |= 1u << i;
        if (!sl_keeper_in_set(row->needed, i))
            sl_repair_atomic_add(&r->ret->keepers[i].damaged_shards, 1);
    }
    return faulty;
}

static sl_rc repair_shard(struct repair *r, struct audit_worker *worker, struct pack_check *check,
                          size_t keeper_index, struct sl_err *err)
{
    struct repair_object o = { &check->pack.name_key, SL_OBJECT_SHARD,
                               .number = check->pack.number };
    enum sl_copy_state state = SL_COPY_MISSING;
    bool assigned = false;

    (void)sl_fetch_find_shard_number(
        &check->pack.session, &r->audit.args->vault->keepers[keeper_index], &o.shard, &assigned);
    SL_TRY(sl_audit_rebuild_shard(worker, check, o.shard, worker->shard_buffer, err));
    SL_TRY(sl_repair_store_object(r, worker, keeper_index, &o, &state, err));
    if (!sl_copy_matches(state))
        return SL_OK;
    check->fetched.results[keeper_index] =
        (struct sl_shard_result){ .asked = true, .finished = true, .state = state };
    sl_repair_atomic_add(&r->ret->keepers[keeper_index].rebuilt_shards, 1);
    return SL_OK;
}

static enum pack_state classify_pack(const struct audit *audit, const struct pack_check *check,
                                     uint32_t faulty)
{
    if (check->disputed)
        return PACK_DISPUTED;
    if (check->too_few_shards)
        return PACK_TOO_FEW_SHARDS;
    const bool confirmed = sl_audit_count_agreeing_shards(audit, check) > check->pack.session.need;
    return faulty == 0 || confirmed || sl_audit_all_keepers_answered(audit, check)
               ? PACK_OK
               : PACK_UNCONFIRMED;
}

static sl_rc confirm_by_decrypting(struct audit *audit, struct pack_check *check,
                                   struct pack_row *row, struct sl_err *err)
{
    enum sl_authenticity found = SL_AUTHENTICITY_UNKNOWN;

    SL_TRY(sl_authenticate_pack(audit, check, &found, err));
    if (found == SL_FORGED)
        sl_audit_mark_pack_disputed(audit, check);
    if (found != SL_AUTHENTICITY_UNKNOWN)
        row->state = found == SL_FORGED ? PACK_DISPUTED : PACK_OK;
    return SL_OK;
}

static sl_rc repair_pack(struct audit *audit, struct audit_worker *worker, struct pack_check *check,
                         struct sl_err *err)
{
    struct repair *r = (struct repair *)audit;
    const size_t at = sl_repair_map_find_row(&r->map, pack_item_id(check));
    struct pack_row row = sl_repair_map_row(&r->map, at);

    check->pack.skip = audit->args->vault->lost;
    SL_TRY(sl_audit_verify_pack(audit, worker, check, err));
    const uint32_t faulty = find_faulty_keepers(r, check, &row);
    const uint64_t shards_read = (uint64_t)__builtin_popcount(row.answered & row.listed);
    row.state = (uint8_t)classify_pack(audit, check, faulty);
    row.needed = faulty;
    if (row.state == PACK_UNCONFIRMED && row.readable)
        SL_TRY(confirm_by_decrypting(audit, check, &row, err));
    for (size_t i = 0; i < audit->args->vault->keeper_count; i++) {
        const struct sl_shard_result *result = &check->fetched.results[i];
        if (row.state == PACK_OK && sl_keeper_in_set(faulty & sl_repair_writable_mask(r), i))
            SL_TRY(repair_shard(r, worker, check, i, err));
        row.listed |= sl_shard_result_is_valid(result) ? 1u << i : 0;
        if (sl_shard_result_is_valid(result) && result->state == SL_COPY_CACHED)
            __atomic_fetch_or(&r->cached, 1u << i, __ATOMIC_RELAXED);
        else if (sl_shard_result_is_valid(result) && !check->too_few_shards)
            row.verified |= 1u << i;
    }
    row.read = true;
    sl_table_set(&r->map.rows, at, &row);
    sl_repair_atomic_add(&r->ret->verified_packs, 1);
    sl_repair_atomic_add(&r->ret->read_bytes, shards_read * SL_SHARD_BYTES);
    return SL_OK;
}

static void record_pack_progress(struct audit *audit, const struct pack_check *check)
{
    (void)check;
    sl_repair_advance_pack_cursors((struct repair *)audit);
    sl_repair_save_progress_if_due((struct repair *)audit);
}

static sl_rc repair_queued_packs(struct repair *r, struct sl_err *err)
{
    struct audit *audit = &r->audit;

    audit->on_pack_done = record_pack_progress;
    audit->packs_done = 0;
    const sl_rc rc = audit->packs.packs > 0 ? sl_audit_run_workers_on_packs(audit, err) : SL_OK;
    sl_pack_runs_clear(&audit->packs);
    return rc;
}

/* ---- Rebuilding shards that are known to be missing ---- */

/* A dispute is examined again in every run, because `keeper lost` may have ended it. Shards that
 * were found damaged are read again too, because the cause may have been a faulty cable. */
static bool is_worth_repairing(const struct repair *r, const struct pack_row *row)
{
    const int enough = sl_repair_sources_needed(r, row);

    return row->state == PACK_DISPUTED ||
           ((row->needed & sl_repair_writable_mask(r)) != 0 &&
            __builtin_popcount(row->listed & sl_repair_reachable_mask(r)) >= enough);
}

/* Checks again before reading the pack, because the keeper that needs the shard may have become
 * full or unreachable. All its packs would then be read for nothing. */
static sl_rc repair_pack_if_useful(struct audit *audit, struct audit_worker *worker,
                                   struct pack_check *check, struct sl_err *err)
{
    const struct repair *r = (struct repair *)audit;
    const struct pack_row row =
        sl_repair_map_row(&r->map, sl_repair_map_find_row(&r->map, pack_item_id(check)));

    return is_worth_repairing(r, &row) ? repair_pack(audit, worker, check, err) : SL_OK;
}

static void count_shards_to_rebuild(const struct repair *r)
{
    for (size_t at = 0; at < r->map.rows.count; at++) {
        const struct pack_row row = sl_repair_map_row(&r->map, at);
        for (size_t i = 0; row.state == PACK_OK && i < r->ret->keeper_count; i++)
            r->ret->keepers[i].rebuilt_shards += (row.needed & sl_repair_writable_mask(r)) >> i & 1;
    }
}

sl_rc sl_repair_rebuild_known_faulty_shards(struct repair *r, struct sl_err *err)
{
    struct audit *audit = &r->audit;

    if (r->dry_run) {
        count_shards_to_rebuild(r);
        return SL_OK;
    }
    audit->process_pack = repair_pack_if_useful;
    audit->packs = sl_pack_runs_new(audit->args->journal);
    /* The packs with the fewest spare shards come first. */
    for (size_t spare = 0; spare < audit->args->vault->keeper_count; spare++) {
        for (size_t at = 0; at < r->map.rows.count; at++) {
            const struct pack_row row = sl_repair_map_row(&r->map, at);
            const size_t margin = row.good > row.need ? (size_t)(row.good - row.need) : 0;
            if (margin == spare && is_worth_repairing(r, &row))
                SL_TRY(sl_repair_map_queue_pack(&r->map, at, &audit->packs, err));
        }
    }
    return repair_queued_packs(r, err);
}

/* ---- Verifying packs in a round ---- */

static sl_rc queue_round_packs(struct repair *r, const struct round_cursor *cursor,
                               struct sl_err *err)
{
    r->audit.packs = sl_pack_runs_new(r->audit.args->journal);
    for (size_t i = 0; i < cursor->left && r->budget > 0; i++) {
        const size_t at = (cursor->next + i) % r->map.rows.count;
        const struct pack_row row = sl_repair_map_row(&r->map, at);
        const uint64_t bytes =
            (uint64_t)__builtin_popcount(row.listed & sl_repair_reachable_mask(r)) * SL_SHARD_BYTES;
        if (row.read)
            continue;
        SL_TRY(sl_repair_map_queue_pack(&r->map, at, &r->audit.packs, err));
        r->budget -= bytes < r->budget ? bytes : r->budget;
    }
    return SL_OK;
}

/* The keepers' positions in their rounds differ only after one was unreachable. The run then
 * follows each keeper's position in turn, and the other positions advance whenever the run reads
 * their next pack. */
sl_rc sl_repair_run_pack_phase(struct repair *r, struct sl_err *err)
{
    uint32_t followed = 0;

    r->audit.process_pack = repair_pack;
    SL_TRY(sl_repair_queue_packs_of_unread_rolls(r, err));
    SL_TRY(repair_queued_packs(r, err));
    sl_repair_advance_pack_cursors(r);
    while (r->budget > 0 && (sl_repair_keepers_in_phase(r, PHASE_PACKS) & ~followed) != 0) {
        const size_t leader = sl_repair_keeper_furthest_behind(
            r, sl_repair_keepers_in_phase(r, PHASE_PACKS) & ~followed);
        followed |= 1u << leader;
        SL_TRY(queue_round_packs(r, &r->cursors[leader], err));
        SL_TRY(repair_queued_packs(r, err));
    }
    return SL_OK;
}
