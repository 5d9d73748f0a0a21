/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Sends one call to a network process, and checks everything that comes back.
 * call_network_process() has the steps.
 */
#include "keeper/remote_call.h"

#include <stdio.h>
#include <string.h>

#include "base/message.h"
#include "durable/store.h"
#include "keeper/remote_deadline.h"
#include "sandbox/hello.h"
#include "sandbox/untrusted_text.h"

#define LISTING_BYTES (16u << 20) /* A listing gets the same deadline as a transfer of this size. */

struct exchange {
    struct sl_remote *remote;
    const struct sl_remote_request *request;
    struct sl_remote_result *result;
    struct sl_remote_deadline deadline;
    uint8_t message[SL_REPLY_MAX];
};

sl_rc sl_remote_init(const struct sl_keeper_config *config, struct sl_remote *ret,
                     struct sl_err *err)
{
    static const struct sl_net_settings defaults;

    *ret = (struct sl_remote){ .os = config->os,
                               .settings = config->net != NULL ? config->net : &defaults };
    SL_TRY(sl_net_check_rate_limiter_exists(ret->settings, err));
    return config->url != NULL ? sl_endpoint_from_config(config, &ret->endpoint, err) : SL_OK;
}

void sl_remote_clear(struct sl_remote *r)
{
    sl_transport_free(SL_TAKE(r->transport));
    r->is_open = false;
}

void sl_remote_drop_faulty_process(struct sl_remote *r)
{
    uint8_t byte = 0;

    if (r->transport != NULL && sl_transport_receive(r->transport, &byte, 1, 0) != 0)
        sl_remote_clear(r);
}

struct sl_remote_request sl_remote_make_keeper_request(enum sl_remote_operation operation,
                                                       const struct sl_keeper_config *config)
{
    struct sl_remote_request request = { .call = { .operation = (uint8_t)operation,
                                                   .create = config->create } };

    request.texts[SL_TEXT_URL] = sl_view_of(config->url);
    request.texts[SL_TEXT_LABELS] = sl_view_of(config->labels);
    if (config->net != NULL)
        request.texts[SL_TEXT_PROXY] = sl_view_of(config->net->proxy);
    if (config->credentials != NULL)
        request.texts[SL_TEXT_CREDENTIALS] = sl_secret_expose(config->credentials);
    if (config->folder != NULL)
        request.call.folder = *config->folder;
    return request;
}

sl_rc sl_remote_fail_bad_reply(struct sl_err *err)
{
    return sl_fail(err, SL_E_RETRY,
                   _("Safelight's network process sent an invalid reply, and was stopped"));
}

static sl_rc fail_process_died(struct exchange *x, struct sl_err *err)
{
    x->result->died = true;
    return sl_fail(err, SL_E_RETRY, _("Safelight's network process ended unexpectedly"));
}

/* ---- sending and receiving within the deadline ---- */

static sl_rc send_all(struct exchange *x, const void *from, size_t count, struct sl_err *err)
{
    for (struct sl_view left = { from, count }; left.len > 0;) {
        SL_TRY(sl_remote_deadline_enforce(&x->deadline, err));
        ssize_t sent = sl_transport_send(x->remote->transport, left, SL_REMOTE_TICK_MS);
        if (sent < 0)
            return fail_process_died(x, err);
        left = (struct sl_view){ left.at + sent, left.len - (size_t)sent };
    }
    return SL_OK;
}

static sl_rc receive_all(struct exchange *x, void *to, size_t count, struct sl_err *err)
{
    for (size_t done = 0; done < count;) {
        SL_TRY(sl_remote_deadline_enforce(&x->deadline, err));
        ssize_t got = sl_transport_receive(x->remote->transport, (uint8_t *)to + done, count - done,
                                           SL_REMOTE_TICK_MS);
        if (got < 0)
            return fail_process_died(x, err);
        done += (size_t)got;
    }
    return SL_OK;
}

/* ---- sending a call to the network process ---- */

static sl_rc start_network_process(struct exchange *x, struct sl_err *err)
{
    struct sl_remote *r = x->remote;
    struct sl_hello hello = sl_hello_create(false);
    struct sl_dial_report started;
    ssize_t got = 0;

    SL_TRY(
        sl_transport_start_network_process(r->os, r->settings, &r->endpoint, &r->transport, err));
    sl_remote_deadline_reset_idle_timers(&x->deadline);
    while ((got = sl_transport_receive_dialler_report(r->transport, &started, SL_REMOTE_TICK_MS)) ==
           0)
        SL_TRY(sl_remote_deadline_enforce(&x->deadline, err));
    if (got < 0)
        return fail_process_died(x, err);
    if (started.error != 0)
        return sl_program_fail_not_started(SL_NETWORK_PROGRAM, started.error, err);
    SL_TRY(send_all(x, &hello, sizeof hello, err));
    SL_TRY(receive_all(x, &hello, sizeof hello, err));
    return sl_hello_check(&hello, SL_NETWORK_PROGRAM, err);
}

