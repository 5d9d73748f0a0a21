/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Fills in a restore's report on each keeper: whether it was unreachable, which entries and shards
 * it lacks, and whether it lied.
 */
#include <stdio.h>

#include "home/lost_keepers.h"
#include "restore/internal.h"

static sl_rc count_unlisted_shards_of_roll(struct restore *r, size_t keeper_index,
                                           struct sl_err *err)
{
    const struct sl_inventory_args storage = { .home = r->args->home, .vault = r->args->vault };
    struct sl_restore_missing missing = { 0 };

    SL_TRY(sl_restore_count_missing_shards_of_roll(r->args->journal, keeper_index, &storage,
                                                   r->args->roll, &missing, err));
    r->unlisted[keeper_index].count = missing.missing;
    return SL_OK;
}

/* Counts the shards that one keeper does not list. It uses the journal's connection to the keeper,
 * which no other thread may use meanwhile. */
static void count_unlisted_shards(void *ctx, size_t keeper_index)
{
    struct restore *r = ctx;
    struct unlisted_shards *unlisted = &r->unlisted[keeper_index];
    struct sl_err cause = { 0 };

    unlisted->unreachable |= r->args->journal->keepers[keeper_index].unreachable;
    if (unlisted->unreachable)
        return;
    if ((r->counts_whole_roll
             ? count_unlisted_shards_of_roll(r, keeper_index, &cause)
             : sl_restore_count_unlisted_needed_packs(r, keeper_index, &cause)) == SL_OK)
        return;
    unlisted->unreachable = true;
    sl_keep_first_error(&unlisted->first_error, &cause);
}

static void mark_needed_packs_counted(struct restore *r)
{
    for (size_t i = 0; i < r->needed_count; i++)
        r->needed[i].counted = true;
}

/* The count runs in the background if possible, because it can take long and fetching does not
 * depend on it. */
static sl_rc start_count(struct restore *r, bool whole_roll, struct sl_err *err)
{
    size_t count = r->args->vault->keeper_count, max_connections = r->args->vault->net.connections;

    if (r->counts_whole_roll)
        return SL_OK;
    r->counts_whole_roll = whole_roll;
    sl_restore_sort_needed_packs(r);
    if (!r->args->one_thread && max_connections == 0)
        return sl_threads_start(count, count_unlisted_shards, NULL, r, &r->count_threads, err);
    sl_threads_parallel_for(count, r->args->one_thread ? 1 : max_connections, count_unlisted_shards,
                            r);
    mark_needed_packs_counted(r);
    return sl_reporter_check_cancelled(r->args->reporter, err);
}

sl_rc sl_restore_start_missing_shard_count(struct restore *r, struct sl_err *err)
{
    return start_count(
        r, sl_restore_wants_whole_roll(r) || sl_restore_has_too_many_packs_to_query(r), err);
}

void sl_restore_await_missing_shard_count(struct restore *r)
{
    if (r->count_threads == NULL)
        return;
    sl_threads_join(SL_TAKE(r->count_threads));
    mark_needed_packs_counted(r);
}

/* If a file could not be rebuilt, the whole roll is counted in any case: only that shows whether
 * its upload is unfinished, and how much of it has arrived. */
sl_rc sl_restore_finish_missing_shard_count(struct restore *r, struct sl_err *err)
{
    sl_restore_await_missing_shard_count(r);
    SL_TRY(start_count(r, sl_restore_wants_whole_roll(r) || r->rebuild_failed, err));
    sl_restore_await_missing_shard_count(r);
    /* A cancelled count of needed packs is incomplete, so a missing shard would look withheld. */
    return r->counts_whole_roll ? SL_OK : sl_reporter_check_cancelled(r->args->reporter, err);
}

void sl_restore_fill_keeper_reports_from_journal(struct restore *r)
{
    const struct sl_journal *j = r->args->journal;

    r->result->keeper_count = (unsigned)j->keeper_count;
    for (size_t i = 0; i < j->keeper_count; i++) {
        struct sl_keeper_report *k = &r->result->keepers[i];
        (void)snprintf(k->alias, sizeof k->alias, "%s", j->keepers[i].info->alias);
        k->unreachable |= j->keepers[i].unreachable;
        k->lost = sl_vault_keeper_is_lost(r->args->vault, i);
        k->lied_entries = j->keepers[i].lied;
        k->missing_entries = j->keepers[i].missing;
        if (k->first_trouble[0] == '\0')
            SL_SET_FIRST_LINE(k->first_trouble, &j->keepers[i].first_error);
    }
}

/* A keeper that lists a shard but does not return it has lied. Without its listing, the shard
 * is only missing. */
static void count_withheld_as_lies(struct restore *r)
{
    for (size_t i = 0; i < r->args->vault->keeper_count; i++) {
        struct sl_keeper_report *k = &r->result->keepers[i];
        const uint64_t explained = r->unlisted[i].count + r->unlisted[i].repeats;
        if (r->missing[i] > explained)
            *(r->unlisted[i].unreachable ? &k->missing_shards : &k->lied_shards) +=
                r->missing[i] - explained;
    }
}

void sl_restore_tally_absent_shards(struct restore *r)
{
    for (size_t i = 0; i < r->args->vault->keeper_count; i++) {
        struct sl_keeper_report *report = &r->result->keepers[i];
        const struct unlisted_shards *unlisted = &r->unlisted[i];
        report->missing_shards += unlisted->count;
        report->unreachable |= unlisted->unreachable;
        if (report->first_trouble[0] == '\0')
            SL_SET_FIRST_LINE(report->first_trouble, &unlisted->first_error);
    }
    count_withheld_as_lies(r);
}
