/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Detects that this computer slept. A suspend stops the monotonic clock, and the kernel counts it
 * separately. A process that is stopped or frozen sees the monotonic clock jump instead. Either
 * way, the open connections may be dead, and the network may need some seconds to come back.
 */
#include "net/internal.h"

#define NS_PER_MS      UINT64_C(1000000)
/* A smaller difference may be only the jitter of reading two clocks. */
#define SUSPEND_MIN_NS (500 * NS_PER_MS)
/* Callers check at least once a second, so a gap this long means that the process was frozen. */
#define CLOCK_GAP_NS   (3000 * NS_PER_MS)
/* After the process has been frozen this many times in a row, another freeze no longer extends the
 * time for network retries. */
#define REPEATS_MAX    8u

static struct sl_net_sleep_record *get_sleep_record(const struct sl_net_settings *settings)
{
    return settings != NULL ? settings->sleep_record : NULL;
}

void sl_net_init_sleep_record(const struct sl_os *os, struct sl_net_sleep_record *ret)
{
    *ret = (struct sl_net_sleep_record){ .suspended_ns = os->suspended_ns(os->self) };
}

uint64_t sl_net_last_wake_ns(const struct sl_os *os, const struct sl_net_settings *settings)
{
    struct sl_net_sleep_record *record = get_sleep_record(settings);

    if (record == NULL)
        return 0;
    uint64_t known_ns = __atomic_load_n(&record->suspended_ns, __ATOMIC_ACQUIRE);
    uint64_t suspended_ns = os->suspended_ns(os->self);
    if (suspended_ns > known_ns + SUSPEND_MIN_NS) {
        __atomic_store_n(&record->woke_ns, os->monotonic_ns(os->self), __ATOMIC_RELAXED);
        __atomic_store_n(&record->repeats, 0, __ATOMIC_RELAXED);
        __atomic_store_n(&record->suspended_ns, suspended_ns, __ATOMIC_RELEASE);
    }
    return __atomic_load_n(&record->woke_ns, __ATOMIC_RELAXED);
}

void sl_net_record_wake_if_clock_jumped(const struct sl_net_settings *settings, uint64_t from_ns,
                                        uint64_t now_ns)
{
    struct sl_net_sleep_record *record = get_sleep_record(settings);

    if (record == NULL || now_ns <= from_ns + CLOCK_GAP_NS)
        return;
    uint64_t woke_ns = __atomic_load_n(&record->woke_ns, __ATOMIC_RELAXED);
    /* Another waiting thread has already recorded this jump of the clock as a wake-up. */
    if (woke_ns >= now_ns - CLOCK_GAP_NS)
        return;
    if (woke_ns != 0 && from_ns < woke_ns + SL_NET_WAKE_MS * NS_PER_MS)
        __atomic_add_fetch(&record->repeats, 1, __ATOMIC_RELAXED);
    else
        __atomic_store_n(&record->repeats, 0, __ATOMIC_RELAXED);
    __atomic_store_n(&record->woke_ns, now_ns, __ATOMIC_RELAXED);
}

/* An overloaded machine freezes again and again. If every freeze renewed the time for retries, a
 * command would wait for ever for a keeper that is gone. */
bool sl_net_has_just_woken(const struct sl_os *os, const struct sl_net_settings *settings)
{
    uint64_t woke_ns = sl_net_last_wake_ns(os, settings);

    return woke_ns != 0 &&
           __atomic_load_n(&settings->sleep_record->repeats, __ATOMIC_RELAXED) < REPEATS_MAX &&
           os->monotonic_ns(os->self) < woke_ns + SL_NET_WAKE_MS * NS_PER_MS;
}

/* ---- detecting sleep while a connection is in use ---- */

void sl_net_restart_suspend_detection(struct sl_net *net)
{
    net->sleep_checked_ns = net->os->monotonic_ns(net->os->self);
}

uint64_t sl_net_refresh_last_wake_ns(struct sl_net *net)
{
    uint64_t from_ns = net->sleep_checked_ns;

    sl_net_restart_suspend_detection(net);
    sl_net_record_wake_if_clock_jumped(net->settings, from_ns, net->sleep_checked_ns);
    return sl_net_last_wake_ns(net->os, net->settings);
}

bool sl_net_is_stale_after_sleep(const struct sl_net *net)
{
    return sl_net_last_wake_ns(net->os, net->settings) != net->woke_ns;
}
