/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The HTTP server: adapts libmicrohttpd's callbacks to those of struct sl_httpd_handler.
 */
#include "httpd/httpd.h"

#include <assert.h>
#include <errno.h>
#include <microhttpd.h>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "httpd/internal.h"

#define STACK_BYTES (512u << 10)
#define BEARER      "Bearer "
#define TLS         "NORMAL:-VERS-ALL:+VERS-TLS1.3:+VERS-TLS1.2"

struct sl_httpd {
    const struct sl_os *os;
    struct sl_httpd_handler handler;
    struct httpd_watch watch;
    struct sockaddr_storage at;
    struct MHD_Daemon *daemon;
};

struct asked { /* one request, from its first line on */
    struct sl_httpd *server;
    char *target;
    void *state;
    bool begun, ended, wanted; /* begin() was called; end() too; the body goes to reply.to */
    uint64_t got, length;
    struct sl_httpd_reply reply;
};

static struct httpd_slot *slot_of(struct MHD_Connection *c)
{
    const union MHD_ConnectionInfo *info =
        MHD_get_connection_info(c, MHD_CONNECTION_INFO_SOCKET_CONTEXT);

    return info != NULL ? info->socket_context : NULL;
}

/* What is small goes at once: the handshake's pieces and the end of an answer would otherwise wait
 * for the other side's word that the piece before has come, a whole way there and back. */
static void send_at_once(int fd)
{
    int yes = 1;

    (void)setsockopt(fd, IPPROTO_TCP, TCP_NODELAY, (const void *)&yes,
                     sizeof yes); /* else it is only slower */
}

static void on_connection(void *who, struct MHD_Connection *c, void **slot,
                          enum MHD_ConnectionNotificationCode code)
{
    struct sl_httpd *h = who;

    if (code == MHD_CONNECTION_NOTIFY_STARTED) {
        const union MHD_ConnectionInfo *info =
            MHD_get_connection_info(c, MHD_CONNECTION_INFO_CONNECTION_FD);
        if (info != NULL)
            send_at_once((int)info->connect_fd);
        const union MHD_ConnectionInfo *from =
            MHD_get_connection_info(c, MHD_CONNECTION_INFO_CLIENT_ADDRESS);
        *slot = info != NULL && from != NULL
                    ? httpd_watch_add(&h->watch, (int)info->connect_fd, from->client_addr)
                    : NULL;
    } else if (*slot != NULL) {
        httpd_watch_drop(&h->watch, *slot);
        *slot = NULL;
    }
}

/* The target as it came, before anybody decodes it. What is given here is the request's own. */
static void *on_target(void *who, const char *target, struct MHD_Connection *c)
{
    struct asked *a = calloc(1, sizeof *a);

    (void)c;
    if (a == NULL)
        return NULL;
    a->server = who;
    a->target = strdup(target);
    if (a->target == NULL) {
        free(a);
        return NULL;
    }
    return a;
}

static void on_end(void *who, struct MHD_Connection *c, void **own,
                   enum MHD_RequestTerminationCode code)
{
    struct sl_httpd *h = who;
    struct asked *a = *own;
    struct httpd_slot *slot = slot_of(c);

    (void)code;
    if (slot != NULL)
        httpd_watch_until(&h->watch, slot, SL_HTTPD_IDLE_MS, false);
    *own = NULL;
    if (a == NULL)
        return;
    if (a->begun)
        h->handler.end(h->handler.who, a->state);
    sl_buf_clear(&a->reply.body);
    free(a->target);
    free(a);
}

/* ---- the head of a request ---- */

static const char *header(struct MHD_Connection *c, const char *name)
{
    return MHD_lookup_connection_value(c, MHD_HEADER_KIND, name);
}

static struct sl_view view_of(const char *text)
{
    return (struct sl_view){ (const uint8_t *)(text != NULL ? text : ""),
                             text != NULL ? strlen(text) : 0 };
}

/* libmicrohttpd has refused what is no number; what is beyond 64 bits is too long for all. */
static uint64_t read_length(const char *text)
{
    uint64_t value = 0;

    for (; *text >= '0' && *text <= '9'; text++) {
        if (__builtin_mul_overflow(value, UINT64_C(10), &value) ||
            __builtin_add_overflow(value, (uint64_t)(*text - '0'), &value))
            return UINT64_MAX;
    }
    return *text == '\0' ? value : UINT64_MAX;
}

static void read_head(struct MHD_Connection *c, const struct asked *a, const char *method,
                      struct sl_httpd_request *q)
{
    const char *length = header(c, MHD_HTTP_HEADER_CONTENT_LENGTH);
    const char *coded = header(c, MHD_HTTP_HEADER_TRANSFER_ENCODING);
    const char *shown = header(c, MHD_HTTP_HEADER_AUTHORIZATION);
    const union MHD_ConnectionInfo *info =
        MHD_get_connection_info(c, MHD_CONNECTION_INFO_CLIENT_ADDRESS);

