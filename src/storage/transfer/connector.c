/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Applies timeouts to keeper connections, remembers which keepers were unreachable in this command,
 * and sends a request to all keepers in parallel.
 */
#include "transfer/connector.h"

#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "home/lost_keepers.h"
#include "transfer/internal.h"
#include "transfer/samples.h"

sl_rc sl_keeper_tracker_new(struct sl_keeper_tracker **ret, struct sl_err *err)
{
    SL_AUTO_FREE(keeper_tracker) *tracker = calloc(1, sizeof *tracker);

    SL_TRY(sl_check_alloc(tracker, err));
    SL_TRY(sl_mutex_new(&tracker->mutex, err));
    *ret = SL_TAKE(tracker);
    return SL_OK;
}

void sl_keeper_tracker_free(struct sl_keeper_tracker *tracker)
{
    if (tracker == NULL)
        return;
    sl_ledger_free(tracker->ledger);
    sl_samples_free(tracker->samples);
    sl_mutex_free(tracker->mutex);
    free(tracker);
}

/* ---- Timeouts and cancellation ---- */

static bool is_cancelled(void *ctx)
{
    const struct sl_connector *connector = ctx;
    const struct sl_net_settings *configured = &connector->vault->net;

    return __atomic_load_n(&connector->cancelled, __ATOMIC_RELAXED) ||
           (connector->reporter != NULL && connector->reporter->is_cancelled != NULL &&
            connector->reporter->is_cancelled(connector->reporter->ctx)) ||
           (configured->is_cancelled != NULL && configured->is_cancelled(configured->ctx));
}

void sl_connector_set_timeout(struct sl_connector *connector, enum sl_timeout_policy policy)
{
    const struct sl_net_settings *configured = &connector->vault->net;

    connector->policy = policy;
    connector->net.tries = configured->tries;
    connector->net.stall_ms = configured->stall_ms;
    if (policy == SL_TIMEOUT_TRANSFER)
        return;
    connector->net.tries = 1;
    if (configured->stall_ms == 0 || configured->stall_ms > SL_INTERACTIVE_MS)
        connector->net.stall_ms = SL_INTERACTIVE_MS;
}

void sl_connector_init(struct sl_connector *connector, const struct sl_os *os,
                       const struct sl_vault *v, enum sl_timeout_policy policy)
{
    *connector = (struct sl_connector){ .os = os, .vault = v, .net = v->net };
    connector->net.is_cancelled = is_cancelled;
    connector->net.ctx = connector;
    sl_connector_set_timeout(connector, policy);
}

void sl_connector_clear(struct sl_connector *connector)
{
    sl_wipe(connector, sizeof *connector);
}

void sl_connector_set_cancelled(struct sl_connector *connector, bool cancelled)
{
    __atomic_store_n(&connector->cancelled, cancelled, __ATOMIC_RELAXED);
}

/* ---- Remembering unreachable keepers ---- */

void sl_keeper_tracker_forget_outages(struct sl_keeper_tracker *tracker, uint32_t keepers)
{
    sl_mutex_lock(tracker->mutex);
    for (; keepers != 0; keepers &= keepers - 1)
        tracker->outages[__builtin_ctz(keepers)].unreachable = false;
    sl_mutex_unlock(tracker->mutex);
}

static sl_rc fail_if_known_unreachable(const struct sl_connector *connector, size_t keeper_index,
                                       struct sl_err *err)
{
    struct sl_keeper_tracker *tracker = connector->vault->keeper_tracker;
    sl_rc rc = SL_OK;

    if (tracker == NULL || connector->retry_unreachable || connector->policy == SL_TIMEOUT_TRANSFER)
        return SL_OK;
    sl_mutex_lock(tracker->mutex);
    if (tracker->outages[keeper_index].unreachable &&
        tracker->outages[keeper_index].policy <= connector->policy)
        rc = sl_fail_from(err, SL_E_RETRY, &tracker->outages[keeper_index].cause);
    sl_mutex_unlock(tracker->mutex);
    return rc;
}

void sl_connector_record_reachability(const struct sl_connector *connector, size_t keeper_index,
                                      sl_rc rc, const struct sl_err *cause)
{
    sl_connector_record_timed_reachability(connector, keeper_index, 0, rc, cause);
}

