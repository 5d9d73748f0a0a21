/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Replaces keeper/remote_transport.c with a network process that sends whatever a test has
 * prepared. Time is simulated: it passes only while the main process waits.
 */
#pragma once

#include <stdlib.h>
#include <string.h>

#include "keeper/remote_protocol.h"
#include "keeper/remote_transport.h"
#include "sandbox/hello.h"

#define SCRIPT_TOKEN "00112233445566778899aabbccddeeff00112233445566778899aabbccddeeff"
#define SCRIPT_KEEP  "keep://keeper.test/" SCRIPT_TOKEN

static struct {
    struct sl_buf replies, received;
    size_t sent;
    enum { THEN_DIES, THEN_FREEZES, THEN_REPEATS } then;
    size_t repeats_from;
    unsigned delay_ms;          /* of each read */
    struct sl_dial_report peer; /* without an address: the dialler made no connection */
    unsigned started, running, reports;
    uint64_t now_ns;
    struct sl_os os;
} script;

static uint64_t script_clock(void *)
{
    return script.now_ns;
}

static void script_sleep(void *, unsigned ms)
{
    script.now_ns += ms * UINT64_C(1000000);
}

static inline void script_bytes(const void *bytes, size_t len)
{
    if (sl_buf_put(&script.replies, (struct sl_view){ bytes, len }, NULL) != SL_OK)
        abort();
}

static inline void script_reply(struct sl_remote_reply reply)
{
    uint8_t buffer[2 + SL_REPLY_MAX];

    reply.type = reply.type != 0 ? reply.type : SL_REPLY_DONE;
    const struct sl_view bytes = sl_remote_reply_encode(&reply, buffer);
    script_bytes(bytes.at, bytes.len);
}

static inline void script_hello(void)
{
    const struct sl_hello hello = sl_hello_create(true);

    script_bytes(&hello, sizeof hello);
}

static inline void script_begin(void)
{
    sl_buf_clear(&script.replies);
    sl_buf_clear(&script.received);
    memset(&script, 0, sizeof script);
    script.replies = script.received = sl_buf_upto(SL_SHARD_BYTES);
    script.peer = (struct sl_dial_report){ .address = "192.0.2.1" };
    script.now_ns = 1;
    script.os = *sl_os_real();
    script.os.monotonic_ns = script_clock;
    script.os.sleep_ms = script_sleep;
    script_hello();
}

sl_rc sl_transport_start_network_process(const struct sl_os *, const struct sl_net_settings *,
                                         const struct sl_endpoint *, struct sl_transport **ret,
                                         struct sl_err *)
{
    script.started++;
    script.running++;
    script.reports = 0;
    *ret = (struct sl_transport *)&script;
    return SL_OK;
}

void sl_transport_free(struct sl_transport *t)
{
    script.running -= t != NULL;
}

ssize_t sl_transport_send(struct sl_transport *, struct sl_view bytes, unsigned)
{
    return sl_buf_put(&script.received, bytes, NULL) == SL_OK ? (ssize_t)bytes.len : -1;
}

ssize_t sl_transport_receive(struct sl_transport *, uint8_t *to, size_t count, unsigned ms)
{
    if (ms == 0) /* nothing is sent between two calls */
        return 0;
    if (script.sent == script.replies.len && script.then == THEN_REPEATS)
        script.sent = script.repeats_from;
    const size_t left = script.replies.len - script.sent, len = count < left ? count : left;
    script_sleep(NULL, len > 0 ? script.delay_ms : ms);
    if (len == 0)
        return script.then == THEN_DIES ? -1 : 0;
    memcpy(to, script.replies.at + script.sent, len);
    script.sent += len;
    return (ssize_t)len;
}

ssize_t sl_transport_receive_dialler_report(struct sl_transport *, struct sl_dial_report *ret,
                                            unsigned)
{
    if (script.reports == (script.peer.address[0] != '\0' ? 2 : 1))
        return 0;
    *ret = script.reports++ == 0 ? (struct sl_dial_report){ 0 } : script.peer;
    return 1;
}
