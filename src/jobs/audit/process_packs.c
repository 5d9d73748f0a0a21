/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Processes packs one by one for check and fill: fetches k shards of each from the fastest keepers,
 * local ones first (transfer/fetch.h), and computes the other shards from them.
 */
#include <stdlib.h>
#include <string.h>

#include "audit/internal.h"
#include "base/aligned_memory.h"
#include "base/message.h"
#include "keeper/sets.h"
#include "pipeline/threads.h"
#include "transfer/findings.h"

/* ---- Connecting to the keepers, and allocating the workers' buffers ---- */

sl_rc sl_audit_connect_worker_to_keeper(struct audit *audit, struct audit_worker *worker,
                                        size_t keeper_index, struct sl_err *err)
{
    const struct sl_err *cause = &audit->first_error[keeper_index];

    if (audit->unreachable[keeper_index])
        return cause->text[0] != '\0' ? sl_fail_from(err, SL_E_RETRY, cause)
                                      : sl_fail_as(err, SL_E_RETRY, SL_TAG("unreachable"),
                                                   _("the keeper is unreachable"));
    if (worker->keepers[keeper_index] != NULL)
        return SL_OK;
    return sl_handle_pool_acquire(audit->pool, keeper_index, &worker->keepers[keeper_index], err);
}

static sl_rc locate_keeper(void *ctx, size_t keeper_index, unsigned worker_index,
                           struct sl_err *err)
{
    struct audit *audit = ctx;

    (void)worker_index;
    SL_TRY(sl_audit_connect_worker_to_keeper(audit, &audit->workers[0], keeper_index, err));
    sl_keeper_get_location(audit->workers[0].keepers[keeper_index],
                           &audit->locations[keeper_index]);
    /* Return the handle to the pool, so that the fetcher can reuse its connection. */
    if (audit->locations[keeper_index].is_remote)
        sl_handle_pool_release(audit->pool, keeper_index,
                               SL_TAKE(audit->workers[0].keepers[keeper_index]));
    return SL_OK;
}

static void locate_all_keepers(struct audit *audit)
{
    const struct sl_connector_query query = { .keepers = UINT32_MAX,
                                              .workers_per_keeper = 1,
                                              .max_threads =
                                                  audit->args->one_thread ? 1 : SL_KEEPERS_MAX,
                                              .query_keeper = locate_keeper,
                                              .ctx = audit };
    struct sl_connector_results results;

    sl_connector_query_keepers(&audit->pool->connector, &query, &results);
    for (size_t i = 0; i < audit->args->vault->keeper_count; i++) {
        audit->unreachable[i] = results.rc[i] != SL_OK;
        if (audit->unreachable[i])
            sl_keep_first_error(&audit->first_error[i], &results.cause[i]);
    }
}

/* Each worker holds the k shards that it fetched, and the shards that it computes from them to
 * verify other keepers in parallel. The rest of the budget is for abandoned fetches that are still
 * running, and for verifications. */
static void divide_memory_budget(struct audit *audit)
{
    size_t budget = audit->args->low_memory ? MEMORY_LOW_BYTES : MEMORY_BYTES;
    size_t reserved = sl_handle_pool_estimate_memory(audit->args->vault, SL_FETCH_WORKERS) +
                      audit->args->reserved_bytes +
                      audit->args->vault->keeper_count * THREADS_BYTES;
    size_t buffers = sl_journal_remaining_memory(audit->args->journal,
                                                 budget > reserved ? budget - reserved : 0) /
                     SL_SHARD_BYTES;
    size_t n = audit->args->vault->keeper_count,
           k = audit->args->journal->max_need > 0 ? audit->args->journal->max_need : 1;
    size_t max_connections = audit->args->vault->net.connections;

    audit->buffers_per_worker = n <= k ? 1 : n - k;
    if (k + audit->buffers_per_worker >= buffers)
        audit->buffers_per_worker = buffers > k + 2 ? buffers - k - 1 : 1;
    /* One buffer is reserved for each keeper's verification. */
    audit->worker_count = buffers > n + k + audit->buffers_per_worker
                              ? (buffers - n) / (k + audit->buffers_per_worker)
                              : 1;
    if (audit->worker_count > AUDIT_WORKERS_MAX)
        audit->worker_count = AUDIT_WORKERS_MAX;
    if (audit->args->one_thread || (max_connections > 0 && max_connections < audit->worker_count))
        audit->worker_count = 1;
    size_t in_use = audit->worker_count * (k + audit->buffers_per_worker),
           spare = buffers > in_use ? buffers - in_use : 1;
    audit->fetch_buffer_count =
        audit->worker_count * k + (spare < SL_FETCH_WORKERS * n ? spare : SL_FETCH_WORKERS * n);
}

