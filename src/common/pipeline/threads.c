/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Worker thread groups (crews), and the mutex and condition variable (gate) that synchronise them,
 * using pthreads.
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

/* The system's 8 MiB for each of thirty threads are not there where addresses are limited. */
#define STACK_BYTES ((size_t)2 << 20)

struct waiter { /* in sl_gate_await() */
    struct waiter *next;
    bool (*ready)(const void *who);
    const void *who;
    pthread_cond_t call;
    bool called;
};

struct sl_gate {
    pthread_mutex_t lock;
    pthread_cond_t moved;
    struct waiter *waiters; /* who came last stands first: its memory is still in the cache */
};

static void make_cond(pthread_cond_t *ret)
{
    pthread_condattr_t how;

    pthread_condattr_init(&how);
    pthread_condattr_setclock(&how, CLOCK_MONOTONIC);
    pthread_cond_init(ret, &how);
    pthread_condattr_destroy(&how);
}

sl_rc sl_gate_new(struct sl_gate **ret, struct sl_err *err)
{
    struct sl_gate *g = calloc(1, sizeof *g);

    SL_TRY(sl_have(g, err));
    pthread_mutex_init(&g->lock, NULL);
    make_cond(&g->moved);
    *ret = g;
    return SL_OK;
}

void sl_gate_free(struct sl_gate *g)
{
    if (g == NULL)
        return;
    pthread_cond_destroy(&g->moved);
    pthread_mutex_destroy(&g->lock);
    free(g);
}

/* Whether it is, or another who waits for the same. */
static bool is_called(const struct sl_gate *g, const struct waiter *w)
{
    for (const struct waiter *other = g->waiters; other != NULL; other = other->next)
        if (other->called && other->ready == w->ready && other->who == w->who)
            return true;
    return false;
}

/* Before the lock is given up. */
static void call_waiters(struct sl_gate *g)
{
    for (struct waiter *w = g->waiters; w != NULL; w = w->next) {
        if (!w->ready(w->who) || is_called(g, w))
            continue;
        w->called = true;
        pthread_cond_signal(&w->call);
    }
}

void sl_gate_lock(struct sl_gate *g)
{
    pthread_mutex_lock(&g->lock);
}

void sl_gate_unlock(struct sl_gate *g)
{
    call_waiters(g);
    pthread_mutex_unlock(&g->lock);
}

void sl_gate_wake(struct sl_gate *g)
{
    pthread_cond_broadcast(&g->moved);
}

static void sleep_on(struct sl_gate *g, pthread_cond_t *cond, unsigned ms)
{
    const struct sl_os *os = sl_os_real(); /* the kernel's own wait knows no other time */
    struct timespec until;

    if (ms == 0) {
        pthread_cond_wait(cond, &g->lock);
        return;
    }
    uint64_t ns = os->monotonic_ns(os->self) + ms * UINT64_C(1000000);
    until.tv_sec = (time_t)(ns / UINT64_C(1000000000));
    until.tv_nsec = (long)(ns % UINT64_C(1000000000));
    pthread_cond_timedwait(cond, &g->lock, &until);
}

void sl_gate_wait(struct sl_gate *g, unsigned ms)
{
    call_waiters(g);
    sleep_on(g, &g->moved, ms);
}

void sl_gate_await(struct sl_gate *g, bool (*ready)(const void *who), const void *who, unsigned ms)
{
    struct waiter me = { .next = g->waiters, .ready = ready, .who = who }, **at = &g->waiters;

    if (ready(who))
        return;
    call_waiters(g);
    make_cond(&me.call);
    g->waiters = &me;
    sleep_on(g, &me.call, ms);
    while (*at != &me)
        at = &(*at)->next;
    *at = me.next;
    pthread_cond_destroy(&me.call);
}

/* ---- the crew ---- */

struct hand {
    struct sl_crew *crew;
    size_t number;
    pthread_t thread;
};

struct sl_crew {
    void (*work)(void *job, size_t number);
    void *job;
    size_t count;
    struct hand hands[SL_CREW_MAX];
};

static void *hand(void *arg)
{
    struct hand *h = arg;

    h->crew->work(h->crew->job, h->number);
    return NULL;
}

static bool start(struct hand *h)
{
    pthread_attr_t how;

    if (pthread_attr_init(&how) != 0)
        return false;
    bool started = pthread_attr_setstacksize(&how, STACK_BYTES) == 0 &&
                   pthread_create(&h->thread, &how, hand, h) == 0;
    (void)pthread_attr_destroy(&how);
    return started;
}

sl_rc sl_crew_start(size_t count, void (*work)(void *job, size_t number), void (*leave)(void *job),
                    void *job, struct sl_crew **ret, struct sl_err *err)
{
    struct sl_crew *c = calloc(1, sizeof *c);

    assert(count > 0 && count <= SL_CREW_MAX);
    SL_TRY(sl_have(c, err));
    c->work = work;
    c->job = job;
    for (; c->count < count; c->count++) {
        struct hand *h = &c->hands[c->count];
        *h = (struct hand){ .crew = c, .number = c->count };
        if (!start(h))
            break;
    }
    if (c->count < count) {
        if (leave != NULL)
            leave(job);
        sl_crew_join(c);
        return sl_fail(err, SL_E_SYSTEM, _("cannot start %zu threads"), count);
    }
    *ret = c;
    return SL_OK;
}

/* What the user chose for the whole program (chrt) holds. Refused, it is only slower. */
void sl_crew_hand_computes(void)
{
    struct sched_param rank;
    int policy = 0;

    if (pthread_getschedparam(pthread_self(), &policy, &rank) == 0 && policy == SCHED_OTHER)
        (void)pthread_setschedparam(pthread_self(), SCHED_BATCH, &rank);
}

void sl_crew_join(struct sl_crew *c)
{
    if (c == NULL)
        return;
    while (c->count > 0)
        pthread_join(c->hands[--c->count].thread, NULL);
    free(c);
}

struct share {
    void (*each)(void *job, size_t number);
    void *job;
    size_t count, next; /* next: atomic */
};

static void take_turns(void *job, size_t number)
{
    struct share *s = job;

    (void)number;
    for (;;) {
        size_t turn = __atomic_fetch_add(&s->next, 1, __ATOMIC_RELAXED);
        if (turn >= s->count)
            return;
        s->each(s->job, turn);
    }
}

void sl_crew_each(size_t count, size_t hands, void (*each)(void *job, size_t number), void *job)
{
    struct share s = { each, job, count, 0 };
    struct sl_crew *crew = NULL;

    hands = hands > count ? count : hands > SL_CREW_MAX ? SL_CREW_MAX : hands;
    if (hands > 1)
        (void)sl_crew_start(hands, take_turns, NULL, &s, &crew, NULL);
    sl_crew_join(crew);
    take_turns(&s, 0);
}
