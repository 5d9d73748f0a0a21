/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Rate limiting and retry back-off. Threads share a rate limit without a lock: one timestamp per
 * direction records when the data transferred so far will be within the limit.
 */
#include <string.h>

#include "base/message.h"
#include "net/internal.h"

#define SLICE_MS        100u
/* After an idle period, a transfer may exceed the rate limit to make up for this much unused
 * time. */
#define BURST_NS        250000000ull
#define BACK_OFF_MIN_MS 1000u
#define BACK_OFF_MAX_MS 60000u
#define NS_PER_S        1000000000ull
#define CHUNKS_PER_S    4u
#define CHUNK_MIN       1024u

bool sl_net_is_cancelled(const struct sl_net_settings *settings)
{
    return settings != NULL && settings->is_cancelled != NULL &&
           settings->is_cancelled(settings->ctx);
}

void sl_net_record_progress_time(const struct sl_net *net)
{
    if (net->settings->progress_ns != NULL)
        __atomic_store_n(net->settings->progress_ns, net->os->monotonic_ns(net->os->self),
                         __ATOMIC_RELAXED);
}

void sl_net_report_stall_if_due(struct sl_net *net, uint64_t since_ns)
{
    const struct sl_net_settings *settings = net->settings;
    uint64_t now = net->os->monotonic_ns(net->os->self);
    uint64_t from = since_ns > net->stall_reported_ns ? since_ns : net->stall_reported_ns;

    if (settings->on_stall == NULL || now < from ||
        now - from < SL_NET_STALL_REPORT_MS * UINT64_C(1000000))
        return;
    net->stall_reported_ns = now;
    settings->on_stall(settings->stall_ctx, net->host_port,
                       (unsigned)((now - since_ns) / NS_PER_S));
}

bool sl_net_wait_unless_cancelled(const struct sl_os *os, const struct sl_net_settings *settings,
                                  uint64_t ms)
{
    uint64_t last = os->monotonic_ns(os->self), deadline = last + ms * 1000000u;

    while (!sl_net_is_cancelled(settings)) {
        uint64_t now = os->monotonic_ns(os->self);
        sl_net_record_wake_if_clock_jumped(settings, last, now);
        last = now;
        if (now >= deadline)
            return true;
        uint64_t remaining_ms = (deadline - now + 999999u) / 1000000u;
        os->sleep_ms(os->self, remaining_ms < SLICE_MS ? (unsigned)remaining_ms : SLICE_MS);
    }
    return false;
}

sl_rc sl_net_check_rate_limiter_exists(const struct sl_net_settings *settings, struct sl_err *err)
{
    if ((settings->up_bytes_s != 0 || settings->down_bytes_s != 0) &&
        settings->rate_limiter == NULL && settings->throttle == NULL)
        return sl_fail(
            err, SL_E_USAGE,
            _("internal error: a network speed limit was set, but nothing counts the bytes sent"));
    return SL_OK;
}

size_t sl_net_buffer_bytes(const struct sl_net_settings *settings)
{
    return settings->low_memory ? SL_NET_BUFFER_LOW : SL_NET_BUFFER_MAX;
}

/* Under a rate limit, chunks are kept small so that the wait after each chunk is short. */
size_t sl_net_chunk_bytes_for_rate(const struct sl_net_settings *settings, bool is_upload)
{
    uint64_t bytes_s = is_upload ? settings->up_bytes_s : settings->down_bytes_s;
    uint64_t chunk = bytes_s / CHUNKS_PER_S;

    if (bytes_s == 0 || chunk > sl_net_buffer_bytes(settings))
        return sl_net_buffer_bytes(settings);
    return chunk < CHUNK_MIN ? CHUNK_MIN : (size_t)chunk;
}

size_t sl_net_max_chunk_bytes(const struct sl_net *net, bool is_upload)
{
    return sl_net_chunk_bytes_for_rate(net->settings, is_upload);
}

