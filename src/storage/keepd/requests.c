/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Routes and authorises the keeper daemon's HTTP requests. One table defines which token may
 * perform which operation. No operation overwrites or deletes.
 */
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "keepd/internal.h"

#define METHODS "GET, PUT, POST"

enum command {
    CMD_SPACE,
    CMD_BIND,
    CMD_LIST,
    CMD_PUT,
    CMD_GET,
    CMD_PROVE,
    CMD_ENTRY_TOKEN,
    CMD_COUNT
};

/* The commands that each kind of token may use (KEEP-5). */
static const bool ALLOWED[CMD_COUNT][KEEPD_ROLES] = {
    /* The columns are the write, read, audit and entry tokens. */
    [CMD_SPACE] = { true, true, true, false },
    [CMD_BIND] = { true, false, false, false },
    [CMD_LIST] = { false, true, true, false },
    [CMD_PUT] = { true, false, false, true },
    [CMD_GET] = { false, true, false, false },
    [CMD_PROVE] = { true, true, true, false },
    /* CMD_ENTRY_TOKEN also needs the read token, as the request's body. */
    [CMD_ENTRY_TOKEN] = { true, false, false, false },
};

struct request_state {
    struct keepd_operation op;
    struct sl_keep_target target;
    enum command command;
    enum keepd_role role;
    uint8_t nonce[SL_KEEP_NONCE_BYTES];
    /* The tokens that the client presented for CMD_ENTRY_TOKEN. */
    uint8_t write_token[SL_KEEP_TOKEN_BYTES], read_token[SL_KEEP_TOKEN_BYTES];
};

static void reply_with_status(struct sl_httpd_reply *reply, unsigned status)
{
    static const struct {
        unsigned status;
        const char *text;
    } messages[] = {
        { 200, "ok\n" },
        { 201, "stored\n" },
        { 400, "not understood\n" },
        { 401, "no token that is known here\n" },
        { 403, "not with this token\n" },
        { 404, "not here\n" },
        { 405, "only " METHODS "\n" },
        { 409, "something else stands there, and stays\n" },
        { 410, "what stands there is no object any more\n" },
        { 411, "how long it is must be said before\n" },
        { 413, "it has another length than its kind\n" },
        { 416, "no such range\n" },
        { 503, "busy: again in a moment\n" },
        { 507, "full\n" },
    };
    const char *text = "the keeper's disk has trouble\n";

    for (size_t i = 0; i < sizeof messages / sizeof *messages; i++) {
        if (messages[i].status == status)
            text = messages[i].text;
    }
    sl_buf_clear(&reply->body);
    reply->body = sl_buf_upto(SL_KEEP_PAGE_BYTES);
    reply->status = status;
    reply->retry_after_s = status == 503 ? 1 : 0;
    (void)sl_buf_put(&reply->body, sl_view_of(text), NULL);
}

/* Derives the command from the method and the target. Returns 0, or an HTTP error status. */
static unsigned identify_command(const struct sl_httpd_request *http,
                                 const struct sl_keep_target *t, enum command *ret)
{
    bool get = strcmp(http->method, "GET") == 0, put = strcmp(http->method, "PUT") == 0;
    bool post = strcmp(http->method, "POST") == 0;

    if (!get && !put && !post)
        return 405; /* No other method exists, so nothing can be deleted (KEEP-4). */
    if (t->kind == SL_KEEP_FOLDER && !post)
        *ret = get ? CMD_SPACE : CMD_BIND;
    else if (t->kind == SL_KEEP_LIST && get)
        *ret = CMD_LIST;
    else if (t->kind == SL_KEEP_ENTRY_TOKEN && put)
        *ret = CMD_ENTRY_TOKEN;
    else if (t->kind == SL_KEEP_OBJECT)
        *ret = get ? CMD_GET : put ? CMD_PUT : CMD_PROVE;
    else
        return 405;
    return 0;
}

/* Through an onion service or a relay, every client appears to be local. So the secret in the URL
 * is needed too, to recognise the owner. */
static unsigned serve_status_page(struct sl_keepd *k, const struct sl_httpd_request *http,
                                  const struct sl_keep_target *t, struct sl_httpd_reply *reply)
{
    struct sl_buf page = sl_buf_upto(16384);

    if (!sl_constant_time_equal(t->page_secret, sl_secret_expose(k->page_secret).at,
                                sizeof t->page_secret) ||
        !http->is_local || strcmp(http->method, "GET") != 0)
        return 404;
    if (sl_keepd_render_status_page(k, &page, NULL) != SL_OK) {
        sl_buf_clear(&page);
        return 500;
    }
    reply->body = page;
    reply->content_type = "text/html; charset=utf-8";
    reply->is_html_page = true;
    reply->status = 200;
    return 0;
}

