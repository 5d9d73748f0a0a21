/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Keeps each keeper's position (cursor) in its round of verification (REPAIR-2). A round reads all
 * entries in the order of their hashes. It then reads every pack once, from a random start, so that
 * homes with small budgets verify different packs. A cursor advances only past objects that its own
 * keeper has answered for, so a keeper that was unreachable misses nothing.
 */
#include <string.h>

#include "audit/repair_run.h"
#include "crypto/secret.h"

#define SAVE_INTERVAL_NS UINT64_C(30000000000)

static uint64_t now_ns(const struct repair *r)
{
    return r->audit.args->os->monotonic_ns(r->audit.args->os->self);
}

/* A saved cursor names a pack, not a row of the pack map, because new rolls move the rows. */
static void locate_cursor_in_map(const struct repair *r, struct round_cursor *c)
{
    const size_t row_count = r->map.rows.count,
                 start = sl_repair_map_find_row(&r->map, c->round.start);

    c->next = sl_repair_map_find_row(&r->map, c->round.next);
    c->left = start > c->next ? start - c->next : start + row_count - c->next;
}

void sl_repair_ensure_rounds(struct repair *r)
{
    const struct sl_os *os = r->audit.args->os;
    struct timespec now = { 0 };

    (void)os->clock(os->self, &now);
    r->saved_ns = now_ns(r);
    for (size_t i = 0; i < r->ret->keeper_count; i++) {
        struct round_cursor *c = &r->cursors[i];
        c->round = sl_findings_get_round(r->findings, i);
        if (!sl_keeper_in_set(sl_repair_reachable_mask(r), i))
            continue;
        if (c->round.began == 0 || c->round.phase > PHASE_PACKS)
            c->round = (struct sl_verify_round){ .verified_since = c->round.verified_since,
                                                 .began = now.tv_sec };
        c->round.reached = now.tv_sec;
        if (c->round.phase == PHASE_PACKS)
            locate_cursor_in_map(r, c);
        r->in_round |= 1u << i;
    }
}

uint32_t sl_repair_keepers_in_phase(const struct repair *r, enum round_phase phase)
{
    uint32_t keepers = 0;

    for (size_t i = 0; i < r->ret->keeper_count; i++)
        keepers |= r->cursors[i].round.phase == phase ? 1u << i : 0;
    return keepers & r->in_round & sl_repair_reachable_mask(r);
}

size_t sl_repair_keeper_furthest_behind(const struct repair *r, uint32_t keepers)
{
    size_t best = (size_t)__builtin_ctz(keepers);

    for (size_t i = best + 1; i < r->ret->keeper_count; i++) {
        const struct round_cursor *c = &r->cursors[i], *b = &r->cursors[best];
        if (sl_keeper_in_set(keepers, i) &&
            (c->round.began != b->round.began ? c->round.began < b->round.began
                                              : c->left > b->left))
            best = i;
    }
    return best;
}

void sl_repair_advance_entry_cursors(struct repair *r, uint64_t position, uint64_t done)
{
    const uint32_t keepers = sl_repair_keepers_in_phase(r, PHASE_ENTRIES);

    for (size_t i = 0; i < r->ret->keeper_count; i++) {
        struct sl_verify_round *round = &r->cursors[i].round;
        if (sl_keeper_in_set(keepers, i) && round->next.number < position) {
            round->next.number = position;
            round->done = done < r->entries ? done : r->entries;
        }
    }
}

void sl_repair_begin_pack_phase(struct repair *r)
{
    const uint32_t keepers = sl_repair_keepers_in_phase(r, PHASE_ENTRIES),
                   others = sl_repair_keepers_in_phase(r, PHASE_PACKS);
    const size_t row_count = r->map.rows.count;
    size_t start = 0;

    r->began_packs |= keepers;
    sl_random_bytes(&start, sizeof start);
    if (others != 0)
        start = r->cursors[sl_repair_keeper_furthest_behind(r, others)].next;
    for (size_t i = 0; i < r->ret->keeper_count; i++) {
        struct round_cursor *c = &r->cursors[i];
        if (!sl_keeper_in_set(keepers, i))
            continue;
        c->round.phase = PHASE_PACKS;
        c->next = row_count > 0 ? start % row_count : 0;
        c->left = row_count;
        if (row_count > 0)
            c->round.start = sl_repair_map_pack_id(&r->map, c->next);
    }
}

void sl_repair_advance_pack_cursors(struct repair *r)
{
    for (size_t i = 0; i < r->ret->keeper_count; i++) {
        struct round_cursor *c = &r->cursors[i];
        if (!sl_keeper_in_set(r->in_round, i) || c->round.phase != PHASE_PACKS)
            continue;
        for (; c->left > 0 && sl_keeper_in_set(sl_repair_map_row(&r->map, c->next).answered, i);
             c->left--)
            c->next = (c->next + 1) % r->map.rows.count;
        if (c->left > 0)
            continue;
        c->round = (struct sl_verify_round){ .verified_since = c->round.began,
                                             .reached = c->round.reached };
        r->in_round &= ~(1u << i);
        sl_findings_set_round(r->findings, i, &c->round);
    }
}

void sl_repair_save_progress(struct repair *r)
{
    if (r->dry_run)
        return;
    for (size_t i = 0; i < r->ret->keeper_count; i++) {
        struct round_cursor *c = &r->cursors[i];
        if (!sl_keeper_in_set(r->in_round, i))
            continue;
        c->round.total = r->entries + r->map.rows.count;
        if (c->round.phase == PHASE_PACKS && c->left > 0) {
            c->round.next = sl_repair_map_pack_id(&r->map, c->next);
            c->round.done = c->round.total - c->left;
        }
        if (sl_journal_io_status(r->audit.args->journal, NULL) == SL_OK)
            sl_findings_set_round(r->findings, i, &c->round);
    }
    sl_findings_try_save(r->findings);
    r->saved_ns = now_ns(r);
}

void sl_repair_save_progress_if_due(struct repair *r)
{
    if (now_ns(r) - r->saved_ns >= SAVE_INTERVAL_NS)
        sl_repair_save_progress(r);
}
