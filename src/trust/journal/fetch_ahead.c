/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Prefetches stored entries with separate threads for each keeper, so that loading takes as long as
 * the slowest keeper instead of the sum of all. Results are delivered in request order, which keeps
 * loading deterministic. With a limit of one connection, nothing is prefetched and no thread is
 * started.
 */
#include <assert.h>
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "journal/internal.h"
#include "journal/second_copy.h"
#include "pipeline/threads.h"

/* The maximum number of stored entries being fetched or waiting for delivery: 4 MiB. */
#define WINDOW             64u
/* Each keeper gets this many workers instead of one if some keeper has MANY_REQUESTS, or already
 * has extra connections open. */
#define WORKERS_PER_KEEPER (1u + SL_HANDLE_POOL_SIZE)
#define WORKERS_MAX        64u
#define MANY_REQUESTS      8u
/* Workers are woken only after this many slots have become free, because each signal wakes all of
 * them. */
#define WAKE_INTERVAL      32u
#define NO_REQUEST         SIZE_MAX

struct slot {
    uint8_t *stored;
    struct sl_err error; /* the result of fetching the entry; `rc` is SL_OK on success */
    bool ready;
};

/* A keeper from which entries are fetched. */
struct source {
    size_t keeper_index, next; /* `next` is the index of this keeper's next request */
    bool unreachable; /* once set, this keeper's remaining requests fail without being sent */
};

struct prefetcher {
    struct sl_journal *j;
    const struct entry_request *requests;
    struct sl_progress *progress;
    size_t count, next_result; /* `next_result` is the request whose result is delivered next */
    struct source sources[SL_KEEPERS_MAX];
    /* `per_keeper` is the number of workers for each keeper */
    size_t source_count, worker_count, per_keeper;
    struct sl_mutex *mutex;
    struct sl_threads *threads;
    bool quit;
    struct slot slots[WINDOW];
    /* The memory of all slots is one large allocation, so that freeing it returns it to the system.
     * Packs need that memory later. */
    uint8_t *buffer;
};

static size_t keeper_of_request(const struct prefetcher *p, size_t request)
{
    return (size_t)(p->requests[request].keeper - p->j->keepers);
}

static size_t next_request_for_keeper(const struct prefetcher *p, size_t keeper_index, size_t from)
{
    while (from < p->count && keeper_of_request(p, from) != keeper_index)
        from++;
    return from;
}

/* ---- worker threads ---- */

static void fetch_into_slot(struct prefetcher *p, size_t request, struct sl_keeper *handle,
                            bool unreachable)
{
    struct slot *s = &p->slots[request % WINDOW];
    struct sl_object name = { .kind = SL_OBJECT_ENTRY };

    s->error = (struct sl_err){ 0 };
    memcpy(name.name, p->requests[request].listed.name, SL_NAME_BYTES);
    if (unreachable)
        (void)sl_fail(&s->error, SL_E_RETRY, _("the keeper became unreachable"));
    else
        (void)sl_journal_get_entry_trying_duplicates(p->j, handle, &name, s->stored, &s->error);
}

/* Returns whether this worker fetches from this keeper. If each keeper has several workers, each
 * worker serves only one keeper. */
static bool is_worker_assigned_to_keeper(const struct prefetcher *p, size_t source, size_t worker)
{
    return p->per_keeper > 1 ? worker / p->per_keeper == source
                             : source % p->worker_count == worker;
}

/* Returns the next request for one of this worker's keepers, or NO_REQUEST if none is left. It
 * waits until the request's slot is free. Call it with the mutex held. */
static size_t claim_next_request(struct prefetcher *p, size_t worker, struct source **ret)
{
    while (!p->quit) {
        *ret = NULL;
        for (size_t i = 0; i < p->source_count; i++)
            if (is_worker_assigned_to_keeper(p, i, worker) &&
                (*ret == NULL || p->sources[i].next < (*ret)->next))
                *ret = &p->sources[i];
        size_t request = *ret != NULL ? (*ret)->next : p->count;
        if (request == p->count)
            return NO_REQUEST;
        if (request < p->next_result + WINDOW) {
            (*ret)->next = next_request_for_keeper(p, (*ret)->keeper_index, request + 1);
            return request;
        }
        sl_mutex_wait(p->mutex, 0);
    }
    return NO_REQUEST;
}

/* A keeper handle can be used by only one thread. A keeper's first worker uses the journal's
 * handle, and the others take their own. A worker that gets no handle exits, and leaves the work to
 * the first. */
static void run_fetch_worker(void *ctx, size_t worker)
{
    struct prefetcher *p = ctx;
    SL_AUTO_FREE(keeper) *own_handle = NULL;
    struct source *source = NULL;
    size_t request;

    if (worker % p->per_keeper > 0 &&
        sl_handle_pool_acquire(p->j->handle_pool, p->sources[worker / p->per_keeper].keeper_index,
                               &own_handle, NULL) != SL_OK)
        return;
    sl_mutex_lock(p->mutex);
    while ((request = claim_next_request(p, worker, &source)) != NO_REQUEST) {
        bool unreachable = source->unreachable;
        sl_mutex_unlock(p->mutex);
        fetch_into_slot(p, request,
                        own_handle != NULL ? own_handle : p->requests[request].keeper->handle,
                        unreachable);
        sl_mutex_lock(p->mutex);
        source->unreachable |= p->slots[request % WINDOW].error.rc == SL_E_RETRY;
        p->slots[request % WINDOW].ready = true;
        /* The calling thread waits only for the next result in order. */
        if (request == p->next_result)
            sl_mutex_wake_all(p->mutex);
    }
    sl_mutex_unlock(p->mutex);
    if (own_handle != NULL)
        sl_handle_pool_release(p->j->handle_pool, p->sources[worker / p->per_keeper].keeper_index,
                               SL_TAKE(own_handle));
}

