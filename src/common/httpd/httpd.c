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

#define STACK_BYTES    (512u << 10)
#define BEARER         "Bearer "
#define TLS_PRIORITIES "NORMAL:-VERS-ALL:+VERS-TLS1.3:+VERS-TLS1.2"

struct sl_httpd {
    const struct sl_os *os;
    struct sl_httpd_handler handler;
    struct httpd_tracker tracker;
    struct sockaddr_storage address;
    struct MHD_Daemon *daemon;
};

/* The state of one request and its response, from the request line onwards. */
struct exchange {
    struct sl_httpd *server;
    char *target;
    void *state;
    /* `wants_body` means that the request's body is copied to reply.receive_buffer. */
    bool begin_called, end_called, wants_body;
    uint64_t received, length;
    struct sl_httpd_reply reply;
};

static struct httpd_slot *get_connection_slot(struct MHD_Connection *connection)
{
    const union MHD_ConnectionInfo *info =
        MHD_get_connection_info(connection, MHD_CONNECTION_INFO_SOCKET_CONTEXT);

    return info != NULL ? info->socket_context : NULL;
}

/* Sends small packets at once. Otherwise the pieces of the TLS handshake and the end of a response
 * would each wait a round trip, until the client acknowledges the previous packet. */
static void set_tcp_nodelay(int fd)
{
    int enable = 1;

    /* A failure is ignored, because it only makes the connection slower. */
    (void)setsockopt(fd, IPPROTO_TCP, TCP_NODELAY, (const void *)&enable, sizeof enable);
}

static void on_connection_event(void *ctx, struct MHD_Connection *connection, void **slot,
                                enum MHD_ConnectionNotificationCode code)
{
    struct sl_httpd *server = ctx;

    if (code == MHD_CONNECTION_NOTIFY_STARTED) {
        const union MHD_ConnectionInfo *info =
            MHD_get_connection_info(connection, MHD_CONNECTION_INFO_CONNECTION_FD);
        if (info != NULL)
            set_tcp_nodelay((int)info->connect_fd);
        const union MHD_ConnectionInfo *client =
            MHD_get_connection_info(connection, MHD_CONNECTION_INFO_CLIENT_ADDRESS);
        *slot = info != NULL && client != NULL
                    ? httpd_track_connection(&server->tracker, (int)info->connect_fd,
                                             client->client_addr)
                    : NULL;
    } else if (*slot != NULL) {
        httpd_untrack_connection(&server->tracker, *slot);
        *slot = NULL;
    }
}

/* Saves the request target before libmicrohttpd decodes it. The returned pointer is passed to the
 * other callbacks of this request. */
static void *create_exchange_with_raw_target(void *ctx, const char *target,
                                             struct MHD_Connection *connection)
{
    struct exchange *exchange = calloc(1, sizeof *exchange);

    (void)connection;
    if (exchange == NULL)
        return NULL;
    exchange->server = ctx;
    exchange->target = strdup(target);
    if (exchange->target == NULL) {
        free(exchange);
        return NULL;
    }
    return exchange;
}

static void clean_up_after_request(void *ctx, struct MHD_Connection *connection, void **request_ctx,
                                   enum MHD_RequestTerminationCode code)
{
    struct sl_httpd *server = ctx;
    struct exchange *exchange = *request_ctx;
    struct httpd_slot *slot = get_connection_slot(connection);

    (void)code;
    if (slot != NULL)
        httpd_set_deadline(&server->tracker, slot, SL_HTTPD_IDLE_MS, false);
    *request_ctx = NULL;
    if (exchange == NULL)
        return;
    if (exchange->begin_called)
        server->handler.end(server->handler.ctx, exchange->state);
    sl_buf_clear(&exchange->reply.body);
    free(exchange->target);
    free(exchange);
}

/* ---- parsing an HTTP request's headers ---- */

static const char *get_request_header(struct MHD_Connection *connection, const char *name)
{
    return MHD_lookup_connection_value(connection, MHD_HEADER_KIND, name);
}

static struct sl_view view_or_empty(const char *text)
{
    return (struct sl_view){ (const uint8_t *)(text != NULL ? text : ""),
                             text != NULL ? strlen(text) : 0 };
}

/* libmicrohttpd has already rejected a length that is not a number. A length that overflows 64 bits
 * becomes UINT64_MAX, which exceeds every limit. */
