/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * A spinlock for code that cannot use the locks of pipeline/, such as the threads that the server
 * library creates. Hold it only for a few instructions or for a rare event. A thread that finds it
 * taken sleeps for a millisecond and tries again.
 */
#pragma once

#include <stdatomic.h>

#include "base/os.h"

struct sl_spinlock {
    atomic_flag locked;
};

static inline void sl_spinlock_lock(const struct sl_os *os, struct sl_spinlock *lock)
{
    while (atomic_flag_test_and_set_explicit(&lock->locked, memory_order_acquire))
        os->sleep_ms(os->self, 1);
}

static inline void sl_spinlock_unlock(struct sl_spinlock *lock)
{
    atomic_flag_clear_explicit(&lock->locked, memory_order_release);
}
