/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Detects that this computer slept. A suspend stops the monotonic clock, and the kernel counts it
 * separately. A process that is stopped or frozen sees the monotonic clock jump instead. Either
 * way, the open connections may be dead, and the network may need some seconds to come back.
 */
#include "net/internal.h"

#define MS           UINT64_C(1000000)
#define SUSPEND_NS   (500 * MS)  /* less is the jitter of reading two clocks */
#define CLOCK_GAP_NS (3000 * MS) /* callers run at least once a second */
#define REPEATS_MAX  8u          /* freezes in a row that each renew the time for retries */

static struct sl_net_sleep *record_of(const struct sl_net_rules *rules)
{
    return rules != NULL ? rules->sleep : NULL;
}

void sl_net_sleep_begin(const struct sl_os *os, struct sl_net_sleep *ret)
{
    *ret = (struct sl_net_sleep){ .suspended_ns = os->suspended_ns(os->self) };
}

uint64_t sl_net_woke_ns(const struct sl_os *os, const struct sl_net_rules *rules)
{
    struct sl_net_sleep *record = record_of(rules);

    if (record == NULL)
        return 0;
    uint64_t known = __atomic_load_n(&record->suspended_ns, __ATOMIC_ACQUIRE);
    uint64_t suspended = os->suspended_ns(os->self);
    if (suspended > known + SUSPEND_NS) {
        __atomic_store_n(&record->woke_ns, os->monotonic_ns(os->self), __ATOMIC_RELAXED);
        __atomic_store_n(&record->repeats, 0, __ATOMIC_RELAXED);
        __atomic_store_n(&record->suspended_ns, suspended, __ATOMIC_RELEASE);
    }
    return __atomic_load_n(&record->woke_ns, __ATOMIC_RELAXED);
}

void sl_net_note_gap(const struct sl_net_rules *rules, uint64_t from_ns, uint64_t now_ns)
{
    struct sl_net_sleep *record = record_of(rules);

    if (record == NULL || now_ns <= from_ns + CLOCK_GAP_NS)
        return;
    uint64_t woke = __atomic_load_n(&record->woke_ns, __ATOMIC_RELAXED);
    if (woke >= now_ns - CLOCK_GAP_NS) /* another waiting thread has reported the same gap */
        return;
    if (woke != 0 && from_ns < woke + SL_NET_WAKE_MS * MS)
        __atomic_add_fetch(&record->repeats, 1, __ATOMIC_RELAXED);
    else
        __atomic_store_n(&record->repeats, 0, __ATOMIC_RELAXED);
    __atomic_store_n(&record->woke_ns, now_ns, __ATOMIC_RELAXED);
}

/* An overloaded machine freezes again and again. If every freeze renewed the time for retries, a
 * command would wait for ever for a keeper that is gone. */
bool sl_net_just_woke(const struct sl_os *os, const struct sl_net_rules *rules)
{
    uint64_t woke = sl_net_woke_ns(os, rules);

    return woke != 0 && __atomic_load_n(&rules->sleep->repeats, __ATOMIC_RELAXED) < REPEATS_MAX &&
           os->monotonic_ns(os->self) < woke + SL_NET_WAKE_MS * MS;
}

/* ---- one connection ---- */

void sl_net_watch_begin(struct sl_net *n)
{
    n->watched_ns = n->os->monotonic_ns(n->os->self);
}

uint64_t sl_net_watch(struct sl_net *n)
{
    uint64_t from = n->watched_ns;

    sl_net_watch_begin(n);
    sl_net_note_gap(n->rules, from, n->watched_ns);
    return sl_net_woke_ns(n->os, n->rules);
}

bool sl_net_is_stale(const struct sl_net *n)
{
    return sl_net_woke_ns(n->os, n->rules) != n->woke_ns;
}
