/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Limits how long a network process can keep the main process waiting.
 */
#include "keeper/remote_deadline.h"

#include "base/message.h"

#define MS           UINT64_C(1000000)
#define BACK_OFF_MS  60000u /* the longest pause between two attempts */
#define GRACE_MS     20000u /* for an overloaded machine, and for decrypting an SSH key */
#define GAP_MS       1000u  /* a longer wait counts as this long: we were stopped meanwhile */
#define SHARERS      64u    /* handles that may share one rate limit */
#define LIMIT_MAX_MS (UINT64_C(30) * 86400 * 1000)

static uint64_t smaller(uint64_t a, uint64_t b)
{
    return a < b ? a : b;
}

static uint64_t now_ns(const struct sl_remote *r)
{
    return r->os->monotonic_ns(r->os->self);
}

static uint64_t silence_ms(const struct sl_net_rules *rules)
{
    return rules->silence_ms != 0 ? rules->silence_ms : SL_NET_SILENCE_MS;
}

static uint64_t throttled_ms(uint64_t bytes, uint64_t bytes_s)
{
    return bytes_s != 0 ? bytes * SHARERS * 1000 / bytes_s : 0;
}

/* Each attempt may move its bytes at the minimum speed. Two more periods are for connecting, and
 * for the small requests around a transfer. */
struct sl_deadline sl_deadline_begin(const struct sl_remote *r, uint64_t bytes)
{
    const struct sl_net_rules *rules = r->rules;
    const uint64_t all = bytes + UINT64_C(2) * SL_NET_SLOW_BYTES;
    const uint64_t period_ms = silence_ms(rules) * SL_NET_SLOW_MS / SL_NET_SILENCE_MS;
    const uint64_t attempt_ms = all * period_ms / SL_NET_SLOW_BYTES + BACK_OFF_MS +
                                throttled_ms(all, rules->up_bytes_s) +
                                throttled_ms(all, rules->down_bytes_s);
    const uint64_t tries = rules->tries != 0 ? rules->tries : SL_NET_TRIES_MAX;

    return (struct sl_deadline){ .remote = r,
                                 .checked_ns = now_ns(r),
                                 .woke_ns = sl_net_woke_ns(r->os, rules),
                                 .limit_ns = smaller(tries * attempt_ms, LIMIT_MAX_MS) * MS };
}

/* No process can send more reports than time allows, so a flood uses up its deadline at once. */
static uint64_t elapsed_ns(const struct sl_deadline *d)
{
    const uint64_t by_reports = d->reports * SL_PROGRESS_MS * MS;

    return by_reports > d->spent_ns ? by_reports : d->spent_ns;
}

static void warn_of_stall(struct sl_deadline *d, uint64_t seconds)
{
    const struct sl_net_rules *rules = d->remote->rules;
    char server[SL_ENDPOINT_TEXT];

    if (rules->quiet == NULL ||
        (d->warned_ns != 0 && d->checked_ns - d->warned_ns < SL_NET_QUIET_MS / 2 * MS))
        return;
    d->warned_ns = d->checked_ns;
    rules->quiet(rules->quiet_who, sl_endpoint_text(&d->remote->endpoint, server),
                 (unsigned)seconds);
}

static void advance(struct sl_deadline *d)
{
    const struct sl_remote *r = d->remote;
    const uint64_t now = now_ns(r);

    sl_net_note_gap(r->rules, d->checked_ns, now);
    d->spent_ns += smaller(now - d->checked_ns, GAP_MS * MS);
    d->checked_ns = now;
    const uint64_t woke = sl_net_woke_ns(r->os, r->rules);
    if (woke != d->woke_ns) {
        d->woke_ns = woke;
        d->slept = true;
        d->moved_ns = d->spent_ns;
    }
}

sl_rc sl_deadline_check(struct sl_deadline *d, struct sl_err *err)
{
    const struct sl_remote *r = d->remote;
    char server[SL_ENDPOINT_TEXT];

    if (sl_net_stopped(r->rules))
        return sl_fail(err, SL_E_CANCELLED, _("stopped while communicating with '%s'"),
                       sl_endpoint_text(&r->endpoint, server));
    advance(d);
    /* A network process keeps running while this one is stopped, and then sees no sleep. */
    if (d->slept && d->ends_after_sleep && d->spent_ns - d->moved_ns > SL_NET_STALE_MS * MS &&
        sl_net_just_woke(r->os, r->rules))
        return sl_fail(err, SL_E_RETRY,
                       _("the connection to '%s' was lost while this computer was asleep"),
                       sl_endpoint_text(&r->endpoint, server));
    /* The SSH agent may wait for the user to confirm. */
    const uint64_t grace_ms = r->endpoint.uses_agent ? SL_DIAL_LOGIN_MS : GRACE_MS;
    const uint64_t unheard_ms = (d->spent_ns - d->heard_ns) / MS;
    if (elapsed_ns(d) > d->limit_ns || unheard_ms > silence_ms(r->rules) + grace_ms)
        return sl_fail(err, SL_E_RETRY,
                       _("Safelight's network process took too long, and was stopped"));
    if (unheard_ms >= SL_NET_QUIET_MS)
        warn_of_stall(d, unheard_ms / 1000);
    return SL_OK;
}

void sl_deadline_resume(struct sl_deadline *d)
{
    const uint64_t now = now_ns(d->remote);

    d->spent_ns += now - d->checked_ns;
    d->checked_ns = now;
    d->heard_ns = d->moved_ns = d->spent_ns;
}

void sl_deadline_progress(struct sl_deadline *d, const struct sl_reply *report)
{
    const struct sl_net_rules *rules = d->remote->rules;

    advance(d);
    d->reports++;
    d->heard_ns = d->spent_ns;
    if (report->moved == SL_MOVED_YES)
        d->moved_ns = d->spent_ns;
    if (report->moved != SL_MOVED_NO && rules->moved_ns != NULL)
        __atomic_store_n(rules->moved_ns, report->moved == SL_MOVED_YES ? d->checked_ns : 0,
                         __ATOMIC_RELAXED);
    if (rules->through_bytes != NULL)
        (void)__atomic_fetch_add(rules->through_bytes,
                                 smaller(report->acknowledged, UINT64_C(4) * SL_FULL_BYTES),
                                 __ATOMIC_RELAXED);
    if (report->stalled_s > 0)
        warn_of_stall(d, report->stalled_s);
}
