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

/* A request for a shard in a keeper's queue, and its result. */
struct fetch_job {
    struct fetch_job *next;
    struct shard_request request;
    bool started, abandoned; /* `abandoned`: no caller waits for the result any more */
    struct sl_shard_result result;
    uint8_t *buffer; /* the fetched shard, until the caller takes it */
};

/* ---- The worker threads ---- */

static bool can_start_request(const struct sl_fetcher *fetcher)
{
    unsigned max_connections = fetcher->vault->net.connections;

    return fetcher->free_buffers > 0 && (max_connections == 0 || fetcher->active < max_connections);
}

/* Returns the first job in the queue for which a buffer is available, or NULL. The reserved buffers
 * are only for the pack that has priority. */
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

static void complete_request(struct sl_fetcher *fetcher, struct fetch_queue *queue,
                             struct fetch_job *job, uint8_t *buffer, uint64_t ns)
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

/* The caller holds the mutex, which is released while the keeper answers. */
static void run_queued_request(struct sl_fetcher *fetcher, struct fetch_worker *worker,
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
    sl_fetch_run_request(fetcher, worker, &request, buffer, &result);
    uint64_t ns = fetcher->os->monotonic_ns(fetcher->os->self) - start_ns;
    /* Connections are limited, so release this one for another worker. */
    if (fetcher->vault->net.connections > 0)
        sl_fetch_worker_clear(fetcher, worker, request.keeper_index);
    sl_mutex_lock(fetcher->mutex);
    queue->active--;
    fetcher->active--;
    job->result = result;
    complete_request(fetcher, queue, job, buffer, ns);
}

/* Each worker needs a connection, which costs memory. With --low-memory there are only as many
 * workers as the buffers can keep busy. */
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

    /* Do not connect early to an unreachable keeper, or all its workers might wait for a server
     * that never answers. */
    bool reachable = (fetcher->args.unreachable >> keeper_index & 1) == 0;
    /* Connecting early saves time, because a remote keeper takes a second to connect. */
    if (fetcher->args.connect_early && reachable && fetcher->vault->net.connections == 0 &&
        sl_fetch_worker_connect(fetcher, &worker, keeper_index, NULL) != SL_OK)
        __atomic_store_n(&fetcher->unreachable[keeper_index], true, __ATOMIC_RELAXED);
    sl_mutex_lock(fetcher->mutex);
    while (!fetcher->quit) {
        struct fetch_job *job = next_runnable_job(queue);
        if (job != NULL)
            run_queued_request(fetcher, &worker, queue, job);
        else
            sl_mutex_wait_until(fetcher->mutex, should_wake_worker, queue, 0);
    }
    sl_mutex_unlock(fetcher->mutex);
    sl_fetch_worker_clear(fetcher, &worker, keeper_index);
}

/* ---- Waiting for the shards of one pack ---- */

struct pack_fetch {
    struct sl_fetcher *fetcher;
    /* the jobs in the order of submission; NULL once collected or abandoned */
    struct fetch_job *jobs[SL_KEEPERS_MAX];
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

/* Copies the results of finished jobs to `results`, and adds their shards to `ret` until it has
 * `need` of them. If `ret` is NULL, only the results are wanted. */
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

/* Removes the jobs that have not started, and leaves running fetches for their workers to free. A
 * running verification reads the caller's memory, so it must still be waited for. */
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

/* Estimates when a new request would finish, from the queue's length and the keeper's recent
 * response time. */
static uint64_t estimate_wait_ns(const struct fetch_queue *queue)
{
    return (queue->waiting + queue->active + 1) * (queue->average_ns + 1);
}

/* Returns the request that should finish first among those of the best rank, or NULL if all were
 * submitted. A keeper that is still busy with an abandoned request comes after the others. */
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

/* Only one keeper can supply given leaves without decoding. It gets a short timeout, because the
 * whole pack can be fetched from the other keepers instead. */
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

/* ---- Starting and stopping the workers ---- */

static void signal_workers_to_quit(void *ctx)
{
    struct sl_fetcher *fetcher = ctx;

    /* Cancel the requests in progress, because nobody needs their results. */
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
