/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Our daemon (keepd/) and its keeper (client/keep_client.c) in one process, with no network between
 * them: a request of sl_net_send_http_with_retries() goes straight to the daemon's own handler. So
 * its rules hold in a test that has nothing real beneath it (machine.h). The address
 * keep://10.0.0.N leads to the daemon whose folder is "/keepers/N"; it starts when it is first
 * asked.
 *
 * A program that includes this has no other server and no other way to one.
 */
#pragma once

#include "check.h"
#include "fake/same_thread_transport.h"
#include "format/keep_protocol.h"
#include "keepd/keepd.h"
#include "net/net.h"

#define NEAR_MAX  9u
#define NEAR_HOST "10.0.0."
#define NEAR_PORT ":7443"

struct sl_httpd {
    struct sl_httpd_handler handler;
    char where[SL_HTTPD_LISTEN_TEXT];
};

static struct {
    const struct sl_os *os;
    struct sl_keepd *daemons[NEAR_MAX + 1]; /* by their number; NULL: it does not run */
    struct sl_httpd *servers[NEAR_MAX + 1];
} near;

static inline unsigned near_number(const char *at)
{
    const char *host = strstr(at, NEAR_HOST);

    if (host == NULL || host[strlen(NEAR_HOST)] < '1' || host[strlen(NEAR_HOST)] > '9')
        abort(); /* a test's own mistake */
    return (unsigned)(host[strlen(NEAR_HOST)] - '0');
}

/* ---- a server without a socket ---- */

sl_rc sl_httpd_start(const struct sl_os *os, const char *listen, struct sl_view pem,
                     const struct sl_httpd_handler *handler, struct sl_httpd **ret,
                     struct sl_err *err)
{
    struct sl_httpd *h = calloc(1, sizeof *h);

    (void)os;
    (void)pem;
    if (h == NULL)
        return sl_fail(err, SL_E_SYSTEM, "out of memory");
    h->handler = *handler;
    (void)snprintf(h->where, sizeof h->where, "%s", listen);
    near.servers[near_number(listen)] = h;
    *ret = h;
    return SL_OK;
}

void sl_httpd_free(struct sl_httpd *h)
{
    free(h);
}

void sl_httpd_get_listen_address(const struct sl_httpd *h, char ret[SL_HTTPD_LISTEN_TEXT])
{
    memcpy(ret, h->where, sizeof h->where);
}

void sl_httpd_enforce_deadlines(struct sl_httpd *h)
{
    (void)h;
}

/* ---- one request ---- */

static inline struct sl_view near_header(const struct sl_net_request *q, const char *name)
{
    for (size_t i = 0; i < q->header_count; i++)
        if (strncmp(q->headers[i], name, strlen(name)) == 0)
            return (struct sl_view){ (const uint8_t *)q->headers[i] + strlen(name),
                                     strlen(q->headers[i] + strlen(name)) };
    return (struct sl_view){ 0 };
}

static inline sl_rc near_answer(const struct sl_httpd_handler *h, void *state,
                                const struct sl_httpd_reply *r, const struct sl_net_request *q,
                                struct sl_net_response *ret, struct sl_err *err)
{
    uint64_t bytes = r->is_streamed ? r->stream_bytes : r->body.len;

    *ret = (struct sl_net_response){ .status = r->status, .length = bytes };
    (void)snprintf(ret->range, sizeof ret->range, "%s", r->range);
    if (q->append_to != NULL)
        return sl_buf_put(q->append_to, sl_buf_view(&r->body), err);
    ret->bytes = (size_t)bytes < q->capacity ? (size_t)bytes : q->capacity;
    if (!r->is_streamed && ret->bytes > 0)
        memcpy(q->buffer, r->body.at, ret->bytes);
    for (size_t done = 0; r->is_streamed && done < ret->bytes;) {
        ssize_t got = h->read(h->ctx, state, done, q->buffer + done, ret->bytes - done);
        if (got <= 0)
            return sl_fail(err, SL_E_RETRY, "the daemon hung up");
        done += (size_t)got;
    }
    return SL_OK;
}

static inline void near_body(const struct sl_net_request *q, uint8_t *to)
{
    for (size_t i = 0; i < q->body_count; i++) {
        memcpy(to, q->body[i].at, q->body[i].len);
        to += q->body[i].len;
    }
}