bool sl_connector_counts_as_timeout(const struct sl_connector *connector, uint64_t ns)
{
    uint64_t ms = connector->net.stall_ms > 0 ? connector->net.stall_ms : SL_NET_STALL_MS;

    /* Half of the timeout is enough, because clocks differ and there are pauses between retries. */
    return ns > ms * UINT64_C(500000);
}

bool sl_connector_keeper_timed_out(const struct sl_connector *connector, size_t keeper_index)
{
    struct sl_keeper_tracker *tracker = connector->vault->keeper_tracker;

    if (tracker == NULL)
        return false;
    sl_mutex_lock(tracker->mutex);
    bool timed_out =
        tracker->outages[keeper_index].unreachable && tracker->outages[keeper_index].timed_out;
    sl_mutex_unlock(tracker->mutex);
    return timed_out;
}

void sl_connector_record_timed_reachability(const struct sl_connector *connector,
                                            size_t keeper_index, uint64_t ns, sl_rc rc,
                                            const struct sl_err *cause)
{
    struct sl_keeper_tracker *tracker = connector->vault->keeper_tracker;

    if (tracker == NULL || rc == SL_E_CANCELLED)
        return;
    sl_mutex_lock(tracker->mutex);
    struct keeper_outage *outage = &tracker->outages[keeper_index];
    if (rc != SL_E_RETRY) {
        outage->unreachable = false;
    } else if (!outage->unreachable || outage->policy > connector->policy) {
        *outage = (struct keeper_outage){ .unreachable = true, .policy = connector->policy };
        if (cause != NULL)
            outage->cause = *cause;
        else
            (void)sl_fail_as(&outage->cause, SL_E_RETRY, SL_TAG("unreachable"),
                             _("the keeper is unreachable"));
    }
    outage->timed_out |= outage->unreachable && sl_connector_counts_as_timeout(connector, ns);
    sl_mutex_unlock(tracker->mutex);
}

sl_rc sl_connector_open_ignoring_received(const struct sl_connector *connector, size_t keeper_index,
                                          struct sl_keeper **ret, struct sl_err *err)
{
    struct sl_keeper_config config;
    struct sl_err cause = { 0 };

    sl_vault_keeper_config(connector->os, connector->vault, keeper_index, &config);
    config.net = &connector->net;
    SL_TRY(fail_if_known_unreachable(connector, keeper_index, err));
    sl_rc rc = sl_keeper_open(&config, ret, &cause);
    if (rc == SL_OK)
        return SL_OK;
    sl_lost_keepers_reword_error(connector->vault, keeper_index, rc, &cause);
    sl_connector_record_reachability(connector, keeper_index, rc, &cause);
    return sl_fail_from(err, rc, &cause);
}

sl_rc sl_connector_test_upload(const struct sl_os *os, const struct sl_vault *v,
                               size_t keeper_index, struct sl_err *err)
{
    SL_AUTO_FREE(keeper) *k = NULL;
    struct sl_connector connector;

    sl_connector_init(&connector, os, v, SL_TIMEOUT_INTERACTIVE);
    connector.retry_unreachable = true;
    sl_rc rc = sl_connector_open_keeper(&connector, keeper_index, &k, err);
    if (rc == SL_OK)
        rc = sl_keeper_check_accepts_shard(k, err);
    sl_keeper_free(SL_TAKE(k)); /* Free the handle first, because it points into the connector. */
    sl_connector_clear(&connector);
    return rc;
}

/* ---- Querying all keepers in parallel ---- */

struct query_run {
    struct sl_connector *connector;
    const struct sl_connector_query *query;
    struct sl_connector_results *ret;
    struct sl_mutex *mutex;
    unsigned keeper_indices[SL_KEEPERS_MAX];
    size_t count, next_task;   /* the number of keepers; the next task that any thread takes */
    size_t pending, responded; /* keepers whose query has not finished; keepers that responded */
    uint64_t start_ns, slowest_ns;
    bool skip_rest; /* the remaining keepers are too slow to wait for */
};

static uint64_t elapsed_ns(const struct query_run *r)
{
    return r->connector->os->monotonic_ns(r->connector->os->self) - r->start_ns;
}

