/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Groups of worker threads, and the mutex with condition variables that synchronises them, using
 * pthreads.
 */
#include "pipeline/threads.h"

#include <assert.h>
#include <pthread.h>
#include <sched.h>
#include <stdbool.h>
#include <stdlib.h>
#include <time.h>

#include "base/message.h"
#include "base/os.h"

/* With limited address space, thirty threads could not each have the default stack of 8 MiB. */
#define STACK_BYTES ((size_t)2 << 20)

/* a thread that is blocked in sl_mutex_wait_until() */
struct waiter {
    struct waiter *next;
    bool (*ready)(const void *ctx);
    const void *ctx;
    pthread_cond_t wakeup;
    bool signalled;
};

struct sl_mutex {
    pthread_mutex_t lock;
    pthread_cond_t changed;
    /* The newest waiter is woken first, because its memory is still in the CPU cache. */
    struct waiter *waiters;
};

static void init_monotonic_cond(pthread_cond_t *ret)
{
    pthread_condattr_t attributes;

    pthread_condattr_init(&attributes);
    pthread_condattr_setclock(&attributes, CLOCK_MONOTONIC);
    pthread_cond_init(ret, &attributes);
    pthread_condattr_destroy(&attributes);
}

sl_rc sl_mutex_new(struct sl_mutex **ret, struct sl_err *err)
{
    struct sl_mutex *mutex = calloc(1, sizeof *mutex);

    SL_TRY(sl_check_alloc(mutex, err));
    pthread_mutex_init(&mutex->lock, NULL);
    init_monotonic_cond(&mutex->changed);
    *ret = mutex;
    return SL_OK;
}

void sl_mutex_free(struct sl_mutex *mutex)
{
    if (mutex == NULL)
        return;
    pthread_cond_destroy(&mutex->changed);
    pthread_mutex_destroy(&mutex->lock);
    free(mutex);
}

/* Returns whether this waiter, or another one with the same condition, has already been
 * signalled. */
static bool is_condition_signalled(const struct sl_mutex *mutex, const struct waiter *w)
{
    for (const struct waiter *other = mutex->waiters; other != NULL; other = other->next)
        if (other->signalled && other->ready == w->ready && other->ctx == w->ctx)
            return true;
    return false;
}

/* Must be called before every release of the lock. */
static void wake_ready_waiters(struct sl_mutex *mutex)
{
    for (struct waiter *w = mutex->waiters; w != NULL; w = w->next) {
        if (!w->ready(w->ctx) || is_condition_signalled(mutex, w))
            continue;
        w->signalled = true;
        pthread_cond_signal(&w->wakeup);
    }
}

void sl_mutex_lock(struct sl_mutex *mutex)
{
    pthread_mutex_lock(&mutex->lock);
}

void sl_mutex_unlock(struct sl_mutex *mutex)
{
    wake_ready_waiters(mutex);
    pthread_mutex_unlock(&mutex->lock);
}

void sl_mutex_wake_all(struct sl_mutex *mutex)
{
    pthread_cond_broadcast(&mutex->changed);
}

static void wait_on_cond(struct sl_mutex *mutex, pthread_cond_t *cond, unsigned ms)
{
    /* The timed wait uses the kernel's clock, so a simulated clock would give a wrong deadline. */
    const struct sl_os *os = sl_os_real();
    struct timespec deadline;

    if (ms == 0) {
        pthread_cond_wait(cond, &mutex->lock);
        return;
    }
    uint64_t ns = os->monotonic_ns(os->self) + ms * UINT64_C(1000000);
    deadline.tv_sec = (time_t)(ns / UINT64_C(1000000000));
    deadline.tv_nsec = (long)(ns % UINT64_C(1000000000));
    pthread_cond_timedwait(cond, &mutex->lock, &deadline);
}

void sl_mutex_wait(struct sl_mutex *mutex, unsigned ms)
{
    wake_ready_waiters(mutex);
    wait_on_cond(mutex, &mutex->changed, ms);
}

