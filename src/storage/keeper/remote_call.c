/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Sends one call to a network process, and checks everything that comes back. exchange() has the
 * steps.
 */
#include "keeper/remote_call.h"

#include <stdio.h>
#include <string.h>

#include "base/message.h"
#include "durable/store.h"
#include "keeper/remote_deadline.h"
#include "sandbox/hello.h"
#include "sandbox/untrusted_text.h"

#define LISTING_BYTES (16u << 20) /* what a listing counts as for its deadline */

struct exchange {
    struct sl_remote *remote;
    const struct sl_remote_request *request;
    struct sl_result *result;
    struct sl_deadline deadline;
    uint8_t message[SL_REPLY_MAX];
};

sl_rc sl_remote_init(const struct sl_keeper_at *at, struct sl_remote *ret, struct sl_err *err)
{
    static const struct sl_net_rules defaults;

    *ret = (struct sl_remote){ .os = at->os, .rules = at->net != NULL ? at->net : &defaults };
    SL_TRY(sl_net_pace_check(ret->rules, err));
    return at->url != NULL ? sl_endpoint_of(at, &ret->endpoint, err) : SL_OK;
}

void sl_remote_clear(struct sl_remote *r)
{
    sl_transport_free(SL_TAKE(r->transport));
    r->is_open = false;
}

void sl_remote_check_idle(struct sl_remote *r)
{
    uint8_t byte = 0;

    if (r->transport != NULL && sl_transport_receive(r->transport, &byte, 1, 0) != 0)
        sl_remote_clear(r);
}

struct sl_remote_request sl_remote_request_for(enum sl_operation operation,
                                               const struct sl_keeper_at *at)
{
    struct sl_remote_request q = { .call = { .operation = (uint8_t)operation,
                                             .create = at->create } };

    q.texts[SL_TEXT_URL] = sl_view_of(at->url);
    q.texts[SL_TEXT_LABELS] = sl_view_of(at->labels);
    if (at->net != NULL)
        q.texts[SL_TEXT_PROXY] = sl_view_of(at->net->proxy);
    if (at->access != NULL)
        q.texts[SL_TEXT_CREDENTIALS] = sl_secret_expose(at->access);
    if (at->folder != NULL)
        q.call.folder = *at->folder;
    return q;
}

sl_rc sl_remote_bad_reply(struct sl_err *err)
{
    return sl_fail(err, SL_E_RETRY,
                   _("Safelight's network process sent an invalid reply, and was stopped"));
}

static sl_rc died(struct exchange *x, struct sl_err *err)
{
    x->result->died = true;
    return sl_fail(err, SL_E_RETRY, _("Safelight's network process ended unexpectedly"));
}

/* ---- moving bytes within the deadline ---- */

static sl_rc send_all(struct exchange *x, const void *from, size_t count, struct sl_err *err)
{
    for (struct sl_view left = { from, count }; left.len > 0;) {
        SL_TRY(sl_deadline_check(&x->deadline, err));
        ssize_t sent = sl_transport_send(x->remote->transport, left, SL_REMOTE_TICK_MS);
        if (sent < 0)
            return died(x, err);
        left = (struct sl_view){ left.at + sent, left.len - (size_t)sent };
    }
    return SL_OK;
}

static sl_rc receive_all(struct exchange *x, void *to, size_t count, struct sl_err *err)
{
    for (size_t done = 0; done < count;) {
        SL_TRY(sl_deadline_check(&x->deadline, err));
        ssize_t got = sl_transport_receive(x->remote->transport, (uint8_t *)to + done, count - done,
                                           SL_REMOTE_TICK_MS);
        if (got < 0)
            return died(x, err);
        done += (size_t)got;
    }
    return SL_OK;
}

/* ---- the call ---- */

static sl_rc start_process(struct exchange *x, struct sl_err *err)
{
    struct sl_remote *r = x->remote;
    struct sl_hello hello = sl_hello_ours(false);
    struct sl_dial_report started;
    ssize_t got = 0;

    SL_TRY(sl_transport_new(r->os, r->rules, &r->endpoint, &r->transport, err));
    sl_deadline_resume(&x->deadline);
    while ((got = sl_transport_report(r->transport, &started, SL_REMOTE_TICK_MS)) == 0)
        SL_TRY(sl_deadline_check(&x->deadline, err));
    if (got < 0)
        return died(x, err);
    if (started.error != 0)
        return sl_helper_not_started(SL_NETWORK_PROGRAM, started.error, err);
    SL_TRY(send_all(x, &hello, sizeof hello, err));
    SL_TRY(receive_all(x, &hello, sizeof hello, err));
    return sl_hello_check(&hello, SL_NETWORK_PROGRAM, err);
}

