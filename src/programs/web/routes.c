/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Authenticates and routes HTTP requests. Every request must come from this account, to this exact
 * address, and not from another site. All requests except those for the two pages and for a
 * ticket's file must also carry a window's key. Cookies are not used, because every port on the
 * host would receive them.
 */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "crypto/secret.h"
#include "publish/app_page.h"
#include "web/internal.h"

#define TICKET_PREFIX   "/ticket/"
#define REPLY_MAX       (8u << 20)
/* Practice is the app, which adds its own policy. In a sandbox it has no origin, so it can neither
 * call this server nor open a real folder. */
#define PRACTICE_POLICY "sandbox allow-scripts allow-forms; frame-ancestors 'none'"

static const struct route {
    const char *target;
    web_route *handle;
    bool may_block; /* The handler may wait for a disk, so it runs without the spinlock. */
} ROUTES[] = {
    { "/state", web_reply_with_session_state, false },
    { "/run", web_handle_start_run, false },
    { "/upload", web_receive_upload_chunk, false },
    { "/answer", web_handle_run_result, false },
    { "/stop", web_handle_stop_run, false },
    { "/forget", web_handle_forget_run, false },
    { "/leave", web_handle_close_window, false },
    { "/lock", web_handle_lock, false },
    { "/keep-one", web_handle_keep_one_passphrase, false },
    { "/keys", web_handle_list_keys, true },
    { "/ticket", web_handle_issue_file_access_ticket, true },
    { "/passphrase", web_handle_passphrase, true },
    { "/reply", web_handle_step_reply, false },
    { "/exchange", web_handle_exchange, false },
};

struct http_exchange {
    const struct route *route;
    char key[WEB_TOKEN_TEXT];
    struct sl_secret *body; /* The body may contain a passphrase. */
    struct web_clip clip;
    /* A route that may block uses this copy, because its window may be closed meanwhile. */
    struct web_settings settings;
};

bool web_decode_base64_field(const struct sl_json *fields, const char *key,
                             char ret[SL_PATH_MAX + 1])
{
    size_t len = 0;

    memset(ret, 0, SL_PATH_MAX + 1);
    return sl_json_get_base64(fields, key, (uint8_t *)ret, SL_PATH_MAX, &len, NULL) == SL_OK &&
           len > 0 && strlen(ret) == len;
}

/* Returns 0 if the request may proceed, or else an HTTP status. Checking the Host header prevents
 * DNS rebinding, in which an attacker's name resolves to 127.0.0.1. */
static unsigned check_requester(const struct web_server *server,
                                const struct sl_httpd_request *http)
{
    char origin[SL_HTTPD_LISTEN_TEXT];
    unsigned port = server->port;

    (void)snprintf(origin, sizeof origin, "http://127.0.0.1:%u", port);
    if (!sl_view_is(http->host, origin + strlen("http://")))
        return 421;
    if (http->origin.len > 0 && !sl_view_is(http->origin, origin))
        return 403;
    return sl_httpd_is_same_user(server->os, http->port, port) ? 0 : 403;
}

static unsigned set_reply_text(struct sl_httpd_reply *reply, const char *text)
{
    reply->body = sl_buf_upto(REPLY_MAX);
    return sl_buf_put(&reply->body, sl_view_of(text), NULL) == SL_OK ? 200 : 503;
}

static bool cut_prefix(struct sl_view *text, const char *prefix)
{
    const size_t len = strlen(prefix);

    if (text->len < len || memcmp(text->at, prefix, len) != 0)
        return false;
    *text = (struct sl_view){ text->at + len, text->len - len };
    return true;
}

bool web_has_practice(void)
{
    return sl_app_page_text[0] != '\0';
}

/* The page needs no token. Using one up tells the process that made it that its browser works. */
static unsigned serve_practice(const struct web_server *server, struct sl_view token,
                               struct http_exchange *exchange, struct sl_httpd_reply *reply)
{
    (void)web_runtime_consume_token(server->runtime, token, &exchange->settings);
    reply->content_type = "text/html; charset=utf-8";
    reply->policy = PRACTICE_POLICY;
    return set_reply_text(reply, sl_app_page_text);
}

static unsigned serve_get(struct web_server *server, const struct sl_httpd_request *http,
                          struct http_exchange *exchange, struct sl_httpd_reply *reply)
{
    struct sl_view rest = http->target;

    if (cut_prefix(&rest, TICKET_PREFIX) && rest.len > 0)
        return web_open_file_for_ticket(server, rest, http->range, &exchange->clip, reply);
    if (cut_prefix(&rest, WEB_PRACTICE_PATH) && web_has_practice())
        return serve_practice(server, rest, exchange, reply);
    if (!sl_view_is(http->target, "/"))
        return 404;
    reply->content_type = "text/html; charset=utf-8";
    reply->policy = web_page_policy;
    return set_reply_text(reply, web_page);
}

