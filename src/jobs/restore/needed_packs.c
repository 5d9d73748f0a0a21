/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Collects the packs that a restore of some files needs, and asks a keeper for its shards of only
 * these. The cost of one clip therefore does not depend on the size of its roll.
 */
#include <stdlib.h>

#include "restore/internal.h"

/* A server answers one query for each round trip. That time is hidden behind fetching, except in a
 * dry run. For more packs than this, a listing is quicker there. */
#define DRY_RUN_SERVER_PACKS 64u

static sl_rc append_needed_pack(struct restore *r, struct needed_pack pack, struct sl_err *err)
{
    void *at = r->needed;

    SL_TRY(sl_array_grow(&at, r->needed_count, &r->needed_capacity, sizeof pack, err));
    r->needed = at;
    r->needed[r->needed_count++] = pack;
    return SL_OK;
}

static struct needed_pack pack_of_step(const struct plan_step *step)
{
    return (struct needed_pack){ .number =
                                     sl_part_pack_at(&step->owner->part, step->pack_index).number,
                                 .session = (uint32_t)step->owner->session.index };
}

static bool is_same_pack(const struct needed_pack *a, const struct needed_pack *b)
{
    return a->number == b->number && a->session == b->session && a->lost == b->lost;
}

sl_rc sl_restore_add_manifest_pack(struct restore *r, const struct plan_step *step,
                                   struct sl_err *err)
{
    return sl_restore_wants_whole_roll(r) ? SL_OK : append_needed_pack(r, pack_of_step(step), err);
}

/* Consecutive extents in one pack need one fetch. The current plan's packs begin at `first`. */
static sl_rc add_pack_of_extent(struct restore *r, const struct plan_extent *x, size_t first,
                                struct sl_err *err)
{
    struct plan_step step = { 0 };
    struct sl_err cause = { 0 };
    const sl_rc rc = sl_restore_find_extent_pack(r, x, &step, &cause);

    if (rc == SL_E_SYSTEM || rc == SL_E_CANCELLED)
        return sl_fail_from(err, rc, &cause);
    const struct needed_pack pack =
        rc == SL_OK ? pack_of_step(&step) : (struct needed_pack){ .number = x->pack, .lost = true };
    if (r->needed_count > first && is_same_pack(&pack, &r->needed[r->needed_count - 1]))
        return SL_OK;
    return append_needed_pack(r, pack, err);
}

sl_rc sl_restore_add_needed_packs_of_plan(struct restore *r, struct sl_err *err)
{
    const struct plan *p = r->plan;
    const size_t first = r->needed_count;

    if (sl_restore_wants_whole_roll(r))
        return SL_OK;
    for (size_t i = 0; i < p->count; i++) {
        const struct plan_line *l = &p->lines[i];
        for (size_t x = 0; l->wanted && x < l->extent_count; x++)
            SL_TRY(add_pack_of_extent(r, &p->extents[l->first_extent + x], first, err));
    }
    return SL_OK;
}

/* Fetches of the same pack become neighbours, and one that is already counted comes first. */
static int compare_needed_packs(const void *a, const void *b)
{
    const struct needed_pack *x = a, *y = b;

    if (x->session != y->session)
        return x->session < y->session ? -1 : 1;
    if (x->number != y->number)
        return x->number < y->number ? -1 : 1;
    return x->lost != y->lost ? x->lost - y->lost : y->counted - x->counted;
}

void sl_restore_sort_needed_packs(struct restore *r)
{
    if (r->needed_count > 1)
        qsort(r->needed, r->needed_count, sizeof *r->needed, compare_needed_packs);
}

bool sl_restore_has_too_many_packs_to_query(const struct restore *r)
{
    bool has_server = false;

    for (size_t i = 0; i < r->args->vault->keeper_count; i++)
        has_server |= sl_keeper_is_server_url(r->args->vault->keepers[i].url) &&
                      !r->args->journal->keepers[i].unreachable;
    return r->args->dry_run && has_server && r->needed_count > DRY_RUN_SERVER_PACKS;
}

sl_rc sl_restore_count_unlisted_needed_packs(struct restore *r, size_t keeper_index,
                                             struct sl_err *err)
{
    struct unlisted_shards *unlisted = &r->unlisted[keeper_index];

    for (size_t i = 0; i < r->needed_count; i++) {
        const struct needed_pack *pack = &r->needed[i];
        struct sl_restore_missing found = { .missing = 1 };
        if (pack->counted)
            continue;
        if (sl_reporter_check_cancelled(r->args->reporter, NULL) != SL_OK)
            return SL_OK; /* The keeper is not at fault, and the restore stops by itself. */
        if (!pack->lost)
            SL_TRY(sl_restore_count_missing_shard_of_pack(
                r->args->journal, keeper_index, pack->session, pack->number, &found, err));
        const bool is_repeat = i > 0 && is_same_pack(pack, pack - 1);
        *(is_repeat ? &unlisted->repeats : &unlisted->count) += found.missing;
    }
    return SL_OK;
}