    *q = (struct sl_httpd_request){ .method = method, .target = view_of(a->target) };
    if (shown != NULL && strncasecmp(shown, BEARER, strlen(BEARER)) == 0)
        q->token = view_of(shown + strlen(BEARER));
    q->range = view_of(header(c, MHD_HTTP_HEADER_RANGE));
    q->host = view_of(header(c, MHD_HTTP_HEADER_HOST));
    q->origin = view_of(header(c, MHD_HTTP_HEADER_ORIGIN));
    q->port = info != NULL ? httpd_address_loop_port(info->client_addr) : 0;
    q->framed = length != NULL || coded != NULL;
    q->has_length = length != NULL && coded == NULL;
    q->length = q->has_length ? read_length(length) : 0;
    q->local = info != NULL && httpd_address_local(info->client_addr, &a->server->at);
}

/* ---- the answer ---- */

static ssize_t stream(void *own, uint64_t at, char *to, size_t count)
{
    struct asked *a = own;
    const struct sl_httpd_handler *h = &a->server->handler;
    ssize_t got = h->read(h->who, a->state, at, (uint8_t *)to, count);

    return got > 0 ? got : (ssize_t)MHD_CONTENT_READER_END_WITH_ERROR;
}

static bool set(struct MHD_Response *r, const char *name, const char *value)
{
    return value == NULL || value[0] == '\0' || MHD_add_response_header(r, name, value) == MHD_YES;
}

static bool fill_headers(struct MHD_Response *r, const struct sl_httpd_reply *p)
{
    static const char policy[] = "default-src 'none'; style-src 'unsafe-inline'; "
                                 "frame-ancestors 'none'; base-uri 'none'; form-action 'none'";
    const char *usual = p->secure_page ? policy : "default-src 'none'";
    char retry[16] = "";

    if (p->bare)
        return true;
    if (p->retry_s > 0)
        (void)snprintf(retry, sizeof retry, "%u", p->retry_s);
    return set(r, MHD_HTTP_HEADER_CONTENT_TYPE, p->type != NULL ? p->type : "text/plain") &&
           set(r, MHD_HTTP_HEADER_ALLOW, p->allow) && set(r, MHD_HTTP_HEADER_RETRY_AFTER, retry) &&
           set(r, MHD_HTTP_HEADER_CONTENT_RANGE, p->range) &&
           set(r, MHD_HTTP_HEADER_ACCEPT_RANGES, p->seeks ? "bytes" : NULL) &&
           set(r, MHD_HTTP_HEADER_CACHE_CONTROL, "no-store") &&
           set(r, "X-Content-Type-Options", "nosniff") &&
           set(r, "Referrer-Policy", "no-referrer") &&
           set(r, MHD_HTTP_HEADER_WWW_AUTHENTICATE, p->status == 401 ? "Bearer" : NULL) &&
           set(r, "Content-Security-Policy", p->policy != NULL ? p->policy : usual);
}

static enum MHD_Result answer(struct MHD_Connection *c, struct asked *a, bool close_after)
{
    const struct sl_httpd_reply *p = &a->reply;
    struct MHD_Response *r = NULL;
    union {
        uint8_t *have;
        void *wanted;
    } body = { .have = p->body.at };

    if (p->streams && p->stream > 0)
        r = MHD_create_response_from_callback(p->stream, SL_HTTPD_BLOCK, stream, a, NULL);
    else
        r = MHD_create_response_from_buffer(p->body.len, body.wanted, MHD_RESPMEM_PERSISTENT);
    if (r == NULL)
        return MHD_NO;
    enum MHD_Result done = MHD_NO;
    if (fill_headers(r, p) && (!close_after || set(r, MHD_HTTP_HEADER_CONNECTION, "close")))
        done = MHD_queue_response(c, p->status, r);
    MHD_destroy_response(r); /* the queue holds its own share in it */
    return done;
}

/* The head is there: the handler says what becomes of the rest. */
static enum MHD_Result begin(struct MHD_Connection *c, struct asked *a, const char *method)
{
    struct sl_httpd *h = a->server;
    struct httpd_slot *slot = slot_of(c);
    struct sl_httpd_request q;

    a->begun = true;
    if (slot == NULL)
        return MHD_NO;
    httpd_watch_until(&h->watch, slot, SL_HTTPD_WHOLE_MS, false);
    read_head(c, a, method, &q);
    h->handler.begin(h->handler.who, &q, &a->state, &a->reply);
    a->wanted = a->reply.status == 0;
    if (a->wanted || a->reply.status < 300)
        httpd_watch_until(&h->watch, slot, SL_HTTPD_WHOLE_MS, true);
    a->length = q.length;
    if (!q.framed || a->wanted || (q.has_length && q.length <= SL_HTTPD_DRAIN_MAX))
        return MHD_YES; /* libmicrohttpd asks again when all of the body is there */
    return answer(c, a, true);
}

