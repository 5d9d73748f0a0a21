/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * libcurl callbacks for one attempt at a request: they supply the request body, receive the
 * response headers and body, and check progress about once a second. All size and time limits on a
 * server are enforced here.
 */
#include <string.h>
#include <strings.h>

#include "net/error_page.h"
#include "net/internal.h"

#define NS_PER_MS 1000000ull

static uint64_t now_ns(const struct sl_net_attempt *attempt)
{
    return attempt->net->os->monotonic_ns(attempt->net->os->self);
}

/* Keeps the first reason why we abort the attempt. libcurl's own error would say only that a
 * callback aborted it. */
static void set_abort_reason(struct sl_net_attempt *attempt, enum sl_net_abort_reason reason)
{
    if (attempt->abort_reason == SL_NET_NOT_ABORTED)
        attempt->abort_reason = reason;
}

/* The time that we sleep for the rate limit must not count as a stall. Returns false if the user
 * cancelled. */
static bool apply_rate_limit(struct sl_net_attempt *attempt, bool is_upload, size_t bytes)
{
    uint64_t slept_ns = 0;
    bool keep_going =
        sl_net_throttle_transfer(attempt->net, is_upload, bytes, &slept_ns, NULL) == SL_OK;

    attempt->progress_ns += slept_ns;
    attempt->window_ns += slept_ns;
    attempt->net->sleep_checked_ns += slept_ns;
    if (!keep_going)
        set_abort_reason(attempt, SL_NET_CANCELLED);
    return keep_going;
}

/* ---- supplying the request body to libcurl ---- */

static size_t supply_request_body(char *to, size_t size, size_t count, void *ctx)
{
    struct sl_net_attempt *attempt = ctx;
    size_t capacity = size * count, len = 0, chunk_max = sl_net_max_chunk_bytes(attempt->net, true);

    if (capacity > chunk_max)
        capacity = chunk_max;
    while (len < capacity && attempt->piece_index < attempt->request->body_count) {
        const struct sl_view *from = &attempt->request->body[attempt->piece_index];
        size_t chunk = from->len - attempt->piece_offset < capacity - len
                           ? from->len - attempt->piece_offset
                           : capacity - len;
        if (chunk > 0)
            memcpy(to + len, from->at + attempt->piece_offset, chunk);
        len += chunk;
        attempt->piece_offset += chunk;
        if (attempt->piece_offset == from->len) {
            attempt->piece_index++;
            attempt->piece_offset = 0;
        }
    }
    return apply_rate_limit(attempt, true, len) ? len : CURL_READFUNC_ABORT;
}

static int seek_request_body(void *ctx, curl_off_t offset, int origin)
{
    struct sl_net_attempt *attempt = ctx;
    uint64_t left = (uint64_t)offset;

    if (origin != SEEK_SET || offset < 0)
        return CURL_SEEKFUNC_FAIL;
    attempt->piece_offset = 0;
    for (attempt->piece_index = 0; attempt->piece_index < attempt->request->body_count;
         attempt->piece_index++) {
        if (left < attempt->request->body[attempt->piece_index].len) {
            attempt->piece_offset = (size_t)left;
            return CURL_SEEKFUNC_OK;
        }
        left -= attempt->request->body[attempt->piece_index].len;
    }
    return left == 0 ? CURL_SEEKFUNC_OK : CURL_SEEKFUNC_FAIL;
}

/* ---- receiving the response body, within its size limit ---- */

static bool has_response_sink(const struct sl_net_request *request)
{
    return request->buffer != NULL || request->on_data != NULL;
}

static bool is_success_with_body_destination(const struct sl_net_attempt *attempt)
{
    return attempt->response.status >= 200 && attempt->response.status < 300 &&
           (has_response_sink(attempt->request) || attempt->request->append_to != NULL);
}

static size_t body_capacity_left(const struct sl_net_attempt *attempt)
{
    if (attempt->request->append_to != NULL)
        return attempt->request->append_to->limit - attempt->request->append_to->len;
    return has_response_sink(attempt->request)
               ? attempt->request->capacity - attempt->response.bytes
               : 0;
}

static bool store_response_bytes(struct sl_net_attempt *attempt, struct sl_view in)
{
    if (in.len == 0)
        return true;
    if (attempt->request->append_to != NULL) {
        if (sl_buf_put(attempt->request->append_to, in, NULL) != SL_OK)
            return false;
    } else if (attempt->request->buffer != NULL) {
        memcpy(attempt->request->buffer + attempt->response.bytes, in.at, in.len);
    } else if (is_success_with_body_destination(attempt)) {
        attempt->request->on_data(attempt->request->ctx, attempt->response.status,
                                  attempt->response.bytes, in);
    }
    attempt->response.bytes += in.len;
    return true;
}