void sl_mutex_wait_until(struct sl_mutex *mutex, bool (*ready)(const void *ctx), const void *ctx,
                         unsigned ms)
{
    struct waiter self = { .next = mutex->waiters, .ready = ready, .ctx = ctx },
                  **link = &mutex->waiters;

    if (ready(ctx))
        return;
    wake_ready_waiters(mutex);
    init_monotonic_cond(&self.wakeup);
    mutex->waiters = &self;
    wait_on_cond(mutex, &self.wakeup, ms);
    while (*link != &self)
        link = &(*link)->next;
    *link = self.next;
    pthread_cond_destroy(&self.wakeup);
}

/* ---- groups of worker threads ---- */

struct worker {
    struct sl_threads *threads;
    size_t number;
    pthread_t thread;
};

struct sl_threads {
    void (*work)(void *ctx, size_t number);
    void *ctx;
    size_t count;
    struct worker workers[SL_THREADS_MAX];
};

static void *worker_thread_main(void *arg)
{
    struct worker *worker = arg;

    worker->threads->work(worker->threads->ctx, worker->number);
    return NULL;
}

static bool start_worker_thread(struct worker *worker)
{
    pthread_attr_t attributes;

    if (pthread_attr_init(&attributes) != 0)
        return false;
    bool started = pthread_attr_setstacksize(&attributes, STACK_BYTES) == 0 &&
                   pthread_create(&worker->thread, &attributes, worker_thread_main, worker) == 0;
    (void)pthread_attr_destroy(&attributes);
    return started;
}

sl_rc sl_threads_start(size_t count, void (*work)(void *ctx, size_t number),
                       void (*cancel)(void *ctx), void *ctx, struct sl_threads **ret,
                       struct sl_err *err)
{
    struct sl_threads *threads = calloc(1, sizeof *threads);

    assert(count > 0 && count <= SL_THREADS_MAX);
    SL_TRY(sl_check_alloc(threads, err));
    threads->work = work;
    threads->ctx = ctx;
    for (; threads->count < count; threads->count++) {
        struct worker *worker = &threads->workers[threads->count];
        *worker = (struct worker){ .threads = threads, .number = threads->count };
        if (!start_worker_thread(worker))
            break;
    }
    if (threads->count < count) {
        if (cancel != NULL)
            cancel(ctx);
        sl_threads_join(threads);
        return sl_fail(err, SL_E_SYSTEM, _("cannot start %zu threads"), count);
    }
    *ret = threads;
    return SL_OK;
}

/* A scheduling policy that the user chose for the program (with chrt) is kept. A failure is
 * ignored, because it only costs speed. */
void sl_threads_mark_cpu_bound(void)
{
    struct sched_param priority;
    int policy = 0;

    if (pthread_getschedparam(pthread_self(), &policy, &priority) == 0 && policy == SCHED_OTHER)
        (void)pthread_setschedparam(pthread_self(), SCHED_BATCH, &priority);
}

void sl_threads_join(struct sl_threads *threads)
{
    if (threads == NULL)
        return;
    while (threads->count > 0)
        pthread_join(threads->workers[--threads->count].thread, NULL);
    free(threads);
}

struct parallel_loop {
    void (*work)(void *ctx, size_t number);
    void *ctx;
    size_t count, next; /* `next` is accessed atomically. */
};

static void run_parallel_for_iterations(void *ctx, size_t number)
{
    struct parallel_loop *loop = ctx;

    (void)number;
    for (;;) {
        size_t iteration = __atomic_fetch_add(&loop->next, 1, __ATOMIC_RELAXED);
        if (iteration >= loop->count)
            return;
        loop->work(loop->ctx, iteration);
    }
}

void sl_threads_parallel_for(size_t count, size_t workers, void (*work)(void *ctx, size_t number),
                             void *ctx)
{
    struct parallel_loop loop = { work, ctx, count, 0 };
    struct sl_threads *threads = NULL;

    workers = workers > count ? count : workers > SL_THREADS_MAX ? SL_THREADS_MAX : workers;
    if (workers > 1)
        (void)sl_threads_start(workers, run_parallel_for_iterations, NULL, &loop, &threads, NULL);
    sl_threads_join(threads);
    run_parallel_for_iterations(&loop, 0);
}
