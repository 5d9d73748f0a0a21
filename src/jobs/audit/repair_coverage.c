/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Finds the rolls that nobody has read back at some keeper, and records which of them a run or a
 * whole round of repair has read (REPAIR-10).
 */
#include "audit/repair_run.h"
#include "audit/roll_coverage.h"

struct roll_rows {     /* what the map says about one roll */
    uint32_t complete; /* keepers that have all of its shards, or cannot be given the rest */
    uint32_t heard;    /* keepers that answered for each of its packs in this run */
    uint64_t unread_bytes;
};

static size_t first_row(const struct repair *r, struct sl_pack_run run)
{
    const struct sl_journal_session s = sl_session_at(r->care.in->journal, run.session);

    return sl_pack_map_find(&r->map, sl_item_of(s.explained.session, run.first));
}

/* If `queue` is not NULL, the packs that this run has not read are appended to it. */
static sl_rc scan_roll(const struct repair *r, const struct sl_roll *roll, struct roll_rows *ret,
                       struct sl_pack_runs *queue, struct sl_err *err)
{
    SL_AUTO_CLEAR(pack_runs) packs = { 0 };
    uint32_t has_some = 0;

    *ret = (struct roll_rows){ .complete = r->wanted, .heard = r->wanted };
    SL_TRY(sl_journal_packs(r->care.in->journal, roll, &packs, err));
    for (size_t i = 0; i < packs.at.count; i++) {
        const struct sl_pack_run run = sl_pack_run_at(&packs, i);
        const size_t first = first_row(r, run);
        for (size_t at = first; at < first + run.count && at < r->map.rows.count; at++) {
            const struct pack_row row = sl_pack_map_row(&r->map, at);
            ret->complete &= row.listed;
            ret->heard &= row.heard;
            has_some |= row.listed;
            if (row.read)
                continue;
            ret->unread_bytes += (uint64_t)__builtin_popcount(row.listed) * SL_FULL_BYTES;
            if (queue != NULL)
                SL_TRY(sl_pack_map_queue(&r->map, at, queue, err));
        }
    }
    ret->complete |= has_some & (r->blocked | r->names_used);
    return sl_journal_sound(r->care.in->journal, err);
}

sl_rc sl_repair_queue_unverified(struct repair *r, struct sl_err *err)
{
    const struct sl_care_in *in = r->care.in;

    r->care.packs = sl_pack_runs_none(in->journal);
    for (size_t i = 0; i < sl_journal_believed_rolls(in->journal) && r->budget > 0; i++) {
        const struct sl_roll roll = sl_roll_at(in->journal, i);
        const struct sl_roll_coverage known = sl_roll_coverage(in->home, in->vault, &roll);
        const uint32_t open =
            sl_repair_reachable(r) & ~(known.read | known.in_round | r->began_packs);
        struct roll_rows rows = { 0 };
        if (open != 0)
            SL_TRY(scan_roll(r, &roll, &rows, NULL, err));
        if ((open & rows.complete) == 0 || rows.unread_bytes > r->budget)
            continue;
        r->budget -= rows.unread_bytes;
        SL_TRY(scan_roll(r, &roll, &rows, &r->care.packs, err));
    }
    return sl_pack_runs_settle(&r->care.packs, err); /* rolls can share packs */
}

sl_rc sl_repair_note_coverage(const struct repair *r, struct sl_err *err)
{
    const struct sl_care_in *in = r->care.in;

    for (size_t i = 0; i < sl_journal_believed_rolls(in->journal); i++) {
        const struct sl_roll roll = sl_roll_at(in->journal, i);
        const struct sl_roll_coverage known = sl_roll_coverage(in->home, in->vault, &roll);
        struct roll_rows rows;
        if ((sl_repair_reachable(r) & ~known.read) == 0)
            continue;
        SL_TRY(scan_roll(r, &roll, &rows, NULL, err));
        const uint32_t by_round = known.in_round & sl_repair_reachable(r) & ~r->in_round;
        const struct sl_roll_coverage more = { .read = rows.complete & (rows.heard | by_round),
                                               .in_round = rows.complete & r->began_packs };
        sl_roll_coverage_add(in->home, in->vault, &roll, more);
    }
    return SL_OK;
}