static unsigned serve_free_space(struct request_state *req, struct sl_httpd_reply *reply)
{
    char text[SL_KEEP_ANSWER_MAX];
    size_t len =
        sl_keep_free_space_text(sl_keepd_available_space(req->op.keepd, req->op.tenant), text);

    reply->body = sl_buf_upto(sizeof text);
    reply->status = 200;
    return sl_buf_put(&reply->body, (struct sl_view){ (const uint8_t *)text, len }, NULL) == SL_OK
               ? 0
               : 500;
}

static unsigned serve_listing(struct request_state *req, struct sl_httpd_reply *reply)
{
    struct sl_buf page = sl_buf_upto(SL_KEEP_PAGE_BYTES);
    unsigned status = sl_keepd_list_objects(&req->op, &req->target, &page);

    if (status != 200) {
        sl_buf_clear(&page);
        return status;
    }
    reply->body = page;
    reply->status = 200;
    return 0;
}

static unsigned open_object_for_streamed_reply(struct request_state *req,
                                               const struct sl_httpd_request *http,
                                               struct sl_httpd_reply *reply)
{
    struct keepd_operation *op = &req->op;
    size_t size = sl_object_bytes(req->target.object.kind);

    op->from = 0;
    op->count = size;
    if (http->range.len > 0 &&
        sl_keep_range_read(http->range, size, &op->from, &op->count, NULL) != SL_OK)
        return 416;
    unsigned status = sl_keepd_open_object(op, &req->target.object, 0);
    if (status != 200)
        return status;
    reply->content_type = "application/octet-stream";
    reply->is_streamed = true;
    reply->stream_bytes = op->count;
    reply->status = http->range.len > 0 ? 206 : 200;
    if (http->range.len > 0)
        (void)snprintf(reply->range, sizeof reply->range, "bytes %" PRIu64 "-%" PRIu64 "/%zu",
                       op->from, op->from + op->count - 1, size);
    return 0;
}

/* Checks the announced length of the request's body, and chooses the buffer that receives it. */
static unsigned prepare_for_body(struct request_state *req, const struct sl_httpd_request *http,
                                 struct sl_httpd_reply *reply)
{
    bool put = req->command == CMD_PUT, entry = req->command == CMD_ENTRY_TOKEN;
    size_t size = put ? sl_object_bytes(req->target.object.kind) : sizeof req->nonce;

    /* A POST without a body only asks whether the object exists (KEEP-19). */
    if (!put && !entry && (!http->has_body || (http->has_length && http->length == 0)))
        return sl_keepd_open_object(&req->op, &req->target.object, 0);
    if (!http->has_length)
        return 411;
    if (http->length != size)
        return 413; /* A body must have exactly the expected length (KEEP-6). */
    reply->status = 0;
    if (entry) {
        (void)sl_keep_token_read(http->token, req->write_token);
        reply->receive_buffer = req->read_token;
        return 0;
    }
    if (!sl_keepd_acquire_buffer(&req->op) ||
        (put && !sl_keepd_lock_object_name(&req->op, &req->target.object)))
        return 503;
    reply->receive_buffer = put ? req->op.buffer->at : req->nonce;
    return 0;
}

static unsigned bind_invitation_to_folder(struct request_state *req)
{
    sl_rc rc = sl_keepd_create_folder_for_invitation(req->op.keepd, req->op.tenant,
                                                     &req->target.folder, NULL);

    return sl_keepd_http_status_counting_errors(req->op.keepd, rc);
}

/* Handles a request as far as its headers allow. Returns 0 if *reply is filled in, and otherwise
 * the HTTP status to send. */
