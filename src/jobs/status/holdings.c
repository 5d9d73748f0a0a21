/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Asks the keepers which rolls they hold. An everyday command spot-checks each roll, and only a
 * full verification lists shards (SHOOT-11). Both record what they saw, for when the disk is
 * elsewhere.
 */
#include "status/holdings.h"

#include <string.h>

#include "base/message.h"
#include "journal/answered.h"
#include "keeper/read_warning.h"
#include "keepers/list.h"
#include "members/person_list.h"
#include "restore/restore.h"
#include "transfer/fetch.h"
#include "transfer/handle_pool.h"
#include "transfer/ledger_seen.h"
#include "update/whereabouts.h"

/* The journal, the listings and the connections share this much of the 128 MiB budget. The next two
 * limits are the journal's portion. */
#define MEMORY_BYTES       (96u << 20)
#define JOURNAL_BYTES      (32u << 20)
#define JOURNAL_LOW_BYTES  (12u << 20)
/* A server takes a round trip for each name, so its spot checks end after this time. */
#define SERVER_NANOSECONDS UINT64_C(10000000000)
#define ROLLS_PER_SAVE     128u

struct roll_answer {
    bool asked, exact; /* exact: survey->absent has all its missing shards */
    uint8_t holding;   /* enum sl_holding */
};

struct holdings_query {
    const struct sl_production *prod;
    struct sl_journal *j;
    bool list_all;
    struct sl_status *status;
    struct sl_survey *survey;
    struct sl_holdings *holdings;
    struct sl_inventory_args inventory_args; /* memory limit for each keeper's listing */
    struct sl_table answers[SL_KEEPERS_MAX]; /* struct roll_answer, for each roll */
    struct sl_err read_errors[SL_KEEPERS_MAX];
};

void sl_holdings_clear(struct sl_holdings *h)
{
    sl_table_clear(&h->rolls);
    sl_copy_table_clear(&h->table);
}

struct sl_held_roll sl_holdings_roll_at(const struct sl_holdings *h, size_t roll_index)
{
    struct sl_held_roll held;

    sl_table_get(&h->rolls, roll_index, &held);
    return held;
}

/* ---- Asking one keeper ---- */

static sl_rc spot_check_roll(struct holdings_query *q, size_t k, size_t roll_index,
                             const struct sl_holders *known, struct sl_err *err)
{
    const struct sl_roll roll = sl_journal_roll_at(q->j, roll_index);
    struct sl_spot_check found;

    SL_TRY(sl_reporter_check_cancelled(&q->prod->reporter, err));
    SL_TRY(sl_holders_spot_check(q->j, &roll, known, k, &q->survey->absent[k], &found, err));
    sl_table_set(&q->answers[k], roll_index,
                 &(struct roll_answer){ true, found.exact, (uint8_t)found.holding });
    q->status->lines[k].shards += found.present < roll.packs ? found.present : roll.packs;
    q->status->keepers[k].missing_shards += found.assigned ? found.missing : 0;
    q->holdings->disks.spot_checked[k]++;
    if (found.read_error.rc != SL_OK)
        q->read_errors[k] = found.read_error;
    return SL_OK;
}

/* The rolls that the keeper is not known to hold come first, and each run begins at another roll,
 * so that a slow server is asked about all of them in the end. */
static sl_rc spot_check_rolls(struct holdings_query *q, size_t k, struct sl_err *err)
{
    const struct sl_os *os = q->j->os;
    const bool is_server = sl_keeper_is_server_url(q->j->vault->keepers[k].url);
    const size_t count = q->holdings->rolls.count;
    const uint64_t began = os->monotonic_ns(os->self);
    uint32_t start = 0;

    if (is_server)
        sl_random_bytes(&start, sizeof start);
    for (size_t step = 0; count > 0 && step < 2 * count; step++) {
        const size_t i = (start % count + step) % count;
        const struct sl_holders known = sl_holdings_roll_at(q->holdings, i).at;
        const bool holds = ((known.verified | known.copied) >> k & 1) != 0;
        if ((known.members >> k & 1) == 0 || holds != (step >= count))
            continue;
        /* The first pass gets half of the time, so that the second always runs too. */
        if (!is_server || os->monotonic_ns(os->self) - began < SERVER_NANOSECONDS / (holds ? 1 : 2))
            SL_TRY(spot_check_roll(q, k, i, &known, err));
        else if (holds)
            q->status->lines[k].shards += sl_journal_roll_at(q->j, i).packs;
    }
    return sl_pack_runs_normalise(&q->survey->absent[k], err);
}

