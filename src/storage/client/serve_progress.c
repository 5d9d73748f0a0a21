/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Connects the hooks of struct sl_net_settings to the main process: progress, stalls and the rate
 * limit.
 */
#include "client/serve.h"

bool sl_serve_send_reply_with_progress(struct sl_serve_state *s, struct sl_remote_reply *reply)
{
    uint8_t bytes[2 + SL_REPLY_MAX];

    if (reply->type == SL_REPLY_PROGRESS || reply->type == SL_REPLY_DONE) {
        if (s->progress_ns != s->reported_progress_ns)
            reply->activity = s->progress_ns != 0 ? SL_ACTIVITY_DATA : SL_ACTIVITY_RESET;
        reply->acked_bytes = (uint32_t)s->acked_bytes;
        reply->stalled_s = (uint16_t)s->stalled_s;
        s->reported_progress_ns = s->progress_ns;
        s->acked_bytes = s->stalled_s = 0;
    }
    s->disconnected = s->disconnected || !s->send(s->ctx, sl_remote_reply_encode(reply, bytes));
    return !s->disconnected;
}

/* Every wait in net/ and ssh/ polls this cancellation callback, so it also sends a heartbeat to the
 * main process. Returns true if that process is gone. */
static bool poll_disconnected(void *ctx)
{
    struct sl_serve_state *s = ctx;
    const uint64_t now = s->os->monotonic_ns(s->os->self);

    if (now - s->reported_ns >= SL_PROGRESS_MS * UINT64_C(1000000)) {
        s->reported_ns = now;
        (void)sl_serve_send_reply_with_progress(
            s, &(struct sl_remote_reply){ .type = SL_REPLY_PROGRESS });
    }
    return s->disconnected;
}

static void save_stalled_seconds(void *ctx, const char *, unsigned seconds)
{
    struct sl_serve_state *s = ctx;

    s->stalled_s = seconds;
}

static bool request_bandwidth_from_main(void *ctx, bool is_upload, size_t bytes)
{
    struct sl_serve_state *s = ctx;
    const size_t chunk_max = sl_net_chunk_bytes_for_rate(&s->settings, is_upload);

    while (bytes > 0 && !poll_disconnected(s)) {
        struct sl_remote_reply request = { .type = SL_REPLY_BANDWIDTH,
                                           .is_upload = is_upload,
                                           .requested_bytes =
                                               (uint32_t)(bytes < chunk_max ? bytes : chunk_max) };
        uint8_t granted = 0;
        s->disconnected =
            !sl_serve_send_reply_with_progress(s, &request) || !s->receive(s->ctx, &granted, 1);
        bytes -= request.requested_bytes;
    }
    return !s->disconnected;
}

void sl_serve_configure_network(struct sl_serve_state *s, const struct sl_remote_call_header *call)
{
    struct sl_net_settings *settings = &s->settings;

    /* This process and the main process both detect when the computer was suspended, on the same
     * clock. The later wake-up counts. */
    if (call->woke_ns >= s->sleep_record.woke_ns)
        s->sleep_record =
            (struct sl_net_sleep_record){ call->woke_ns, call->suspended_ns, call->sleep_repeats };
    s->reported_ns = s->os->monotonic_ns(s->os->self);
    settings->sleep_record = call->detects_sleep ? &s->sleep_record : NULL;
    settings->optional = call->optional;
    settings->no_keep_alive = call->no_keep_alive;
    settings->low_memory = call->low_memory;
    settings->tries = call->tries;
    settings->stall_ms = call->stall_ms;
    settings->up_bytes_s = call->up_bytes_s;
    settings->down_bytes_s = call->down_bytes_s;
    settings->sandbox = s->sandbox;
    settings->progress_ns = &s->progress_ns;
    settings->acked_bytes = &s->acked_bytes;
    settings->is_cancelled = poll_disconnected;
    settings->on_stall = save_stalled_seconds;
    settings->throttle = request_bandwidth_from_main;
    settings->ctx = settings->stall_ctx = s;
}
