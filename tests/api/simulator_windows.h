/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The last case of test_in_hunt.c, which includes this file below its own functions. Each world
 * first runs on Windows, where nothing may be called safe (SAFE-25). Linux then continues with what
 * Windows left on the disks, and its verdict must be true.
 */
#pragma once

#include "fake/windows.h"

#define WINDOWS_RUNS 60u

static void safe__is_not_said_on_windows_and_is_true_when_linux_continues(void)
{
    const uint64_t one = hunt_number("SEED", 0), first = one > 0 ? one : hunt_first_seed();
    const uint64_t runs = one > 0 ? 1 : hunt_runs("WINDOWS_RUNS", WINDOWS_RUNS, 3);
    uint64_t safe = 0;

    hunt_clear.wanted = false;
    for (uint64_t i = 0; i < runs && check_failures == 0; i++) {
        begin_world(&h, first + i);
        h.revoked_at = NEVER;
        windows_boot(&h.m, true);
        windows = (struct windows){ .scanner_at = (unsigned)draw(&h, 200) };
        CHECK(!lives_until_safe(&h) && windows.self_blocked == 0);
        boot(&h, true);
        windows_boot(&h.m, false);
        if (!lives_until_safe(&h))
            continue;
        safe++;
        h.life += LIVES; /* each run may have begun a roll */
        CHECK(!is_in_vain(&h) && is_true(&h));
    }
    printf("# last seed %ju; safe on Linux %ju of %ju\n", (uintmax_t)h.seed, (uintmax_t)safe,
           (uintmax_t)runs);
    CHECK(safe >= (one == 0 && check_short_form() ? 1 : runs / 10));
}
