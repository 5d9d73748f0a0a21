/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The request queues and worker threads (three per keeper) that fetch shards. Each pack goes to the
 * queues expected to respond first. If one keeper is much slower than the others for a pack, one
 * more keeper is asked, and the slowest is not waited for. Verifications are always waited for.
 */
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "transfer/fetch_request.h"

#define TICK_MS 100u

struct fetch_job { /* an errand that somebody waits for */
    struct fetch_job *next;
    struct shard_request request;
    bool started, abandoned; /* dropped: nobody waits for it any more */
    struct sl_shard_result result;
    uint8_t *buffer; /* what was got, until somebody takes it */
};

/* ---- one hand ---- */

static bool can_start_request(const struct sl_fetcher *fetcher)
{
    unsigned max_connections = fetcher->vault->net.connections;

    return fetcher->free_buffers > 0 && (max_connections == 0 || fetcher->active < max_connections);
}

/* The first in the lane for which there is room, or NULL. */
static struct fetch_job *next_runnable_job(const struct fetch_queue *queue)
{
    const struct sl_fetcher *fetcher = queue->fetcher;
    struct fetch_job *job = queue->head;

    while (job != NULL && fetcher->free_buffers <= fetcher->args.reserved_buffers &&
           job->request.pack.sequence != fetcher->priority_sequence)
        job = job->next;
    return can_start_request(fetcher) ? job : NULL;
}

static bool should_wake_worker(const void *ctx)
{
    const struct fetch_queue *queue = ctx;

    return queue->fetcher->quit || next_runnable_job(queue) != NULL;
}

static void remove_from_queue(struct fetch_queue *queue, const struct fetch_job *job)
{
    struct fetch_job **link = &queue->head;

    while (*link != job)
        link = &(*link)->next;
    *link = job->next;
    queue->waiting--;
}

static void release_buffer(struct sl_fetcher *fetcher, uint8_t *buffer)
{
    if (buffer != NULL)
        fetcher->buffers[fetcher->free_buffers++] = buffer;
}

static void finish_job(struct sl_fetcher *fetcher, struct fetch_queue *queue, struct fetch_job *job,
                       uint8_t *buffer, uint64_t ns)
{
    bool has_shard = sl_shard_result_is_valid(&job->result) && job->request.expected == NULL;

    if (has_shard)
        queue->average_ns = queue->average_ns == 0 ? ns : (3 * queue->average_ns + ns) / 4;
    if (has_shard && !job->abandoned)
        job->buffer = buffer;
    else
        release_buffer(fetcher, buffer);
    if (job->abandoned) {
        queue->abandoned--;
        free(job);
    }
}

/* With the gate held, which is given up while the keeper answers. */
static void run_job(struct sl_fetcher *fetcher, struct fetch_worker *worker,
                    struct fetch_queue *queue, struct fetch_job *job)
{
    uint8_t *buffer = fetcher->buffers[--fetcher->free_buffers];
    struct shard_request request = job->request;
    struct sl_shard_result result;

    remove_from_queue(queue, job);
    job->started = true;
    queue->active++;
    fetcher->active++;
    sl_mutex_unlock(fetcher->mutex);
    uint64_t start_ns = fetcher->os->monotonic_ns(fetcher->os->self);
    sl_fetch_request_run(fetcher, worker, &request, buffer, &result);
    uint64_t ns = fetcher->os->monotonic_ns(fetcher->os->self) - start_ns;
    /* another's turn to connect */
    if (fetcher->vault->net.connections > 0)
        sl_fetch_worker_clear(fetcher, worker, request.keeper_index);
    sl_mutex_lock(fetcher->mutex);
    queue->active--;
    fetcher->active--;
    job->result = result;
    finish_job(fetcher, queue, job, buffer, ns);
}

/* Each takes a connection. With little memory there are no more than the rooms keep busy. */
static size_t workers_per_keeper(const struct sl_fetcher *fetcher)
{
    size_t workers = fetcher->vault->net.low_memory ? 1 : SL_FETCH_WORKERS;

    while (workers < SL_FETCH_WORKERS &&
           workers * fetcher->vault->keeper_count < fetcher->args.buffer_count)
        workers++;
    return workers;
}