static void signal_workers_to_quit(void *ctx)
{
    struct prefetcher *p = ctx;

    sl_mutex_lock(p->mutex);
    p->quit = true;
    sl_mutex_wake_all(p->mutex);
    sl_mutex_unlock(p->mutex);
}

/* ---- delivering the results in request order ---- */

static sl_rc wait_for_next_result(struct prefetcher *p, const struct sl_reporter *reporter,
                                  struct sl_err *err)
{
    struct slot *s = &p->slots[p->next_result % WINDOW];
    sl_rc rc = SL_OK;

    /* No worker threads were started, so this thread does the fetching. */
    if (p->threads == NULL) {
        struct source *source = NULL;
        size_t request = claim_next_request(p, 0, &source);
        assert(source != NULL); /* This function is called only while a request remains. */
        fetch_into_slot(p, request, p->requests[request].keeper->handle, source->unreachable);
        source->unreachable |= s->error.rc == SL_E_RETRY;
        return SL_OK;
    }
    sl_mutex_lock(p->mutex);
    while (rc == SL_OK && !s->ready) {
        sl_mutex_wait(p->mutex, 100);
        rc = reporter != NULL ? sl_reporter_check_cancelled(reporter, err) : SL_OK;
    }
    sl_mutex_unlock(p->mutex);
    return rc;
}

static void release_result_slot(struct prefetcher *p)
{
    sl_mutex_lock(p->mutex);
    p->slots[p->next_result % WINDOW].ready = false;
    if (++p->next_result % WAKE_INTERVAL == 0)
        sl_mutex_wake_all(p->mutex);
    sl_mutex_unlock(p->mutex);
}

static sl_rc fetch_in_order(struct prefetcher *p, entry_fetched_fn *on_fetched,
                            const struct sl_reporter *reporter, struct sl_err *err)
{
    SL_TRY(sl_mutex_new(&p->mutex, err));
    p->buffer = calloc(p->count < WINDOW ? p->count : WINDOW, SL_STORED_ENTRY_BYTES);
    SL_TRY(sl_check_alloc(p->buffer, err));
    for (size_t i = 0; i < WINDOW && i < p->count; i++)
        p->slots[i].stored = p->buffer + i * SL_STORED_ENTRY_BYTES;
    if (p->worker_count > 1)
        SL_TRY(sl_threads_start(p->worker_count, run_fetch_worker, signal_workers_to_quit, p,
                                &p->threads, err));
    while (p->next_result < p->count) {
        const struct slot *s = &p->slots[p->next_result % WINDOW];
        if (reporter != NULL)
            SL_TRY(sl_reporter_check_cancelled(reporter, err));
        SL_TRY(wait_for_next_result(p, reporter, err));
        if (s->error.rc == SL_E_RETRY)
            sl_journal_mark_unreachable(p->j, p->requests[p->next_result].keeper, &s->error);
        else
            SL_TRY(on_fetched(p->j, &p->requests[p->next_result], s->stored, &s->error, err));
        release_result_slot(p);
        if (reporter != NULL && p->progress != NULL) {
            p->progress->done_bytes += SL_STORED_ENTRY_BYTES;
            reporter->progress(reporter->ctx, p->progress);
        }
    }
    return SL_OK;
}

size_t sl_journal_max_parallel_keepers(const struct sl_journal *j)
{
    unsigned max = j->vault->net.connections;

    return max == 0 || max > j->keeper_count ? j->keeper_count : max;
}

/* Lists the keepers that have requests, and decides how many workers fetch from them. */
static void plan_workers(struct prefetcher *p)
{
    size_t max = p->j->vault->net.connections, longest = 0;
    bool has_idle_handles = false;

    for (size_t keeper_index = 0; keeper_index < p->j->keeper_count; keeper_index++) {
        size_t first = next_request_for_keeper(p, keeper_index, 0), request_count = 0;
        for (size_t i = first; i < p->count; i = next_request_for_keeper(p, keeper_index, i + 1))
            request_count++;
        longest = request_count > longest ? request_count : longest;
        has_idle_handles |=
            request_count > 1 && sl_handle_pool_has_idle(p->j->handle_pool, keeper_index);
        if (request_count > 0)
            p->sources[p->source_count++] =
                (struct source){ .keeper_index = keeper_index, .next = first };
    }
    p->worker_count = max == 0 || max > p->source_count ? p->source_count : max;
    p->per_keeper = longest >= MANY_REQUESTS || has_idle_handles ? WORKERS_PER_KEEPER : 1;
    if (p->per_keeper * p->source_count > (max > 0 ? max : WORKERS_MAX))
        p->per_keeper = 1;
    p->worker_count *= p->per_keeper;
}

sl_rc sl_journal_fetch_batch(struct sl_journal *j, const struct entry_request *requests,
                             size_t count, entry_fetched_fn *on_fetched,
                             const struct sl_reporter *reporter, struct sl_progress *progress,
                             struct sl_err *err)
{
    struct prefetcher *p = calloc(1, sizeof *p);

    SL_TRY(sl_check_alloc(p, err));
    p->j = j;
    p->requests = requests;
    p->count = count;
    p->progress = progress;
    plan_workers(p);
    sl_rc rc = fetch_in_order(p, on_fetched, reporter, err);
    if (p->threads != NULL)
        signal_workers_to_quit(p);
    sl_threads_join(p->threads);
    sl_mutex_free(p->mutex);
    free(p->buffer);
    free(p);
    return rc;
}
