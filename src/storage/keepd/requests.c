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

enum verb { VERB_SPACE, VERB_OPEN, VERB_LIST, VERB_PUT, VERB_GET, VERB_PROVE, VERB_ENTRY, VERBS };

/* KEEP-5: who may do what. */
static const bool MAY[VERBS][KEEPD_RIGHTS] = {
    /*               write  read   audit  entry */
    [VERB_SPACE] = { true, true, true, false },   [VERB_OPEN] = { true, false, false, false },
    [VERB_LIST] = { false, true, true, false },   [VERB_PUT] = { true, false, false, true },
    [VERB_GET] = { false, true, false, false },   [VERB_PROVE] = { true, true, true, false },
    [VERB_ENTRY] = { true, false, false, false }, /* and the one that reads in the body */
};

struct asked {
    struct keepd_object object;
    struct sl_keep_target target;
    enum verb verb;
    enum keepd_right right;
    uint8_t nonce[SL_KEEP_NONCE_BYTES];
    uint8_t write[SL_KEEP_TOKEN_BYTES], read[SL_KEEP_TOKEN_BYTES]; /* shown for VERB_ENTRY */
};

static void say(struct sl_httpd_reply *r, unsigned status)
{
    static const struct {
        unsigned status;
        const char *text;
    } words[] = {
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

    for (size_t i = 0; i < sizeof words / sizeof *words; i++) {
        if (words[i].status == status)
            text = words[i].text;
    }
    sl_buf_clear(&r->body);
    r->body = sl_buf_upto(SL_KEEP_PAGE_BYTES);
    r->status = status;
    r->retry_s = status == 503 ? 1 : 0;
    (void)sl_buf_put(&r->body, sl_view_of(text), NULL);
}

/* Which verb it is; 0, or the status that says why none. */
static unsigned find_verb(const struct sl_httpd_request *q, const struct sl_keep_target *t,
                          enum verb *ret)
{
    bool get = strcmp(q->method, "GET") == 0, put = strcmp(q->method, "PUT") == 0;
    bool post = strcmp(q->method, "POST") == 0;

    if (!get && !put && !post)
        return 405; /* KEEP-4 */
    if (t->what == SL_KEEP_FOLDER && !post)
        *ret = get ? VERB_SPACE : VERB_OPEN;
    else if (t->what == SL_KEEP_LIST && get)
        *ret = VERB_LIST;
    else if (t->what == SL_KEEP_ENTRY && put)
        *ret = VERB_ENTRY;
    else if (t->what == SL_KEEP_OBJECT)
        *ret = get ? VERB_GET : put ? VERB_PUT : VERB_PROVE;
    else
        return 405;
    return 0;
}

/* Through an onion service or a relay the whole world comes from this very machine: only the secret
 * in the address tells the owner from it. */
static unsigned show_page(struct sl_keepd *k, const struct sl_httpd_request *q,
                          const struct sl_keep_target *t, struct sl_httpd_reply *r)
{
    struct sl_buf page = sl_buf_upto(16384);

    if (!sl_same(t->page, sl_secret_expose(k->page).at, sizeof t->page) || !q->local ||
        strcmp(q->method, "GET") != 0)
        return 404;
    if (keepd_page(k, &page, NULL) != SL_OK) {
        sl_buf_clear(&page);
        return 500;
    }
    r->body = page;
    r->type = "text/html; charset=utf-8";
    r->secure_page = true;
    r->status = 200;
    return 0;
}

static unsigned show_space(struct asked *a, struct sl_httpd_reply *r)
{
    char text[SL_KEEP_ANSWER_MAX];
    size_t len = sl_keep_space_text(keepd_space(a->object.keepd, a->object.tenant), text);

    r->body = sl_buf_upto(sizeof text);
    r->status = 200;
    return sl_buf_put(&r->body, (struct sl_view){ (const uint8_t *)text, len }, NULL) == SL_OK
               ? 0
               : 500;
}

static unsigned show_list(struct asked *a, struct sl_httpd_reply *r)
{
    struct sl_buf page = sl_buf_upto(SL_KEEP_PAGE_BYTES);
    unsigned status = keepd_list(&a->object, &a->target, &page);

    if (status != 200) {
        sl_buf_clear(&page);
        return status;
    }
    r->body = page;
    r->status = 200;
    return 0;
}

static unsigned open_object(struct asked *a, const struct sl_httpd_request *q,
                            struct sl_httpd_reply *r)
{
    struct keepd_object *o = &a->object;
    size_t size = sl_object_bytes(a->target.object.kind);

    o->from = 0;
    o->count = size;
    if (q->range.len > 0 && sl_keep_range_read(q->range, size, &o->from, &o->count, NULL) != SL_OK)
        return 416;
    unsigned status = keepd_open(o, &a->target.object, 0);
    if (status != 200)
        return status;
    r->type = "application/octet-stream";
    r->streams = true;
    r->stream = o->count;
    r->status = q->range.len > 0 ? 206 : 200;
    if (q->range.len > 0)
        (void)snprintf(r->range, sizeof r->range, "bytes %" PRIu64 "-%" PRIu64 "/%zu", o->from,
                       o->from + o->count - 1, size);
    return 0;
}

/* A body is expected: where does it go? */
static unsigned expect_body(struct asked *a, const struct sl_httpd_request *q,
                            struct sl_httpd_reply *r)
{
    bool put = a->verb == VERB_PUT, entry = a->verb == VERB_ENTRY;
    size_t size = put ? sl_object_bytes(a->target.object.kind) : sizeof a->nonce;

    if (!put && !entry && (!q->framed || (q->has_length && q->length == 0))) /* KEEP-19 */
        return keepd_open(&a->object, &a->target.object, 0);
    if (!q->has_length)
        return 411;
    if (q->length != size)
        return 413; /* KEEP-6 */
    r->status = 0;
    if (entry) {
        (void)sl_keep_token_read(q->token, a->write);
        r->to = a->read;
        return 0;
    }
    if (!keepd_hold_buffer(&a->object) || (put && !keepd_hold_name(&a->object, &a->target.object)))
        return 503;
    r->to = put ? a->object.buffer->at : a->nonce;
    return 0;
}

static unsigned open_folder(struct asked *a)
{
    sl_rc rc = keepd_bind(a->object.keepd, a->object.tenant, &a->target.folder, NULL);

    return keepd_status_of(a->object.keepd, rc);
}

/* Everything that is known from the head alone. 0 where *r is filled, else a status. */
static unsigned head(struct sl_keepd *k, struct asked *a, const struct sl_httpd_request *q,
                     struct sl_httpd_reply *r)
{
    bool named = sl_keep_target_read(q->target, &a->target, NULL) == SL_OK;

    if (named && a->target.what == SL_KEEP_OWNER) /* KEEP-17 */
        return show_page(k, q, &a->target, r);
    if (!named || q->token.len == 0) /* KEEP-20 */
        return 404;
    unsigned status = find_verb(q, &a->target, &a->verb);
    if (status != 0)
        return status;
    struct keepd_tenant *t = keepd_whose(k, q->token, &a->right);
    if (t == NULL)
        return 401;
    a->object.enters = a->right == KEEPD_ENTRY;
    if (!MAY[a->verb][a->right] ||
        (a->object.enters && a->target.object.kind != SL_OBJECT_SLIP)) /* KEEP-23 */
        return 403;
    a->object.tenant = t;
    if (a->verb == VERB_OPEN)
        return q->framed && (!q->has_length || q->length != 0) ? 413 : open_folder(a);
    if (!atomic_load(&t->bound) || !sl_id_same(&t->folder, &a->target.folder))
        return 404; /* KEEP-7 */
    switch (a->verb) {
    case VERB_SPACE: return show_space(a, r);
    case VERB_LIST: return show_list(a, r);
    case VERB_GET: return open_object(a, q, r);
    case VERB_PUT:
    case VERB_ENTRY:
    case VERB_PROVE: return expect_body(a, q, r);
    case VERB_OPEN:
    case VERBS: break;
    }
    return 500;
}

static void begin(void *who, const struct sl_httpd_request *q, void **state,
                  struct sl_httpd_reply *r)
{
    struct asked *a = calloc(1, sizeof *a);

    if (a == NULL) {
        say(r, 503);
        return;
    }
    a->object = (struct keepd_object){ .keepd = who, .storing = -1, .fd = -1 };
    *state = a;
    unsigned status = head(who, a, q, r);
    if (status == 0)
        return;
    keepd_let_go(&a->object);
    r->bare = q->token.len == 0;
    if (r->bare) {
        r->status = status;
        return;
    }
    say(r, status);
    r->allow = status == 405 ? METHODS : NULL;
}

static void body(void *who, void *state, struct sl_httpd_reply *r)
{
    struct asked *a = state;
    unsigned status = 500;

    (void)who;
    if (a->verb == VERB_PUT) {
        status = keepd_put(&a->object, &a->target.object);
    } else if (a->verb == VERB_ENTRY) {
        status = keepd_entry_take(a->object.keepd, a->object.tenant, a->write, a->read);
    } else {
        struct sl_buf text = sl_buf_upto(SL_KEEP_ANSWER_MAX);
        status = keepd_prove(&a->object, &a->target, a->right == KEEPD_WRITE, a->nonce, &text);
        if (status == 200) {
            r->body = text;
            r->status = 200;
            return;
        }
        sl_buf_clear(&text);
    }
    say(r, status);
}

static ssize_t read_on(void *who, void *state, uint64_t at, uint8_t *to, size_t count)
{
    struct asked *a = state;
    struct sl_keepd *k = who;
    uint64_t rest = at < a->object.count ? a->object.count - at : 0;

    if (count > rest)
        count = (size_t)rest;
    ssize_t got = sl_os_pread_all(k->os, a->object.fd, to, count, (off_t)(a->object.from + at));
    if (got < 0)
        atomic_fetch_add(&k->disk_errors, 1);
    return got;
}

static void end(void *who, void *state)
{
    struct asked *a = state;

    (void)who;
    if (a == NULL)
        return;
    if (a->object.tenant != NULL || a->object.fd >= 0)
        keepd_let_go(&a->object);
    sl_wipe(a, sizeof *a);
    free(a);
}

const struct sl_httpd_handler keepd_handler = {
    .begin = begin,
    .body = body,
    .read = read_on,
    .end = end,
};