/* Authenticates the window and finds the route. Returns 0 if the body should now be read, or else
 * the reply's HTTP status. */
static unsigned admit_post(struct web_server *server, const struct sl_httpd_request *http,
                           struct http_exchange *exchange, struct sl_httpd_reply *reply)
{
    bool is_new_window = sl_view_is(http->target, "/enter");

    sl_spinlock_lock(server->os, &server->spinlock);
    const struct web_window *window = is_new_window
                                          ? web_window_create_for_token(server, http->token)
                                          : web_window_use(server, http->token);
    if (window != NULL)
        memcpy(exchange->key, window->key, sizeof exchange->key);
    sl_spinlock_unlock(&server->spinlock);
    if (window == NULL)
        return 401;
    if (is_new_window)
        return set_reply_text(reply, exchange->key);
    for (size_t i = 0; i < sizeof ROUTES / sizeof *ROUTES; i++)
        if (sl_view_is(http->target, ROUTES[i].target))
            exchange->route = &ROUTES[i];
    if (exchange->route == NULL)
        return 404;
    if (http->length == 0 || http->length > WEB_BODY_MAX)
        return http->length == 0 ? 411 : 413;
    if (sl_secret_new_zeroed(http->length, &exchange->body, NULL) != SL_OK)
        return 503;
    reply->receive_buffer = sl_secret_fill(exchange->body);
    return 0;
}

static void admit_request(void *ctx, const struct sl_httpd_request *http, void **state,
                          struct sl_httpd_reply *reply)
{
    reply->status = check_requester(ctx, http);
    reply->omit_headers = reply->status != 0;
    if (reply->omit_headers)
        return;
    *state = calloc(1, sizeof(struct http_exchange));
    if (*state == NULL)
        reply->status = 503;
    else if (strcmp(http->method, "GET") == 0)
        reply->status = serve_get(ctx, http, *state, reply);
    else if (strcmp(http->method, "POST") == 0)
        reply->status = admit_post(ctx, http, *state, reply);
    else
        reply->status = 405;
    reply->allow = reply->status == 405 ? "GET, POST" : NULL;
}

static unsigned dispatch_to_route(struct http_exchange *exchange, struct web_request *request)
{
    struct web_server *server = request->server;
    unsigned status = 401;

    sl_spinlock_lock(server->os, &server->spinlock);
    request->window = web_window_use(server, sl_view_of(exchange->key));
    bool may_block = request->window != NULL && exchange->route->may_block;
    if (may_block) {
        exchange->settings = request->window->settings;
        request->settings = &exchange->settings;
    } else if (request->window != NULL) {
        request->settings = &request->window->settings;
        status = exchange->route->handle(request);
    }
    sl_spinlock_unlock(&server->spinlock);
    return may_block ? exchange->route->handle(request) : status;
}

/* The body begins with one line of JSON. The rest goes to the command unchanged, and is never
 * parsed here. */
static void serve_post(void *ctx, void *state, struct sl_httpd_reply *reply)
{
    SL_AUTO_FREE(json) *fields = NULL;
    SL_AUTO_CLEAR(buf) text = sl_buf_upto(REPLY_MAX);
    struct http_exchange *exchange = state;
    struct sl_err err = { 0 };
    struct sl_json_writer writer = sl_json_writer_new(&text, &err);
    struct web_request request = {
        .server = ctx, .input = sl_secret_expose(exchange->body), .writer = &writer, .reply = reply
    };

    reply->status = 400;
    if (sl_json_parse(sl_view_until(&request.input, '\n'), &fields, &err) != SL_OK)
        return;
    request.fields = fields;
    sl_json_begin_object(&writer, NULL);
    reply->status = dispatch_to_route(exchange, &request);
    sl_json_end(&writer);
    reply->content_type = "application/json";
    /* The JSON is discarded after an error, or if the route has set its own reply body. */
    if (reply->status != 200 || reply->body.limit > 0)
        return;
    if (sl_json_finish(&writer) != SL_OK)
        reply->status = 503;
    reply->body = text;
    text = sl_buf_upto(0);
}

static ssize_t read_ticket_file(void *, void *state, uint64_t offset, uint8_t *buffer, size_t count)
{
    const struct web_clip *clip = &((const struct http_exchange *)state)->clip;

    return sl_os_pread_all(clip->file.os, clip->file.fd, buffer, count,
                           (off_t)(clip->offset + offset));
}

static void free_request_state(void *, void *state)
{
    struct http_exchange *exchange = state;

    if (exchange == NULL)
        return;
    if (exchange->clip.file.os != NULL)
        sl_fd_clear(&exchange->clip.file);
    sl_secret_free(exchange->body);
    free(exchange);
}

struct sl_httpd_handler web_make_http_handler(struct web_server *server)
{
    return (struct sl_httpd_handler){ server, admit_request, serve_post, read_ticket_file,
                                      free_request_state };
}
