/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Worker threads and their synchronisation. A crew is a group of numbered threads that run one job.
 * A gate is a mutex with a wait, either for any change or for one condition. A pipeline has a crew
 * (pipeline.h), and so do the keepers' upload queues, which outlive the pipeline and must not block
 * it. No other module starts threads.
 */
#pragma once

#include <stdbool.h>
#include <stddef.h>

#include "base/err.h"
#include "base/own.h"

struct sl_gate;

/* Creates a gate. The caller owns *ret. */
sl_rc sl_gate_new(struct sl_gate **ret, struct sl_err *err);
void sl_gate_free(struct sl_gate *g); /* no thread may still be using it */
SL_OWNED(gate)

void sl_gate_lock(struct sl_gate *g);
void sl_gate_unlock(struct sl_gate *g);
/* Wakes all threads in sl_gate_wait(), so that they recheck their conditions. */
void sl_gate_wake(struct sl_gate *g);
/* Releases the lock, which must be held, and takes it again after a wake-up or after `ms` (0: no
 * timeout). May return spuriously. */
void sl_gate_wait(struct sl_gate *g, unsigned ms);
/* Like sl_gate_wait(), but waits for ready(who) and needs no sl_gate_wake(): every thread that
 * releases the lock evaluates `ready`, which must therefore read only state that the gate protects.
 * If several threads wait for the same condition, they are woken one at a time.
 *
 * Use it where footage is processed. A needless wake-up makes a core look busy, so the scheduler
 * queues a thread with real work behind another while that core goes idle. */
void sl_gate_await(struct sl_gate *g, bool (*ready)(const void *who), const void *who, unsigned ms);

#define SL_CREW_MAX 104u
struct sl_crew;

/* Starts `count` threads (1..SL_CREW_MAX) that each call work(job, number) once, numbered from 0.
 * If not all can be started, calls `leave` once and returns SL_E_SYSTEM. `leave` must make the
 * started threads return, and may be NULL if they do so by themselves. The caller owns *ret. */
sl_rc sl_crew_start(size_t count, void (*work)(void *job, size_t number), void (*leave)(void *job),
                    void *job, struct sl_crew **ret, struct sl_err *err);
/* Calls each(job, number) once for every number below `count`, on `hands` threads (at most
 * SL_CREW_MAX). If `hands` is 1 or no thread can be started, it runs them in order on the calling
 * thread. Returns when all are done. */
void sl_crew_each(size_t count, size_t hands, void (*each)(void *job, size_t number), void *job);
/* Marks the calling thread as CPU-bound, so that it does not preempt another thread when it wakes.
 * Otherwise each pack that is passed on would interrupt the one hashing thread that all others wait
 * for, and leave a core idle. Threads that wait for disks or the network must respond quickly and
 * do not call it. */
void sl_crew_hand_computes(void);
/* Waits until all threads have returned. Accepts NULL. */
void sl_crew_join(struct sl_crew *c);
