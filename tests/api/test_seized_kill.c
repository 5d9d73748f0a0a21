/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * `seized` is killed at each of its writes and run again. The key is then revoked, and there is
 * exactly one replacement of each locker.
 */
#include "api/seized.h"
#include "sample.h"

#define SHORT_STRIDE 11u

struct attempt {
    struct team *c;
    uint64_t at;
};

static void die_in_seized(void *who)
{
    static struct world_os os;
    SL_AUTO_CLEAR(seized_done) done = { 0 };
    const struct attempt *a = who;

    (void)world_os_start(&os);
    os.chosen = FAULT_WRITES & ~FAULT_BIT(CALL_OPEN) & ~FAULT_BIT(CALL_MKDIRAT);
    os.dies_at = a->at;
    CHECK_EQ(team_seized(a->c, &os.fault.os, TEAM_EDITOR, &done), SL_OK);
}

static void seized__killed_at_any_write_creates_nothing_twice(void)
{
    SL_AUTO_CLEAR(seized_done) done = { 0 };
    struct team c;
    struct attempt a = { &c, sample_first(1, SHORT_STRIDE) };

    team_whole(&c, 1, 1);
    team_freeze(&c);
    for (int ended = WORLD_KILLED; ended == WORLD_KILLED && check_failures == 0;
         a.at += sample_step(1, SHORT_STRIDE)) {
        team_thaw(&c);
        ended = world_apart(die_in_seized, &a);
        CHECK(ended == WORLD_KILLED || ended == 0);
        CHECK_EQ(team_seized(&c, NULL, TEAM_EDITOR, &done), SL_OK);
        CHECK(done.revoked && done.locker_count == 2 &&
              done.lockers[0].state == SL_SEIZED_REPLACED &&
              strcmp(done.lockers[0].replacement, "camera-2") == 0 &&
              done.lockers[1].state == SL_SEIZED_REPLACED &&
              strcmp(done.lockers[1].replacement, "sound-2") == 0);
        if (check_failures == 0)
            CHECK_EQ(team_later_lockers(&c), 2);
    }
    printf("# stopped before write %ju: %s\n", (uintmax_t)a.at, c.w.err.text);
    CHECK(a.at > 20 && sample_injected(a.at, 1, SHORT_STRIDE));
    team_unfreeze(&c);
    team_end(&c);
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(seized__killed_at_any_write_creates_nothing_twice),
    };

    return check_run(cases, sizeof cases / sizeof *cases);
}
