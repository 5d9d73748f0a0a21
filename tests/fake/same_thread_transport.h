/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Replaces keeper/remote_transport.c: the bytes of a call go to
 * sl_serve_one_call() in the same thread. The clients then use the test's clock,
 * and the sanitizers watch them. Include this in one file of a program that links client/.
 */
#pragma once

#include <stdlib.h>
#include <string.h>

#include "client/serve.h"
#include "keeper/remote_transport.h"
#include "sandbox/hello.h"

struct byte_queue {
    struct sl_buf bytes;
    size_t taken;
};

struct sl_transport {
    const struct sl_net_settings *rules;
    struct sl_serve_state server;
    struct byte_queue calls, replies;
    unsigned reports;
    bool greeted, ended;
};

static size_t queue_take(struct byte_queue *q, uint8_t *to, size_t count)
{
    const size_t left = q->bytes.len - q->taken, len = count < left ? count : left;

    if (len > 0)
        memcpy(to, q->bytes.at + q->taken, len);
    q->taken += len;
    if (q->taken == q->bytes.len)
        q->taken = q->bytes.len = 0;
    return len;
}

/* A cancellation reaches a real process as a closed socket too. */
static bool server_sends(void *context, struct sl_view bytes)
{
    struct sl_transport *t = context;

    return !sl_net_is_cancelled(t->rules) && sl_buf_put(&t->replies.bytes, bytes, NULL) == SL_OK;
}

/* A request to pay is granted at once. The main process waits when it reads the replies. */
static bool server_receives(void *context, uint8_t *to, size_t count)
{
    struct sl_transport *t = context;

    return queue_take(&t->calls, to, count) == count || count == 1;
}

sl_rc sl_transport_start_network_process(const struct sl_os *os,
                                         const struct sl_net_settings *rules,
                                         const struct sl_endpoint *, struct sl_transport **ret,
                                         struct sl_err *err)
{
    struct sl_transport *t = calloc(1, sizeof *t);

    if (t == NULL)
        return sl_fail_memory(err);
    t->rules = rules;
    t->server = (struct sl_serve_state){
        .os = os, .send = server_sends, .receive = server_receives, .ctx = t
    };
    t->calls.bytes = t->replies.bytes = sl_buf_upto((size_t)1 << 31);
    *ret = t;
    return SL_OK;
}

void sl_transport_free(struct sl_transport *t)
{
    if (t == NULL)
        return;
    t->server.disconnected = true;
    sl_serve_state_clear(&t->server);
    sl_buf_clear(&t->calls.bytes);
    sl_buf_clear(&t->replies.bytes);
    free(t);
}

ssize_t sl_transport_send(struct sl_transport *t, struct sl_view bytes, unsigned)
{
    sl_rc rc = SL_OK;

    if (!t->greeted) {
        const struct sl_hello hello = sl_hello_create(true);
        rc = sl_buf_put(&t->replies.bytes,
                        (struct sl_view){ (const uint8_t *)&hello, sizeof hello }, NULL);
        t->greeted = true;
    } else if (t->replies.bytes.len == 0) { /* otherwise it answers a request to pay */
        rc = sl_buf_put(&t->calls.bytes, bytes, NULL);
    }
    return rc == SL_OK ? (ssize_t)bytes.len : -1;
}

ssize_t sl_transport_receive(struct sl_transport *t, uint8_t *to, size_t count, unsigned)
{
    if (!t->ended && t->calls.bytes.len > 0)
        t->ended = !sl_serve_one_call(&t->server);
    return t->ended ? -1 : (ssize_t)queue_take(&t->replies, to, count);
}

/* "Started", and then "connected" without an address. */
ssize_t sl_transport_receive_dialler_report(struct sl_transport *t, struct sl_dial_report *ret,
                                            unsigned)
{
    *ret = (struct sl_dial_report){ 0 };
    return t->reports++ < 2;
}
