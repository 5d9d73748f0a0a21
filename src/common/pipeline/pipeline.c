/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Runs a pipeline of stages with bounded queues. One mutex protects the entire pipeline: items are
 * packs of several megabytes, so it is taken at most a few hundred times a second.
 */
#include "pipeline/pipeline.h"

#include <assert.h>

#include "base/message.h"
#include "pipeline/threads.h"

struct station { /* in front of a stage */
    const struct shared *shared;
    unsigned room;
    void *items[SL_LINE_WAITING_MAX];
    unsigned first, queued, feeders; /* feeders: workers of the stage before, still running */
};

struct sl_line { /* what a worker sees: its place in the shared state */
    struct shared *shared;
    size_t place;
    unsigned worker;
};

struct shared {
    struct sl_gate *gate;
    const struct sl_stage *stages;
    size_t count;
    void *job;
    struct station stations[SL_LINE_STAGES_MAX];
    bool failed, one_thread;
    bool ended; /* written and read by the first stage's one worker only */
    struct sl_err first;
};

static bool takes(const void *station)
{
    const struct station *st = station;

    return st->queued < st->room || st->shared->failed;
}

static bool gives(const void *station)
{
    const struct station *st = station;

    return st->queued > 0 || st->feeders == 0 || st->shared->failed;
}

sl_rc sl_line_pass(struct sl_line *line, void *item, struct sl_err *err)
{
    struct shared *s = line->shared;
    struct sl_line next = { s, line->place + 1, 0 };

    assert(next.place < s->count);
    if (s->one_thread)
        return s->stages[next.place].work(s->job, item, &next, err);
    struct station *st = &s->stations[next.place];
    sl_gate_lock(s->gate);
    while (!takes(st))
        sl_gate_await(s->gate, takes, st, 0);
    bool failed = s->failed;
    if (!failed)
        st->items[(st->first + st->queued++) % SL_LINE_WAITING_MAX] = item;
    sl_gate_unlock(s->gate);
    return failed ? sl_fail(err, SL_E_CANCELLED, _("stopped")) : SL_OK;
}

/* The next item for this stage, or NULL when the line is finished or has failed. */
static void *take(struct shared *s, size_t place)
{
    struct station *st = &s->stations[place];
    void *item = NULL;

    sl_gate_lock(s->gate);
    while (!gives(st))
        sl_gate_await(s->gate, gives, st, 0);
    if (st->queued > 0 && !s->failed) {
        item = st->items[st->first++ % SL_LINE_WAITING_MAX];
        st->queued--;
    }
    sl_gate_unlock(s->gate);
    return item;
}

static void fail_line(struct shared *s, const struct sl_err *err)
{
    sl_gate_lock(s->gate);
    if (!s->failed)
        s->first = *err;
    s->failed = true;
    sl_gate_unlock(s->gate);
}

bool sl_line_failed(struct sl_line *line)
{
    struct shared *s = line->shared;

    sl_gate_lock(s->gate);
    bool failed = s->failed;
    sl_gate_unlock(s->gate);
    return failed;
}

static void work_until_done(struct shared *s, struct sl_line *seat)
{
    const struct sl_stage *stage = &s->stages[seat->place];
    struct sl_err err = { 0 };

    for (;;) {
        void *item = seat->place > 0 ? take(s, seat->place) : NULL;
        if (seat->place > 0 ? item == NULL : s->ended || sl_line_failed(seat))
            return;
        if (stage->work(s->job, item, seat, &err) != SL_OK) {
            fail_line(s, &err);
            return;
        }
    }
}

static void work(void *shared, size_t number)
{
    struct shared *s = shared;
    struct sl_line seat = { s, 0, (unsigned)number };

    while (seat.worker >= s->stages[seat.place].workers)
        seat.worker -= s->stages[seat.place++].workers;
    if (!s->one_thread)
        sl_crew_hand_computes();
    work_until_done(s, &seat);
    sl_gate_lock(s->gate);
    if (seat.place + 1 < s->count)
        s->stations[seat.place + 1].feeders--;
    sl_gate_unlock(s->gate);
}

static void leave(void *shared)
{
    fail_line(shared, &(struct sl_err){ .rc = SL_E_CANCELLED });
}

void sl_line_end(struct sl_line *line)
{
    assert(line->place == 0);
    line->shared->ended = true;
}

unsigned sl_line_worker(const struct sl_line *line)
{
    return line->worker;
}

sl_rc sl_line_run(const struct sl_stage *stages, size_t count, bool one_thread, void *job,
                  struct sl_err *err)
{
    struct shared s = { .stages = stages, .count = count, .job = job, .one_thread = one_thread };
    struct sl_crew *crew = NULL;
    struct sl_err why = { 0 };
    size_t workers = 0;

    assert(count > 0 && count <= SL_LINE_STAGES_MAX && stages[0].workers == 1);
    for (size_t i = 0; i < count; i++) {
        assert(stages[i].waiting <= SL_LINE_WAITING_MAX);
        s.stations[i] = (struct station){ .shared = &s,
                                          .room = stages[i].waiting,
                                          .feeders = i > 0 ? stages[i - 1].workers : 0 };
        workers += stages[i].workers;
    }
    SL_TRY(sl_gate_new(&s.gate, err));
    if (one_thread) /* the first stage's pass() does the work of all that follow */
        work(&s, 0);
    else if (sl_crew_start(workers, work, leave, &s, &crew, &why) != SL_OK)
        s.first = why;
    sl_crew_join(crew);
    sl_gate_free(s.gate);
    if (s.failed && err != NULL)
        *err = s.first;
    return s.failed ? s.first.rc : SL_OK;
}
