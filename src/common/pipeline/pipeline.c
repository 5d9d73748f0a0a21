/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Runs a pipeline of stages with bounded queues. One mutex protects the entire pipeline: items are
 * packs of several megabytes, so it is taken at most a few hundred times a second.
 */
#include "pipeline/pipeline.h"

#include <assert.h>

#include "base/message.h"
#include "pipeline/threads.h"

/* the input queue of one stage */
struct stage_queue {
    const struct shared_state *shared;
    unsigned capacity;
    void *items[SL_PIPELINE_QUEUE_MAX];
    /* `producers` counts the previous stage's workers that are still running. */
    unsigned first, queued, producers;
};

/* one worker's handle to the pipeline */
struct sl_pipeline {
    struct shared_state *shared;
    size_t stage_index;
    unsigned worker;
};

struct shared_state {
    struct sl_mutex *mutex;
    const struct sl_pipeline_stage *stages;
    size_t count;
    void *ctx;
    struct stage_queue queues[SL_PIPELINE_STAGES_MAX];
    bool failed, one_thread;
    bool input_ended; /* needs no lock: only the first stage's single worker uses it */
    struct sl_err first_error;
};

static bool can_push_without_waiting(const void *ctx)
{
    const struct stage_queue *queue = ctx;

    return queue->queued < queue->capacity || queue->shared->failed;
}

static bool can_pop_without_waiting(const void *ctx)
{
    const struct stage_queue *queue = ctx;

    return queue->queued > 0 || queue->producers == 0 || queue->shared->failed;
}

sl_rc sl_pipeline_push(struct sl_pipeline *pipeline, void *item, struct sl_err *err)
{
    struct shared_state *s = pipeline->shared;
    struct sl_pipeline next = { s, pipeline->stage_index + 1, 0 };

    assert(next.stage_index < s->count);
    if (s->one_thread)
        return s->stages[next.stage_index].work(s->ctx, item, &next, err);
    struct stage_queue *queue = &s->queues[next.stage_index];
    sl_mutex_lock(s->mutex);
    while (!can_push_without_waiting(queue))
        sl_mutex_wait_until(s->mutex, can_push_without_waiting, queue, 0);
    bool failed = s->failed;
    if (!failed)
        queue->items[(queue->first + queue->queued++) % SL_PIPELINE_QUEUE_MAX] = item;
    sl_mutex_unlock(s->mutex);
    return failed ? sl_fail(err, SL_E_CANCELLED, _("stopped")) : SL_OK;
}

/* Waits for this stage's next item. Returns NULL when no more items will come, or the pipeline has
 * failed. */
static void *await_next_item(struct shared_state *s, size_t stage_index)
{
    struct stage_queue *queue = &s->queues[stage_index];
    void *item = NULL;

    sl_mutex_lock(s->mutex);
    while (!can_pop_without_waiting(queue))
        sl_mutex_wait_until(s->mutex, can_pop_without_waiting, queue, 0);
    if (queue->queued > 0 && !s->failed) {
        item = queue->items[queue->first++ % SL_PIPELINE_QUEUE_MAX];
        queue->queued--;
    }
    sl_mutex_unlock(s->mutex);
    return item;
}

static void fail_pipeline(struct shared_state *s, const struct sl_err *err)
{
    sl_mutex_lock(s->mutex);
    if (!s->failed)
        s->first_error = *err;
    s->failed = true;
    sl_mutex_unlock(s->mutex);
}

bool sl_pipeline_has_failed(struct sl_pipeline *pipeline)
{
    struct shared_state *s = pipeline->shared;

    sl_mutex_lock(s->mutex);
    bool failed = s->failed;
    sl_mutex_unlock(s->mutex);
    return failed;
}

static void run_stage_on_each_item(struct shared_state *s, struct sl_pipeline *handle)
{
    const struct sl_pipeline_stage *stage = &s->stages[handle->stage_index];
    struct sl_err err = { 0 };

    for (;;) {
        void *item = handle->stage_index > 0 ? await_next_item(s, handle->stage_index) : NULL;
        if (handle->stage_index > 0 ? item == NULL
                                    : s->input_ended || sl_pipeline_has_failed(handle))
            return;
        if (stage->work(s->ctx, item, handle, &err) != SL_OK) {
            fail_pipeline(s, &err);
            return;
        }
    }
}

static void run_stage_worker(void *shared, size_t thread_index)
{
    struct shared_state *s = shared;
    struct sl_pipeline handle = { s, 0, (unsigned)thread_index };

    while (handle.worker >= s->stages[handle.stage_index].workers)
        handle.worker -= s->stages[handle.stage_index++].workers;
    if (!s->one_thread)
        sl_threads_mark_cpu_bound();
    run_stage_on_each_item(s, &handle);
    sl_mutex_lock(s->mutex);
    if (handle.stage_index + 1 < s->count)
        s->queues[handle.stage_index + 1].producers--;
    sl_mutex_unlock(s->mutex);
}

static void cancel_pipeline(void *shared)
{
    fail_pipeline(shared, &(struct sl_err){ .rc = SL_E_CANCELLED });
}

void sl_pipeline_end_input(struct sl_pipeline *pipeline)
{
    assert(pipeline->stage_index == 0);
    pipeline->shared->input_ended = true;
}

unsigned sl_pipeline_worker_index(const struct sl_pipeline *pipeline)
{
    return pipeline->worker;
}

sl_rc sl_pipeline_run(const struct sl_pipeline_stage *stages, size_t count, bool one_thread,
                      void *ctx, struct sl_err *err)
{
    struct shared_state s = {
        .stages = stages, .count = count, .ctx = ctx, .one_thread = one_thread
    };
    struct sl_threads *threads = NULL;
    struct sl_err cause = { 0 };
    size_t workers = 0;

    assert(count > 0 && count <= SL_PIPELINE_STAGES_MAX && stages[0].workers == 1);
    for (size_t i = 0; i < count; i++) {
        assert(stages[i].queue_capacity <= SL_PIPELINE_QUEUE_MAX);
        s.queues[i] = (struct stage_queue){ .shared = &s,
                                            .capacity = stages[i].queue_capacity,
                                            .producers = i > 0 ? stages[i - 1].workers : 0 };
        workers += stages[i].workers;
    }
    SL_TRY(sl_mutex_new(&s.mutex, err));
    /* With one thread, sl_pipeline_push() in the first stage runs all later stages. */
    if (one_thread)
        run_stage_worker(&s, 0);
    else if (sl_threads_start(workers, run_stage_worker, cancel_pipeline, &s, &threads, &cause) !=
             SL_OK)
        s.first_error = cause;
    sl_threads_join(threads);
    sl_mutex_free(s.mutex);
    if (s.failed && err != NULL)
        *err = s.first_error;
    return s.failed ? s.first_error.rc : SL_OK;
}
