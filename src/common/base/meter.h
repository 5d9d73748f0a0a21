/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * A meter sums the bytes that a device has transferred, and the time that it needed for them. Any
 * thread may add to it or read it.
 */
#pragma once

#include <stdint.h>

/* Fewer bytes show the latency of a device rather than its speed, and are not measured. */
#define SL_METER_BYTES_MIN (1u << 20)

struct sl_meter {
    uint64_t bytes, ns;
};

static inline void sl_meter_add(struct sl_meter *meter, uint64_t bytes, uint64_t ns)
{
    __atomic_fetch_add(&meter->bytes, bytes, __ATOMIC_RELAXED);
    __atomic_fetch_add(&meter->ns, ns, __ATOMIC_RELEASE);
}

static inline struct sl_meter sl_meter_read(const struct sl_meter *meter)
{
    const uint64_t ns = __atomic_load_n(&meter->ns, __ATOMIC_ACQUIRE);

    return (struct sl_meter){ __atomic_load_n(&meter->bytes, __ATOMIC_RELAXED), ns };
}
