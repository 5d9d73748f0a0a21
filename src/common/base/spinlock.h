/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * A spinlock for code that cannot use the locks of pipeline/, such as the threads that the server
 * library creates. Hold it only for a few instructions or for a rare event. A thread that finds it
 * taken sleeps for a millisecond and tries again.
 */
#pragma once

#include <stdatomic.h>

#include "base/os.h"

struct sl_latch {
    atomic_flag taken;
};

static inline void sl_latch_take(const struct sl_os *os, struct sl_latch *l)
{
    while (atomic_flag_test_and_set_explicit(&l->taken, memory_order_acquire))
        os->sleep_ms(os->self, 1);
}

static inline void sl_latch_drop(struct sl_latch *l)
{
    atomic_flag_clear_explicit(&l->taken, memory_order_release);
}