bool sl_net_wait_for_rate_limit(const struct sl_os *os, const struct sl_net_settings *settings,
                                bool is_upload, size_t bytes)
{
    uint64_t rate = is_upload ? settings->up_bytes_s : settings->down_bytes_s;
    uint64_t *busy_until_ns =
        is_upload ? &settings->rate_limiter->up_ns : &settings->rate_limiter->down_ns;
    uint64_t cost_ns = bytes / rate * NS_PER_S + bytes % rate * NS_PER_S / rate;
    uint64_t start_ns = os->monotonic_ns(os->self);
    uint64_t earliest_ns = start_ns > BURST_NS ? start_ns - BURST_NS : 0;
    uint64_t old = __atomic_load_n(busy_until_ns, __ATOMIC_RELAXED), next;

    do {
        next = (old > earliest_ns ? old : earliest_ns) + cost_ns;
    } while (!__atomic_compare_exchange_n(busy_until_ns, &old, next, true, __ATOMIC_RELAXED,
                                          __ATOMIC_RELAXED));
    return next <= start_ns ||
           sl_net_wait_unless_cancelled(os, settings, (next - start_ns) / 1000000u);
}

sl_rc sl_net_throttle_transfer(const struct sl_net *net, bool is_upload, size_t bytes,
                               uint64_t *slept_ns, struct sl_err *err)
{
    const struct sl_net_settings *settings = net->settings;

    *slept_ns = 0;
    if (bytes > 0)
        sl_net_record_progress_time(net);
    if ((is_upload ? settings->up_bytes_s : settings->down_bytes_s) == 0 || bytes == 0)
        return SL_OK;
    uint64_t start_ns = net->os->monotonic_ns(net->os->self);
    bool keep_going = settings->throttle != NULL
                          ? settings->throttle(settings->ctx, is_upload, bytes)
                          : sl_net_wait_for_rate_limit(net->os, settings, is_upload, bytes);
    *slept_ns = net->os->monotonic_ns(net->os->self) - start_ns;
    return keep_going ? SL_OK : sl_fail(err, SL_E_CANCELLED, _("stopped"));
}

bool sl_net_should_retry(const struct sl_os *os, const struct sl_net_settings *settings,
                         unsigned attempts, unsigned stalls)
{
    unsigned tries = settings != NULL && settings->tries != 0 ? settings->tries : SL_NET_TRIES_MAX;

    return (attempts < tries && stalls < SL_NET_STALLS_MAX) ||
           (settings != NULL && !settings->optional && sl_net_has_just_woken(os, settings));
}

sl_rc sl_net_back_off(const struct sl_os *os, const struct sl_net_settings *settings,
                      unsigned attempts, struct sl_err *err)
{
    uint64_t delay_ms = BACK_OFF_MIN_MS, jitter = 0;

    if (settings != NULL && sl_net_has_just_woken(os, settings)) {
        /* After waking, the network may return at any moment, so the delay stays short. */
        attempts = attempts < 2 ? attempts : 2;
        /* Clear the time of the last progress, or a minute of failed attempts would look like
         * progress. */
        if (settings->progress_ns != NULL)
            __atomic_store_n(settings->progress_ns, 0, __ATOMIC_RELAXED);
    }
    for (unsigned i = 1; i < attempts && delay_ms < BACK_OFF_MAX_MS; i++)
        delay_ms *= 2;
    if (delay_ms > BACK_OFF_MAX_MS)
        delay_ms = BACK_OFF_MAX_MS;
    if (os->random(os->self, &jitter, sizeof jitter) != 0)
        return sl_fail_errno(err, _("cannot get random bytes from the kernel"));
    /* Half of the delay is fixed and half is random, so that clients that failed together do not
     * retry together. */
    if (!sl_net_wait_unless_cancelled(os, settings, delay_ms / 2 + jitter % (delay_ms / 2 + 1)))
        return sl_fail(err, SL_E_CANCELLED, _("stopped while waiting to try again"));
    return SL_OK;
}