static sl_rc list_shards(struct holdings_query *q, size_t k, struct sl_err *err)
{
    struct sl_restore_missing_all gaps;

    SL_TRY(sl_restore_find_missing_shards_of_all_rolls(q->j, k, &q->inventory_args, &gaps, err));
    for (size_t i = 0; i < q->holdings->rolls.count; i++)
        sl_table_set(&q->answers[k], i, &(struct roll_answer){ true, true, SL_HOLDS_ALL });
    for (size_t i = 0; i < gaps.rolls.count; i++)
        sl_table_set(&q->answers[k], sl_table_get_number(&gaps.rolls, i),
                     &(struct roll_answer){ true, true, SL_HOLDS_PART });
    sl_table_clear(&gaps.rolls);
    q->survey->absent[k] = gaps.packs;
    q->status->lines[k].shards = gaps.listed;
    q->status->keepers[k].missing_shards += gaps.sum.missing + gaps.sum.wrong_length;
    return SL_OK;
}

static sl_rc ask_keeper(void *ctx, size_t k, unsigned worker, struct sl_err *err)
{
    struct holdings_query *q = ctx;
    struct sl_keeper *keeper = q->j->keepers[k].handle;

    (void)worker;
    /* The keeper was unreachable when the journal was loaded, so do not wait for it again. A
     * received copy must not count for the health. */
    if (keeper == NULL || keeper->is_received)
        return sl_fail_from(err, SL_E_RETRY, &q->j->keepers[k].first_error);
    sl_keepers_describe_location(keeper, &q->status->lines[k], &q->survey->locations[k]);
    q->survey->absent[k] = sl_pack_runs_new(q->j);
    q->answers[k] = sl_table_new(q->j->pager, sizeof(struct roll_answer));
    SL_TRY(sl_table_grow_to_row_count(&q->answers[k], q->holdings->rolls.count, err));
    SL_TRY(q->list_all ? list_shards(q, k, err) : spot_check_rolls(q, k, err));
    /* A disk that was pulled meanwhile seems to have lost its shards, and must not be recorded
     * so. */
    if (q->survey->absent[k].at.count > 0 &&
        sl_whereabouts_is_unplugged(q->j->os, q->j->vault, k, err))
        return SL_E_RETRY;
    return SL_OK;
}

/* ---- Combining the answers ---- */

static void fill_keeper_reports(struct holdings_query *q,
                                const struct sl_connector_results *results)
{
    struct timespec now = { 0 };

    (void)q->j->os->clock(q->j->os->self, &now);
    for (size_t i = 0; i < q->j->keeper_count; i++) {
        const struct sl_journal_keeper *keeper = &q->j->keepers[i];
        struct sl_keeper_report *report = &q->status->keepers[i];
        struct sl_keeper_line *line = &q->status->lines[i];
        report->unreachable = line->unreachable = results->rc[i] != SL_OK;
        report->lied_entries = sl_journal_keeper_is_received(keeper) ? 0 : keeper->lied;
        report->missing_entries = keeper->missing;
        line->behind = keeper->behind;
        line->entries = sl_journal_count_listed_entries(q->j, i);
        line->listed = !report->unreachable;
        SL_SET_FIRST_LINE(report->first_trouble, &keeper->first_error);
        if (line->trouble[0] == '\0')
            SL_SET_FIRST_LINE(line->trouble, &results->cause[i]);
        line->counted = report->unreachable ? 0 : now.tv_sec;
        if (report->unreachable)
            line->shards = report->missing_shards = q->holdings->disks.spot_checked[i] = 0;
        else
            sl_keeper_warn_if_unreadable(&q->prod->reporter, keeper->info->alias,
                                         &q->read_errors[i]);
    }
}

/* Corrects what was remembered of one roll, and returns what the health needs to know. */
static struct sl_survey_roll apply_answers(const struct holdings_query *q, size_t roll_index,
                                           struct sl_holders *at)
{
    uint32_t exact = 0;

    for (size_t k = 0; k < q->j->keeper_count; k++) {
        struct roll_answer answer = { 0 };
        if (((at->members & ~q->survey->unreachable) >> k & 1) != 0)
            sl_table_get(&q->answers[k], roll_index, &answer);
        if (answer.asked)
            sl_holders_set(at, k, answer.holding);
        exact |= answer.exact ? 1u << k : 0;
    }
    const uint32_t holders = at->verified | at->copied, empty = at->lacking & ~at->partial & ~exact;
    return (struct sl_survey_roll){ .holders = holders,
                                    .verified = at->once_verified,
                                    .empty = empty,
                                    .unsure = at->members & ~(holders | empty | exact) };
}