static void run_fetch_worker(void *ctx, size_t thread_index)
{
    struct sl_fetcher *fetcher = ctx;
    unsigned keeper_index = (unsigned)(thread_index / workers_per_keeper(fetcher));
    struct fetch_queue *queue = &fetcher->queues[keeper_index];
    struct fetch_worker worker = { 0 };

    /* else all hands might wait for a silent server */
    bool reachable = (fetcher->args.unreachable >> keeper_index & 1) == 0;
    /* a far one takes a second to be reached */
    if (fetcher->args.connect_early && reachable && fetcher->vault->net.connections == 0 &&
        sl_fetch_worker_connect(fetcher, &worker, keeper_index, NULL) != SL_OK)
        __atomic_store_n(&fetcher->unreachable[keeper_index], true, __ATOMIC_RELAXED);
    sl_mutex_lock(fetcher->mutex);
    while (!fetcher->quit) {
        struct fetch_job *job = next_runnable_job(queue);
        if (job != NULL)
            run_job(fetcher, &worker, queue, job);
        else
            sl_mutex_wait_until(fetcher->mutex, should_wake_worker, queue, 0);
    }
    sl_mutex_unlock(fetcher->mutex);
    sl_fetch_worker_clear(fetcher, &worker, keeper_index);
}

/* ---- one pack ---- */

struct pack_fetch {
    struct sl_fetcher *fetcher;
    struct fetch_job *jobs[SL_KEEPERS_MAX]; /* asked, in order; NULL once they are done with */
    unsigned count, pending;
    uint64_t start_ns, slowest_ns;
};

static uint64_t elapsed_ns(const struct pack_fetch *fetch)
{
    return fetch->fetcher->os->monotonic_ns(fetch->fetcher->os->self) - fetch->start_ns;
}

static sl_rc enqueue_request(struct pack_fetch *fetch, const struct shard_request *request,
                             struct sl_err *err)
{
    struct fetch_queue *queue = &fetch->fetcher->queues[request->keeper_index];
    struct fetch_job *job = calloc(1, sizeof *job), **end = &queue->head;

    SL_TRY(sl_check_alloc(job, err));
    job->request = *request;
    while (*end != NULL)
        end = &(*end)->next;
    *end = job;
    queue->waiting++;
    fetch->jobs[fetch->count++] = job;
    fetch->pending++;
    return SL_OK;
}

static bool has_finished_job(const void *ctx)
{
    const struct pack_fetch *fetch = ctx;

    for (unsigned i = 0; i < fetch->count; i++)
        if (fetch->jobs[i] != NULL && fetch->jobs[i]->result.finished)
            return true;
    return false;
}

/* Take what was answered; shards into `ret` (NULL: only words) as long as it has too few. */
static void collect_finished_jobs(struct pack_fetch *fetch, unsigned need,
                                  struct sl_fetched_shards *ret, struct sl_shard_result *results)
{
    for (unsigned i = 0; i < fetch->count; i++) {
        struct fetch_job *job = fetch->jobs[i];
        if (job == NULL || !job->result.finished)
            continue;
        results[job->request.keeper_index] = job->result;
        if (ret != NULL && job->buffer != NULL && ret->count < need) {
            sl_fetched_shards_add(ret, &job->request, SL_TAKE(job->buffer));
            fetch->slowest_ns = elapsed_ns(fetch);
        }
        release_buffer(fetch->fetcher, job->buffer);
        fetch->jobs[i] = NULL;
        fetch->pending--;
        free(job);
    }
}

/* Nobody waits for these any more: out of their lanes, or left to their hands; but whoever has
 * begun to prove something reads the caller's memory, and is waited for. */
static void abandon_remaining_jobs(struct pack_fetch *fetch)
{
    for (unsigned i = 0; i < fetch->count; i++) {
        struct fetch_job *job = fetch->jobs[i];
        if (job == NULL)
            continue;
        struct fetch_queue *queue = &fetch->fetcher->queues[job->request.keeper_index];
        if (job->started && !job->result.finished && job->request.expected != NULL)
            continue;
        fetch->jobs[i] = NULL;
        fetch->pending--;
        if (job->started && !job->result.finished) {
            job->abandoned = true;
            queue->abandoned++;
            continue;
        }
        if (!job->result.finished)
            remove_from_queue(queue, job);
        release_buffer(fetch->fetcher, job->buffer);
        free(job);
    }
}

/* When it would be here: what waits in that lane before it, at the pace of late. */
static uint64_t estimate_wait_ns(const struct fetch_queue *queue)
{
    return (queue->waiting + queue->active + 1) * (queue->average_ns + 1);
}

/* The one that answers soonest among those of the best standing; a keeper that left others waiting
 * is asked after those that did not. NULL: none is left. */
static const struct shard_request *choose_fastest_request(const struct pack_fetch *fetch,
                                                          const struct shard_request *requests,
                                                          unsigned count,
                                                          const struct sl_shard_result *results)
{
    const struct shard_request *best = NULL;
    unsigned best_rank = 0;

    for (unsigned i = 0; i < count; i++) {
        const struct fetch_queue *queue = &fetch->fetcher->queues[requests[i].keeper_index];
        unsigned rank = 2 * requests[i].rank + (queue->abandoned > 0 ? 1 : 0);
        if (results[requests[i].keeper_index].asked || (best != NULL && rank > best_rank))
            continue;
        if (best != NULL && rank == best_rank &&
            estimate_wait_ns(queue) >=
                estimate_wait_ns(&fetch->fetcher->queues[best->keeper_index]))
            continue;
        best = &requests[i];
        best_rank = rank;
    }
    return best;
}

