/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Finds the rolls that nobody has read back at some keeper, and records which of them a run or a
 * whole round of repair has read (REPAIR-10).
 */
#include "audit/repair_run.h"
#include "audit/roll_coverage.h"

/* A summary of one roll's rows in the pack map. */
struct roll_summary {
    uint32_t complete; /* keepers that have all of the roll's shards, or cannot be given the rest */
    uint32_t answered; /* keepers that answered for every pack of the roll in this run of repair */
    uint64_t unread_bytes;
};

static size_t first_map_row(const struct repair *r, struct sl_pack_run run)
{
    const struct sl_journal_session s = sl_journal_session_at(r->audit.args->journal, run.session);

    return sl_repair_map_find_row(&r->map, sl_item_id_make(s.summary.session, run.first));
}

/* If `queue` is not NULL, the packs that this run has not read are appended to it. */
static sl_rc survey_pack_coverage(const struct repair *r, const struct sl_roll *roll,
                                  struct roll_summary *ret, struct sl_pack_runs *queue,
                                  struct sl_err *err)
{
    SL_AUTO_CLEAR(pack_runs) packs = { 0 };
    uint32_t has_some = 0;

    *ret = (struct roll_summary){ .complete = r->active, .answered = r->active };
    SL_TRY(sl_journal_list_roll_packs(r->audit.args->journal, roll, &packs, err));
    for (size_t i = 0; i < packs.at.count; i++) {
        const struct sl_pack_run run = sl_pack_run_at(&packs, i);
        const size_t first = first_map_row(r, run);
        for (size_t at = first; at < first + run.count && at < r->map.rows.count; at++) {
            const struct pack_row row = sl_repair_map_row(&r->map, at);
            ret->complete &= row.listed;
            ret->answered &= row.answered;
            has_some |= row.listed;
            if (row.read)
                continue;
            ret->unread_bytes += (uint64_t)__builtin_popcount(row.listed) * SL_SHARD_BYTES;
            if (queue != NULL)
                SL_TRY(sl_repair_map_queue_pack(&r->map, at, queue, err));
        }
    }
    ret->complete |= has_some & (r->blocked | r->out_of_names);
    return sl_journal_io_status(r->audit.args->journal, err);
}

sl_rc sl_repair_queue_packs_of_unread_rolls(struct repair *r, struct sl_err *err)
{
    const struct sl_audit_args *args = r->audit.args;

    r->audit.packs = sl_pack_runs_new(args->journal);
    for (size_t i = 0; i < sl_journal_trusted_roll_count(args->journal) && r->budget > 0; i++) {
        const struct sl_roll roll = sl_journal_roll_at(args->journal, i);
        const struct sl_roll_coverage known = sl_roll_coverage_get(args->home, args->vault, &roll);
        const uint32_t unverified =
            sl_repair_reachable_mask(r) & ~(known.read | known.in_round | r->began_packs);
        struct roll_summary summary = { 0 };
        if (unverified != 0)
            SL_TRY(survey_pack_coverage(r, &roll, &summary, NULL, err));
        if ((unverified & summary.complete) == 0 || summary.unread_bytes > r->budget)
            continue;
        r->budget -= summary.unread_bytes;
        SL_TRY(survey_pack_coverage(r, &roll, &summary, &r->audit.packs, err));
    }
    /* Rolls can share packs, so remove the duplicates. */
    return sl_pack_runs_normalise(&r->audit.packs, err);
}

sl_rc sl_repair_record_rolls_read_back(const struct repair *r, struct sl_err *err)
{
    const struct sl_audit_args *args = r->audit.args;

    for (size_t i = 0; i < sl_journal_trusted_roll_count(args->journal); i++) {
        const struct sl_roll roll = sl_journal_roll_at(args->journal, i);
        const struct sl_roll_coverage known = sl_roll_coverage_get(args->home, args->vault, &roll);
        struct roll_summary summary;
        if ((sl_repair_reachable_mask(r) & ~known.read) == 0)
            continue;
        SL_TRY(survey_pack_coverage(r, &roll, &summary, NULL, err));
        const uint32_t by_round = known.in_round & sl_repair_reachable_mask(r) & ~r->in_round;
        const struct sl_roll_coverage added = { .read = summary.complete &
                                                        (summary.answered | by_round),
                                                .in_round = summary.complete & r->began_packs };
        sl_roll_coverage_add(args->home, args->vault, &roll, added);
    }
    return SL_OK;
}