static void copy_settings(const struct sl_net_rules *rules, struct sl_call *call)
{
    call->optional = rules->optional;
    call->brief = rules->brief;
    call->low_memory = rules->low_memory;
    call->tries = rules->tries;
    call->silence_ms = rules->silence_ms;
    call->up_bytes_s = rules->up_bytes_s;
    call->down_bytes_s = rules->down_bytes_s;
    if (rules->sleep == NULL)
        return;
    call->detects_sleep = 1;
    call->suspended_ns = __atomic_load_n(&rules->sleep->suspended_ns, __ATOMIC_ACQUIRE);
    call->woke_ns = __atomic_load_n(&rules->sleep->woke_ns, __ATOMIC_RELAXED);
    call->sleep_repeats = __atomic_load_n(&rules->sleep->repeats, __ATOMIC_RELAXED);
}

static sl_rc send_call(struct exchange *x, struct sl_err *err)
{
    const struct sl_remote_request *q = x->request;
    struct sl_call call = q->call;

    copy_settings(x->remote->rules, &call);
    for (size_t i = 0; i < SL_TEXT_COUNT; i++)
        call.text_bytes[i] = (uint32_t)q->texts[i].len;
    call.body_bytes = (uint32_t)sl_pieces_bytes(q->body, q->body_count);
    SL_TRY(send_all(x, &call, sizeof call, err));
    for (size_t i = 0; i < SL_TEXT_COUNT; i++)
        SL_TRY(send_all(x, q->texts[i].at, q->texts[i].len, err));
    for (size_t i = 0; i < q->body_count; i++)
        SL_TRY(send_all(x, q->body[i].at, q->body[i].len, err));
    return SL_OK;
}

/* ---- the replies ---- */

static sl_rc receive_reply(struct exchange *x, struct sl_reply *ret, struct sl_err *err)
{
    SL_TRY(receive_all(x, x->message, 2, err));
    struct sl_cur c = sl_cur_over((struct sl_view){ x->message, 2 });
    const size_t len = sl_cur_u16(&c);

    if (len > sizeof x->message)
        return sl_remote_bad_reply(err);
    SL_TRY(receive_all(x, x->message, len, err));
    return sl_reply_read((struct sl_view){ x->message, len }, ret) ? SL_OK
                                                                   : sl_remote_bad_reply(err);
}

/* A process may ask for only one gulp at a time, so it cannot stall the other keepers. */
static sl_rc pay(struct exchange *x, const struct sl_reply *reply, struct sl_err *err)
{
    const struct sl_net_rules *rules = x->remote->rules;
    const uint8_t paid = 1;

    if ((reply->up ? rules->up_bytes_s : rules->down_bytes_s) == 0 || reply->pay_bytes == 0 ||
        reply->pay_bytes > sl_net_gulp_of(rules, reply->up))
        return sl_remote_bad_reply(err);
    if (!sl_net_pay(x->remote->os, rules, reply->up, reply->pay_bytes))
        return sl_fail(err, SL_E_CANCELLED, _("stopped"));
    sl_deadline_resume(&x->deadline);
    return send_all(x, &paid, 1, err);
}

static sl_rc pass_names(struct exchange *x, struct sl_view names, struct sl_err *err)
{
    const struct sl_remote_request *q = x->request;

    x->deadline.ends_after_sleep = false;
    for (struct sl_cur c = sl_cur_over(names); c.left > 0;) {
        struct sl_object name = { .kind = q->call.object_kind };
        if (++x->result->listed > q->names_max)
            return sl_remote_bad_reply(err);
        sl_cur_copy(&c, name.name, sizeof name.name);
        SL_TRY(q->each(q->who, &name, sl_cur_u64(&c), err));
    }
    sl_deadline_resume(&x->deadline);
    return SL_OK;
}

static bool has_right_length(const struct sl_call *call, const struct sl_reply *reply)
{
    if (reply->rc != SL_OK || (call->operation == SL_OP_READ_BACK && reply->evidence.forbidden) ||
        (call->operation == SL_OP_PACE && reply->read_ns == 0))
        return reply->follows == 0;
    return call->operation >= SL_OP_TIMESTAMP ? reply->follows <= call->result_bytes
                                              : reply->follows == call->result_bytes;
}

