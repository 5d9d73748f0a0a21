/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Cuts the power before each call of `send --parcels` and `receive` that changes a disk. The same
 * command must then finish the work, and whatever it has reported must survive another cut.
 */
#include <safelight.h>

#include "api/guided_offload_fixture.h"
#include "sample.h"

#define SHORT_STRIDE 23u

static struct disk saved[DISKS];
static unsigned changes, cut_at;

static int cut(struct machine *m, struct disk *, enum fault_call call)
{
    if (call == CALL_PWRITEV || call == CALL_FSYNC || call == CALL_SYNCFS ||
        call == CALL_RENAMEAT || call == CALL_UNLINKAT || call == CALL_MKDIRAT)
        m->dead = ++changes == cut_at;
    return 0;
}

static sl_rc send_parcels(void)
{
    const struct sl_parcels_send job = { .at = world_on_set(&desk.w), .folder = "/back/parcels" };
    SL_AUTO_CLEAR(parcels_sent) sent = { 0 };
    struct sl *sl = world_start(&desk.w, &desk.m.os);

    return world_finish(&desk.w, sl, sl_write_parcels(sl, &job, &sent, &desk.w.err));
}

static sl_rc receive_parcels(void)
{
    const struct sl_parcels_receive job = { .at = world_at(&desk.w, "abroad"),
                                            .from = "/back/parcels",
                                            .to = "/on-set/received" };
    SL_AUTO_CLEAR(parcels_received) result = { 0 };
    struct sl *sl = world_start(&desk.w, &desk.m.os);

    for (unsigned i = 0; i < KEEPERS; i++)
        desk.m.disks[i].away = true;
    if (world_finish(&desk.w, sl, sl_parcels_receive(sl, &job, &result, &desk.w.err)) == SL_OK)
        CHECK(result.roll_count == 1 && result.rolls[0].state == SL_ARRIVAL_ARRIVED);
    return desk.w.rc;
}

/* Returns false if the command ended before step `at`. */
static bool run_with_cut(sl_rc (*command)(void), unsigned at)
{
    for (unsigned i = 0; i < DISKS; i++)
        disk_copy(&desk.m.disks[i], &saved[i]);
    changes = 0;
    cut_at = at;
    const sl_rc rc = command();
    const bool struck = changes >= at;
    cut_at = 0;
    machine_boot(&desk.m, true);
    CHECK_EQ(struck ? command() : rc, SL_OK);
    machine_boot(&desk.m, true);
    if (command == send_parcels)
        CHECK_EQ(receive_parcels(), SL_OK);
    CHECK(desk_restores("camera/A001")); /* this first erases the disk with the parcels */
    return struck;
}

static void cut_at_each_step(sl_rc (*command)(void))
{
    unsigned at = sample_first(1, SHORT_STRIDE);

    for (unsigned i = 0; i < DISKS; i++)
        disk_copy(&saved[i], &desk.m.disks[i]);
    desk.m.trouble = cut;
    while (run_with_cut(command, at) && check_failures == 0)
        at += sample_size(1, SHORT_STRIDE);
    printf("# last step %u %s\n", at, desk.w.err.text);
    CHECK(at > SHORT_STRIDE);
    for (unsigned i = 0; i < DISKS; i++)
        disk_clear(&saved[i]);
}

static void offload_card(void)
{
    desk_reset();
    desk_system(false);
    CHECK_EQ(world_offload(&desk.w, &desk.m.os, "A001", &desk.v), SL_OK);
}

static void send__survives_a_power_cut_at_each_step(void)
{
    offload_card();
    cut_at_each_step(send_parcels);
}

static void receive__survives_a_power_cut_at_each_step(void)
{
    offload_card();
    CHECK_EQ(send_parcels(), SL_OK);
    cut_at_each_step(receive_parcels);
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(desk_found),
        CASE(send__survives_a_power_cut_at_each_step),
        CASE(receive__survives_a_power_cut_at_each_step),
    };

    const int status = check_run(cases, sizeof cases / sizeof *cases);
    desk_end();
    return status;
}