static sl_rc init_worker(const struct audit *audit, struct audit_worker *worker, struct sl_err *err)
{
    /* The extra scratch space is for verifying an object after storing it. */
    worker->shard_buffer =
        sl_aligned_alloc(audit->buffers_per_worker * SL_SHARD_BYTES + SL_KEEPER_SCRATCH_BYTES);
    if (worker->shard_buffer == NULL)
        return sl_fail_as(err, SL_E_SYSTEM, SL_TAG("out-of-memory"),
                          _("out of memory while transferring shards"));
    return sl_aead_new(&worker->aead, err);
}

static void clear_worker(struct audit_worker *worker)
{
    for (size_t i = 0; i < SL_KEEPERS_MAX; i++)
        sl_keeper_free(worker->keepers[i]);
    sl_aead_free(worker->aead);
    sl_secret_free(worker->tag_key.bytes);
    sl_secret_free(worker->name_key.bytes);
    free(worker->shard_buffer);
}

sl_rc sl_audit_start(struct audit *audit, const struct sl_audit_args *args, struct sl_err *err)
{
    audit->args = args;
    if (!audit->uses_past_results)
        sl_journal_shrink_memory(args->journal);
    divide_memory_budget(audit);
    SL_TRY(init_worker(audit, &audit->workers[0], err));
    SL_TRY(sl_handle_pool_new(args->os, args->vault, SL_TIMEOUT_INTERACTIVE, &audit->pool, err));
    audit->pool->connector.reporter = args->reporter;
    locate_all_keepers(audit);
    sl_connector_set_timeout(&audit->pool->connector, SL_TIMEOUT_TRANSFER);
    return SL_OK;
}

void sl_audit_finish(struct audit *audit)
{
    if (audit->args != NULL)
        sl_findings_try_save(audit->args->journal->findings);
    sl_fetcher_free(audit->fetcher);
    sl_mutex_free(audit->mutex);

    sl_pack_runs_clear(&audit->packs);
    for (size_t i = 0; i < SL_KEEPERS_MAX; i++)
        free(audit->scratch[i]);
    for (size_t i = 0; i < AUDIT_WORKERS_MAX; i++)
        clear_worker(&audit->workers[i]);
    sl_handle_pool_free(audit->pool);
}

/* ---- Verifying one pack ---- */

sl_rc sl_audit_fetch_shards(struct audit *audit, struct pack_check *check, struct sl_err *err)
{
    SL_TRY(sl_fetcher_get_shards(audit->fetcher, &check->pack, &check->fetched, err));
    check->too_few_shards = check->fetched.count < check->pack.session.need;
    return SL_OK;
}

sl_rc sl_audit_rebuild_shard(struct audit_worker *worker, const struct pack_check *check,
                             uint8_t number, uint8_t *to, struct sl_err *err)
{
    struct sl_shard_id id = { &worker->tag_key, check->pack.number, number };
    const uint8_t *from[SL_NEED_MAX];

    for (unsigned i = 0; i < check->pack.session.need; i++)
        from[i] = check->fetched.object[i] + SL_SHARD_HEADER_BYTES;
    SL_TRY(sl_shard_rebuild_slice(check->pack.session.need, check->fetched.number, from, number,
                                  to + SL_SHARD_HEADER_BYTES, err));
    sl_shard_header_make(worker->aead, &id, to + SL_SHARD_HEADER_BYTES, to);
    return SL_OK;
}

/* A shard that arrived after k others has valid tags, but the pack was not computed from it, so it
 * must still be compared with them. */
static bool shard_needs_comparing(const struct pack_check *check, size_t keeper_index)
{
    for (unsigned i = 0; i < check->fetched.count; i++)
        if (check->fetched.keeper_index[i] == keeper_index)
            return false;
    return sl_shard_result_is_valid(&check->fetched.results[keeper_index]);
}

