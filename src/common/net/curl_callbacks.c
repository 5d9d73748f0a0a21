/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * libcurl callbacks for one attempt at a request: they supply the request body, receive the
 * response headers and body, and check progress about once a second. All size and time limits on a
 * server are enforced here.
 */
#include <string.h>
#include <strings.h>

#include "net/internal.h"

#define MS 1000000ull

static uint64_t now_ns(const struct sl_net_trip *t)
{
    return t->net->os->monotonic_ns(t->net->os->self);
}

/* Remember the first reason; libcurl's own words for an end that we asked for say nothing. */
static void end(struct sl_net_trip *t, enum sl_net_end why)
{
    if (t->end == SL_NET_ON)
        t->end = why;
}

/* What we held back ourselves is nobody's silence. */
static bool pay(struct sl_net_trip *t, bool up, size_t bytes)
{
    uint64_t held = 0;
    bool on = sl_net_moved(t->net, up, bytes, &held, NULL) == SL_OK;

    t->moved_ns += held;
    t->window_ns += held;
    t->net->watched_ns += held;
    if (!on)
        end(t, SL_NET_STOPPED);
    return on;
}

/* ---- out ---- */

static size_t give(char *to, size_t size, size_t count, void *who)
{
    struct sl_net_trip *t = who;
    size_t room = size * count, len = 0, gulp = sl_net_gulp(t->net, true);

    if (room > gulp)
        room = gulp;
    while (len < room && t->piece < t->q->body_count) {
        const struct sl_view *from = &t->q->body[t->piece];
        size_t some = from->len - t->at < room - len ? from->len - t->at : room - len;
        if (some > 0)
            memcpy(to + len, from->at + t->at, some);
        len += some;
        t->at += some;
        if (t->at == from->len) {
            t->piece++;
            t->at = 0;
        }
    }
    return pay(t, true, len) ? len : CURL_READFUNC_ABORT;
}

static int rewind_to(void *who, curl_off_t offset, int origin)
{
    struct sl_net_trip *t = who;
    uint64_t left = (uint64_t)offset;

    if (origin != SEEK_SET || offset < 0)
        return CURL_SEEKFUNC_FAIL;
    t->at = 0;
    for (t->piece = 0; t->piece < t->q->body_count; t->piece++) {
        if (left < t->q->body[t->piece].len) {
            t->at = (size_t)left;
            return CURL_SEEKFUNC_OK;
        }
        left -= t->q->body[t->piece].len;
    }
    return left == 0 ? CURL_SEEKFUNC_OK : CURL_SEEKFUNC_FAIL;
}

/* ---- in: the body ---- */

static bool has_room(const struct sl_net_request *q)
{
    return q->to != NULL || q->piece != NULL;
}

static bool is_wanted(const struct sl_net_trip *t)
{
    return t->got.status >= 200 && t->got.status < 300 && (has_room(t->q) || t->q->grow != NULL);
}

static size_t room_left(const struct sl_net_trip *t)
{
    if (t->q->grow != NULL)
        return t->q->grow->limit - t->q->grow->len;
    return has_room(t->q) ? t->q->room - t->got.bytes : 0;
}

static bool keep(struct sl_net_trip *t, struct sl_view in)
{
    if (in.len == 0)
        return true;
    if (t->q->grow != NULL) {
        if (sl_buf_put(t->q->grow, in, NULL) != SL_OK)
            return false;
    } else if (t->q->to != NULL) {
        memcpy(t->q->to + t->got.bytes, in.at, in.len);
    } else if (is_wanted(t)) {
        t->q->piece(t->q->who, t->got.status, t->got.bytes, in);
    }
    t->got.bytes += in.len;
    return true;
}

static size_t take(char *from, size_t size, size_t count, void *who)
{
    struct sl_net_trip *t = who;
    struct sl_view in = { (const uint8_t *)from, size * count };
    size_t all = in.len, room = room_left(t);

    t->body_bytes += all;
    if (all > room) {
        if (is_wanted(t)) {
            end(t, SL_NET_OVER);
            return 0;
        }
        t->dropped += all - room;
        in.len = room;
    }
    if (!keep(t, in)) {
        end(t, SL_NET_MEMORY);
        return 0;
    }
    if (t->dropped > SL_NET_IGNORED_MAX) {
        bool fine = t->got.status < 200 || t->got.status >= 300;
        end(t, fine ? SL_NET_ENOUGH : SL_NET_OVER);
        return 0;
    }
    return pay(t, false, all) ? all : 0;
}

/* ---- in: headers ---- */

