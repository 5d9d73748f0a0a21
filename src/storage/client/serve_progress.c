/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Connects the hooks of struct sl_net_rules to the main process: progress, stalls and the rate
 * limit.
 */
#include "client/serve.h"

bool sl_server_reply(struct sl_server *s, struct sl_reply *reply)
{
    uint8_t bytes[2 + SL_REPLY_MAX];

    if (reply->type == SL_REPLY_PROGRESS || reply->type == SL_REPLY_DONE) {
        if (s->moved_ns != s->reported_moved_ns)
            reply->moved = s->moved_ns != 0 ? SL_MOVED_YES : SL_MOVED_RESET;
        reply->acknowledged = (uint32_t)s->acknowledged;
        reply->stalled_s = (uint16_t)s->stalled_s;
        s->reported_moved_ns = s->moved_ns;
        s->acknowledged = s->stalled_s = 0;
    }
    s->disconnected = s->disconnected || !s->send(s->context, sl_reply_write(reply, bytes));
    return !s->disconnected;
}

/* Every wait in net/ and ssh/ polls `stopped`, so that hook also shows that we are alive. */
static bool report_and_check(void *context)
{
    struct sl_server *s = context;
    const uint64_t now = s->os->monotonic_ns(s->os->self);

    if (now - s->reported_ns >= SL_PROGRESS_MS * UINT64_C(1000000)) {
        s->reported_ns = now;
        (void)sl_server_reply(s, &(struct sl_reply){ .type = SL_REPLY_PROGRESS });
    }
    return s->disconnected;
}

static void note_stall(void *context, const char *, unsigned seconds)
{
    struct sl_server *s = context;

    s->stalled_s = seconds;
}

static bool pay(void *context, bool up, size_t bytes)
{
    struct sl_server *s = context;
    const size_t gulp = sl_net_gulp_of(&s->rules, up);

    while (bytes > 0 && !report_and_check(s)) {
        struct sl_reply ask = { .type = SL_REPLY_PAY,
                                .up = up,
                                .pay_bytes = (uint32_t)(bytes < gulp ? bytes : gulp) };
        uint8_t paid = 0;
        s->disconnected = !sl_server_reply(s, &ask) || !s->receive(s->context, &paid, 1);
        bytes -= ask.pay_bytes;
    }
    return !s->disconnected;
}

void sl_server_configure(struct sl_server *s, const struct sl_call *call)
{
    struct sl_net_rules *rules = &s->rules;

    /* Both processes detect sleeps, on the same clock. The later one counts. */
    if (call->woke_ns >= s->sleep.woke_ns)
        s->sleep = (struct sl_net_sleep){ call->woke_ns, call->suspended_ns, call->sleep_repeats };
    s->reported_ns = s->os->monotonic_ns(s->os->self);
    rules->sleep = call->detects_sleep ? &s->sleep : NULL;
    rules->optional = call->optional;
    rules->brief = call->brief;
    rules->low_memory = call->low_memory;
    rules->tries = call->tries;
    rules->silence_ms = call->silence_ms;
    rules->up_bytes_s = call->up_bytes_s;
    rules->down_bytes_s = call->down_bytes_s;
    rules->sandbox = s->sandbox;
    rules->moved_ns = &s->moved_ns;
    rules->through_bytes = &s->acknowledged;
    rules->stopped = report_and_check;
    rules->quiet = note_stall;
    rules->pay = pay;
    rules->who = rules->quiet_who = s;
}
