/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * A pipeline of stages, with a bounded queue before each and one error for the entire pipeline.
 *
 * Items belong to the caller; those in flight at a failure stay where they are. The first failure
 * fails the pipeline: the queues close, and all threads are joined before sl_pipeline_run()
 * returns. Workers share nothing but the pipeline, and find their private state by their number
 * (sl_pipeline_worker_index).
 *
 * With `one_thread` nothing runs concurrently: sl_pipeline_push() runs the next stage before it
 * returns, in a fixed order, so that an entire operation can be replayed from a seed.
 */
#pragma once

#include <stdbool.h>
#include <stddef.h>

#include "base/err.h"

struct sl_pipeline;

/* The work of a stage. The first stage has one worker, and is called repeatedly with item == NULL
 * until it calls sl_pipeline_end_input(). No return code signals the end, because a missing file
 * must never look like the end of a card. */
typedef sl_rc sl_pipeline_stage_fn(void *ctx, void *item, struct sl_pipeline *pipeline,
                                   struct sl_err *err);

#define SL_PIPELINE_STAGES_MAX 16u
#define SL_PIPELINE_QUEUE_MAX  16u /* a power of two */

struct sl_pipeline_stage {
    sl_pipeline_stage_fn *work;
    /* threads for this stage, at least 1; at most SL_THREADS_MAX for all stages */
    unsigned workers;
    unsigned queue_capacity; /* the sum over all stages bounds the number of queued items */
};

/* Passes `item` to the next stage, blocking while its queue is full. Returns SL_E_CANCELLED if the
 * pipeline has failed. */
sl_rc sl_pipeline_push(struct sl_pipeline *pipeline, void *item, struct sl_err *err);

/* Signals the end of input. The first stage calls it and then returns SL_OK. */
void sl_pipeline_end_input(struct sl_pipeline *pipeline);

/* Returns this worker's index within its stage, from 0. It is always 0 with one_thread. */
unsigned sl_pipeline_worker_index(const struct sl_pipeline *pipeline);

/* Returns whether any stage has failed. For stages that wait on something other than their
 * queue. */
bool sl_pipeline_has_failed(struct sl_pipeline *pipeline);

/* Runs until the first stage has ended and all items are processed. Returns the first failure. */
sl_rc sl_pipeline_run(const struct sl_pipeline_stage *stages, size_t count, bool one_thread,
                      void *ctx, struct sl_err *err);