static inline sl_rc near_serve(const struct sl_httpd_handler *h, const char *target,
                               const struct sl_net_request *q, struct sl_net_response *ret,
                               struct sl_err *err)
{
    struct sl_httpd_request asked = { .method = q->method,
                                      .target = { (const uint8_t *)target, strlen(target) },
                                      .token = near_header(q, "Authorization: Bearer "),
                                      .range = near_header(q, "Range: ") };
    struct sl_httpd_reply r = { 0 };
    void *state = NULL;

    for (size_t i = 0; i < q->body_count; i++)
        asked.length += q->body[i].len;
    asked.has_length = asked.has_body = strcmp(q->method, "GET") != 0;
    h->begin(h->ctx, &asked, &state, &r);
    if (r.status == 0) {
        near_body(q, r.receive_buffer);
        h->body(h->ctx, state, &r);
    }
    sl_rc rc = near_answer(h, state, &r, q, ret, err);
    h->end(h->ctx, state);
    sl_buf_clear(&r.body);
    return rc;
}

/* ---- who is where ---- */

static inline struct sl_httpd *near_daemon(unsigned number, struct sl_err *err)
{
    char root[24], listen[24];

    (void)snprintf(root, sizeof root, "/keepers/%u", number);
    (void)snprintf(listen, sizeof listen, NEAR_HOST "%u" NEAR_PORT, number);
    if (near.daemons[number] == NULL &&
        sl_keepd_start(near.os, root, listen, 0, &near.daemons[number], err) != SL_OK)
        return NULL;
    return near.servers[number];
}

bool sl_net_is_retryable_status(unsigned status)
{
    return status >= 500;
}

sl_rc sl_net_send_http_with_retries(struct sl_net *n, const struct sl_net_request *q,
                                    struct sl_net_response *ret, struct sl_err *err)
{
    const char *target = strstr(q->url, NEAR_PORT "/");
    struct sl_err why = { 0 };

    (void)n;
    if (target == NULL)
        abort(); /* a test's own mistake */
    const struct sl_httpd *h = near_daemon(near_number(q->url), &why);
    if (h == NULL)
        return sl_fail(err, SL_E_RETRY, "nobody answers: %s", why.text);
    return near_serve(&h->handler, target + strlen(NEAR_PORT), q, ret, err);
}

/* ---- for the test ---- */

/* Every daemon ends: before its machine boots, or is no more. */
static inline void near_stop(void)
{
    for (unsigned i = 0; i <= NEAR_MAX; i++) {
        sl_keepd_free(near.daemons[i]);
        near.daemons[i] = NULL;
    }
}

/* Daemons lie on `os` from now on. An invitation to number N goes into the file `out`, which
 * --keeper takes. */
static inline sl_rc near_invite(const struct sl_os *os, unsigned number, const char *out,
                                struct sl_err *err)
{
    struct sl_keepd_invite_result invited = { 0 };
    char root[24], text[512], *end = text;

    near.os = os;
    (void)snprintf(root, sizeof root, "/keepers/%u", number);
    SL_TRY(sl_keepd_invite(os, root, "film", 0, &invited, err));
    end += snprintf(text, sizeof text, "keep://" NEAR_HOST "%u" NEAR_PORT "/", number);
    for (size_t i = 0; i < sizeof invited.fingerprint; i++)
        end += snprintf(end, 3, "%02x", invited.fingerprint[i]);
    struct sl_view words = sl_secret_expose(invited.credentials);
    end += snprintf(end, sizeof text - (size_t)(end - text), "\n%.*s\n", (int)words.len,
                    (const char *)words.at);
    for (char *at = text; at < end; at++) /* a word a line */
        *at = *at == ' ' ? '\n' : *at;
    int fd = os->open(os->self, AT_FDCWD, out, O_WRONLY | O_CREAT, 0600, 0);
    struct iovec all = { text, (size_t)(end - text) };
    bool done = fd >= 0 && os->pwritev(os->self, fd, &all, 1, 0) == end - text;
    if (fd >= 0)
        (void)os->close(os->self, fd);
    sl_keepd_invite_result_clear(&invited);
    return done ? SL_OK : sl_fail(err, SL_E_SYSTEM, "'%s' cannot be written", out);
}
