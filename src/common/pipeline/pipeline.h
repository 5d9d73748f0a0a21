/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * A pipeline of stages, with a bounded queue before each and one error for the entire pipeline.
 *
 * Items belong to the caller; those in flight at a failure stay where they are. The first failure
 * fails the pipeline: the queues close, and all threads are joined before sl_line_run() returns.
 * Workers share nothing but the pipeline, and find their private state by their number
 * (sl_line_worker).
 *
 * With `one_thread` nothing runs concurrently: sl_line_pass() runs the next stage before it
 * returns, in a fixed order, so that an entire operation can be replayed from a seed.
 */
#pragma once

#include <stdbool.h>
#include <stddef.h>

#include "base/err.h"

struct sl_line;

/* The work of a stage. The first stage has one worker, and is called repeatedly with item == NULL
 * until it calls sl_line_end(). No return code signals the end, because a missing file must never
 * look like the end of a card. */
typedef sl_rc sl_stage_fn(void *job, void *item, struct sl_line *line, struct sl_err *err);

#define SL_LINE_STAGES_MAX  16u
#define SL_LINE_WAITING_MAX 16u /* a power of two */

struct sl_stage {
    sl_stage_fn *work;
    unsigned workers; /* threads for this stage, at least 1; at most SL_CREW_MAX for all stages */
    unsigned waiting; /* queue capacity; memory use is sum(waiting) items */
};

/* Passes `item` to the next stage, blocking while its queue is full. Returns SL_E_CANCELLED if the
 * pipeline has failed. */
sl_rc sl_line_pass(struct sl_line *line, void *item, struct sl_err *err);

/* Signals the end of input. The first stage calls it and then returns SL_OK. */
void sl_line_end(struct sl_line *line);

/* Returns this worker's index within its stage, from 0. It is always 0 with one_thread. */
unsigned sl_line_worker(const struct sl_line *line);

/* Returns whether any stage has failed. For stages that wait on something other than their
 * queue. */
bool sl_line_failed(struct sl_line *line);

/* Runs until the first stage has ended and all items are processed. Returns the first failure. */
sl_rc sl_line_run(const struct sl_stage *stages, size_t count, bool one_thread, void *job,
                  struct sl_err *err);