static void append_to_error_page(struct sl_net_attempt *attempt, struct sl_view in)
{
    const size_t capacity = sizeof attempt->error_page - attempt->error_page_len;
    const size_t len = in.len < capacity ? in.len : capacity;

    memcpy(attempt->error_page + attempt->error_page_len, in.at, len);
    attempt->error_page_len += len;
}

struct sl_view sl_net_get_error_page(const struct sl_net *net, unsigned status)
{
    const struct sl_net_attempt *attempt = &net->attempt;

    return (struct sl_view){ attempt->error_page,
                             attempt->response.status == status ? attempt->error_page_len : 0 };
}

static size_t receive_response_body(char *from, size_t size, size_t count, void *ctx)
{
    struct sl_net_attempt *attempt = ctx;
    struct sl_view in = { (const uint8_t *)from, size * count };
    size_t total = in.len, capacity = body_capacity_left(attempt);

    attempt->body_bytes += total;
    if (attempt->response.status >= 400)
        append_to_error_page(attempt, in);
    if (total > capacity) {
        if (is_success_with_body_destination(attempt)) {
            set_abort_reason(attempt, SL_NET_BODY_TOO_LONG);
            return 0;
        }
        attempt->dropped += total - capacity;
        in.len = capacity;
    }
    if (!store_response_bytes(attempt, in)) {
        set_abort_reason(attempt, SL_NET_NO_MEMORY);
        return 0;
    }
    if (attempt->dropped > SL_NET_IGNORED_MAX) {
        bool is_error_page = attempt->response.status < 200 || attempt->response.status >= 300;
        set_abort_reason(attempt, is_error_page ? SL_NET_ERROR_PAGE_CUT : SL_NET_BODY_TOO_LONG);
        return 0;
    }
    return apply_rate_limit(attempt, false, total) ? total : 0;
}

/* ---- parsing the HTTP response headers ---- */

/* Returns whether `line` is the header `name`. If so, *ret is its value without surrounding
 * spaces. */
static bool match_header(struct sl_view line, const char *name, struct sl_view *ret)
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

/* A value that is too long, or is not printable ASCII, becomes an empty string. */
static void copy_header_value(struct sl_view value, char *ret, size_t capacity)
{
    ret[0] = '\0';
    if (value.len >= capacity)
        return;
    for (size_t i = 0; i < value.len; i++)
        if (value.at[i] < 0x20 || value.at[i] > 0x7e)
            return;
    memcpy(ret, value.at, value.len);
    ret[value.len] = '\0';
}

static void parse_header_line(struct sl_net_response *response, struct sl_view line)
{
    const struct {
        const char *name;
        char *at;
        size_t capacity;
    } known[] = {
        { "ETag", response->etag, sizeof response->etag },
        { "Location", response->location, sizeof response->location },
        { "Content-Range", response->range, sizeof response->range },
        { "Date", response->date, sizeof response->date },
        { "x-amz-expiration", response->expires, sizeof response->expires },
        { "x-amz-storage-class", response->storage_class, sizeof response->storage_class },
        { "x-amz-meta-md5", response->sent_md5, sizeof response->sent_md5 },
    };
    struct sl_view value;

    for (size_t i = 0; i < sizeof known / sizeof *known; i++)
        if (match_header(line, known[i].name, &value) && known[i].at[0] == '\0') {
            copy_header_value(value, known[i].at, known[i].capacity);
            return;
        }
    if (match_header(line, "Content-Length", &value))
        response->length = sl_view_number(value);
}

/* A status line such as "HTTP/1.1 200 OK" starts a new response. Anything received before it was an
 * interim response or a demand for credentials, and is discarded. */
static void reset_response_from_status_line(struct sl_net_attempt *attempt, struct sl_view line)
{
    const uint8_t *space = memchr(line.at, ' ', line.len);
    size_t at = space != NULL ? (size_t)(space - line.at) + 1 : line.len;
    unsigned status = 0;

    for (size_t i = at; i < line.len && i < at + 3; i++)
        if (line.at[i] >= '0' && line.at[i] <= '9')
            status = status * 10 + (unsigned)(line.at[i] - '0');
    attempt->response = (struct sl_net_response){ .status = status, .length = UINT64_MAX };
    attempt->dropped = 0;
    attempt->error_page_len = 0;
    if (attempt->request->append_to != NULL)
        attempt->request->append_to->len = attempt->append_start;
}

