/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * A crew at its gate: each hand works once with a number of its own, whoever waits is woken, and
 * nobody is left behind when all shall leave.
 */
#include "pipeline/threads.h"

#include <stdatomic.h>
#include <stdbool.h>

#include "check.h"

struct job {
    struct sl_mutex *gate;
    unsigned arrived, want; /* under the gate */
    bool leave;
    atomic_uint seen[SL_THREADS_MAX]; /* how often each number worked */
    atomic_uint gone, inside;
};

static void meet(void *who, size_t number)
{
    struct job *j = who;

    atomic_fetch_add(&j->seen[number], 1);
    sl_mutex_lock(j->gate);
    CHECK_EQ(atomic_fetch_add(&j->inside, 1), 0); /* one at a time */
    j->arrived++;
    sl_mutex_wake_all(j->gate);
    while (j->arrived < j->want && !j->leave) {
        atomic_fetch_sub(&j->inside, 1);
        sl_mutex_wait(j->gate, 0);
        CHECK_EQ(atomic_fetch_add(&j->inside, 1), 0); /* waiting has given it back */
    }
    atomic_fetch_sub(&j->inside, 1);
    sl_mutex_unlock(j->gate);
    atomic_fetch_add(&j->gone, 1);
}

static void leave(void *who)
{
    struct job *j = who;

    sl_mutex_lock(j->gate);
    j->leave = true;
    sl_mutex_wake_all(j->gate);
    sl_mutex_unlock(j->gate);
}

static void crew__works_once_each_and_meets(void)
{
    static const size_t counts[] = { 1, 2, 7, SL_THREADS_MAX };

    for (size_t i = 0; i < sizeof counts / sizeof *counts; i++) {
        struct job j = { .want = (unsigned)counts[i] };
        struct sl_threads *crew = NULL;
        CHECK_EQ(sl_mutex_new(&j.gate, NULL), SL_OK);
        CHECK_EQ(sl_threads_start(counts[i], meet, leave, &j, &crew, NULL), SL_OK);
        sl_threads_join(crew);
        CHECK_EQ(atomic_load(&j.gone), counts[i]);
        for (size_t n = 0; n < SL_THREADS_MAX; n++)
            CHECK_EQ(atomic_load(&j.seen[n]), n < counts[i] ? 1 : 0);
        sl_mutex_free(j.gate);
    }
}

/* One of them never comes; the others go when they are told to. */
static void crew__leaves_when_it_is_told_to(void)
{
    struct job j = { .want = 5 };
    struct sl_threads *crew = NULL;

    CHECK_EQ(sl_mutex_new(&j.gate, NULL), SL_OK);
    CHECK_EQ(sl_threads_start(4, meet, leave, &j, &crew, NULL), SL_OK);
    sl_mutex_lock(j.gate);
    while (j.arrived < 4)
        sl_mutex_wait(j.gate, 0);
    sl_mutex_unlock(j.gate);
    CHECK_EQ(atomic_load(&j.gone), 0);
    leave(&j);
    sl_threads_join(crew);
    CHECK_EQ(atomic_load(&j.gone), 4);
    sl_mutex_free(j.gate);
}

static void gate__lets_whoever_waits_go_by_itself(void)
{
    struct sl_mutex *gate = NULL;

    CHECK_EQ(sl_mutex_new(&gate, NULL), SL_OK);
    sl_mutex_lock(gate);
    sl_mutex_wait(gate, 1); /* nobody is there to wake it */
    sl_mutex_unlock(gate);
    sl_mutex_free(gate);
    sl_mutex_free(NULL);
    sl_threads_join(NULL);
}

/* ---- waiting for one thing ---- */

#define ROUNDS 200u

struct errands {
    struct sl_mutex *gate;
    unsigned there, done, woken_for_nothing;
    bool quit;
};

static bool has_errand(const void *who)
{
    const struct errands *e = who;

    return e->there > 0 || e->quit;
}

static bool all_done(const void *who)
{
    return ((const struct errands *)who)->there == 0;
}

static void do_errands(void *who, size_t number)
{
    struct errands *e = who;

    (void)number;
    sl_mutex_lock(e->gate);
    while (!e->quit) {
        sl_mutex_wait_until(e->gate, has_errand, e, 0);
        e->woken_for_nothing += has_errand(e) ? 0 : 1;
        e->done += e->there;
        e->there = 0;
    }
    sl_mutex_unlock(e->gate);
}

/* Nobody says that something moved, and in the end all leave, though only one is called. */
static void await__calls_one_for_each_errand_and_all_in_the_end(void)
{
    struct errands e = { 0 };
    struct sl_threads *crew = NULL;

    CHECK_EQ(sl_mutex_new(&e.gate, NULL), SL_OK);
    CHECK_EQ(sl_threads_start(8, do_errands, NULL, &e, &crew, NULL), SL_OK);
    sl_mutex_lock(e.gate);
    for (unsigned i = 0; i < ROUNDS; i++) {
        e.there = 1;
        sl_mutex_wake_all(e.gate); /* is nothing to them */
        while (!all_done(&e))
            sl_mutex_wait_until(e.gate, all_done, &e, 0);
    }
    e.quit = true;
    sl_mutex_unlock(e.gate);
    sl_threads_join(crew);
    CHECK_EQ(e.done, ROUNDS);
    CHECK(e.woken_for_nothing <= 8); /* a hand that starts may come before one that was called */
    sl_mutex_free(e.gate);
}

static void await__ends_with_its_time(void)
{
    struct errands e = { 0 };

    CHECK_EQ(sl_mutex_new(&e.gate, NULL), SL_OK);
    sl_mutex_lock(e.gate);
    sl_mutex_wait_until(e.gate, has_errand, &e, 1);
    CHECK(!has_errand(&e));
    e.there = 1; /* who has gone is asked no more: a sanitizer would see it */
    sl_mutex_unlock(e.gate);
    sl_mutex_free(e.gate);
}

struct turns {
    atomic_uint seen[40];
};

static void note_turn(void *who, size_t number)
{
    atomic_fetch_add(&((struct turns *)who)->seen[number], 1);
}

/* However many hands: each number once, and all are done when it returns. */
static void each__does_every_number_once(void)
{
    static const size_t hands[] = { 0, 1, 2, 7, 40, 1000 };

    for (size_t i = 0; i < sizeof hands / sizeof *hands; i++) {
        for (size_t count = 0; count <= 40; count += 20) {
            struct turns t = { 0 };
            sl_threads_parallel_for(count, hands[i], note_turn, &t);
            for (size_t n = 0; n < 40; n++)
                CHECK_EQ(atomic_load(&t.seen[n]), n < count ? 1 : 0);
        }
    }
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(crew__works_once_each_and_meets),
        CASE(crew__leaves_when_it_is_told_to),
        CASE(gate__lets_whoever_waits_go_by_itself),
        CASE(await__calls_one_for_each_errand_and_all_in_the_end),
        CASE(await__ends_with_its_time),
        CASE(each__does_every_number_once),
    };

    return check_run(cases, sizeof cases / sizeof *cases);
}