static bool should_ask_extra_keeper(const struct pack_fetch *fetch)
{
    uint64_t ns = elapsed_ns(fetch);

    return fetch->slowest_ns > 0 && ns > SL_LATE_MS * UINT64_C(1000000) &&
           ns > SL_LATE_FACTOR * fetch->slowest_ns;
}

/* Who alone has some leaves as they are is not waited for as long as a line may be dead: others
 * have the whole pack. */
static bool leaf_fetch_timed_out(const struct pack_fetch *fetch,
                                 const struct shard_request *requests)
{
    return requests->leaves != 0 && elapsed_ns(fetch) > SL_INTERACTIVE_MS * UINT64_C(1000000);
}

sl_rc sl_fetcher_get_from_fastest(struct sl_fetcher *fetcher, const struct shard_request *requests,
                                  unsigned count, unsigned need, struct sl_fetched_shards *ret,
                                  struct sl_err *err)
{
    struct pack_fetch fetch = { .fetcher = fetcher };
    sl_rc rc = SL_OK;

    sl_mutex_lock(fetcher->mutex);
    fetch.start_ns = fetcher->os->monotonic_ns(fetcher->os->self);
    while (rc == SL_OK && ret->count < need) {
        unsigned max_pending = need - ret->count + (should_ask_extra_keeper(&fetch) ? 1 : 0);
        const struct shard_request *next =
            fetch.pending < max_pending
                ? choose_fastest_request(&fetch, requests, count, ret->results)
                : NULL;
        if (next != NULL) {
            ret->results[next->keeper_index].asked = true;
            rc = enqueue_request(&fetch, next, err);
            continue;
        }
        if (fetch.pending == 0 || leaf_fetch_timed_out(&fetch, requests))
            break;
        sl_mutex_wait_until(fetcher->mutex, has_finished_job, &fetch, TICK_MS);
        collect_finished_jobs(&fetch, need, ret, ret->results);
        rc = sl_reporter_check_cancelled(fetcher->args.reporter, err);
    }
    abandon_remaining_jobs(&fetch);
    sl_mutex_unlock(fetcher->mutex);
    return rc;
}

sl_rc sl_fetcher_run_all_requests(struct sl_fetcher *fetcher, const struct shard_request *requests,
                                  unsigned count, struct sl_shard_result *results,
                                  struct sl_err *err)
{
    struct pack_fetch fetch = { .fetcher = fetcher };
    sl_rc rc = SL_OK;

    sl_mutex_lock(fetcher->mutex);
    for (unsigned i = 0; i < count && rc == SL_OK; i++)
        rc = enqueue_request(&fetch, &requests[i], err);
    while (fetch.pending > 0) {
        sl_mutex_wait_until(fetcher->mutex, has_finished_job, &fetch, TICK_MS);
        collect_finished_jobs(&fetch, 0, NULL, results);
        if (rc == SL_OK)
            rc = sl_reporter_check_cancelled(fetcher->args.reporter, err);
        if (rc != SL_OK)
            abandon_remaining_jobs(&fetch);
    }
    sl_mutex_unlock(fetcher->mutex);
    return rc;
}

/* ---- start and end ---- */

static void signal_workers_to_quit(void *ctx)
{
    struct sl_fetcher *fetcher = ctx;

    /* nobody waits for what is under way */
    sl_connector_set_cancelled(&fetcher->args.pool->connector, true);
    sl_mutex_lock(fetcher->mutex);
    fetcher->quit = true;
    sl_mutex_unlock(fetcher->mutex);
}

sl_rc sl_fetcher_start_workers(struct sl_fetcher *fetcher, struct sl_err *err)
{
    SL_TRY(sl_mutex_new(&fetcher->mutex, err));
    for (size_t i = 0; i < fetcher->vault->keeper_count; i++)
        fetcher->queues[i].fetcher = fetcher;
    return sl_threads_start(workers_per_keeper(fetcher) * fetcher->vault->keeper_count,
                            run_fetch_worker, signal_workers_to_quit, fetcher, &fetcher->threads,
                            err);
}

void sl_fetcher_stop_workers(struct sl_fetcher *fetcher)
{
    if (fetcher->threads != NULL)
        signal_workers_to_quit(fetcher);
    sl_threads_join(fetcher->threads);
    sl_mutex_free(fetcher->mutex);
    sl_connector_set_cancelled(&fetcher->args.pool->connector, false);
}
