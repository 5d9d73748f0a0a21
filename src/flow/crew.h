/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Threads: one job, several hands, each with a number of its own. They meet at a gate: one lock and
 * a wait, for anything that moves or for one thing. A line has a crew (line.h); so have lanes to
 * keepers, which outlive it and must not hold it back. Nothing else starts threads.
 */
#pragma once

#include <stdbool.h>
#include <stddef.h>

#include "base/err.h"
#include "base/own.h"

struct sl_gate;

/* The caller owns *ret. */
sl_rc sl_gate_new(struct sl_gate **ret, struct sl_err *err);
void sl_gate_free(struct sl_gate *g); /* nobody is at it any more */
SL_OWNED(gate)

void sl_gate_lock(struct sl_gate *g);
void sl_gate_unlock(struct sl_gate *g);
/* Something moved: everybody who waits looks again. */
void sl_gate_wake(struct sl_gate *g);
/* With the lock held: give it up, and take it again when something moved, or after `ms` (0: however
 * long it takes). May come back early. */
void sl_gate_wait(struct sl_gate *g, unsigned ms);
/* The same, but only until ready(who) holds, and with no need of sl_gate_wake(): whoever gives up
 * the lock asks. So `ready` reads only what the gate guards. Of several who wait for the same, one
 * is called, and the next when that one has had its turn.
 *
 * For where footage flows. A thread that is woken for nothing makes its core look busy; so the
 * system puts the one with work behind another, while that core falls idle. */
void sl_gate_await(struct sl_gate *g, bool (*ready)(const void *who), const void *who, unsigned ms);

#define SL_CREW_MAX 104u
struct sl_crew;

/* Start `count` threads (1..SL_CREW_MAX) that each run work(job, number) once, numbers from 0.
 * SL_E_SYSTEM where not all can be started: `leave` is then called once, and must make those that
 * did start return (NULL: they do by themselves). The caller owns *ret. */
sl_rc sl_crew_start(size_t count, void (*work)(void *job, size_t number), void (*leave)(void *job),
                    void *job, struct sl_crew **ret, struct sl_err *err);
/* Run each(job, number) once for every number below `count`, on so many threads as `hands` says and
 * SL_CREW_MAX allows; with one hand, or where no thread can be started, in the caller's own, in
 * order. Returns when all is done. */
void sl_crew_each(size_t count, size_t hands, void (*each)(void *job, size_t number), void *job);
/* Said by a hand that mostly computes: when it is woken, it lets the one on its core go on. Else
 * each pack that is passed on breaks into the one hash that all wait for, and a core runs dry.
 * Hands that wait for disks and lines do not say it: they are to be quick. */
void sl_crew_hand_computes(void);
/* Wait until all have returned; NULL is nobody. */
void sl_crew_join(struct sl_crew *c);
