/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Cooperative threads in one worker. Real ones need shared memory, which a page opened from a file
 * does not get. Each thread is one call of page_thread(), with its own stack; threads.js suspends
 * it in page_call(), and nowhere else.
 */
#include <errno.h>
#include <pthread.h>
#include <stdbool.h>
#include <stdlib.h>

#include "host.h"

#define STACK_BYTES ((size_t)2 << 20)
#define NO_TIMEOUT  (-1.0)

IMPORT(call)
double host_call(int call, intptr_t a, intptr_t b, intptr_t c, intptr_t d, double number);
IMPORT(spawn) void host_spawn(void *thread, void *stack_top);
IMPORT(wake) void host_wake(const void *address);
uintptr_t stackSave(void);
void stackRestore(uintptr_t pointer);

/* All threads share the stack pointer and errno, so each thread restores its own values when it
 * resumes. */
__attribute__((noinline)) double page_call(enum page_call call, intptr_t a, intptr_t b, intptr_t c,
                                           intptr_t d, double number)
{
    const uintptr_t stack = stackSave();
    const int saved_errno = errno;
    const double result = host_call(call, a, b, c, d, number);

    stackRestore(stack);
    errno = result < 0 ? (int)-result : saved_errno;
    return result < 0 ? -1 : result;
}

/* Suspends this thread until another one calls host_wake(address), or until `ms` have passed. */
static void sleep_until_woken(const void *address, double ms)
{
    (void)page_call(CALL_SLEEP, (intptr_t)address, 0, 0, 0, ms);
}

/* ---- creating and joining threads ---- */

struct thread {
    void *(*routine)(void *);
    void *argument, *result;
    char *stack;
    volatile bool ended;
};

EXPORT(page_thread) void page_thread(struct thread *t)
{
    t->result = t->routine(t->argument);
    t->ended = true;
    host_wake(t);
}

int pthread_create(pthread_t *ret, const pthread_attr_t *, void *(*routine)(void *), void *argument)
{
    struct thread *t = malloc(sizeof *t);
    char *stack = aligned_alloc(16, STACK_BYTES);

    if (t == NULL || stack == NULL) {
        free(t);
        free(stack);
        return EAGAIN;
    }
    *t = (struct thread){ .routine = routine, .argument = argument, .stack = stack };
    host_spawn(t, stack + STACK_BYTES);
    *ret = (pthread_t)t;
    return 0;
}

int pthread_join(pthread_t thread, void **ret)
{
    struct thread *t = (struct thread *)thread;

    while (!t->ended)
        sleep_until_woken(t, NO_TIMEOUT);
    if (ret != NULL)
        *ret = t->result;
    free(t->stack);
    free(t);
    return 0;
}

int pthread_attr_setstacksize(pthread_attr_t *, size_t bytes)
{
    return bytes <= STACK_BYTES ? 0 : EINVAL;
}

/* ---- mutexes: a thread may hold one while it is suspended ---- */

enum { UNLOCKED, LOCKED, CONTENDED };

int pthread_mutex_init(pthread_mutex_t *mutex, const pthread_mutexattr_t *)
{
    *(int *)mutex = UNLOCKED;
    return 0;
}

int pthread_mutex_lock(pthread_mutex_t *mutex)
{
    volatile int *state = (int *)mutex;

    while (*state != UNLOCKED) {
        *state = CONTENDED;
        sleep_until_woken(mutex, NO_TIMEOUT);
    }
    *state = LOCKED;
    return 0;
}

int pthread_mutex_unlock(pthread_mutex_t *mutex)
{
    int *state = (int *)mutex;

    if (*state == CONTENDED)
        host_wake(mutex);
    *state = UNLOCKED;
    return 0;
}

/* ---- condition variables: only their addresses are used ---- */

static int wait_on_condition(pthread_cond_t *condition, pthread_mutex_t *mutex, double ms)
{
    (void)pthread_mutex_unlock(mutex);
    sleep_until_woken(condition, ms);
    return pthread_mutex_lock(mutex);
}

int pthread_cond_wait(pthread_cond_t *condition, pthread_mutex_t *mutex)
{
    return wait_on_condition(condition, mutex, NO_TIMEOUT);
}

int pthread_cond_timedwait(pthread_cond_t *condition, pthread_mutex_t *mutex,
                           const struct timespec *deadline)
{
    const double deadline_ms = (double)deadline->tv_sec * 1e3 + (double)deadline->tv_nsec / 1e6;
    const double remaining_ms = deadline_ms - host_now(0);

    (void)wait_on_condition(condition, mutex, remaining_ms > 0 ? remaining_ms : 0);
    return host_now(0) >= deadline_ms ? ETIMEDOUT : 0;
}

int pthread_cond_broadcast(pthread_cond_t *condition)
{
    host_wake(condition);
    return 0;
}

/* POSIX allows pthread_cond_signal() to wake more than one thread. */
int pthread_cond_signal(pthread_cond_t *condition)
{
    return pthread_cond_broadcast(condition);
}

int pthread_condattr_setclock(pthread_condattr_t *, clockid_t clock)
{
    return clock == CLOCK_MONOTONIC ? 0 : EINVAL;
}

/* ---- stubs for objects that need no state, and for thread priorities ---- */

/* clang-format off */
int pthread_attr_init(pthread_attr_t *) { return 0; }
int pthread_attr_destroy(pthread_attr_t *) { return 0; }
int pthread_mutex_destroy(pthread_mutex_t *) { return 0; }
int pthread_cond_init(pthread_cond_t *, const pthread_condattr_t *) { return 0; }
int pthread_cond_destroy(pthread_cond_t *) { return 0; }
int pthread_condattr_init(pthread_condattr_t *) { return 0; }
int pthread_condattr_destroy(pthread_condattr_t *) { return 0; }
int pthread_getschedparam(pthread_t, int *, struct sched_param *) { return ENOTSUP; }
int pthread_setschedparam(pthread_t, int, const struct sched_param *) { return ENOTSUP; }
/* clang-format on */