static void query_one_keeper(struct query_run *r, size_t task)
{
    const struct sl_connector_query *query = r->query;
    size_t keeper_index = r->keeper_indices[task % r->count];
    unsigned worker_index = (unsigned)(task / r->count);
    struct sl_err cause = { 0 };
    uint64_t start_ns = elapsed_ns(r);

    sl_rc rc = query->query_keeper(query->ctx, keeper_index, worker_index, &cause);
    if (worker_index > 0)
        return;
    if (r->mutex != NULL)
        sl_mutex_lock(r->mutex);
    if (rc == SL_E_CANCELLED && r->skip_rest)
        rc = sl_fail_as(&cause, SL_E_RETRY, SL_TAG("unreachable"),
                        _("the keeper did not respond, although the others did"));
    r->ret->rc[keeper_index] = rc;
    r->ret->cause[keeper_index] = cause;
    r->pending--;
    r->responded += rc == SL_E_RETRY ? 0 : 1;
    r->slowest_ns = rc == SL_E_RETRY ? r->slowest_ns : elapsed_ns(r);
    if (r->mutex != NULL) {
        sl_mutex_wake_all(r->mutex);
        sl_mutex_unlock(r->mutex);
    }
    sl_connector_record_timed_reachability(r->connector, keeper_index, elapsed_ns(r) - start_ns, rc,
                                           &cause);
}

static void run_query_worker(void *ctx, size_t number)
{
    struct query_run *r = ctx;

    (void)number;
    for (;;) {
        size_t task = __atomic_fetch_add(&r->next_task, 1, __ATOMIC_RELAXED);
        if (task >= r->count * r->query->workers_per_keeper)
            return;
        query_one_keeper(r, task);
    }
}

static bool should_skip_slow_keepers(const struct query_run *r)
{
    uint64_t ns = elapsed_ns(r);

    return r->connector->policy == SL_TIMEOUT_SKIP_SLOW &&
           r->responded > r->connector->vault->need && ns > SL_LATE_MS * UINT64_C(1000000) &&
           ns > SL_LATE_FACTOR * r->slowest_ns;
}

/* Call this only if every keeper has its own thread. Otherwise a keeper may seem slow just because
 * its query waited for a free thread. */
static void await_responsive_keepers(struct query_run *r)
{
    sl_mutex_lock(r->mutex);
    while (r->pending > 0 && !r->skip_rest) {
        sl_mutex_wait(r->mutex, 50);
        r->skip_rest = r->pending > 0 && should_skip_slow_keepers(r);
    }
    sl_mutex_unlock(r->mutex);
    if (r->skip_rest)
        sl_connector_set_cancelled(r->connector, true);
}

void sl_connector_query_keepers(struct sl_connector *connector,
                                const struct sl_connector_query *query,
                                struct sl_connector_results *ret)
{
    struct query_run r = { .connector = connector, .query = query, .ret = ret };
    struct sl_threads *threads = NULL;

    *ret = (struct sl_connector_results){ 0 };
    for (unsigned i = 0; i < connector->vault->keeper_count; i++)
        if ((query->keepers >> i & 1) != 0)
            r.keeper_indices[r.count++] = i;
    if (r.count == 0)
        return;
    r.pending = r.count;
    r.start_ns = connector->os->monotonic_ns(connector->os->self);
    size_t tasks = r.count * query->workers_per_keeper,
           thread_count = query->max_threads < tasks ? query->max_threads : tasks;
    if (connector->net.connections > 0 && thread_count > connector->net.connections)
        thread_count = connector->net.connections;
    if (thread_count > 1 && sl_mutex_new(&r.mutex, NULL) == SL_OK)
        (void)sl_threads_start(thread_count < SL_THREADS_MAX ? thread_count : SL_THREADS_MAX,
                               run_query_worker, NULL, &r, &threads, NULL);
    if (threads != NULL && thread_count >= r.count)
        await_responsive_keepers(&r);
    else
        run_query_worker(&r, 0);
    sl_threads_join(threads);
    sl_connector_set_cancelled(connector, false);
    sl_mutex_free(r.mutex);
}