static uint64_t parse_content_length(const char *text)
{
    uint64_t value = 0;

    for (; *text >= '0' && *text <= '9'; text++) {
        if (__builtin_mul_overflow(value, UINT64_C(10), &value) ||
            __builtin_add_overflow(value, (uint64_t)(*text - '0'), &value))
            return UINT64_MAX;
    }
    return *text == '\0' ? value : UINT64_MAX;
}

static void parse_request_headers(struct MHD_Connection *connection,
                                  const struct exchange *exchange, const char *method,
                                  struct sl_httpd_request *request)
{
    const char *length = get_request_header(connection, MHD_HTTP_HEADER_CONTENT_LENGTH);
    const char *encoding = get_request_header(connection, MHD_HTTP_HEADER_TRANSFER_ENCODING);
    const char *authorization = get_request_header(connection, MHD_HTTP_HEADER_AUTHORIZATION);
    const union MHD_ConnectionInfo *info =
        MHD_get_connection_info(connection, MHD_CONNECTION_INFO_CLIENT_ADDRESS);

    *request =
        (struct sl_httpd_request){ .method = method, .target = view_or_empty(exchange->target) };
    if (authorization != NULL && strncasecmp(authorization, BEARER, strlen(BEARER)) == 0)
        request->token = view_or_empty(authorization + strlen(BEARER));
    request->range = view_or_empty(get_request_header(connection, MHD_HTTP_HEADER_RANGE));
    request->host = view_or_empty(get_request_header(connection, MHD_HTTP_HEADER_HOST));
    request->origin = view_or_empty(get_request_header(connection, MHD_HTTP_HEADER_ORIGIN));
    request->port = info != NULL ? httpd_get_loopback_port(info->client_addr) : 0;
    request->has_body = length != NULL || encoding != NULL;
    request->has_length = length != NULL && encoding == NULL;
    request->length = request->has_length ? parse_content_length(length) : 0;
    request->is_local =
        info != NULL && httpd_is_local_client(info->client_addr, &exchange->server->address);
}

/* ---- answering HTTP requests ---- */

static ssize_t supply_response_body(void *request_ctx, uint64_t offset, char *to, size_t count)
{
    struct exchange *exchange = request_ctx;
    const struct sl_httpd_handler *handler = &exchange->server->handler;
    ssize_t received = handler->read(handler->ctx, exchange->state, offset, (uint8_t *)to, count);

    return received > 0 ? received : (ssize_t)MHD_CONTENT_READER_END_WITH_ERROR;
}

static bool add_header_if_set(struct MHD_Response *response, const char *name, const char *value)
{
    return value == NULL || value[0] == '\0' ||
           MHD_add_response_header(response, name, value) == MHD_YES;
}

static bool add_response_headers(struct MHD_Response *response, const struct sl_httpd_reply *reply)
{
    static const char policy[] = "default-src 'none'; style-src 'unsafe-inline'; "
                                 "frame-ancestors 'none'; base-uri 'none'; form-action 'none'";
    const char *default_policy = reply->is_html_page ? policy : "default-src 'none'";
    char retry[16] = "";

    if (reply->omit_headers)
        return true;
    if (reply->retry_after_s > 0)
        (void)snprintf(retry, sizeof retry, "%u", reply->retry_after_s);
    return add_header_if_set(response, MHD_HTTP_HEADER_CONTENT_TYPE,
                             reply->content_type != NULL ? reply->content_type : "text/plain") &&
           add_header_if_set(response, MHD_HTTP_HEADER_ALLOW, reply->allow) &&
           add_header_if_set(response, MHD_HTTP_HEADER_RETRY_AFTER, retry) &&
           add_header_if_set(response, MHD_HTTP_HEADER_CONTENT_RANGE, reply->range) &&
           add_header_if_set(response, MHD_HTTP_HEADER_ACCEPT_RANGES,
                             reply->accepts_ranges ? "bytes" : NULL) &&
           add_header_if_set(response, MHD_HTTP_HEADER_CACHE_CONTROL, "no-store") &&
           add_header_if_set(response, "X-Content-Type-Options", "nosniff") &&
           add_header_if_set(response, "Referrer-Policy", "no-referrer") &&
           add_header_if_set(response, MHD_HTTP_HEADER_WWW_AUTHENTICATE,
                             reply->status == 401 ? "Bearer" : NULL) &&
           add_header_if_set(response, "Content-Security-Policy",
                             reply->policy != NULL ? reply->policy : default_policy);
}