static sl_rc adopt_answers(struct holdings_query *q, struct sl_err *err)
{
    struct sl_ledger_seen_roll changes[ROLLS_PER_SAVE];
    uint32_t lacking = 0, has_lost = 0;
    size_t count = 0;

    q->survey->rolls = sl_table_new(q->j->pager, sizeof(struct sl_survey_roll));
    for (size_t i = 0; i < q->holdings->rolls.count; i++) {
        const struct sl_roll roll = sl_journal_roll_at(q->j, i);
        struct sl_held_roll held = sl_holdings_roll_at(q->holdings, i);
        const struct sl_holders before = held.at;
        const struct sl_survey_roll found = apply_answers(q, i, &held.at);
        sl_table_set(&q->holdings->rolls, i, &held);
        SL_TRY(sl_table_add(&q->survey->rolls, &found, err));
        SL_TRY(sl_journal_io_status(q->j, err));
        lacking |= held.at.lacking;
        has_lost |= held.at.lacking & held.at.once_verified;
        /* `send` keeps its own record of a roll that is owed, and would not correct this one. */
        const uint32_t gaps = held.at.lacking & ~q->survey->unreachable & ~held.owed;
        struct sl_ledger_seen_roll *seen = &changes[count];
        *seen = (struct sl_ledger_seen_roll){ .whole = found.holders &
                                                       ~(before.verified | before.copied),
                                              .partial = gaps & held.at.partial,
                                              .absent = gaps & ~held.at.partial };
        memcpy(seen->last_part, roll.last_part_hash, sizeof seen->last_part);
        count += (seen->whole | gaps) != 0 ? 1 : 0;
        if (count == ROLLS_PER_SAVE || i + 1 == q->holdings->rolls.count) {
            sl_ledger_seen_save_rolls(q->prod->home, q->prod->vault, changes, count);
            count = 0;
        }
    }
    for (size_t k = 0; k < q->j->keeper_count; k++)
        if (!sl_keeper_is_server_url(q->j->vault->keepers[k].url))
            q->holdings->disks.behind |= lacking & ~has_lost & ~q->survey->unreachable & 1u << k;
    return SL_OK;
}

/* Every name in a listing is looked up, which is faster in memory. A long journal first releases
 * some of its memory, because the keepers' threads cannot use the gaps that loading it left in the
 * heap. */
static struct sl_inventory_args reserve_listing_memory(const struct sl_production *prod,
                                                       const struct sl_journal *j)
{
    const size_t connection_bytes = sl_handle_pool_estimate_memory(prod->vault, 1);

    sl_journal_limit_memory(j, prod->low_memory ? JOURNAL_LOW_BYTES : JOURNAL_BYTES);
    size_t available = sl_journal_remaining_memory(
        j,
        prod->low_memory || connection_bytes > MEMORY_BYTES ? 0 : MEMORY_BYTES - connection_bytes);

    return (struct sl_inventory_args){ prod->home, prod->vault,
                                       available / j->keeper_count / SL_INVENTORY_BYTES_PER_NAME,
                                       &prod->reporter };
}

sl_rc sl_holdings_query_keepers(const struct sl_production *prod, struct sl_journal *j,
                                bool list_all, struct sl_status *status, struct sl_survey *survey,
                                struct sl_holdings *ret, struct sl_err *err)
{
    struct holdings_query q = { .prod = prod,
                                .j = j,
                                .list_all = list_all,
                                .status = status,
                                .survey = survey,
                                .holdings = ret,
                                .inventory_args = reserve_listing_memory(prod, j) };
    const size_t limit = prod->vault->net.connections;
    const struct sl_connector_query request = { .keepers = UINT32_MAX,
                                                .workers_per_keeper = 1,
                                                .max_threads = limit > 0 ? limit : SL_KEEPERS_MAX,
                                                .query_keeper = ask_keeper,
                                                .ctx = &q };
    struct sl_connector_results results;

    survey->home = prod->home;
    survey->journal = j;
    SL_TRY(sl_holdings_recall(prod, j, ret, err));
    SL_TRY(sl_person_list_needs_kit(j, &ret->disks.needs_kit, err));
    /* Use the interactive timeout, because the user is waiting for these answers. */
    sl_connector_set_timeout(&j->handle_pool->connector, SL_TIMEOUT_INTERACTIVE);
    sl_connector_query_keepers(&j->handle_pool->connector, &request, &results);
    fill_keeper_reports(&q, &results);
    sl_holdings_locate_disks(status, survey, ret);
    /* A keeper whose listing was stopped must not be reported as unreachable. */
    sl_rc rc = list_all ? sl_reporter_check_cancelled(&prod->reporter, err) : SL_OK;
    if (rc == SL_OK)
        rc = adopt_answers(&q, err);
    for (size_t k = 0; k < j->keeper_count; k++)
        sl_table_clear(&q.answers[k]);
    return rc;
}
