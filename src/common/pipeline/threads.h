/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Worker threads and their synchronisation. struct sl_threads is a group of numbered threads that
 * run one function. struct sl_mutex is a mutex on which threads can also wait, either for any
 * change or for one condition. A pipeline has such a group (pipeline.h), and so do the keepers'
 * upload queues, which outlive the pipeline and must not block it. No other module starts threads.
 */
#pragma once

#include <stdbool.h>
#include <stddef.h>

#include "base/err.h"
#include "base/own.h"

struct sl_mutex;

/* Creates a mutex. The caller owns *ret. */
sl_rc sl_mutex_new(struct sl_mutex **ret, struct sl_err *err);
void sl_mutex_free(struct sl_mutex *mutex); /* no thread may still be using it */
SL_OWNED(mutex)

void sl_mutex_lock(struct sl_mutex *mutex);
void sl_mutex_unlock(struct sl_mutex *mutex);
/* Wakes all threads in sl_mutex_wait(), so that they recheck their conditions. */
void sl_mutex_wake_all(struct sl_mutex *mutex);
/* Releases the lock, which must be held, and takes it again after a wake-up or after `ms` (0: no
 * timeout). May return spuriously. */
void sl_mutex_wait(struct sl_mutex *mutex, unsigned ms);
/* Like sl_mutex_wait(), but waits for ready(ctx) and needs no sl_mutex_wake_all(): every thread
 * that releases the lock evaluates `ready`, which must therefore read only state that the mutex
 * protects. If several threads wait for the same condition, they are woken one at a time. The
 * caller must test the condition again afterwards.
 *
 * Use it where footage is processed. A needless wake-up makes a core look busy, so the scheduler
 * queues a thread with real work behind another while that core goes idle. */
void sl_mutex_wait_until(struct sl_mutex *mutex, bool (*ready)(const void *ctx), const void *ctx,
                         unsigned ms);

#define SL_THREADS_MAX 104u
struct sl_threads;

/* Starts `count` threads (1..SL_THREADS_MAX) that each call work(ctx, number) once, numbered from
 * 0. If not all can be started, calls `cancel` once and returns SL_E_SYSTEM. `cancel` must make the
 * started threads return, and may be NULL if they do so by themselves. The caller owns *ret. */
sl_rc sl_threads_start(size_t count, void (*work)(void *ctx, size_t number),
                       void (*cancel)(void *ctx), void *ctx, struct sl_threads **ret,
                       struct sl_err *err);
/* Calls work(ctx, number) once for every number below `count`, on `workers` threads (at most
 * SL_THREADS_MAX). If `workers` is 1 or no thread can be started, it runs them in order on the
 * calling thread. Returns when all are done. */
void sl_threads_parallel_for(size_t count, size_t workers, void (*work)(void *ctx, size_t number),
                             void *ctx);
/* Marks the calling thread as CPU-bound, so that it does not preempt another thread when it wakes.
 * Otherwise each pack that is passed on would interrupt the one hashing thread that all others wait
 * for, and leave a core idle. Threads that wait for disks or the network must respond quickly and
 * do not call it. */
void sl_threads_mark_cpu_bound(void);
/* Waits until all threads have returned. Accepts NULL. */
void sl_threads_join(struct sl_threads *threads);