/* Aborts before the body is downloaded if its Content-Length exceeds the limit. Returns whether it
 * aborted. */
static bool abort_if_body_too_long(struct sl_net_attempt *attempt)
{
    const struct sl_net_response *response = &attempt->response;
    bool bodiless = strcmp(attempt->request->method, "HEAD") == 0 || response->status < 200 ||
                    response->status == 204 || response->status == 304;

    if (bodiless || response->length == UINT64_MAX ||
        response->length <= body_capacity_left(attempt))
        return false;
    if (!is_success_with_body_destination(attempt) &&
        response->length - body_capacity_left(attempt) <= SL_NET_IGNORED_MAX)
        return false;
    /* libcurl must continue, to send the credentials. watch_transfer() limits the
     * size of this 401 page. */
    if (response->status == 401 && attempt->request->user != NULL)
        return false;
    set_abort_reason(attempt, response->status >= 200 && response->status < 300
                                  ? SL_NET_BODY_TOO_LONG
                                  : SL_NET_ERROR_PAGE_CUT);
    return true;
}

static size_t parse_response_header(char *from, size_t size, size_t count, void *ctx)
{
    struct sl_net_attempt *attempt = ctx;
    struct sl_view line = { (const uint8_t *)from, size * count };
    size_t total = line.len;

    attempt->header_bytes += total;
    if (attempt->headers_start_ns == 0)
        attempt->headers_start_ns = now_ns(attempt);
    if (attempt->header_bytes > SL_NET_HEADER_MAX) {
        set_abort_reason(attempt, SL_NET_HEADERS_TOO_LONG);
        return 0;
    }
    while (line.len > 0 && (line.at[line.len - 1] == '\n' || line.at[line.len - 1] == '\r'))
        line.len--;
    if (line.len >= 5 && memcmp(line.at, "HTTP/", 5) == 0) {
        reset_response_from_status_line(attempt, line);
        return total;
    }
    if (line.len > 0) {
        parse_header_line(&attempt->response, line);
        return total;
    }
    if (attempt->response.status >= 200)
        attempt->headers_start_ns = 0;
    return abort_if_body_too_long(attempt) ? 0 : total;
}

/* ---- aborting a transfer that stalls, is too slow or is cancelled ---- */

/* Returns the bytes that the server has acknowledged. If the system does not report them, returns
 * `sent`, which is libcurl's count. */
static uint64_t count_uploaded_bytes(const struct sl_net_attempt *attempt, uint64_t sent)
{
    uint64_t acked = sent;

    if (sent > 0)
        (void)sl_net_poll_acked_bytes(attempt->net, attempt->net->socket, &acked);
    return acked;
}

/* The time that this computer was asleep is not the server's fault, so every timeout starts
 * again. */
static void restart_timers_after_sleep(struct sl_net_attempt *attempt)
{
    uint64_t woke_ns = sl_net_refresh_last_wake_ns(attempt->net);

    if (woke_ns == attempt->woke_ns)
        return;
    attempt->woke_ns = woke_ns;
    attempt->progress_ns = attempt->window_ns = attempt->net->sleep_checked_ns;
    attempt->headers_start_ns = attempt->headers_start_ns != 0 ? attempt->progress_ns : 0;
}

