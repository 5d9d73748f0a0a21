/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Rate limiting and retry back-off. Threads share a rate limit without a lock: one timestamp per
 * direction records when the data transferred so far will be within the limit.
 */
#include <string.h>

#include "base/message.h"
#include "net/internal.h"

#define SLICE_MS    100u
#define BURST_NS    250000000ull /* what an idle line may make up for */
#define FIRST_MS    1000u
#define LONGEST_MS  60000u
#define NS_PER_S    1000000000ull
#define GULPS_PER_S 4u
#define GULP_MIN    1024u

bool sl_net_stopped(const struct sl_net_rules *rules)
{
    return rules != NULL && rules->stopped != NULL && rules->stopped(rules->who);
}

void sl_net_note_moved(const struct sl_net *n)
{
    if (n->rules->moved_ns != NULL)
        __atomic_store_n(n->rules->moved_ns, n->os->monotonic_ns(n->os->self), __ATOMIC_RELAXED);
}

void sl_net_note_quiet(struct sl_net *n, uint64_t since_ns)
{
    const struct sl_net_rules *r = n->rules;
    uint64_t now = n->os->monotonic_ns(n->os->self);
    uint64_t from = since_ns > n->told_ns ? since_ns : n->told_ns;

    if (r->quiet == NULL || now < from || now - from < SL_NET_QUIET_MS * UINT64_C(1000000))
        return;
    n->told_ns = now;
    r->quiet(r->quiet_who, n->where, (unsigned)((now - since_ns) / NS_PER_S));
}

bool sl_net_wait(const struct sl_os *os, const struct sl_net_rules *rules, uint64_t ms)
{
    uint64_t last = os->monotonic_ns(os->self), until = last + ms * 1000000u;

    while (!sl_net_stopped(rules)) {
        uint64_t now = os->monotonic_ns(os->self);
        sl_net_note_gap(rules, last, now);
        last = now;
        if (now >= until)
            return true;
        uint64_t left = (until - now + 999999u) / 1000000u;
        os->sleep_ms(os->self, left < SLICE_MS ? (unsigned)left : SLICE_MS);
    }
    return false;
}

sl_rc sl_net_pace_check(const struct sl_net_rules *rules, struct sl_err *err)
{
    if ((rules->up_bytes_s != 0 || rules->down_bytes_s != 0) && rules->pace == NULL &&
        rules->pay == NULL)
        return sl_fail(
            err, SL_E_USAGE,
            _("internal error: a network speed limit was set, but nothing counts the bytes sent"));
    return SL_OK;
}

size_t sl_net_buffer_bytes(const struct sl_net_rules *rules)
{
    return rules->low_memory ? SL_NET_BUFFER_LOW : SL_NET_BUFFER_MAX;
}

/* So few that no wait is long. */
size_t sl_net_gulp_of(const struct sl_net_rules *rules, bool up)
{
    uint64_t bytes_s = up ? rules->up_bytes_s : rules->down_bytes_s;
    uint64_t gulp = bytes_s / GULPS_PER_S;

    if (bytes_s == 0 || gulp > sl_net_buffer_bytes(rules))
        return sl_net_buffer_bytes(rules);
    return gulp < GULP_MIN ? GULP_MIN : (size_t)gulp;
}

size_t sl_net_gulp(const struct sl_net *n, bool up)
{
    return sl_net_gulp_of(n->rules, up);
}

bool sl_net_pay(const struct sl_os *os, const struct sl_net_rules *rules, bool up, size_t bytes)
{
    uint64_t rate = up ? rules->up_bytes_s : rules->down_bytes_s;
    uint64_t *paid = up ? &rules->pace->up_ns : &rules->pace->down_ns;
    uint64_t cost = bytes / rate * NS_PER_S + bytes % rate * NS_PER_S / rate;
    uint64_t began = os->monotonic_ns(os->self);
    uint64_t floor = began > BURST_NS ? began - BURST_NS : 0;
    uint64_t old = __atomic_load_n(paid, __ATOMIC_RELAXED), next;

    do {
        next = (old > floor ? old : floor) + cost;
    } while (
        !__atomic_compare_exchange_n(paid, &old, next, true, __ATOMIC_RELAXED, __ATOMIC_RELAXED));
    return next <= began || sl_net_wait(os, rules, (next - began) / 1000000u);
}

sl_rc sl_net_moved(const struct sl_net *n, bool up, size_t bytes, uint64_t *held_ns,
                   struct sl_err *err)
{
    const struct sl_net_rules *rules = n->rules;

    *held_ns = 0;
    if (bytes > 0)
        sl_net_note_moved(n);
    if ((up ? rules->up_bytes_s : rules->down_bytes_s) == 0 || bytes == 0)
        return SL_OK;
    uint64_t began = n->os->monotonic_ns(n->os->self);
    bool on = rules->pay != NULL ? rules->pay(rules->who, up, bytes)
                                 : sl_net_pay(n->os, rules, up, bytes);
    *held_ns = n->os->monotonic_ns(n->os->self) - began;
    return on ? SL_OK : sl_fail(err, SL_E_CANCELLED, _("stopped"));
}

bool sl_net_tries_again(const struct sl_os *os, const struct sl_net_rules *rules, unsigned tried,
                        unsigned silences)
{
    unsigned tries = rules != NULL && rules->tries != 0 ? rules->tries : SL_NET_TRIES_MAX;

    return (tried < tries && silences < SL_NET_SILENCES_MAX) ||
           (rules != NULL && !rules->optional && sl_net_just_woke(os, rules));
}

sl_rc sl_net_back_off(const struct sl_os *os, const struct sl_net_rules *rules, unsigned tried,
                      struct sl_err *err)
{
    uint64_t longest = FIRST_MS, dice = 0;

    if (rules != NULL && sl_net_just_woke(os, rules)) {
        tried = tried < 2 ? tried : 2; /* the network may be back at any moment */
        if (rules->moved_ns != NULL)   /* or a minute of failed tries would look like progress */
            __atomic_store_n(rules->moved_ns, 0, __ATOMIC_RELAXED);
    }
    for (unsigned i = 1; i < tried && longest < LONGEST_MS; i++)
        longest *= 2;
    if (longest > LONGEST_MS)
        longest = LONGEST_MS;
    if (os->random(os->self, &dice, sizeof dice) != 0)
        return sl_fail_errno(err, _("cannot get random bytes from the kernel"));
    /* Half of it certain, half of it drawn: many who failed together do not come back together. */
    if (!sl_net_wait(os, rules, longest / 2 + dice % (longest / 2 + 1)))
        return sl_fail(err, SL_E_CANCELLED, _("stopped while waiting to try again"));
    return SL_OK;
}
