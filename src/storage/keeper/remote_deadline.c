/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Limits how long a network process can keep the main process waiting.
 */
#include "keeper/remote_deadline.h"

#include "base/message.h"

#define NS_PER_MS           UINT64_C(1000000)
#define BACK_OFF_MS         60000u /* the longest pause between two attempts */
/* Extra time for an overloaded machine, and for decrypting an SSH key. */
#define GRACE_MS            20000u
/* A longer gap between two checks counts as only this long, because this process was suspended
 * during it. */
#define GAP_MAX_MS          1000u
#define SHARING_HANDLES_MAX 64u /* handles that may share one rate limit */
#define LIMIT_MAX_MS        (UINT64_C(30) * 86400 * 1000)

static uint64_t min_u64(uint64_t a, uint64_t b)
{
    return a < b ? a : b;
}

static uint64_t now_ns(const struct sl_remote *r)
{
    return r->os->monotonic_ns(r->os->self);
}

static uint64_t stall_timeout_ms(const struct sl_net_settings *settings)
{
    return settings->stall_ms != 0 ? settings->stall_ms : SL_NET_STALL_MS;
}

static uint64_t rate_limit_delay_ms(uint64_t bytes, uint64_t bytes_s)
{
    return bytes_s != 0 ? bytes * SHARING_HANDLES_MAX * 1000 / bytes_s : 0;
}

/* The limit allows every attempt to transfer its bytes at the minimum accepted speed. Extra time is
 * added for connecting, and for the small requests around a transfer. */
struct sl_remote_deadline sl_remote_deadline_begin(const struct sl_remote *r, uint64_t bytes)
{
    const struct sl_net_settings *settings = r->settings;
    const uint64_t total_bytes = bytes + UINT64_C(2) * SL_NET_SLOW_BYTES;
    const uint64_t period_ms = stall_timeout_ms(settings) * SL_NET_SLOW_MS / SL_NET_STALL_MS;
    const uint64_t attempt_ms = total_bytes * period_ms / SL_NET_SLOW_BYTES + BACK_OFF_MS +
                                rate_limit_delay_ms(total_bytes, settings->up_bytes_s) +
                                rate_limit_delay_ms(total_bytes, settings->down_bytes_s);
    const uint64_t tries = settings->tries != 0 ? settings->tries : SL_NET_TRIES_MAX;

    return (struct sl_remote_deadline){ .remote = r,
                                        .checked_ns = now_ns(r),
                                        .woke_ns = sl_net_last_wake_ns(r->os, settings),
                                        .limit_ns =
                                            min_u64(tries * attempt_ms, LIMIT_MAX_MS) * NS_PER_MS };
}

/* Each progress report counts as at least SL_PROGRESS_MS, so a process that floods us with reports
 * uses up its deadline at once. */
static uint64_t time_counted_against_deadline_ns(const struct sl_remote_deadline *d)
{
    const uint64_t by_reports = d->reports * SL_PROGRESS_MS * NS_PER_MS;

    return by_reports > d->spent_ns ? by_reports : d->spent_ns;
}

static void warn_of_stall(struct sl_remote_deadline *d, uint64_t seconds)
{
    const struct sl_net_settings *settings = d->remote->settings;
    char server[SL_ENDPOINT_TEXT];

    if (settings->on_stall == NULL ||
        (d->warned_ns != 0 &&
         d->checked_ns - d->warned_ns < SL_NET_STALL_REPORT_MS / 2 * NS_PER_MS))
        return;
    d->warned_ns = d->checked_ns;
    settings->on_stall(settings->stall_ctx, sl_endpoint_format(&d->remote->endpoint, server),
                       (unsigned)seconds);
}

static void update_elapsed_time(struct sl_remote_deadline *d)
{
    const struct sl_remote *r = d->remote;
    const uint64_t now = now_ns(r);

    sl_net_record_wake_if_clock_jumped(r->settings, d->checked_ns, now);
    d->spent_ns += min_u64(now - d->checked_ns, GAP_MAX_MS * NS_PER_MS);
    d->checked_ns = now;
    const uint64_t woke_ns = sl_net_last_wake_ns(r->os, r->settings);
    if (woke_ns != d->woke_ns) {
        d->woke_ns = woke_ns;
        d->slept = true;
        d->last_transfer_ns = d->spent_ns;
    }
}

sl_rc sl_remote_deadline_enforce(struct sl_remote_deadline *d, struct sl_err *err)
{
    const struct sl_remote *r = d->remote;
    char server[SL_ENDPOINT_TEXT];

    if (sl_net_is_cancelled(r->settings))
        return sl_fail(err, SL_E_CANCELLED, _("stopped while communicating with '%s'"),
                       sl_endpoint_format(&r->endpoint, server));
    update_elapsed_time(d);
    /* If only the main process was suspended, the network process does not notice it. So the main
     * process detects the stale connection here. */
    if (d->slept && d->ends_after_sleep &&
        d->spent_ns - d->last_transfer_ns > SL_NET_STALE_MS * NS_PER_MS &&
        sl_net_has_just_woken(r->os, r->settings))
        return sl_fail_as(err, SL_E_RETRY, SL_TAG("no-connection"),
                          _("the connection to '%s' was lost while this computer was asleep"),
                          sl_endpoint_format(&r->endpoint, server));
    /* A login through the SSH agent gets more time, because the agent may wait for the user to
     * confirm. */
    const uint64_t grace_ms = r->endpoint.uses_agent ? SL_DIAL_LOGIN_MS : GRACE_MS;
    const uint64_t silent_ms = (d->spent_ns - d->last_reply_ns) / NS_PER_MS;
    if (time_counted_against_deadline_ns(d) > d->limit_ns ||
        silent_ms > stall_timeout_ms(r->settings) + grace_ms)
        return sl_fail_as(err, SL_E_RETRY, SL_TAG("no-connection"),
                          _("Safelight's network process took too long, and was stopped"));
    if (silent_ms >= SL_NET_STALL_REPORT_MS)
        warn_of_stall(d, silent_ms / 1000);
    return SL_OK;
}

void sl_remote_deadline_reset_idle_timers(struct sl_remote_deadline *d)
{
    const uint64_t now = now_ns(d->remote);

    d->spent_ns += now - d->checked_ns;
    d->checked_ns = now;
    d->last_reply_ns = d->last_transfer_ns = d->spent_ns;
}

void sl_remote_deadline_record_progress(struct sl_remote_deadline *d,
                                        const struct sl_remote_reply *report)
{
    const struct sl_net_settings *settings = d->remote->settings;

    update_elapsed_time(d);
    d->reports++;
    d->last_reply_ns = d->spent_ns;
    if (report->activity == SL_ACTIVITY_DATA)
        d->last_transfer_ns = d->spent_ns;
    if (report->activity != SL_ACTIVITY_NONE && settings->progress_ns != NULL)
        __atomic_store_n(settings->progress_ns,
                         report->activity == SL_ACTIVITY_DATA ? d->checked_ns : 0,
                         __ATOMIC_RELAXED);
    if (settings->acked_bytes != NULL)
        (void)__atomic_fetch_add(settings->acked_bytes,
                                 min_u64(report->acked_bytes, UINT64_C(4) * SL_SHARD_BYTES),
                                 __ATOMIC_RELAXED);
    if (report->stalled_s > 0)
        warn_of_stall(d, report->stalled_s);
}
