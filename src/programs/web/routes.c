/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Authenticates and routes HTTP requests. Every request must come from this account, to this exact
 * address, and not from another site. All requests except those for the page itself and for a
 * ticket's file must also carry a window's key. Cookies are not used, because every port on the
 * host would receive them.
 */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "crypto/secret.h"
#include "web/internal.h"

#define TICKET    "/ticket/"
#define REPLY_MAX (8u << 20)

static const struct row {
    const char *target;
    web_route *answer;
    bool waits; /* for a disk, perhaps: it is called without the latch */
} ROUTES[] = {
    { "/state", web_state, false },      { "/run", web_run_begin, false },
    { "/upload", web_upload, false },    { "/answer", web_run_answer, false },
    { "/stop", web_run_stop, false },    { "/forget", web_run_forget, false },
    { "/leave", web_leave, false },      { "/keys", web_keys, true },
    { "/ticket", web_ticket, true },     { "/passphrase", web_passphrase, true },
    { "/reply", web_step_reply, false },
};

struct request {
    const struct row *row;
    char key[WEB_TOKEN_TEXT];
    struct sl_secret *body; /* it may have a passphrase */
    struct web_clip clip;
    struct web_wish wish; /* for a route that waits: its window may be closed meanwhile */
};

bool web_field(const struct sl_json *fields, const char *key, char ret[SL_PATH_MAX + 1])
{
    size_t len = 0;

    memset(ret, 0, SL_PATH_MAX + 1);
    return sl_json_get_base64(fields, key, (uint8_t *)ret, SL_PATH_MAX, &len, NULL) == SL_OK &&
           len > 0 && strlen(ret) == len;
}

/* 0: it may be heard. A name that somebody bent to 127.0.0.1 shows in Host. */
static unsigned turn_away(const struct web *w, const struct sl_httpd_request *q)
{
    char origin[SL_HTTPD_LISTEN_TEXT];
    unsigned port = w->port;

    (void)snprintf(origin, sizeof origin, "http://127.0.0.1:%u", port);
    if (!sl_view_is(q->host, origin + strlen("http://")))
        return 421;
    if (q->origin.len > 0 && !sl_view_is(q->origin, origin))
        return 403;
    return sl_httpd_is_own(w->os, q->port, port) ? 0 : 403;
}

static unsigned give_text(struct sl_httpd_reply *r, const char *text)
{
    r->body = sl_buf_upto(REPLY_MAX);
    return sl_buf_put(&r->body, sl_view_of(text), NULL) == SL_OK ? 200 : 503;
}

static unsigned get(struct web *w, const struct sl_httpd_request *q, struct request *own,
                    struct sl_httpd_reply *r)
{
    const size_t len = strlen(TICKET);

    if (q->target.len > len && memcmp(q->target.at, TICKET, len) == 0)
        return web_clip_open(w, (struct sl_view){ q->target.at + len, q->target.len - len },
                             q->range, &own->clip, r);
    if (!sl_view_is(q->target, "/"))
        return 404;
    r->type = "text/html; charset=utf-8";
    r->policy = web_page_policy;
    return give_text(r, web_page);
}

/* 0: its body is wanted. */
static unsigned post(struct web *w, const struct sl_httpd_request *q, struct request *own,
                     struct sl_httpd_reply *r)
{
    bool enters = sl_view_is(q->target, "/enter");

    sl_latch_take(w->os, &w->latch);
    const struct web_window *v =
        enters ? web_window_admit(w, q->token) : web_window_of(w, q->token);
    if (v != NULL)
        memcpy(own->key, v->key, sizeof own->key);
    sl_latch_drop(&w->latch);
    if (v == NULL)
        return 401;
    if (enters)
        return give_text(r, own->key);
    for (size_t i = 0; i < sizeof ROUTES / sizeof *ROUTES; i++)
        if (sl_view_is(q->target, ROUTES[i].target))
            own->row = &ROUTES[i];
    if (own->row == NULL)
        return 404;
    if (q->length == 0 || q->length > WEB_BODY_MAX)
        return q->length == 0 ? 411 : 413;
    if (sl_secret_blank(q->length, &own->body, NULL) != SL_OK)
        return 503;
    r->to = sl_secret_fill(own->body);
    return 0;
}

static void begin(void *who, const struct sl_httpd_request *q, void **state,
                  struct sl_httpd_reply *r)
{
    r->status = turn_away(who, q);
    r->bare = r->status != 0;
    if (r->bare)
        return;
    *state = calloc(1, sizeof(struct request));
    if (*state == NULL)
        r->status = 503;
    else if (strcmp(q->method, "GET") == 0)
        r->status = get(who, q, *state, r);
    else if (strcmp(q->method, "POST") == 0)
        r->status = post(who, q, *state, r);
    else
        r->status = 405;
    r->allow = r->status == 405 ? "GET, POST" : NULL;
}

static unsigned route(struct request *own, struct web_asked *a)
{
    struct web *w = a->web;
    unsigned status = 401;

    sl_latch_take(w->os, &w->latch);
    a->window = web_window_of(w, sl_view_of(own->key));
    bool waits = a->window != NULL && own->row->waits;
    if (waits) {
        own->wish = a->window->wish;
        a->wish = &own->wish;
    } else if (a->window != NULL) {
        a->wish = &a->window->wish;
        status = own->row->answer(a);
    }
    sl_latch_drop(&w->latch);
    return waits ? own->row->answer(a) : status;
}

/* One line of JSON; what follows it goes to the command as it is, and is never parsed here. */
static void body(void *who, void *state, struct sl_httpd_reply *r)
{
    SL_AUTO_FREE(json) *fields = NULL;
    SL_AUTO_CLEAR(buf) text = sl_buf_upto(REPLY_MAX);
    struct request *own = state;
    struct sl_err err = { 0 };
    struct sl_json_pen pen = sl_json_to(&text, &err);
    struct web_asked a = {
        .web = who, .input = sl_secret_expose(own->body), .pen = &pen, .reply = r
    };

    r->status = 400;
    if (sl_json_read(sl_view_until(&a.input, '\n'), &fields, &err) != SL_OK)
        return;
    a.fields = fields;
    sl_json_object(&pen, NULL);
    r->status = route(own, &a);
    sl_json_end(&pen);
    r->type = "application/json";
    if (r->status != 200 || r->body.limit > 0) /* it has brought a body of its own */
        return;
    if (sl_json_finish(&pen) != SL_OK)
        r->status = 503;
    r->body = text;
    text = sl_buf_upto(0);
}

static ssize_t read_clip(void *, void *state, uint64_t at, uint8_t *to, size_t count)
{
    const struct web_clip *c = &((const struct request *)state)->clip;

    return sl_os_pread_all(c->file.os, c->file.fd, to, count, (off_t)(c->from + at));
}

static void end(void *, void *state)
{
    struct request *own = state;

    if (own == NULL)
        return;
    if (own->clip.file.os != NULL)
        sl_fd_clear(&own->clip.file);
    sl_secret_free(own->body);
    free(own);
}

struct sl_httpd_handler web_handler(struct web *w)
{
    return (struct sl_httpd_handler){ w, begin, body, read_clip, end };
}