static enum MHD_Result on_request(void *who, struct MHD_Connection *c, const char *url,
                                  const char *method, const char *version, const char *bytes,
                                  size_t *count, void **own)
{
    struct sl_httpd *h = who;
    struct asked *a = *own;

    (void)url;
    (void)version;
    if (a == NULL)
        return MHD_NO; /* no memory */
    if (!a->begun)
        return begin(c, a, method);
    if (*count > 0) {
        if (a->wanted && *count > a->length - a->got)
            return MHD_NO;
        if (a->wanted)
            memcpy(a->reply.to + a->got, bytes, *count);
        a->got += a->wanted ? *count : 0;
        *count = 0;
        return MHD_YES;
    }
    if (a->wanted) {
        if (a->got != a->length)
            return MHD_NO;
        a->wanted = false;
        h->handler.body(h->handler.who, a->state, &a->reply);
    }
    return answer(c, a, a->reply.status >= 400 && a->reply.status != 404);
}

/* ---- from birth to end ---- */

/* libmicrohttpd would print what it thinks of strangers, with their addresses. */
static void say_nothing(void *who, const char *fmt, va_list ap)
{
    (void)who;
    (void)fmt;
    (void)ap;
}

static struct MHD_Daemon *start(struct sl_httpd *h, const char *pem)
{
    unsigned flags = MHD_USE_INTERNAL_POLLING_THREAD | MHD_USE_THREAD_PER_CONNECTION |
                     MHD_USE_AUTO | MHD_USE_ERROR_LOG | (pem != NULL ? MHD_USE_TLS : 0);
    static const struct sockaddr_in6 every = { .sin6_family = AF_INET6 };
    const struct MHD_OptionItem exclusive[] = {
        { httpd_needs_exclusive_bind() ? MHD_OPTION_LISTENING_ADDRESS_REUSE : MHD_OPTION_END, 0,
          NULL },
        { MHD_OPTION_END, 0, NULL },
    };

    if (h->at.ss_family == AF_INET6) {
        struct sockaddr_in6 six;
        memcpy(&six, &h->at, sizeof six);
        bool all = memcmp(&six.sin6_addr, &every.sin6_addr, sizeof six.sin6_addr) == 0;
        flags |= all ? MHD_USE_DUAL_STACK : MHD_USE_IPv6;
    }
    return MHD_start_daemon(
        flags, 0, NULL, NULL, on_request, h, MHD_OPTION_EXTERNAL_LOGGER, say_nothing, NULL,
        MHD_OPTION_ARRAY, exclusive, MHD_OPTION_SOCK_ADDR, (struct sockaddr *)&h->at,
        MHD_OPTION_CONNECTION_LIMIT, SL_HTTPD_CONNECTIONS, MHD_OPTION_PER_IP_CONNECTION_LIMIT,
        SL_HTTPD_EACH, MHD_OPTION_CONNECTION_TIMEOUT, SL_HTTPD_SILENCE_S,
        MHD_OPTION_CONNECTION_MEMORY_LIMIT, (size_t)SL_HTTPD_HEAD_BYTES,
        MHD_OPTION_THREAD_STACK_SIZE, (size_t)STACK_BYTES, MHD_OPTION_NOTIFY_CONNECTION,
        on_connection, h, MHD_OPTION_URI_LOG_CALLBACK, on_target, h, MHD_OPTION_NOTIFY_COMPLETED,
        on_end, h, /* without a certificate the list ends here */
        pem != NULL ? MHD_OPTION_HTTPS_MEM_KEY : MHD_OPTION_END, pem, MHD_OPTION_HTTPS_MEM_CERT,
        pem, MHD_OPTION_HTTPS_PRIORITIES, TLS, MHD_OPTION_END);
}

sl_rc sl_httpd_new(const struct sl_os *os, const char *listen, struct sl_view pem,
                   const struct sl_httpd_handler *handler, struct sl_httpd **ret,
                   struct sl_err *err)
{
    SL_AUTO_FREE(httpd) *h = calloc(1, sizeof *h);

    SL_TRY(sl_have(h, err));
    h->os = h->watch.os = os;
    h->handler = *handler;
    atomic_flag_clear(&h->watch.latch.taken);
    SL_TRY(httpd_address_read(listen, &h->at, err));
    assert(pem.at != NULL || strncmp(listen, "127.0.0.1:", strlen("127.0.0.1:")) == 0);
    errno = 0;
    h->daemon = start(h, (const char *)pem.at);
    if (h->daemon == NULL && errno != 0)
        return sl_fail_errno(err, _("cannot listen on '%s'"), listen);
    if (h->daemon == NULL)
        return sl_fail(err, SL_E_SYSTEM, _("cannot listen on '%s'"), listen);
    *ret = SL_TAKE(h);
    return SL_OK;
}

void sl_httpd_free(struct sl_httpd *h)
{
    if (h == NULL)
        return;
    if (h->daemon != NULL)
        MHD_stop_daemon(h->daemon);
    free(h);
}

void sl_httpd_where(const struct sl_httpd *h, char ret[SL_HTTPD_LISTEN_TEXT])
{
    const union MHD_DaemonInfo *info = MHD_get_daemon_info(h->daemon, MHD_DAEMON_INFO_BIND_PORT);

    httpd_address_text(&h->at, info != NULL ? info->port : 0, ret);
}

void sl_httpd_tick(struct sl_httpd *h)
{
    httpd_watch_tick(&h->watch);
}