/* A read from a remote keeper bypasses every known cache, so it verifies the shard. A local read
 * may come from memory, so that shard is verified again, like the shards that were not fetched. */
static sl_rc verify_pack_shards(struct audit *audit, struct audit_worker *worker,
                                struct pack_check *check, struct sl_err *err)
{
    const uint8_t *bytes[SL_KEEPERS_MAX] = { NULL };
    struct sl_shard_result *results = check->fetched.results;
    size_t rebuilt = 0;

    SL_TRY(sl_audit_fetch_shards(audit, check, err));
    for (unsigned i = 0; i < check->fetched.count; i++)
        if (results[check->fetched.keeper_index[i]].state != SL_COPY_VERIFIED)
            bytes[check->fetched.keeper_index[i]] = check->fetched.object[i];
    for (size_t i = 0; i < audit->args->vault->keeper_count; i++) {
        uint8_t number = 0;
        bool assigned = false;
        if (results[i].finished ? !shard_needs_comparing(check, i)
                                : (check->pack.skip >> i & 1) != 0)
            continue;
        if (!sl_fetch_find_shard_number(&check->pack.session, &audit->args->vault->keepers[i],
                                        &number, &assigned)) {
            results[i] = (struct sl_shard_result){ .finished = true,
                                                   .state = SL_COPY_MISSING,
                                                   .unfilled = true };
            continue;
        }
        /* Without k valid shards there is nothing to compare this keeper's shard with. */
        if (check->too_few_shards)
            continue;
        if (rebuilt == audit->buffers_per_worker) {
            SL_TRY(sl_fetcher_verify_shards(audit->fetcher, &check->pack, bytes, results, err));
            memset(bytes, 0, sizeof bytes);
            rebuilt = 0;
        }
        uint8_t *to = worker->shard_buffer + rebuilt++ * SL_SHARD_BYTES;
        SL_TRY(sl_audit_rebuild_shard(worker, check, number, to, err));
        bytes[i] = to;
    }
    SL_TRY(sl_fetcher_verify_shards(audit->fetcher, &check->pack, bytes, results, err));
    check->disputed = false;
    for (size_t i = 0; i < audit->args->vault->keeper_count; i++)
        check->disputed |= results[i].contradicts;
    return SL_OK;
}

bool sl_audit_all_keepers_answered(const struct audit *audit, const struct pack_check *check)
{
    for (size_t i = 0; i < audit->args->vault->keeper_count; i++) {
        const struct sl_shard_result *result = &check->fetched.results[i];
        if (((check->pack.skip | audit->args->vault->lost) >> i & 1) == 0 &&
            sl_sets_share_session(&audit->args->vault->keepers[i], &check->pack.session) &&
            (!result->finished || result->state == SL_COPY_UNREACHABLE))
            return false;
    }
    return true;
}

/* An earlier dispute does not end merely because one side is unreachable or its shard is damaged.
 * If just k shards agree, the forger must be excluded: it is known and not among them, or else a
 * keeper is marked lost. */
static bool is_dispute_settled(const struct audit *audit, const struct pack_check *check,
                               struct sl_item_id pack)
{
    const uint32_t lost = audit->args->vault->lost;
    const uint32_t forgers =
        sl_findings_affected_keepers(audit->args->journal->findings, SL_FOUND_FORGED_SHARD, pack);
    uint32_t agreeing = 0;

    if (check->too_few_shards || !sl_audit_all_keepers_answered(audit, check))
        return false;
    for (size_t i = 0; i < audit->args->vault->keeper_count; i++)
        agreeing |= sl_shard_result_is_valid(&check->fetched.results[i]) ? 1u << i : 0;
    return sl_audit_count_agreeing_shards(audit, check) > check->pack.session.need ||
           (forgers != 0 ? (forgers & agreeing) == 0 : lost != 0 && (lost & agreeing) == 0);
}