static unsigned admit_request(struct sl_keepd *k, struct request_state *req,
                              const struct sl_httpd_request *http, struct sl_httpd_reply *reply)
{
    bool valid_target = sl_keep_target_read(http->target, &req->target, NULL) == SL_OK;

    /* The status page needs its secret URL instead of a token (KEEP-17). */
    if (valid_target && req->target.kind == SL_KEEP_OWNER_PAGE)
        return serve_status_page(k, http, &req->target, reply);
    /* A request without a token learns nothing about the server (KEEP-20). */
    if (!valid_target || http->token.len == 0)
        return 404;
    unsigned status = identify_command(http, &req->target, &req->command);
    if (status != 0)
        return status;
    struct keepd_tenant *t = sl_keepd_authenticate(k, http->token, &req->role);
    /* The token may belong to an invitation that cannot be read. */
    if (t == NULL)
        return atomic_load(&k->scan_failures) > 0 ? 500 : 401;
    req->op.uses_entry_token = req->role == KEEPD_ENTRY;
    /* The entry token stores only entries (KEEP-23). */
    if (!ALLOWED[req->command][req->role] ||
        (req->op.uses_entry_token && req->target.object.kind != SL_OBJECT_ENTRY))
        return 403;
    req->op.tenant = t;
    if (req->command == CMD_BIND)
        return http->has_body && (!http->has_length || http->length != 0)
                   ? 413
                   : bind_invitation_to_folder(req);
    if (!atomic_load(&t->bound) || !sl_id_equal(&t->folder, &req->target.folder))
        return 404; /* A token gives access only to its own invitation's folder (KEEP-7). */
    switch (req->command) {
    case CMD_SPACE: return serve_free_space(req, reply);
    case CMD_LIST: return serve_listing(req, reply);
    case CMD_GET: return open_object_for_streamed_reply(req, http, reply);
    case CMD_PUT:
    case CMD_ENTRY_TOKEN:
    case CMD_PROVE: return prepare_for_body(req, http, reply);
    case CMD_BIND:
    case CMD_COUNT: break;
    }
    return 500;
}

static void begin_keeper_request(void *ctx, const struct sl_httpd_request *http, void **state,
                                 struct sl_httpd_reply *reply)
{
    struct request_state *req = calloc(1, sizeof *req);

    if (req == NULL) {
        reply_with_status(reply, 503);
        return;
    }
    req->op = (struct keepd_operation){ .keepd = ctx, .upload_slot = -1, .fd = -1 };
    *state = req;
    unsigned status = admit_request(ctx, req, http, reply);
    if (status == 0)
        return;
    sl_keepd_release_request(&req->op);
    reply->omit_headers = http->token.len == 0;
    if (reply->omit_headers) {
        reply->status = status;
        return;
    }
    reply_with_status(reply, status);
    reply->allow = status == 405 ? METHODS : NULL;
}

static void run_command_with_body(void *ctx, void *state, struct sl_httpd_reply *reply)
{
    struct request_state *req = state;
    unsigned status = 500;

    (void)ctx;
    if (req->command == CMD_PUT) {
        status = sl_keepd_put_object(&req->op, &req->target.object);
    } else if (req->command == CMD_ENTRY_TOKEN) {
        status = sl_keepd_enable_entry_token(req->op.keepd, req->op.tenant, req->write_token,
                                             req->read_token);
    } else {
        struct sl_buf text = sl_buf_upto(SL_KEEP_ANSWER_MAX);
        status = sl_keepd_prove_storage(&req->op, &req->target, req->role == KEEPD_WRITE,
                                        req->nonce, &text);
        if (status == 200) {
            reply->body = text;
            reply->status = 200;
            return;
        }
        sl_buf_clear(&text);
    }
    reply_with_status(reply, status);
}

static ssize_t read_download_chunk(void *ctx, void *state, uint64_t at, uint8_t *to, size_t count)
{
    struct request_state *req = state;
    struct sl_keepd *k = ctx;
    uint64_t rest = at < req->op.count ? req->op.count - at : 0;

    if (count > rest)
        count = (size_t)rest;
    ssize_t got = sl_os_pread_all(k->os, req->op.fd, to, count, (off_t)(req->op.from + at));
    if (got < 0)
        atomic_fetch_add(&k->disk_errors, 1);
    return got;
}

static void release_request_resources(void *ctx, void *state)
{
    struct request_state *req = state;

    (void)ctx;
    if (req == NULL)
        return;
    if (req->op.tenant != NULL || req->op.fd >= 0)
        sl_keepd_release_request(&req->op);
    sl_wipe(req, sizeof *req);
    free(req);
}

const struct sl_httpd_handler sl_keepd_handler = {
    .begin = begin_keeper_request,
    .body = run_command_with_body,
    .read = read_download_chunk,
    .end = release_request_resources,
};
