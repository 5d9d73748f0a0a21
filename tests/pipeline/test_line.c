/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The production line brings everything to its end, or stops at the first failure; and it never has
 * more under way than its queues and hands hold.
 */
#include "pipeline/pipeline.h"

#include <sched.h>
#include <stdatomic.h>
#include <stdint.h>

#include "check.h"

#define ITEMS   5000
#define ENDLESS (-1)

struct job {
    atomic_int made, used, most;
    int want, fail_at;     /* want: so many are made; ENDLESS: until the line fails */
    char items[ITEMS + 1]; /* each is known by its place; the last stands for all beyond */
};

static sl_rc make(void *job, void *item, struct sl_pipeline *line, struct sl_err *err)
{
    struct job *j = job;

    (void)item;
    if (atomic_load(&j->made) == j->want) {
        sl_pipeline_end_input(line);
        return SL_OK;
    }
    int n = atomic_fetch_add(&j->made, 1), under_way = n + 1 - atomic_load(&j->used);
    if (under_way > atomic_load(&j->most))
        atomic_store(&j->most, under_way);
    return sl_pipeline_push(line, &j->items[n < ITEMS ? n : ITEMS], err);
}

static sl_rc carry(void *job, void *item, struct sl_pipeline *line, struct sl_err *err)
{
    (void)job;
    return sl_pipeline_push(line, item, err);
}

static sl_rc use(void *job, void *item, struct sl_pipeline *line, struct sl_err *err)
{
    struct job *j = job;
    int n = (int)((char *)item - j->items);

    (void)line;
    atomic_fetch_add(&j->used, 1);
    if (n == j->fail_at)
        return sl_fail(err, SL_E_BROKEN, "item %d is broken", n);
    return SL_OK;
}

static const struct sl_pipeline_stage STAGES[] = {
    { make, 1, 0 },
    { carry, 4, 2 },
    { use, 2, 3 },
};
#define UNDER_WAY_MAX (1 + 2 + 4 + 3 + 2) /* in every hand, and in both queues */

static void line__carries_every_item_to_the_end(void)
{
    struct job j = { .want = ITEMS, .fail_at = -1 };
    struct sl_err err = { 0 };

    CHECK_EQ(sl_pipeline_run(STAGES, 3, false, &j, &err), SL_OK);
    CHECK_EQ(j.used, ITEMS);
    CHECK(j.most <= UNDER_WAY_MAX);
}

/* Nothing else ends it: any number of items may pass while the broken one waits for a core. */
static void line__first_failure_stops_it(void)
{
    for (int round = 0; round < 200; round++) {
        struct job j = { .want = ENDLESS, .fail_at = round };
        struct sl_err err = { 0 };

        CHECK_EQ(sl_pipeline_run(STAGES, 3, false, &j, &err), SL_E_BROKEN);
        CHECK(strstr(err.text, "is broken") != NULL);
        CHECK(j.used <= j.made && j.made - j.used <= UNDER_WAY_MAX);
    }
}

static void line__in_one_thread_goes_in_order(void)
{
    struct job j = { .want = 50, .fail_at = 20 };
    struct sl_err err = { 0 };

    CHECK_EQ(sl_pipeline_run(STAGES, 3, true, &j, &err), SL_E_BROKEN);
    CHECK_EQ(j.made, 21);
    CHECK_EQ(j.used, 21);
}

static sl_rc never_there(void *job, void *item, struct sl_pipeline *line, struct sl_err *err)
{
    (void)job;
    (void)item;
    (void)line;
    return sl_fail(err, SL_E_MISSING, "clip vanished");
}

static void line__takes_a_missing_thing_for_a_failure_and_never_for_the_end(void)
{
    static const struct sl_pipeline_stage stages[] = { { never_there, 1, 0 } };
    struct job j = { 0 };
    struct sl_err err = { 0 };

    CHECK_EQ(sl_pipeline_run(stages, 1, false, &j, &err), SL_E_MISSING);
    CHECK_EQ(sl_pipeline_run(stages, 1, true, &j, &err), SL_E_MISSING);
}

static int before; /* the caller's policy, ahead of every case: they run lines, too */

static sl_rc note_policy(void *job, void *item, struct sl_pipeline *line, struct sl_err *err)
{
    (void)item;
    (void)err;
    *(int *)job = sched_getscheduler(0);
    sl_pipeline_end_input(line);
    return SL_OK;
}

static void line__has_patient_workers_and_leaves_its_caller_as_it_was(void)
{
    static const struct sl_pipeline_stage stages[] = { { note_policy, 1, 0 } };
    int policy = -1;

    CHECK_EQ(sl_pipeline_run(stages, 1, false, &policy, NULL), SL_OK);
    CHECK_EQ(policy, before == SCHED_OTHER ? SCHED_BATCH : before);
    CHECK_EQ(sl_pipeline_run(stages, 1, true, &policy, NULL), SL_OK);
    CHECK_EQ(policy, before);
    CHECK_EQ(sched_getscheduler(0), before);
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(line__carries_every_item_to_the_end),
        CASE(line__first_failure_stops_it),
        CASE(line__in_one_thread_goes_in_order),
        CASE(line__takes_a_missing_thing_for_a_failure_and_never_for_the_end),
        CASE(line__has_patient_workers_and_leaves_its_caller_as_it_was),
    };

    before = sched_getscheduler(0);
    return check_run(cases, sizeof cases / sizeof *cases);
}
