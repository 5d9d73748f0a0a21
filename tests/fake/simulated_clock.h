/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * A world whose clock moves only while somebody sleeps, and nobody really does: the sum of all
 * waiting is exact, and a test of long waits neither lasts nor fails on a busy machine. Nobody is
 * found silent there either: a server that hangs is stopped by the test's own time limit.
 */
#pragma once

#include "base/os.h"
#include "check.h"

static uint64_t slept_ms, still_ns;

static uint64_t still_monotonic_ns(void *self)
{
    (void)self;
    return still_ns;
}

static void still_sleep_ms(void *self, unsigned ms)
{
    (void)self;
    CHECK(ms <= 1000); /* `stopped` is asked in between */
    slept_ms += ms;
    still_ns += ms * 1000000ull;
}

static struct sl_os still_world(void)
{
    struct sl_os os = *sl_os_real();

    os.monotonic_ns = still_monotonic_ns;
    os.sleep_ms = still_sleep_ms;
    slept_ms = 0;
    still_ns = 1000000000ull;
    return os;
}