static int watch_transfer(void *ctx, curl_off_t download_total, curl_off_t downloaded,
                          curl_off_t upload_total, curl_off_t uploaded)
{
    struct sl_net_attempt *attempt = ctx;
    uint64_t transferred = (uint64_t)downloaded +
                           count_uploaded_bytes(attempt, (uint64_t)uploaded) +
                           attempt->header_bytes;
    uint64_t stall_ns = sl_net_stall_timeout_ms(attempt->net) * NS_PER_MS;

    (void)download_total;
    (void)upload_total;
    restart_timers_after_sleep(attempt);
    uint64_t now = attempt->net->sleep_checked_ns;
    if (sl_net_is_cancelled(attempt->net->settings))
        set_abort_reason(attempt, SL_NET_CANCELLED);
    if (transferred != attempt->transferred) {
        attempt->transferred = transferred;
        attempt->progress_ns = now;
        sl_net_record_progress_time(attempt->net);
    } else if (now > attempt->progress_ns && now - attempt->progress_ns >= stall_ns) {
        set_abort_reason(attempt, SL_NET_STALLED);
    } else if (attempt->woke_ns != attempt->net->woke_ns &&
               now >= attempt->progress_ns + SL_NET_STALE_MS * NS_PER_MS) {
        set_abort_reason(attempt, SL_NET_STALE);
    } else {
        sl_net_report_stall_if_due(attempt->net, attempt->progress_ns);
    }
    sl_net_retransmit_faster_if_stalled(attempt->net, attempt->net->socket, attempt->progress_ns);
    /* The periods for the minimum speed and for the headers scale with the stall timeout, which
     * tests shorten. */
    if (now > attempt->window_ns &&
        now - attempt->window_ns >= stall_ns / SL_NET_STALL_MS * SL_NET_SLOW_MS) {
        if (transferred >= attempt->window_bytes &&
            transferred - attempt->window_bytes < SL_NET_SLOW_BYTES)
            set_abort_reason(attempt, SL_NET_TOO_SLOW);
        attempt->window_bytes = transferred;
        attempt->window_ns = now;
    }
    if (attempt->headers_start_ns != 0 &&
        now - attempt->headers_start_ns >= stall_ns / SL_NET_STALL_MS * SL_NET_HEADER_MS)
        set_abort_reason(attempt, SL_NET_HEADERS_TOO_SLOW);
    /* libcurl reads the body of a 401 response without calling receive_response_body(), so its size
     * must be limited here. */
    if (attempt->request != NULL && (uint64_t)downloaded > attempt->body_bytes &&
        (uint64_t)downloaded - attempt->body_bytes > SL_NET_IGNORED_MAX)
        set_abort_reason(attempt, SL_NET_BODY_TOO_LONG);
    return attempt->abort_reason != SL_NET_NOT_ABORTED;
}

/* Runs each time before libcurl sends the request. libcurl resends by itself if a reused connection
 * is dead, which is allowed only for an idempotent request. Resending with credentials after a 401
 * is safe, because the server did respond. */
static int abort_if_unsafe_to_resend(void *ctx, char *remote_ip, char *local_ip, int remote_port,
                                     int local_port)
{
    struct sl_net_attempt *attempt = ctx;

    (void)remote_ip;
    (void)local_ip;
    (void)remote_port;
    (void)local_port;
    if (attempt->request != NULL && !attempt->request->is_idempotent && attempt->request_sent &&
        attempt->response.status == 0) {
        set_abort_reason(attempt, SL_NET_UNSAFE_REPEAT);
        return CURL_PREREQFUNC_ABORT;
    }
    attempt->request_sent = true;
    sl_net_use_bbr_congestion(attempt->net->socket);
    return CURL_PREREQFUNC_OK;
}

bool sl_net_begin_attempt(struct sl_net *net, CURL *curl, const struct sl_net_request *request)
{
    struct sl_net_attempt *attempt = &net->attempt;

    *attempt = (struct sl_net_attempt){ .net = net, .request = request, .woke_ns = net->woke_ns };
    sl_net_restart_suspend_detection(net);
    attempt->progress_ns = attempt->window_ns = net->sleep_checked_ns;
    attempt->append_start =
        request != NULL && request->append_to != NULL ? request->append_to->len : 0;
    net->curl_error[0] = '\0';
    return SET(CURLOPT_READFUNCTION, supply_request_body) && SET(CURLOPT_READDATA, attempt) &&
           SET(CURLOPT_SEEKFUNCTION, seek_request_body) && SET(CURLOPT_SEEKDATA, attempt) &&
           SET(CURLOPT_WRITEFUNCTION, receive_response_body) && SET(CURLOPT_WRITEDATA, attempt) &&
           SET(CURLOPT_HEADERFUNCTION, parse_response_header) && SET(CURLOPT_HEADERDATA, attempt) &&
           SET(CURLOPT_PREREQFUNCTION, abort_if_unsafe_to_resend) &&
           SET(CURLOPT_PREREQDATA, attempt) && SET(CURLOPT_XFERINFOFUNCTION, watch_transfer) &&
           SET(CURLOPT_XFERINFODATA, attempt) &&
           SET(CURLOPT_CONNECTTIMEOUT_MS, (long)sl_net_connect_timeout_ms(attempt->net)) &&
           SET(CURLOPT_NOPROGRESS, 0L);
}
