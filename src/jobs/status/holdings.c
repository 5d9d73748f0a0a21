/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Finds out which shards each keeper has, without listing them all every time. A keeper that once
 * listed every shard has those of all rolls started until then. The ledger, which is the key
 * folder's record of verifications, stores this as one hash over those rolls. A later roll counts
 * if the keeper's copy was verified, by this key folder or by the machine that offloaded it.
 */
#include "status/holdings.h"

#include <stdio.h>
#include <string.h>

#include "base/message.h"
#include "journal/answered.h"
#include "keepers/list.h"
#include "restore/restore.h"
#include "transfer/fetch.h"
#include "transfer/handle_pool.h"
#include "transfer/ledger.h"
#include "transfer/ledger_verified.h"

/* The journal, the listings and the connections share this much of the 128 MiB budget. The next two
 * limits are the journal's portion. */
#define MEMORY_BYTES            (96u << 20)
#define JOURNAL_BYTES           (32u << 20)
#define JOURNAL_LOW_BYTES       (12u << 20)
/* After more new rolls than this, a keeper is listed again. */
#define ROLLS_SINCE_LISTING_MAX 64u
#define LISTING_STATES          (SL_STATE_BIT(SL_COPY_ACCEPTED) | SL_STATE_BIT(SL_COPY_MISSING))

/* ---- Earlier listings, as recorded in the key folder ---- */

struct roll_summary {
    int64_t claimed_time;
    uint8_t last_part_hash[SL_SHA256_BYTES];
    uint32_t verified_keepers;
};

struct checkpoint {
    struct roll_summary roll;            /* the newest roll included; all zeros if there is none */
    uint8_t chain_hash[SL_SHA256_BYTES]; /* hash over the last parts of all rolls up to this one */
};

/* The checkpoints to look up in the record of earlier listings, newest first. */
struct recent_checkpoints {
    struct checkpoint items[ROLLS_SINCE_LISTING_MAX + 1];
    size_t count;
};

static int compare_by_start_time(const void *a, const void *b, void *unused)
{
    const struct roll_summary *x = a, *y = b;

    (void)unused;
    if (x->claimed_time != y->claimed_time)
        return x->claimed_time < y->claimed_time ? -1 : 1;
    return memcmp(x->last_part_hash, y->last_part_hash, SL_SHA256_BYTES);
}

static sl_rc compute_recent_roll_chain_hashes(const struct sl_journal *j,
                                              struct recent_checkpoints *ret, struct sl_err *err)
{
    SL_AUTO_CLEAR(table) rolls = sl_table_new(j->pager, sizeof(struct roll_summary));
    struct checkpoint current = { 0 };

    for (size_t i = 0; i < sl_journal_trusted_roll_count(j); i++) {
        const struct sl_roll roll = sl_journal_roll_at(j, i);
        struct roll_summary summary = { .claimed_time = roll.claimed_time,
                                        .verified_keepers = roll.verified_keepers };
        memcpy(summary.last_part_hash, roll.last_part_hash, sizeof summary.last_part_hash);
        if (roll.part_count > 0)
            SL_TRY(sl_table_add(&rolls, &summary, err));
    }
    SL_TRY(sl_table_sort(&rolls, compare_by_start_time, NULL, err));
    *ret = (struct recent_checkpoints){
        .count = (rolls.count < ROLLS_SINCE_LISTING_MAX ? rolls.count : ROLLS_SINCE_LISTING_MAX) + 1
    };
    for (size_t i = 0; i < rolls.count; i++) {
        const struct checkpoint previous = current;
        const struct sl_view pieces[] = { { previous.chain_hash, SL_SHA256_BYTES },
                                          { current.roll.last_part_hash, SL_SHA256_BYTES } };
        sl_table_get(&rolls, i, &current.roll);
        sl_sha256_of_pieces(pieces, 2, current.chain_hash);
        if (rolls.count - 1 - i < ret->count)
            ret->items[rolls.count - 1 - i] = current;
    }
    return sl_journal_io_status(j, err);
}

