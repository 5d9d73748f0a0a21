/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * An offload or a send whose computer slept, with a keeper that is missing when it wakes up. The
 * clock moves only when the command reports that it waits, so a wait without progress never ends.
 */
#include "fake/world.h"

#define SECOND UINT64_C(1000000000)

static struct world w;
static atomic_uint_fast64_t now_ns, suspended_ns;
static uint64_t back_at_ns; /* when keeper 1 returns; 0: it does not */
static bool time_passes;
static uint64_t step_ns; /* how far the clock moves at each report */

static uint64_t read_clock(void *self)
{
    (void)self;
    return atomic_load(&now_ns);
}

/* The sleep comes right after the command's first reading. */
static uint64_t read_suspended(void *self)
{
    (void)self;
    return atomic_exchange(&suspended_ns, 3600 * SECOND);
}

static void waits(void *who, const struct sl_progress *p)
{
    (void)who;
    if (!time_passes || strcmp(p->task, "send") != 0)
        return;
    uint64_t now = atomic_fetch_add(&now_ns, step_ns);
    if (back_at_ns != 0 && now >= back_at_ns) {
        world_hide(&w, 1, false);
        back_at_ns = 0;
    }
}

static struct sl *start(unsigned back_after_s)
{
    static struct world_os disk;

    (void)world_os_start(&disk);
    disk.fault.os.monotonic_ns = read_clock;
    disk.fault.os.suspended_ns = read_suspended;
    atomic_store(&now_ns, SECOND);
    atomic_store(&suspended_ns, 0);
    back_at_ns = back_after_s * SECOND;
    struct sl *sl = world_start(&w, &disk.fault.os);
    if (sl == NULL)
        abort();
    sl->callbacks.progress = waits;
    return sl;
}

static void begin(unsigned keepers)
{
    world_new(&w, keepers, 1);
    world_file(&w, "card/a.bin", 1, 70000);
    w.threads = true;
    time_passes = true;
    step_ns = 5 * SECOND / 2;
    world_hide(&w, 1, true);
}

static sl_rc offload(unsigned back_after_s)
{
    static struct sl_verdict v;
    const struct sl_offload job = world_offload_job(&w);
    struct sl *sl = start(back_after_s);

    return world_finish(&w, sl, world_offload_card(sl, &job, world_card(&w, "A001"), &v, &w.err));
}

static void offload__waits_for_a_needed_keeper_after_a_sleep(void)
{
    begin(2);
    CHECK_EQ(offload(15), SL_OK);
    CHECK_EQ(world_count(&w, "on-set", "spool"), 0);
    world_hide(&w, 2, true);
    CHECK_EQ(world_restore(&w, NULL, "camera/A001", "back", NULL), SL_OK);
    CHECK(world_same(&w, "card", "back"));
    world_end(&w);
}

static void offload__gives_up_a_keeper_that_is_gone_and_send_waits_too(void)
{
    struct sl_sent sent;

    begin(2);
    CHECK_EQ(offload(0), SL_E_UNSAFE);
    CHECK(atomic_load(&now_ns) >= 60 * SECOND);
    const struct sl_key_location at = world_on_set(&w);
    struct sl *sl = start(10);
    const struct sl_send send_job = { .at = at };
    CHECK_EQ(world_finish(&w, sl, sl_send_waiting_data(sl, &send_job, &sent, &w.err)), SL_OK);
    CHECK(sent.objects > 0 && sent.waiting == 0);
    world_end(&w);
}

static void offload__does_not_wait_for_a_keeper_that_it_does_not_need(void)
{
    begin(3);
    time_passes = false;
    CHECK_EQ(offload(0), SL_OK);
    CHECK_EQ(world_count(&w, "keepers/away-1", "f"), 0);
    CHECK_EQ(world_count(&w, "on-set", "f"), 0);
    world_end(&w);
}

static void offload__ends_on_a_machine_that_freezes_again_and_again(void)
{
    begin(2);
    step_ns = 10 * SECOND;
    CHECK_EQ(offload(600), SL_E_UNSAFE); /* an endless wait would see the keeper return */
    CHECK(atomic_load(&now_ns) < 600 * SECOND);
    world_end(&w);
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(offload__waits_for_a_needed_keeper_after_a_sleep),
        CASE(offload__gives_up_a_keeper_that_is_gone_and_send_waits_too),
        CASE(offload__does_not_wait_for_a_keeper_that_it_does_not_need),
        CASE(offload__ends_on_a_machine_that_freezes_again_and_again),
    };

    return check_run(cases, sizeof cases / sizeof *cases);
}
