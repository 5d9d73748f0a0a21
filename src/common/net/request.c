/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Validates one HTTP request, passes it to libcurl, and retries until there is a response or no
 * attempts remain. libcurl holds the credentials for only one attempt at a time.
 */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "net/internal.h"

#define RETRY_AFTER_MAX_S 60
#define HOST_BYTES_MAX    255u /* what SOCKS carries: libcurl might look up a longer one here */

struct asking { /* what one call of sl_net_ask() holds */
    const struct sl_net_request *q;
    struct curl_slist *headers;
    CURLU *url;
    uint64_t body_bytes;
    bool plain; /* neither TLS nor this very machine: no password in the clear */
};

static void asking_clear(struct asking *a)
{
    curl_slist_free_all(a->headers);
    curl_url_cleanup(a->url);
}

/* ---- judging ---- */

static bool is_line(const char *text)
{
    return text != NULL && strpbrk(text, "\r\n") == NULL;
}

static sl_rc no_url(struct sl_err *err)
{
    return sl_fail(err, SL_E_USAGE,
                   _("invalid address: it must begin with http:// or https://, and have a host and "
                     "no password"));
}

/* libcurl forgives "http:///x" and takes x for the host. */
static bool is_hosted(const char *url)
{
    const char *colon = strstr(url, "://");

    return colon != NULL && colon[3] != '/' && colon[3] != '\\';
}

/* Sets n->where. The text of the URL itself is never shown: its query may hold a signature. */
static sl_rc judge_url(struct sl_net *n, struct asking *a, struct sl_err *err)
{
    char *host = NULL, *scheme = NULL, *port = NULL;
    struct sl_url u = { 0 };

    a->url = curl_url();
    if (a->url == NULL)
        return sl_fail(err, SL_E_SYSTEM, _("out of memory: cannot allocate an address"));
    bool good = strlen(a->q->url) <= SL_NET_URL_MAX && is_hosted(a->q->url) &&
                curl_url_set(a->url, CURLUPART_URL, a->q->url,
                             CURLU_DISALLOW_USER | CURLU_PATH_AS_IS) == CURLUE_OK &&
                curl_url_get(a->url, CURLUPART_SCHEME, &scheme, 0) == CURLUE_OK &&
                curl_url_get(a->url, CURLUPART_HOST, &host, 0) == CURLUE_OK &&
                curl_url_get(a->url, CURLUPART_PORT, &port, CURLU_DEFAULT_PORT) == CURLUE_OK &&
                (strcmp(scheme, "http") == 0 || strcmp(scheme, "https") == 0) &&
                strlen(host) <= HOST_BYTES_MAX;
    if (good) {
        size_t bare = host[0] == '[' ? 1 : 0;
        (void)snprintf(u.host, sizeof u.host, "%.*s", (int)(strlen(host) - 2 * bare), host + bare);
        (void)snprintf(n->where, sizeof n->where, "%s:%s", host, port);
        /* Through a proxy, 127.0.0.1 is another machine. */
        a->plain = strcmp(scheme, "https") != 0 && (n->proxied || !sl_url_is_loopback(&u));
    }
    curl_free(host);
    curl_free(scheme);
    curl_free(port);
    return good ? SL_OK : no_url(err);
}

static sl_rc add_header(struct asking *a, const char *text, struct sl_err *err)
{
    struct curl_slist *longer = curl_slist_append(a->headers, text);

    if (longer == NULL)
        return sl_fail(err, SL_E_SYSTEM, _("out of memory: cannot allocate a request"));
    a->headers = longer;
    return SL_OK;
}