/* Returns a bit mask of the keepers whose copy of the whole roll is verified, according to the
 * journal and this key folder. */
static uint32_t get_verified_keepers(const struct sl_production *prod,
                                     const struct roll_summary *roll)
{
    struct sl_ledger_roll_record local =
        sl_ledger_get_roll_keeper_states_cached(prod->home, prod->vault, roll->last_part_hash);

    return local.verified | (roll->verified_keepers & ~local.failed);
}

/* Returns the time at which each keeper last listed all its shards. The time is 0 if it never did,
 * or if it has lacked data since. */
static void load_listing_times(const struct sl_production *prod,
                               const struct recent_checkpoints *recent, int64_t ret[SL_KEEPERS_MAX])
{
    SL_AUTO_FREE(ledger) *ledger = NULL;
    uint32_t undecided = UINT32_MAX;

    if (sl_ledger_open(prod->home, prod->vault, &ledger, NULL) != SL_OK)
        return;
    for (size_t i = 0; i < recent->count && undecided != 0; i++) {
        for (size_t k = 0; k < prod->vault->keeper_count; k++) {
            enum sl_copy_state state = SL_COPY_MISSING;
            int64_t when = 0;
            if ((undecided >> k & 1) == 0 ||
                !sl_ledger_find_state(ledger, LISTING_STATES, &prod->vault->keepers[k].id,
                                      SL_SUBJECT_LISTED, recent->items[i].chain_hash, &state,
                                      &when))
                continue;
            undecided &= ~(1u << k);
            ret[k] = state == SL_COPY_ACCEPTED ? when : 0;
        }
        if (i + 1 < recent->count)
            undecided &= get_verified_keepers(prod, &recent->items[i].roll);
    }
}

/* Errors are ignored: if a result is not saved, the keeper is simply listed again next time. */
static void save_keeper_completeness_in_ledger(const struct sl_production *prod,
                                               const struct checkpoint *newest, uint32_t complete,
                                               uint32_t incomplete)
{
    SL_AUTO_FREE(ledger) *ledger = NULL;
    struct sl_ledger_fact facts[SL_KEEPERS_MAX];
    size_t count = 0;

    for (size_t k = 0; k < prod->vault->keeper_count; k++)
        if (((complete | incomplete) >> k & 1) != 0)
            facts[count++] = (struct sl_ledger_fact){ (complete >> k & 1) != 0 ? SL_COPY_ACCEPTED
                                                                               : SL_COPY_MISSING,
                                                      &prod->vault->keepers[k].id,
                                                      SL_SUBJECT_LISTED, newest->chain_hash };
    if (count > 0 && sl_ledger_open(prod->home, prod->vault, &ledger, NULL) == SL_OK &&
        sl_ledger_record(ledger, facts, count, NULL) == SL_OK)
        (void)sl_ledger_compact(ledger, false, NULL);
}

void sl_holdings_invalidate_listings(const struct sl_production *prod, const struct sl_journal *j,
                                     uint32_t keepers)
{
    struct recent_checkpoints recent;

    if (compute_recent_roll_chain_hashes(j, &recent, NULL) == SL_OK)
        save_keeper_completeness_in_ledger(prod, &recent.items[0], 0, keepers);
}

/* ---- Asking the keepers which shards they lack ---- */

struct holdings_query {
    struct sl_journal *j;
    bool list_all;
    struct sl_status *status;
    struct sl_keeper_location *locations;
    struct sl_table *complete_masks;
    struct sl_pack_runs packs;
    struct sl_inventory_args inventory_args; /* memory limit for each keeper's listing */
    int64_t listed_at[SL_KEEPERS_MAX];
    /* the shards missing from each keeper's listing; valid if `listed_now` is set */
    struct sl_restore_missing_all gaps[SL_KEEPERS_MAX];
    bool listed_now[SL_KEEPERS_MAX]; /* The keeper returned a full listing in this run. */
};