static enum MHD_Result queue_response(struct MHD_Connection *connection, struct exchange *exchange,
                                      bool close_after)
{
    const struct sl_httpd_reply *reply = &exchange->reply;
    struct MHD_Response *response = NULL;
    union {
        uint8_t *as_bytes;
        void *as_void;
    } body = { .as_bytes = reply->body.at };

    if (reply->is_streamed && reply->stream_bytes > 0)
        response = MHD_create_response_from_callback(reply->stream_bytes, SL_HTTPD_BLOCK,
                                                     supply_response_body, exchange, NULL);
    else
        response =
            MHD_create_response_from_buffer(reply->body.len, body.as_void, MHD_RESPMEM_PERSISTENT);
    if (response == NULL)
        return MHD_NO;
    enum MHD_Result result = MHD_NO;
    if (add_response_headers(response, reply) &&
        (!close_after || add_header_if_set(response, MHD_HTTP_HEADER_CONNECTION, "close")))
        result = MHD_queue_response(connection, reply->status, response);
    MHD_destroy_response(response); /* The queue holds its own reference to the response. */
    return result;
}

/* Runs once the headers have arrived. The handler then decides whether to receive the body or to
 * reply without it. */
static enum MHD_Result pass_request_headers_to_handler(struct MHD_Connection *connection,
                                                       struct exchange *exchange,
                                                       const char *method)
{
    struct sl_httpd *server = exchange->server;
    struct httpd_slot *slot = get_connection_slot(connection);
    struct sl_httpd_request request;

    if (slot == NULL)
        return MHD_NO;
    exchange->begin_called = true;
    httpd_set_deadline(&server->tracker, slot, SL_HTTPD_REQUEST_MS, false);
    parse_request_headers(connection, exchange, method, &request);
    server->handler.begin(server->handler.ctx, &request, &exchange->state, &exchange->reply);
    exchange->wants_body = exchange->reply.status == 0;
    if (exchange->wants_body || exchange->reply.status < 300)
        httpd_set_deadline(&server->tracker, slot, SL_HTTPD_REQUEST_MS, true);
    exchange->length = request.length;
    /* libmicrohttpd calls handle_request() again when the whole body has arrived. */
    if (!request.has_body || exchange->wants_body ||
        (request.has_length && request.length <= SL_HTTPD_DRAIN_MAX))
        return MHD_YES;
    return queue_response(connection, exchange, true);
}

static enum MHD_Result handle_request(void *ctx, struct MHD_Connection *connection, const char *url,
                                      const char *method, const char *version, const char *bytes,
                                      size_t *count, void **request_ctx)
{
    struct sl_httpd *server = ctx;
    struct exchange *exchange = *request_ctx;

    (void)url;
    (void)version;
    if (exchange == NULL)
        return MHD_NO; /* create_exchange_with_raw_target() ran out of memory. */
    if (!exchange->begin_called)
        return pass_request_headers_to_handler(connection, exchange, method);
    if (*count > 0) {
        if (exchange->wants_body && *count > exchange->length - exchange->received)
            return MHD_NO;
        if (exchange->wants_body)
            memcpy(exchange->reply.receive_buffer + exchange->received, bytes, *count);
        exchange->received += exchange->wants_body ? *count : 0;
        *count = 0;
        return MHD_YES;
    }
    if (exchange->wants_body) {
        if (exchange->received != exchange->length)
            return MHD_NO;
        exchange->wants_body = false;
        server->handler.body(server->handler.ctx, exchange->state, &exchange->reply);
    }
    return queue_response(connection, exchange,
                          exchange->reply.status >= 400 && exchange->reply.status != 404);
}

/* ---- starting and stopping the server ---- */

/* libmicrohttpd's default logger would print messages about clients, including their addresses. */
static void discard_log_message(void *ctx, const char *fmt, va_list ap)
{
    (void)ctx;
    (void)fmt;
    (void)ap;
}