static sl_rc judge_request(struct sl_net *n, struct asking *a, struct sl_err *err)
{
    const struct sl_net_request *q = a->q;

    SL_TRY(judge_url(n, a, err));
    if (!is_line(q->method) || q->method[0] == '\0' || strchr(q->method, ' ') != NULL)
        return sl_fail(
            err, SL_E_USAGE,
            _("internal error: the HTTP request has no valid method, such as GET or PUT"));
    for (size_t i = 0; i < q->header_count; i++) {
        if (!is_line(q->headers[i]) || strchr(q->headers[i], ':') == NULL)
            return sl_fail(err, SL_E_USAGE,
                           _("an HTTP header must be one line of the form Name: value"));
        SL_TRY(add_header(a, q->headers[i], err));
    }
    /* No waiting for a "go on" that some servers never say. */
    SL_TRY(add_header(a, "Expect:", err));
    for (size_t i = 0; i < q->body_count; i++)
        if (__builtin_add_overflow(a->body_bytes, q->body[i].len, &a->body_bytes) ||
            a->body_bytes > SL_NET_BODY_MAX)
            return sl_fail(err, SL_E_USAGE, _("the body of an HTTP request must be at most 1 TiB"));
    return SL_OK;
}

/* ---- logging in ---- */

/* The copy that libcurl takes as text ends with NUL; ours is in guarded memory. */
static sl_rc set_secret(CURL *curl, CURLoption option, const struct sl_secret *s, bool user,
                        struct sl_err *err)
{
    struct sl_view in = s != NULL ? sl_secret_expose(s) : (struct sl_view){ 0 };
    SL_AUTO_FREE(secret) *text = NULL;

    if (in.len > 0 &&
        (memchr(in.at, '\0', in.len) != NULL || (user && memchr(in.at, ':', in.len) != NULL)))
        return sl_fail(err, SL_E_USAGE,
                       user ? _("a user name must not contain ':' or a zero byte")
                            : _("a keeper's password must not contain a zero byte"));
    SL_TRY(sl_secret_blank(in.len + 1, &text, err));
    if (in.len > 0)
        memcpy(sl_secret_fill(text), in.at, in.len);
    if (curl_easy_setopt(curl, option, (const char *)sl_secret_expose(text).at) != CURLE_OK)
        return sl_fail(err, SL_E_SYSTEM, _("out of memory: cannot store the credentials"));
    return SL_OK;
}

static sl_rc set_login(struct sl_net *n, struct asking *a, struct sl_err *err)
{
    CURL *curl = n->asks;
    unsigned long can = a->plain ? CURLAUTH_DIGEST : CURLAUTH_DIGEST | CURLAUTH_BASIC;

    if (a->q->user == NULL)
        return SL_OK;
    /* Once the server said what it wants the login goes with the first asking: without this each
     * body would be sent twice. */
    if ((n->auth & can) != 0)
        can = n->auth & can;
    if (!SET(CURLOPT_HTTPAUTH, can))
        return sl_fail(err, SL_E_SYSTEM, _("libcurl does not support Digest authentication"));
    SL_TRY(set_secret(curl, CURLOPT_USERNAME, a->q->user, true, err));
    return set_secret(curl, CURLOPT_PASSWORD, a->q->password, false, err);
}

static sl_rc after_login(struct sl_net *n, const struct asking *a, struct sl_err *err)
{
    long offered = 0;

    if (a->q->user == NULL)
        return SL_OK;
    (void)curl_easy_getinfo(n->asks, CURLINFO_HTTPAUTH_AVAIL, &offered);
    unsigned long can = (unsigned long)offered & (CURLAUTH_DIGEST | CURLAUTH_BASIC);
    if ((can & CURLAUTH_DIGEST) != 0)
        n->auth = CURLAUTH_DIGEST;
    else if (can != 0)
        n->auth = CURLAUTH_BASIC;
    if (n->trip.got.status == 401 && can == CURLAUTH_BASIC && a->plain)
        return sl_fail(err, SL_E_REFUSED,
                       _("'%s' asks for the password without encryption (TLS), so it was not sent\n"
                         "  use an https:// address"),
                       n->where);
    return SL_OK;
}

/* ---- one try ---- */

static bool set_request(struct sl_net *n, struct asking *a)
{
    CURL *curl = n->asks;
    const char *method = a->q->method;
    bool sends = a->body_bytes > 0 || strcmp(method, "PUT") == 0 || strcmp(method, "POST") == 0;

    return SET(CURLOPT_CURLU, a->url) && SET(CURLOPT_HTTPHEADER, a->headers) &&
           SET(CURLOPT_HTTPGET, 1L) && /* takes back what the last request was */
           (!sends || (SET(CURLOPT_UPLOAD, 1L) &&
                       SET(CURLOPT_INFILESIZE_LARGE, (curl_off_t)a->body_bytes))) &&
           (strcmp(method, "HEAD") != 0 || SET(CURLOPT_NOBODY, 1L)) &&
           SET(CURLOPT_CUSTOMREQUEST, strcmp(method, "HEAD") == 0 ? NULL : method);
}