static sl_rc find_what_keeper_is_missing(void *ctx, size_t keeper_index, unsigned worker,
                                         struct sl_err *err)
{
    struct holdings_query *query = ctx;
    struct sl_keeper *keeper = query->j->keepers[keeper_index].handle;
    struct sl_keeper_line *line = &query->status->lines[keeper_index];
    bool has_sample = false;

    (void)worker;
    /* The keeper was unreachable when the journal was loaded, so do not wait for it again. A
     * received copy must not count for the health. */
    if (keeper == NULL || keeper->is_received)
        return sl_fail(err, SL_E_RETRY, "%s", query->j->keepers[keeper_index].first_error);
    sl_keepers_describe_location(keeper, line, &query->locations[keeper_index]);
    if (!query->list_all && query->listed_at[keeper_index] != 0 &&
        sl_restore_keeper_has_random_shard(query->j, keeper_index, &query->packs, &has_sample,
                                           err) == SL_E_RETRY)
        return SL_E_RETRY;
    if (has_sample) {
        line->shards = query->packs.packs;
        return SL_OK;
    }
    SL_TRY(sl_restore_find_missing_shards_of_all_rolls(
        query->j, keeper_index, &query->inventory_args, &query->gaps[keeper_index], err));
    query->listed_now[keeper_index] = true;
    line->shards = query->gaps[keeper_index].listed;
    return SL_OK;
}

static void mark_rolls_complete_at_keeper(struct holdings_query *query, size_t keeper_index)
{
    const struct sl_restore_missing_all *gaps = &query->gaps[keeper_index];

    query->status->keepers[keeper_index].lacks_shards += gaps->sum.missing + gaps->sum.wrong_length;
    for (size_t roll = 0, gap = 0; roll < query->complete_masks->count; roll++) {
        if (gap < gaps->rolls.count && sl_table_get_number(&gaps->rolls, gap) == roll)
            gap++;
        else
            sl_table_set_number(query->complete_masks, roll,
                                sl_table_get_number(query->complete_masks, roll) |
                                    1u << keeper_index);
    }
}

static void fill_keeper_reports(struct holdings_query *query,
                                const struct sl_connector_results *results, int64_t now,
                                uint32_t *complete, uint32_t *incomplete)
{
    for (size_t i = 0; i < query->j->keeper_count; i++) {
        const struct sl_journal_keeper *keeper = &query->j->keepers[i];
        struct sl_keeper_report *report = &query->status->keepers[i];
        struct sl_keeper_line *line = &query->status->lines[i];
        report->away = line->away = results->rc[i] != SL_OK;
        report->lied_slips = sl_journal_keeper_is_received(keeper) ? 0 : keeper->lied;
        report->lacks_slips = keeper->missing;
        line->behind = keeper->behind;
        line->slips = sl_journal_count_listed_entries(query->j, i);
        line->listed = !report->away;
        (void)snprintf(report->first_trouble, sizeof report->first_trouble, "%s",
                       keeper->first_error);
        sl_keep_first_error_line(line->trouble, sizeof line->trouble, results->cause[i].text);
        if (report->away)
            continue;
        const bool listed_now = query->listed_now[i], has_all = query->gaps[i].rolls.count == 0;
        mark_rolls_complete_at_keeper(query, i);
        line->counted = listed_now ? now : query->listed_at[i];
        *complete |= has_all && listed_now ? 1u << i : 0;
        *incomplete |= !has_all && query->listed_at[i] != 0 ? 1u << i : 0;
    }
}