/* The value of a header called `name`, blanks around it taken off. */
static bool is_header(struct sl_view line, const char *name, struct sl_view *ret)
{
    size_t len = strlen(name);

    if (line.len <= len || line.at[len] != ':' ||
        strncasecmp((const char *)line.at, name, len) != 0)
        return false;
    *ret = (struct sl_view){ line.at + len + 1, line.len - len - 1 };
    while (ret->len > 0 && (ret->at[0] == ' ' || ret->at[0] == '\t')) {
        ret->at++;
        ret->len--;
    }
    while (ret->len > 0 && (ret->at[ret->len - 1] == ' ' || ret->at[ret->len - 1] == '\t'))
        ret->len--;
    return true;
}

/* A value that does not fit whole, or could not be shown, is none. */
static void put(struct sl_view value, char *ret, size_t room)
{
    ret[0] = '\0';
    if (value.len >= room)
        return;
    for (size_t i = 0; i < value.len; i++)
        if (value.at[i] < 0x20 || value.at[i] > 0x7e)
            return;
    memcpy(ret, value.at, value.len);
    ret[value.len] = '\0';
}

static void note_header(struct sl_net_answer *a, struct sl_view line)
{
    const struct {
        const char *name;
        char *at;
        size_t room;
    } known[] = {
        { "ETag", a->etag, sizeof a->etag },
        { "Location", a->location, sizeof a->location },
        { "Content-Range", a->range, sizeof a->range },
        { "Date", a->date, sizeof a->date },
        { "x-amz-expiration", a->expires, sizeof a->expires },
        { "x-amz-storage-class", a->storage, sizeof a->storage },
        { "x-amz-meta-md5", a->sent_md5, sizeof a->sent_md5 },
    };
    struct sl_view value;

    for (size_t i = 0; i < sizeof known / sizeof *known; i++)
        if (is_header(line, known[i].name, &value) && known[i].at[0] == '\0') {
            put(value, known[i].at, known[i].room);
            return;
        }
    if (is_header(line, "Content-Length", &value))
        a->length = sl_view_number(value);
}

/* "HTTP/1.1 200 OK": what stood before it was an interim answer or one that asked for a login. */
static void note_status(struct sl_net_trip *t, struct sl_view line)
{
    const uint8_t *blank = memchr(line.at, ' ', line.len);
    size_t at = blank != NULL ? (size_t)(blank - line.at) + 1 : line.len;
    unsigned status = 0;

    for (size_t i = at; i < line.len && i < at + 3; i++)
        if (line.at[i] >= '0' && line.at[i] <= '9')
            status = status * 10 + (unsigned)(line.at[i] - '0');
    t->got = (struct sl_net_answer){ .status = status, .length = UINT64_MAX };
    t->dropped = 0;
    if (t->q->grow != NULL)
        t->q->grow->len = t->grow_start;
}

/* A body that says itself that it is too long is not begun. */
static bool announces_too_much(struct sl_net_trip *t)
{
    const struct sl_net_answer *a = &t->got;
    bool bodiless = strcmp(t->q->method, "HEAD") == 0 || a->status < 200 || a->status == 204 ||
                    a->status == 304;

    if (bodiless || a->length == UINT64_MAX || a->length <= room_left(t))
        return false;
    if (!is_wanted(t) && a->length - room_left(t) <= SL_NET_IGNORED_MAX)
        return false;
    if (a->status == 401 && t->q->user != NULL)
        return false; /* the login is yet to be shown; tick() bounds this page */
    end(t, a->status >= 200 && a->status < 300 ? SL_NET_OVER : SL_NET_ENOUGH);
    return true;
}

static size_t take_header(char *from, size_t size, size_t count, void *who)
{
    struct sl_net_trip *t = who;
    struct sl_view line = { (const uint8_t *)from, size * count };
    size_t all = line.len;

    t->header_bytes += all;
    if (t->top_ns == 0)
        t->top_ns = now_ns(t);
    if (t->header_bytes > SL_NET_HEADER_MAX) {
        end(t, SL_NET_TOP);
        return 0;
    }
    while (line.len > 0 && (line.at[line.len - 1] == '\n' || line.at[line.len - 1] == '\r'))
        line.len--;
    if (line.len >= 5 && memcmp(line.at, "HTTP/", 5) == 0) {
        note_status(t, line);
        return all;
    }
    if (line.len > 0) {
        note_header(&t->got, line);
        return all;
    }
    if (t->got.status >= 200)
        t->top_ns = 0;
    return announces_too_much(t) ? 0 : all;
}

/* ---- watching ---- */

/* What the other end has; of a system that does not tell, what libcurl has given away. */
static uint64_t got_through(const struct sl_net_trip *t, uint64_t given)
{
    uint64_t through = given;

    if (given > 0)
        (void)sl_net_got_through(t->net, t->net->socket, &through);
    return through;
}