sl_rc sl_audit_verify_pack(struct audit *audit, struct audit_worker *worker,
                           struct pack_check *check, struct sl_err *err)
{
    const struct sl_item_id pack = sl_item_id_make(check->pack.session.session, check->pack.number);
    struct sl_findings *findings = audit->args->journal->findings;
    const bool was_disputed = sl_findings_has_disputed_pack(findings, pack, 1);
    const uint32_t lost = audit->args->vault->lost;

    /* Never use the forged shard of a keeper that is marked lost. It remains after the dispute has
     * ended, and one day no spare shard may be left to expose it. */
    check->pack.skip |=
        was_disputed ? lost
                     : lost & sl_findings_affected_keepers(findings, SL_FOUND_FORGED_SHARD, pack);
    SL_TRY(verify_pack_shards(audit, worker, check, err));
    /* Compare again without the lost keepers, because `keeper lost` can end a dispute
     * (REPAIR-5). */
    if (check->disputed && (lost & ~check->pack.skip) != 0) {
        check->pack.skip |= lost;
        sl_fetcher_release_shards(audit->fetcher, &check->fetched);
        SL_TRY(verify_pack_shards(audit, worker, check, err));
    }
    if (check->disputed || (was_disputed && !is_dispute_settled(audit, check, pack)))
        sl_audit_mark_pack_disputed(audit, check);
    else
        sl_findings_set_pack_disputed(findings, pack, false);
    return SL_OK;
}

void sl_audit_mark_pack_disputed(struct audit *audit, struct pack_check *check)
{
    check->disputed = true;
    sl_findings_set_pack_disputed(audit->args->journal->findings,
                                  sl_item_id_make(check->pack.session.session, check->pack.number),
                                  true);
    for (size_t i = 0; i < audit->args->vault->keeper_count; i++)
        if (check->fetched.results[i].contradicts ||
            sl_shard_result_is_valid(&check->fetched.results[i]))
            check->fetched.results[i] =
                (struct sl_shard_result){ .asked = true, .state = SL_COPY_UNREACHABLE };
}

unsigned sl_audit_count_agreeing_shards(const struct audit *audit, const struct pack_check *check)
{
    bool seen[UINT8_MAX + 1] = { false };
    unsigned count = 0;

    for (size_t i = 0; i < audit->args->vault->keeper_count; i++) {
        uint8_t number = 0;
        bool assigned = false;
        if (!sl_shard_result_is_valid(&check->fetched.results[i]) ||
            !sl_fetch_find_shard_number(&check->pack.session, &audit->args->vault->keepers[i],
                                        &number, &assigned))
            continue;
        count += seen[number] ? 0 : 1;
        seen[number] = true;
    }
    return count;
}

/* ---- Processing all packs ---- */

sl_rc sl_audit_queue_all_trusted_packs(struct audit *audit, struct sl_err *err)
{
    const struct sl_journal *j = audit->args->journal;

    audit->packs = sl_pack_runs_new(j);
    for (size_t i = 0; i < j->entry_count; i++) {
        const struct sl_journal_entry e = sl_journal_entry_at(j, i);
        if (e.kind == SL_ENTRY_PART && e.trust == SL_TRUST_YES)
            SL_TRY(sl_pack_runs_add_part(&audit->packs, j, &e, err));
    }
    return sl_pack_runs_normalise(&audit->packs, err);
}

static sl_rc claim_next_pack(struct audit *audit, struct pack_check *check, bool *end,
                             struct sl_err *err)
{
    *end = audit->next_run == audit->packs.at.count;
    if (*end)
        return SL_OK;
    const struct sl_pack_run r = sl_pack_run_at(&audit->packs, audit->next_run);
    const struct sl_journal_session s = sl_journal_session_at(audit->args->journal, r.session);
    SL_TRY(sl_journal_io_status(audit->args->journal, err));
    *check =
        (struct pack_check){ .session = r.session,
                             .pack = sl_journal_make_pack_ref(&s, r.first + audit->next_pack) };
    if (++audit->next_pack == r.count) {
        audit->next_run++;
        audit->next_pack = 0;
    }
    return sl_reporter_check_cancelled(audit->args->reporter, err);
}

/* A missing shard is not recorded as damage, because the keeper's list already shows that it is
 * missing. */