static sl_rc collect_trusted_packs(const struct sl_journal *j, struct sl_pack_runs *ret,
                                   struct sl_err *err)
{
    *ret = sl_pack_runs_new(j);
    for (size_t i = 0; i < sl_journal_trusted_roll_count(j); i++) {
        const struct sl_roll roll = sl_journal_roll_at(j, i);
        for (size_t n = 0; n < roll.part_count; n++) {
            const struct sl_journal_entry part = sl_journal_roll_part(j, &roll, n);
            SL_TRY(sl_pack_runs_add_part(ret, j, &part, err));
        }
    }
    return sl_pack_runs_sort_and_merge(ret, err);
}

static sl_rc list_keepers_and_record_results(const struct sl_production *prod,
                                             struct holdings_query *query, struct sl_err *err)
{
    struct sl_connector *connector = &query->j->handle_pool->connector;
    size_t limit = prod->vault->net.connections;
    const struct sl_connector_query request = { .keepers = UINT32_MAX,
                                                .workers_per_keeper = 1,
                                                .max_threads = limit > 0 ? limit : SL_KEEPERS_MAX,
                                                .query_keeper = find_what_keeper_is_missing,
                                                .ctx = query };
    struct recent_checkpoints recent;
    struct timespec now = { 0 };
    struct sl_connector_results results;
    uint32_t complete = 0, incomplete = 0;

    SL_TRY(compute_recent_roll_chain_hashes(query->j, &recent, err));
    load_listing_times(prod, &recent, query->listed_at);
    /* Use the interactive timeout, because the user is waiting for these listings. */
    sl_connector_set_timeout(connector, SL_TIMEOUT_INTERACTIVE);
    sl_connector_query_keepers(connector, &request, &results);
    (void)query->j->os->clock(query->j->os->self, &now);
    fill_keeper_reports(query, &results, now.tv_sec, &complete, &incomplete);
    SL_TRY(sl_journal_io_status(query->j, err));
    save_keeper_completeness_in_ledger(prod, &recent.items[0], complete, incomplete);
    return SL_OK;
}

/* Every name in a listing is looked up, which is faster in memory. A long journal first releases
 * some of its memory, because the keepers' threads cannot use the gaps that loading it left in the
 * heap. */
static struct sl_inventory_args shrink_journal_and_budget_listing(const struct sl_production *prod,
                                                                  const struct sl_journal *j)
{
    const size_t connection_bytes = sl_handle_pool_estimate_memory(prod->vault, 1);

    sl_journal_limit_memory(j, prod->low_memory ? JOURNAL_LOW_BYTES : JOURNAL_BYTES);
    size_t available = sl_journal_remaining_memory(
        j,
        prod->low_memory || connection_bytes > MEMORY_BYTES ? 0 : MEMORY_BYTES - connection_bytes);

    return (struct sl_inventory_args){ prod->home, prod->vault,
                                       available / j->keeper_count / SL_INVENTORY_BYTES_PER_NAME };
}

sl_rc sl_holdings_query_keepers(const struct sl_production *prod, struct sl_journal *j,
                                bool list_all, struct sl_status *status, struct sl_survey *survey,
                                struct sl_table *complete_masks, struct sl_err *err)
{
    struct holdings_query query = { .j = j,
                                    .list_all = list_all,
                                    .status = status,
                                    .locations = survey->locations,
                                    .complete_masks = complete_masks,
                                    .inventory_args = shrink_journal_and_budget_listing(prod, j) };

    *complete_masks = sl_table_new_numbers(j->pager);
    SL_TRY(sl_table_grow_to_row_count(complete_masks, sl_journal_trusted_roll_count(j), err));
    sl_rc rc = collect_trusted_packs(j, &query.packs, err);
    if (rc == SL_OK)
        rc = list_keepers_and_record_results(prod, &query, err);
    survey->home = prod->home;
    survey->journal = j;
    for (size_t i = 0; i < j->keeper_count; i++) {
        survey->unreachable |= status->keepers[i].away ? 1u << i : 0;
        survey->absent[i] = query.gaps[i].packs;
        sl_table_clear(&query.gaps[i].rolls);
    }
    sl_pack_runs_clear(&query.packs);
    return rc;
}
