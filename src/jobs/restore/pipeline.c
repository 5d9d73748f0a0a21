/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Runs the packs of a plan through the stages of a restore or a stream, and limits how many packs
 * are in progress at once.
 */
#include <string.h>

#include "base/message.h"
#include "restore/internal.h"

struct turn {
    const struct restore *r;
    size_t step, count;
};

static bool are_enough_earlier_packs_done(const void *turn)
{
    const struct turn *t = turn;

    return t->step - t->r->finished_steps < t->count;
}

sl_rc sl_restore_wait_for_earlier_packs(struct restore *r, size_t step, size_t max_in_progress,
                                        struct sl_pipeline *pipeline, struct sl_err *err)
{
    const struct turn turn = { r, step, max_in_progress };

    sl_mutex_lock(r->mutex);
    while (!are_enough_earlier_packs_done(&turn) && !sl_pipeline_has_failed(pipeline))
        sl_mutex_wait_until(r->mutex, are_enough_earlier_packs_done, &turn, FAILURE_POLL_MS);
    bool is_ready = are_enough_earlier_packs_done(&turn);
    sl_mutex_unlock(r->mutex);
    return is_ready ? SL_OK : sl_fail(err, SL_E_CANCELLED, _("stopped"));
}

sl_rc sl_restore_queue_next_pack_stage(void *ctx, void *item, struct sl_pipeline *pipeline,
                                       struct sl_err *err)
{
    struct restore *r = ctx;

    (void)item;
    SL_TRY(sl_reporter_check_cancelled(r->args->reporter, err));
    if (r->next_step == r->plan->step_count) {
        sl_pipeline_end_input(pipeline);
        return SL_OK;
    }
    SL_TRY(sl_restore_wait_for_earlier_packs(r, r->next_step, r->pack_job_count, pipeline, err));
    struct pack_job *pack_job = &r->pack_jobs[r->next_step % r->pack_job_count];
    pack_job->step = r->next_step++;
    return sl_pipeline_push(pipeline, pack_job, err);
}

sl_rc sl_restore_run_pipeline(struct restore *r, const struct sl_pipeline_stage *stages,
                              size_t count, struct sl_err *err)
{
    r->next_step = r->next_write = r->finished_steps = 0;
    sl_fetcher_set_priority_pack(r->fetcher, 0);
    memset(r->reorder_slots, 0, sizeof r->reorder_slots);
    return sl_pipeline_run(stages, count, r->args->one_thread, r, err);
}

void sl_restore_mark_pack_done(struct restore *r)
{
    sl_mutex_lock(r->mutex);
    r->finished_steps++;
    sl_mutex_unlock(r->mutex);
    /* Only the last stage changes `finished_steps`, so that stage may read it without the mutex. */
    sl_fetcher_set_priority_pack(r->fetcher, r->finished_steps);
}