/* Time asleep is not the server's fault, so every limit starts again. */
static void allow_for_sleep(struct sl_net_trip *t)
{
    uint64_t woke = sl_net_watch(t->net);

    if (woke == t->woke_ns)
        return;
    t->woke_ns = woke;
    t->moved_ns = t->window_ns = t->net->watched_ns;
    t->top_ns = t->top_ns != 0 ? t->moved_ns : 0;
}

static int tick(void *who, curl_off_t down_all, curl_off_t down, curl_off_t up_all, curl_off_t up)
{
    struct sl_net_trip *t = who;
    uint64_t moved = (uint64_t)down + got_through(t, (uint64_t)up) + t->header_bytes;
    uint64_t silence = sl_net_silence_ms(t->net) * MS;

    (void)down_all;
    (void)up_all;
    allow_for_sleep(t);
    uint64_t now = t->net->watched_ns;
    if (sl_net_stopped(t->net->rules))
        end(t, SL_NET_STOPPED);
    if (moved != t->moved) {
        t->moved = moved;
        t->moved_ns = now;
        sl_net_note_moved(t->net);
    } else if (now > t->moved_ns && now - t->moved_ns >= silence) {
        end(t, SL_NET_SILENT);
    } else if (t->woke_ns != t->net->woke_ns && now >= t->moved_ns + SL_NET_STALE_MS * MS) {
        end(t, SL_NET_STALE);
    } else {
        sl_net_note_quiet(t->net, t->moved_ns);
    }
    sl_net_outlast(t->net, t->net->socket, t->moved_ns);
    /* Both keep their proportion to the silence, which tests make short. */
    if (now > t->window_ns && now - t->window_ns >= silence / SL_NET_SILENCE_MS * SL_NET_SLOW_MS) {
        if (moved >= t->window_moved && moved - t->window_moved < SL_NET_SLOW_BYTES)
            end(t, SL_NET_SLOW);
        t->window_moved = moved;
        t->window_ns = now;
    }
    if (t->top_ns != 0 && now - t->top_ns >= silence / SL_NET_SILENCE_MS * SL_NET_HEADER_MS)
        end(t, SL_NET_SLOW_TOP);
    /* What libcurl reads to its end by itself (the page of a 401) never came past take(). */
    if (t->q != NULL && (uint64_t)down > t->body_bytes &&
        (uint64_t)down - t->body_bytes > SL_NET_IGNORED_MAX)
        end(t, SL_NET_OVER);
    return t->end != SL_NET_ON;
}

/* Before each asking on the wire. libcurl asks again by itself where a connection that it kept
 * turns out dead; that is for `again` to allow. After a 401 it asks with the login: an answer was
 * there. */
static int before(void *who, char *there, char *here, int port_there, int port_here)
{
    struct sl_net_trip *t = who;

    (void)there;
    (void)here;
    (void)port_there;
    (void)port_here;
    if (t->q != NULL && !t->q->again && t->asked && t->got.status == 0) {
        end(t, SL_NET_TWICE);
        return CURL_PREREQFUNC_ABORT;
    }
    t->asked = true;
    sl_net_despite_loss(t->net->socket);
    return CURL_PREREQFUNC_OK;
}

bool sl_net_trip_begin(struct sl_net *n, CURL *curl, const struct sl_net_request *q)
{
    struct sl_net_trip *t = &n->trip;

    *t = (struct sl_net_trip){ .net = n, .q = q, .woke_ns = n->woke_ns };
    sl_net_watch_begin(n);
    t->moved_ns = t->window_ns = n->watched_ns;
    t->grow_start = q != NULL && q->grow != NULL ? q->grow->len : 0;
    n->said[0] = '\0';
    return SET(CURLOPT_READFUNCTION, give) && SET(CURLOPT_READDATA, t) &&
           SET(CURLOPT_SEEKFUNCTION, rewind_to) && SET(CURLOPT_SEEKDATA, t) &&
           SET(CURLOPT_WRITEFUNCTION, take) && SET(CURLOPT_WRITEDATA, t) &&
           SET(CURLOPT_HEADERFUNCTION, take_header) && SET(CURLOPT_HEADERDATA, t) &&
           SET(CURLOPT_PREREQFUNCTION, before) && SET(CURLOPT_PREREQDATA, t) &&
           SET(CURLOPT_XFERINFOFUNCTION, tick) && SET(CURLOPT_XFERINFODATA, t) &&
           SET(CURLOPT_CONNECTTIMEOUT_MS, (long)sl_net_connect_ms(t->net)) &&
           SET(CURLOPT_NOPROGRESS, 0L);
}