static void copy_network_settings(const struct sl_net_settings *settings,
                                  struct sl_remote_call_header *call)
{
    call->optional = settings->optional;
    call->no_keep_alive = settings->no_keep_alive;
    call->low_memory = settings->low_memory;
    call->tries = settings->tries;
    call->stall_ms = settings->stall_ms;
    call->up_bytes_s = settings->up_bytes_s;
    call->down_bytes_s = settings->down_bytes_s;
    if (settings->sleep_record == NULL)
        return;
    call->detects_sleep = 1;
    call->suspended_ns = __atomic_load_n(&settings->sleep_record->suspended_ns, __ATOMIC_ACQUIRE);
    call->woke_ns = __atomic_load_n(&settings->sleep_record->woke_ns, __ATOMIC_RELAXED);
    call->sleep_repeats = __atomic_load_n(&settings->sleep_record->repeats, __ATOMIC_RELAXED);
}

static sl_rc send_call(struct exchange *x, struct sl_err *err)
{
    const struct sl_remote_request *request = x->request;
    struct sl_remote_call_header call = request->call;

    copy_network_settings(x->remote->settings, &call);
    for (size_t i = 0; i < SL_TEXT_COUNT; i++)
        call.text_bytes[i] = (uint32_t)request->texts[i].len;
    call.body_bytes = (uint32_t)sl_pieces_total_bytes(request->body, request->body_count);
    SL_TRY(send_all(x, &call, sizeof call, err));
    for (size_t i = 0; i < SL_TEXT_COUNT; i++)
        SL_TRY(send_all(x, request->texts[i].at, request->texts[i].len, err));
    for (size_t i = 0; i < request->body_count; i++)
        SL_TRY(send_all(x, request->body[i].at, request->body[i].len, err));
    return SL_OK;
}

/* ---- receiving the network process's replies ---- */

static sl_rc receive_reply(struct exchange *x, struct sl_remote_reply *ret, struct sl_err *err)
{
    SL_TRY(receive_all(x, x->message, 2, err));
    struct sl_cur c = sl_cur_over((struct sl_view){ x->message, 2 });
    const size_t len = sl_cur_u16(&c);

    if (len > sizeof x->message)
        return sl_remote_fail_bad_reply(err);
    SL_TRY(receive_all(x, x->message, len, err));
    return sl_remote_reply_decode((struct sl_view){ x->message, len }, ret)
               ? SL_OK
               : sl_remote_fail_bad_reply(err);
}

/* Waits until the shared rate limit allows the requested bytes. A network process may ask for only
 * one small chunk at a time, so that it cannot stall the other keepers. */
static sl_rc grant_bandwidth(struct exchange *x, const struct sl_remote_reply *reply,
                             struct sl_err *err)
{
    const struct sl_net_settings *settings = x->remote->settings;
    const uint8_t granted = 1;

    if ((reply->is_upload ? settings->up_bytes_s : settings->down_bytes_s) == 0 ||
        reply->requested_bytes == 0 ||
        reply->requested_bytes > sl_net_chunk_bytes_for_rate(settings, reply->is_upload))
        return sl_remote_fail_bad_reply(err);
    if (!sl_net_wait_for_rate_limit(x->remote->os, settings, reply->is_upload,
                                    reply->requested_bytes))
        return sl_fail(err, SL_E_CANCELLED, _("stopped"));
    sl_remote_deadline_reset_idle_timers(&x->deadline);
    return send_all(x, &granted, 1, err);
}

static sl_rc report_listed_names(struct exchange *x, struct sl_view names, struct sl_err *err)
{
    const struct sl_remote_request *request = x->request;

    x->deadline.ends_after_sleep = false;
    for (struct sl_cur c = sl_cur_over(names); c.left > 0;) {
        struct sl_object name = { .kind = request->call.object_kind };
        if (++x->result->listed > request->names_max)
            return sl_remote_fail_bad_reply(err);
        sl_cur_copy(&c, name.name, sizeof name.name);
        SL_TRY(request->each(request->ctx, &name, sl_cur_u64(&c), err));
    }
    sl_remote_deadline_reset_idle_timers(&x->deadline);
    return SL_OK;
}

static bool has_valid_payload_length(const struct sl_remote_call_header *call,
                                     const struct sl_remote_reply *reply)
{
    if (reply->rc != SL_OK || (call->operation == SL_OP_READ_BACK && reply->evidence.forbidden) ||
        (call->operation == SL_OP_MEASURE_SPEED && reply->read_ns == 0))
        return reply->payload_bytes == 0;
    return call->operation >= SL_OP_TIMESTAMP ? reply->payload_bytes <= call->result_bytes
                                              : reply->payload_bytes == call->result_bytes;
}