/* All is read even after a difference, so that the process cannot learn where it guessed wrong. */
static sl_rc receive_and_compare(struct exchange *x, size_t bytes, struct sl_err *err)
{
    const struct sl_remote_request *q = x->request;
    bool same = bytes > 0;

    for (size_t at = 0, len = 0; at < bytes; at += len) {
        len = bytes - at < q->scratch.bytes ? bytes - at : q->scratch.bytes;
        SL_TRY(receive_all(x, q->scratch.at, len, err));
        same &= sl_pieces_have(q->expected, q->expected_count, at,
                               (struct sl_view){ q->scratch.at, len });
    }
    x->result->as_expected = same;
    return SL_OK;
}

/* The dialler reports a connection before the network process gets it. The first address
 * counts, because a process could reconnect until the name gives an address that it prefers. */
static sl_rc read_reports(struct exchange *x, struct sl_err *err)
{
    struct sl_remote *r = x->remote;
    struct sl_dial_report report;

    while (sl_transport_report(r->transport, &report, 0) > 0) {
        const bool direct = r->rules->proxy[0] == '\0';
        r->self |= direct && report.self != 0;
        if (direct && !r->connected) {
            (void)snprintf(r->address, sizeof r->address, "%.45s", report.address);
            r->address[strspn(r->address, "0123456789abcdef.:")] = '\0';
        }
        r->connected = true;
        SL_TRY(sl_deadline_check(&x->deadline, err));
    }
    return SL_OK;
}

/* Returns SL_OK if the process kept to the protocol, whatever became of the operation. */
static sl_rc exchange(struct exchange *x, struct sl_err *err)
{
    const struct sl_remote_request *q = x->request;
    struct sl_reply reply = { 0 };

    if (x->remote->transport == NULL)
        SL_TRY(start_process(x, err));
    SL_TRY(send_call(x, err));
    while (reply.type != SL_REPLY_DONE) {
        SL_TRY(receive_reply(x, &reply, err));
        SL_TRY(read_reports(x, err));
        if (reply.type == SL_REPLY_PAY)
            SL_TRY(pay(x, &reply, err));
        else if (reply.type == SL_REPLY_NAMES)
            SL_TRY(pass_names(x, reply.names, err));
        else
            sl_deadline_progress(&x->deadline, &reply);
    }
    if (!has_right_length(&q->call, &reply) ||
        !sl_untrusted_text(reply.text, x->result->text, sizeof x->result->text))
        return sl_remote_bad_reply(err);
    SL_TRY(q->to != NULL ? receive_all(x, q->to, reply.follows, err)
                         : receive_and_compare(x, reply.follows, err));
    reply.text = (struct sl_view){ 0 };
    x->result->reply = reply;
    return SL_OK;
}

sl_rc sl_remote_fail(const struct sl_remote *r, const struct sl_result *result, sl_rc rc,
                     struct sl_err *err)
{
    const char *reason = result->reply.reason;
    char server[SL_ENDPOINT_TEXT];

    if (r->endpoint.host[0] == '\0') /* this process has talked to no server */
        return SL_FAIL_AS(reason, err, rc, "%s", result->text);
    return SL_FAIL_AS(reason, err, rc, "%s: %s", sl_endpoint_text(&r->endpoint, server),
                      result->text);
}

sl_rc sl_remote_call(struct sl_remote *r, const struct sl_remote_request *q, struct sl_result *ret,
                     struct sl_err *err)
{
    const uint64_t bytes = q->call.operation == SL_OP_LIST
                               ? LISTING_BYTES
                               : sl_pieces_bytes(q->body, q->body_count) + q->call.result_bytes;
    struct exchange x = {
        .remote = r, .request = q, .result = ret, .deadline = sl_deadline_begin(r, bytes)
    };

    *ret = (struct sl_result){ 0 };
    x.deadline.ends_after_sleep = q->repeatable;
    SL_TRY(sl_deadline_check(&x.deadline, err));
    sl_rc rc = exchange(&x, err);
    if (rc != SL_OK) {
        sl_remote_clear(r);
        /* A shutdown may signal all our processes at once. */
        return rc == SL_E_RETRY && sl_net_stopped(r->rules)
                   ? sl_fail(err, SL_E_CANCELLED, _("stopped"))
                   : rc;
    }
    return ret->reply.rc == SL_OK ? SL_OK : sl_remote_fail(r, ret, ret->reply.rc, err);
}