/* Nothing of this call stays in the handle: not the login, and nothing that is freed with it. */
static void unset_request(CURL *curl)
{
    (void)curl_easy_setopt(curl, CURLOPT_USERNAME, NULL);
    (void)curl_easy_setopt(curl, CURLOPT_PASSWORD, NULL);
    (void)curl_easy_setopt(curl, CURLOPT_HTTPHEADER, NULL);
    (void)curl_easy_setopt(curl, CURLOPT_CURLU, NULL);
}

/* A connection that was kept through a sleep may be dead without any sign of it. */
static sl_rc drop_stale_connection(struct sl_net *n, struct sl_err *err)
{
    CURL *old = n->asks;

    if (!sl_net_is_stale(n))
        return SL_OK;
    SL_TRY(sl_net_curl_new(n, &n->asks, err));
    curl_easy_cleanup(old);
    n->woke_ns = sl_net_woke_ns(n->os, n->rules);
    return SL_OK;
}

static sl_rc try_once(struct sl_net *n, struct asking *a, struct sl_err *err)
{
    SL_TRY(drop_stale_connection(n, err));
    CURL *curl = n->asks;

    if (!set_request(n, a) || !sl_net_trip_begin(n, curl, a->q)) {
        unset_request(curl);
        return sl_fail(err, SL_E_SYSTEM, _("out of memory: cannot allocate a request"));
    }
    sl_rc rc = set_login(n, a, err);
    if (rc == SL_OK) {
        CURLcode code = curl_easy_perform(curl);
        (void)sl_net_watch(n); /* a sleep can end the transfer before libcurl reports progress */
        rc = code == CURLE_OK || n->trip.end == SL_NET_ENOUGH ? after_login(n, a, err)
                                                              : sl_net_trouble(n, curl, code, err);
    }
    unset_request(curl);
    return rc;
}

/* ---- and again ---- */

bool sl_net_may_pass(unsigned status)
{
    /* 501: the server does not know such a request, and will not in a minute. */
    return status == 408 || status == 425 || status == 429 || (status >= 500 && status != 501);
}

static sl_rc wait_as_told(struct sl_net *n, unsigned tried, struct sl_err *err)
{
    curl_off_t seconds = 0;

    (void)curl_easy_getinfo(n->asks, CURLINFO_RETRY_AFTER, &seconds);
    if (seconds <= 0)
        return sl_net_back_off(n->os, n->rules, tried, err);
    if (seconds > RETRY_AFTER_MAX_S)
        seconds = RETRY_AFTER_MAX_S;
    for (uint64_t began = n->os->monotonic_ns(n->os->self); seconds > 0; seconds--) {
        if (!sl_net_wait(n->os, n->rules, 1000))
            return sl_fail(err, SL_E_CANCELLED, _("stopped while waiting to try again"));
        sl_net_note_quiet(n, began);
    }
    return SL_OK;
}

sl_rc sl_net_ask(struct sl_net *n, const struct sl_net_request *q, struct sl_net_answer *ret,
                 struct sl_err *err)
{
    __attribute__((cleanup(asking_clear))) struct asking a = { .q = q };
    size_t grow_start = q->grow != NULL ? q->grow->len : 0;
    unsigned silences = 0;

    SL_TRY(judge_request(n, &a, err));
    for (unsigned tried = 1;; tried++) {
        sl_rc rc = try_once(n, &a, err);
        bool passes = rc == SL_E_RETRY || (rc == SL_OK && sl_net_may_pass(n->trip.got.status));
        silences += n->trip.end == SL_NET_SILENT;
        if (!passes || !q->again || !sl_net_tries_again(n->os, n->rules, tried, silences)) {
            if (rc == SL_OK)
                *ret = n->trip.got;
            return rc;
        }
        SL_TRY(wait_as_told(n, tried, err));
        if (q->grow != NULL)
            q->grow->len = grow_start;
    }
}