static struct MHD_Daemon *start_http_daemon(struct sl_httpd *server, const char *pem)
{
    unsigned flags = MHD_USE_INTERNAL_POLLING_THREAD | MHD_USE_THREAD_PER_CONNECTION |
                     MHD_USE_AUTO | MHD_USE_ERROR_LOG | (pem != NULL ? MHD_USE_TLS : 0);
    static const struct sockaddr_in6 any_address = { .sin6_family = AF_INET6 };
    const struct MHD_OptionItem exclusive[] = {
        { httpd_needs_exclusive_bind() ? MHD_OPTION_LISTENING_ADDRESS_REUSE : MHD_OPTION_END, 0,
          NULL },
        { MHD_OPTION_END, 0, NULL },
    };

    if (server->address.ss_family == AF_INET6) {
        struct sockaddr_in6 ipv6;
        memcpy(&ipv6, &server->address, sizeof ipv6);
        bool is_any_address =
            memcmp(&ipv6.sin6_addr, &any_address.sin6_addr, sizeof ipv6.sin6_addr) == 0;
        flags |= is_any_address ? MHD_USE_DUAL_STACK : MHD_USE_IPv6;
    }
    return MHD_start_daemon(
        flags, 0, NULL, NULL, handle_request, server, MHD_OPTION_EXTERNAL_LOGGER,
        discard_log_message, NULL, MHD_OPTION_ARRAY, exclusive, MHD_OPTION_SOCK_ADDR,
        (struct sockaddr *)&server->address, MHD_OPTION_CONNECTION_LIMIT, SL_HTTPD_CONNECTIONS_MAX,
        MHD_OPTION_PER_IP_CONNECTION_LIMIT, SL_HTTPD_PER_IP_MAX, MHD_OPTION_CONNECTION_TIMEOUT,
        SL_HTTPD_STALL_S, MHD_OPTION_CONNECTION_MEMORY_LIMIT, (size_t)SL_HTTPD_HEADER_BYTES,
        MHD_OPTION_THREAD_STACK_SIZE, (size_t)STACK_BYTES, MHD_OPTION_NOTIFY_CONNECTION,
        on_connection_event, server, MHD_OPTION_URI_LOG_CALLBACK, create_exchange_with_raw_target,
        server, MHD_OPTION_NOTIFY_COMPLETED, clean_up_after_request,
        server, /* Without a certificate, the options end here. */
        pem != NULL ? MHD_OPTION_HTTPS_MEM_KEY : MHD_OPTION_END, pem, MHD_OPTION_HTTPS_MEM_CERT,
        pem, MHD_OPTION_HTTPS_PRIORITIES, TLS_PRIORITIES, MHD_OPTION_END);
}

sl_rc sl_httpd_start(const struct sl_os *os, const char *listen, struct sl_view pem,
                     const struct sl_httpd_handler *handler, struct sl_httpd **ret,
                     struct sl_err *err)
{
    SL_AUTO_FREE(httpd) *server = calloc(1, sizeof *server);

    SL_TRY(sl_check_alloc(server, err));
    server->os = server->tracker.os = os;
    server->handler = *handler;
    atomic_flag_clear(&server->tracker.spinlock.locked);
    SL_TRY(httpd_parse_address(listen, &server->address, err));
    assert(pem.at != NULL || strncmp(listen, "127.0.0.1:", strlen("127.0.0.1:")) == 0);
    errno = 0;
    server->daemon = start_http_daemon(server, (const char *)pem.at);
    if (server->daemon == NULL && errno != 0)
        return sl_fail_errno(err, _("cannot listen on '%s'"), listen);
    if (server->daemon == NULL)
        return sl_fail(err, SL_E_SYSTEM, _("cannot listen on '%s'"), listen);
    *ret = SL_TAKE(server);
    return SL_OK;
}

void sl_httpd_free(struct sl_httpd *server)
{
    if (server == NULL)
        return;
    if (server->daemon != NULL)
        MHD_stop_daemon(server->daemon);
    free(server);
}

void sl_httpd_get_listen_address(const struct sl_httpd *server, char ret[SL_HTTPD_LISTEN_TEXT])
{
    const union MHD_DaemonInfo *info =
        MHD_get_daemon_info(server->daemon, MHD_DAEMON_INFO_BIND_PORT);

    httpd_format_address(&server->address, info != NULL ? info->port : 0, ret);
}

void sl_httpd_enforce_deadlines(struct sl_httpd *server)
{
    httpd_shut_down_expired_connections(&server->tracker);
}