/* All bytes are read even after a difference, so that a hostile network process cannot learn where
 * its guess was wrong. */
static sl_rc compare_incoming_bytes(struct exchange *x, size_t bytes, struct sl_err *err)
{
    const struct sl_remote_request *request = x->request;
    bool same = bytes > 0;

    for (size_t at = 0, len = 0; at < bytes; at += len) {
        len = bytes - at < request->scratch.bytes ? bytes - at : request->scratch.bytes;
        SL_TRY(receive_all(x, request->scratch.at, len, err));
        same &= sl_pieces_match_at(request->expected, request->expected_count, at,
                                   (struct sl_view){ request->scratch.at, len });
    }
    x->result->as_expected = same;
    return SL_OK;
}

/* The dialler reports a connection before the network process gets it. Only the first IP address is
 * kept, because a hostile process could reconnect until DNS gives an address that it prefers. */
static sl_rc record_server_ip_from_dialler(struct exchange *x, struct sl_err *err)
{
    struct sl_remote *r = x->remote;
    struct sl_dial_report report;

    while (sl_transport_receive_dialler_report(r->transport, &report, 0) > 0) {
        const bool direct = r->settings->proxy[0] == '\0';
        r->is_this_machine |= direct && report.is_local != 0;
        if (direct && !r->connected) {
            (void)snprintf(r->address, sizeof r->address, "%.45s", report.address);
            r->address[strspn(r->address, "0123456789abcdef.:")] = '\0';
        }
        r->connected = true;
        SL_TRY(sl_remote_deadline_enforce(&x->deadline, err));
    }
    return SL_OK;
}

/* Returns SL_OK if the network process followed the protocol, even if the operation itself
 * failed. */
static sl_rc call_network_process(struct exchange *x, struct sl_err *err)
{
    const struct sl_remote_request *request = x->request;
    struct sl_remote_reply reply = { 0 };

    if (x->remote->transport == NULL)
        SL_TRY(start_network_process(x, err));
    SL_TRY(send_call(x, err));
    while (reply.type != SL_REPLY_DONE) {
        SL_TRY(receive_reply(x, &reply, err));
        SL_TRY(record_server_ip_from_dialler(x, err));
        if (reply.type == SL_REPLY_BANDWIDTH)
            SL_TRY(grant_bandwidth(x, &reply, err));
        else if (reply.type == SL_REPLY_NAMES)
            SL_TRY(report_listed_names(x, reply.names, err));
        else
            sl_remote_deadline_record_progress(&x->deadline, &reply);
    }
    if (!has_valid_payload_length(&request->call, &reply) ||
        !sl_untrusted_text_sanitise(reply.text, x->result->text, sizeof x->result->text))
        return sl_remote_fail_bad_reply(err);
    SL_TRY(request->to != NULL ? receive_all(x, request->to, reply.payload_bytes, err)
                               : compare_incoming_bytes(x, reply.payload_bytes, err));
    reply.text = (struct sl_view){ 0 };
    x->result->reply = reply;
    return SL_OK;
}

sl_rc sl_remote_fail_with_reply(const struct sl_remote *r, const struct sl_remote_result *result,
                                sl_rc rc, struct sl_err *err)
{
    const struct sl_tag tag = { .kind = result->reply.kind, .code = result->reply.reason };
    char server[SL_ENDPOINT_TEXT];

    /* This network process has no server to name in the message. */
    if (r->endpoint.host[0] == '\0')
        return sl_fail_as(err, rc, &tag, "%s", result->text);
    return sl_fail_as(err, rc, &tag, "%s: %s", sl_endpoint_format(&r->endpoint, server),
                      result->text);
}

sl_rc sl_remote_call(struct sl_remote *r, const struct sl_remote_request *request,
                     struct sl_remote_result *ret, struct sl_err *err)
{
    const uint64_t bytes = request->call.operation == SL_OP_LIST
                               ? LISTING_BYTES
                               : sl_pieces_total_bytes(request->body, request->body_count) +
                                     request->call.result_bytes;
    struct exchange x = { .remote = r,
                          .request = request,
                          .result = ret,
                          .deadline = sl_remote_deadline_begin(r, bytes) };

    *ret = (struct sl_remote_result){ 0 };
    x.deadline.ends_after_sleep = request->repeatable;
    SL_TRY(sl_remote_deadline_enforce(&x.deadline, err));
    sl_rc rc = call_network_process(&x, err);
    if (rc != SL_OK) {
        sl_remote_clear(r);
        /* A shutdown may signal all our processes at once. The death of the network process then
         * counts as a cancellation. */
        return rc == SL_E_RETRY && sl_net_is_cancelled(r->settings)
                   ? sl_fail(err, SL_E_CANCELLED, _("stopped"))
                   : rc;
    }
    return ret->reply.rc == SL_OK ? SL_OK : sl_remote_fail_with_reply(r, ret, ret->reply.rc, err);
}