static void update_shard_damage(const struct audit *audit, const struct pack_check *check)
{
    const struct sl_item_id pack = sl_item_id_make(check->pack.session.session, check->pack.number);

    for (size_t i = 0; i < audit->args->vault->keeper_count; i++) {
        const struct sl_shard_result *result = &check->fetched.results[i];
        if (sl_shard_result_is_valid(result) ||
            (result->finished && (result->state == SL_COPY_ALTERED || result->unreadable)))
            sl_findings_set_damaged(audit->args->journal->findings, SL_FOUND_DAMAGED_SHARD, i, pack,
                                    !sl_shard_result_is_valid(result));
    }
}

static void finish_pack(struct audit *audit, const struct pack_check *check)
{
    struct sl_progress p = { .task = audit->task,
                             .done_bytes = ++audit->packs_done * SL_SHARD_BYTES,
                             .all_bytes = (audit->packs_total > 0 ? audit->packs_total
                                                                  : audit->packs.packs) *
                                          SL_SHARD_BYTES };

    for (size_t i = 0; i < audit->args->vault->keeper_count; i++) {
        const struct sl_err *error = &check->fetched.results[i].first_error;
        /* An earlier error may be about a copy that a repair has replaced. */
        if (sl_meaning_is_refusal(&error->meaning))
            audit->first_error[i] = (struct sl_err){ 0 };
        sl_keep_first_error(&audit->first_error[i], error);
    }
    update_shard_damage(audit, check);
    if (audit->args->reporter->progress != NULL)
        audit->args->reporter->progress(audit->args->reporter->ctx, &p);
    if (audit->on_pack_done != NULL)
        audit->on_pack_done(audit, check);
}

/* The main loop of a worker thread. It holds the mutex while it claims a pack and while it reports
 * the result, but not while it processes the pack. */
static void run_pack_worker(void *ctx, size_t worker_index)
{
    struct audit *audit = ctx;
    struct audit_worker *worker = &audit->workers[worker_index];
    struct pack_check *check = &worker->check;
    bool end = false;

    sl_mutex_lock(audit->mutex);
    while (audit->rc == SL_OK &&
           (audit->rc = claim_next_pack(audit, check, &end, &audit->cause)) == SL_OK && !end) {
        struct sl_err cause = { 0 };
        sl_mutex_unlock(audit->mutex);
        sl_rc rc =
            sl_keyring_unwrap_to_secret(&check->pack.tag_key, &worker->tag_key.bytes, &cause);
        if (rc == SL_OK)
            rc = audit->process_pack(audit, worker, check, &cause);
        sl_fetcher_release_shards(audit->fetcher, &check->fetched);
        sl_mutex_lock(audit->mutex);
        if (rc == SL_OK) {
            finish_pack(audit, check);
        } else if (audit->rc == SL_OK) {
            audit->rc = rc;
            audit->cause = cause;
        }
    }
    sl_mutex_unlock(audit->mutex);
}

static sl_rc prepare_workers(struct audit *audit, struct sl_err *err)
{
    struct sl_fetcher_args args = { .pool = audit->pool,
                                    .reporter = audit->args->reporter,
                                    .buffer_count = audit->fetch_buffer_count,
                                    .excluded = audit->filled != NULL ? 1u << audit->fill_index : 0,
                                    .one_thread = audit->args->one_thread,
                                    .uncached = audit->uncached };

    for (size_t i = 0; i < audit->args->vault->keeper_count; i++) {
        args.unreachable |= audit->unreachable[i] ? 1u << i : 0;
        args.ask_last |= audit->locations[i].is_remote ? 1u << i : 0;
    }
    for (size_t i = 1; i < audit->worker_count; i++)
        SL_TRY(init_worker(audit, &audit->workers[i], err));
    SL_TRY(sl_mutex_new(&audit->mutex, err));
    return sl_fetcher_new(&args, &audit->fetcher, err);
}

sl_rc sl_audit_run_workers_on_packs(struct audit *audit, struct sl_err *err)
{
    if (audit->fetcher == NULL)
        SL_TRY(prepare_workers(audit, err));
    audit->next_run = 0;
    audit->next_pack = 0;

    sl_threads_parallel_for(audit->worker_count, audit->worker_count, run_pack_worker, audit);

    return audit->rc == SL_OK ? SL_OK : sl_fail_from(err, audit->rc, &audit->cause);
}
