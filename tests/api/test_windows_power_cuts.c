/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Cuts the power of the simulated Windows (fake/windows.h) before each call that changes a disk,
 * and lets a scanner hold each file in turn. The same command must then finish the work.
 */
#include "api/guided_offload_fixture.h"
#include "sample.h"

static unsigned changes, cut_at;

static int cut(struct machine *m, struct disk *, enum fault_call call)
{
    if (call == CALL_PWRITEV || call == CALL_FSYNC || call == CALL_SYNCFS ||
        call == CALL_RENAMEAT || call == CALL_UNLINKAT || call == CALL_MKDIRAT)
        m->dead = ++changes == cut_at;
    return 0;
}

static void arm(bool scanner, unsigned at)
{
    changes = windows.file_calls = 0;
    cut_at = scanner ? 0 : at;
    windows.scanner_at = scanner ? at : 0;
    desk.m.trouble = cut;
}

/* Cuts the power in any case. Returns false if the command ended before the fault was due. */
static bool restart(void)
{
    const bool struck = cut_at > 0 ? changes >= cut_at : windows.file_calls >= windows.scanner_at;

    arm(false, 0);
    machine_boot(&desk.m, true);
    desk_plug_all();
    return struck;
}

static bool offload_with_fault(bool scanner, unsigned at)
{
    desk_reset();
    arm(scanner, at);
    const bool safe = desk_offload("A001") == SL_OK && !desk.m.dead, struck = restart();
    CHECK(safe || desk_offload("A001") == SL_OK || world_said(&desk.w, "safe to format"));
    (void)restart();
    for (unsigned i = 0; i < desk.v.may_be_lost; i++)
        desk.m.disks[(at + i) % KEEPERS].away = true;
    CHECK(desk_restores("camera/A001") || desk_restores("camera/A001~2"));
    return struck;
}

static bool restore_with_fault(bool scanner, unsigned at)
{
    const struct disk *back = &desk.m.disks[BACK], *card = &desk.m.disks[CARD];

    disk_copy(&desk.m.disks[READER], &desk.founded[READER]);
    arm(scanner, at);
    const bool done = desk_restores("camera/A001") && !desk.m.dead, struck = restart();
    CHECK(disk_look(back, 0, "CLIP/a.bin") < 0 || hunt_same_file(back, card, "CLIP/a.bin"));
    CHECK(done || world_restore(&desk.w, &desk.m.os, "camera/A001", "back", NULL) == SL_OK);
    (void)restart();
    CHECK(hunt_same_card(back, card));
    return struck;
}

static void at_each_step(bool (*run)(bool scanner, unsigned at), unsigned short_stride)
{
    for (unsigned scanner = 0; scanner < 2; scanner++) {
        unsigned at = sample_first(1, short_stride);
        while (run(scanner == 1, at) && check_failures == 0)
            at += sample_size(1, short_stride);
        printf("# %s: last step %u %s\n", scanner == 1 ? "scanner" : "power", at, desk.w.err.text);
        CHECK(at > 10 && at > sample_first(1, short_stride));
    }
    CHECK_EQ(windows.self_blocked, 0);
}

static void offload__survives_a_fault_at_each_step(void)
{
    at_each_step(offload_with_fault, 29);
}

static void restore__survives_a_fault_at_each_step(void)
{
    desk_reset();
    CHECK_EQ(world_offload(&desk.w, &desk.m.os, "A001", &desk.v), SL_E_UNSAFE);
    (void)restart(); /* no disk was ejected, so only the flushes have saved this roll */
    at_each_step(restore_with_fault, 7);
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(desk_found),
        CASE(offload__survives_a_fault_at_each_step),
        CASE(restore__survives_a_fault_at_each_step),
    };

    desk.windows = true;
    const int status = check_run(cases, sizeof cases / sizeof *cases);
    desk_end();
    return status;
}
