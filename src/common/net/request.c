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
/* SOCKS limits a host name to 255 bytes. libcurl might resolve a longer name locally, which would
 * bypass the proxy. */
#define HOST_BYTES_MAX    255u

/* The resources that one call of sl_net_send_http_with_retries() holds. */
struct prepared_request {
    const struct sl_net_request *request;
    struct curl_slist *headers;
    CURLU *url;
    uint64_t body_bytes;
    /* The connection is neither TLS nor loopback, so Basic authentication would expose the
     * password. */
    bool is_cleartext;
};

static void clear_prepared_request(struct prepared_request *prepared)
{
    curl_slist_free_all(prepared->headers);
    curl_url_cleanup(prepared->url);
}

/* ---- validating a request ---- */

static bool is_single_line(const char *text)
{
    return text != NULL && strpbrk(text, "\r\n") == NULL;
}

static sl_rc fail_invalid_url(struct sl_err *err)
{
    return sl_fail(err, SL_E_USAGE,
                   _("invalid address: it must begin with http:// or https://, and have a host and "
                     "no password"));
}

/* libcurl would accept "http:///x" and treat x as the host, so such URLs are rejected here. */
static bool has_explicit_host(const char *url)
{
    const char *colon = strstr(url, "://");

    return colon != NULL && colon[3] != '/' && colon[3] != '\\';
}

/* Also sets net->host_port for messages. The URL itself is never shown, because its query may hold
 * a signature. */
static sl_rc parse_request_url(struct sl_net *net, struct prepared_request *prepared,
                               struct sl_err *err)
{
    char *host = NULL, *scheme = NULL, *port = NULL;
    struct sl_net_url parsed = { 0 };

    prepared->url = curl_url();
    if (prepared->url == NULL)
        return sl_fail_as(err, SL_E_SYSTEM, SL_TAG("out-of-memory"),
                          _("out of memory: cannot allocate an address"));
    bool is_valid =
        strlen(prepared->request->url) <= SL_NET_URL_MAX &&
        has_explicit_host(prepared->request->url) &&
        curl_url_set(prepared->url, CURLUPART_URL, prepared->request->url,
                     CURLU_DISALLOW_USER | CURLU_PATH_AS_IS) == CURLUE_OK &&
        curl_url_get(prepared->url, CURLUPART_SCHEME, &scheme, 0) == CURLUE_OK &&
        curl_url_get(prepared->url, CURLUPART_HOST, &host, 0) == CURLUE_OK &&
        curl_url_get(prepared->url, CURLUPART_PORT, &port, CURLU_DEFAULT_PORT) == CURLUE_OK &&
        (strcmp(scheme, "http") == 0 || strcmp(scheme, "https") == 0) &&
        strlen(host) <= HOST_BYTES_MAX;
    if (is_valid) {
        size_t bracket_len = host[0] == '[' ? 1 : 0;
        (void)snprintf(parsed.host, sizeof parsed.host, "%.*s",
                       (int)(strlen(host) - 2 * bracket_len), host + bracket_len);
        (void)snprintf(net->host_port, sizeof net->host_port, "%s:%s", host, port);
        /* Through a proxy, 127.0.0.1 is another machine. */
        prepared->is_cleartext =
            strcmp(scheme, "https") != 0 && (net->proxied || !sl_net_url_is_loopback(&parsed));
    }
    curl_free(host);
    curl_free(scheme);
    curl_free(port);
    return is_valid ? SL_OK : fail_invalid_url(err);
}

static sl_rc add_header(struct prepared_request *prepared, const char *text, struct sl_err *err)
{
    struct curl_slist *headers = curl_slist_append(prepared->headers, text);

    if (headers == NULL)
        return sl_fail_as(err, SL_E_SYSTEM, SL_TAG("out-of-memory"),
                          _("out of memory: cannot allocate a request"));
    prepared->headers = headers;
    return SL_OK;
}

static sl_rc prepare_request(struct sl_net *net, struct prepared_request *prepared,
                             struct sl_err *err)
{
    const struct sl_net_request *request = prepared->request;

    SL_TRY(parse_request_url(net, prepared, err));
    if (!is_single_line(request->method) || request->method[0] == '\0' ||
        strchr(request->method, ' ') != NULL)
        return sl_fail(
            err, SL_E_USAGE,
            _("internal error: the HTTP request has no valid method, such as GET or PUT"));
    for (size_t i = 0; i < request->header_count; i++) {
        if (!is_single_line(request->headers[i]) || strchr(request->headers[i], ':') == NULL)
            return sl_fail(err, SL_E_USAGE,
                           _("an HTTP header must be one line of the form Name: value"));
        SL_TRY(add_header(prepared, request->headers[i], err));
    }
    /* An empty Expect header stops libcurl from waiting for "100 Continue", which some servers
     * never send. */
    SL_TRY(add_header(prepared, "Expect:", err));
    for (size_t i = 0; i < request->body_count; i++)
        if (__builtin_add_overflow(prepared->body_bytes, request->body[i].len,
                                   &prepared->body_bytes) ||
            prepared->body_bytes > SL_NET_BODY_MAX)
            return sl_fail(err, SL_E_USAGE, _("the body of an HTTP request must be at most 1 TiB"));
    return SL_OK;
}

/* ---- HTTP Basic and Digest authentication ---- */

/* libcurl needs a NUL-terminated string, which it copies. Our temporary string is in guarded
 * memory. */
static sl_rc set_secret_option(CURL *curl, CURLoption option, const struct sl_secret *secret,
                               bool is_user_name, struct sl_err *err)
{
    struct sl_view in = secret != NULL ? sl_secret_expose(secret) : (struct sl_view){ 0 };
    SL_AUTO_FREE(secret) *text = NULL;

    if (in.len > 0 && (memchr(in.at, '\0', in.len) != NULL ||
                       (is_user_name && memchr(in.at, ':', in.len) != NULL)))
        return sl_fail(err, SL_E_USAGE,
                       is_user_name ? _("a user name must not contain ':' or a zero byte")
                                    : _("a keeper's password must not contain a zero byte"));
    SL_TRY(sl_secret_new_zeroed(in.len + 1, &text, err));
    if (in.len > 0)
        memcpy(sl_secret_fill(text), in.at, in.len);
    if (curl_easy_setopt(curl, option, (const char *)sl_secret_expose(text).at) != CURLE_OK)
        return sl_fail_as(err, SL_E_SYSTEM, SL_TAG("out-of-memory"),
                          _("out of memory: cannot store the credentials"));
    return SL_OK;
}

static sl_rc set_credentials(struct sl_net *net, struct prepared_request *prepared,
                             struct sl_err *err)
{
    CURL *curl = net->http;
    unsigned long methods =
        prepared->is_cleartext ? CURLAUTH_DIGEST : CURLAUTH_DIGEST | CURLAUTH_BASIC;

    if (prepared->request->user == NULL)
        return SL_OK;
    /* Once the server's authentication method is known, the credentials go with the first request.
     * Otherwise each body would be sent twice. */
    if ((net->auth & methods) != 0)
        methods = net->auth & methods;
    if (!SET(CURLOPT_HTTPAUTH, methods))
        return sl_fail(err, SL_E_SYSTEM, _("libcurl does not support Digest authentication"));
    SL_TRY(set_secret_option(curl, CURLOPT_USERNAME, prepared->request->user, true, err));
    return set_secret_option(curl, CURLOPT_PASSWORD, prepared->request->password, false, err);
}

/* Remembers the server's authentication method for later requests. Fails if the server demands an
 * unencrypted password. */
static sl_rc choose_safe_auth_method(struct sl_net *net, const struct prepared_request *prepared,
                                     struct sl_err *err)
{
    long offered = 0;

    if (prepared->request->user == NULL)
        return SL_OK;
    (void)curl_easy_getinfo(net->http, CURLINFO_HTTPAUTH_AVAIL, &offered);
    unsigned long methods = (unsigned long)offered & (CURLAUTH_DIGEST | CURLAUTH_BASIC);
    if ((methods & CURLAUTH_DIGEST) != 0)
        net->auth = CURLAUTH_DIGEST;
    else if (methods != 0)
        net->auth = CURLAUTH_BASIC;
    if (net->attempt.response.status == 401 && methods == CURLAUTH_BASIC && prepared->is_cleartext)
        return sl_fail(err, SL_E_REFUSED,
                       _("'%s' asks for the password without encryption (TLS), so it was not sent\n"
                         "  use an https:// address"),
                       net->host_port);
    return SL_OK;
}

/* ---- one attempt at an HTTP request ---- */

static bool set_request_options(struct sl_net *net, struct prepared_request *prepared)
{
    CURL *curl = net->http;
    const char *method = prepared->request->method;
    bool has_body =
        prepared->body_bytes > 0 || strcmp(method, "PUT") == 0 || strcmp(method, "POST") == 0;

    return SET(CURLOPT_CURLU, prepared->url) && SET(CURLOPT_HTTPHEADER, prepared->headers) &&
           SET(CURLOPT_HTTPGET, 1L) && /* This resets the previous request's method. */
           (!has_body || (SET(CURLOPT_UPLOAD, 1L) &&
                          SET(CURLOPT_INFILESIZE_LARGE, (curl_off_t)prepared->body_bytes))) &&
           (strcmp(method, "HEAD") != 0 || SET(CURLOPT_NOBODY, 1L)) &&
           SET(CURLOPT_CUSTOMREQUEST, strcmp(method, "HEAD") == 0 ? NULL : method);
}

/* Removes the credentials from the handle, and the pointers to memory that is freed after this
 * request. */
static void clear_request_options(CURL *curl)
{
    (void)curl_easy_setopt(curl, CURLOPT_USERNAME, NULL);
    (void)curl_easy_setopt(curl, CURLOPT_PASSWORD, NULL);
    (void)curl_easy_setopt(curl, CURLOPT_HTTPHEADER, NULL);
    (void)curl_easy_setopt(curl, CURLOPT_CURLU, NULL);
}

/* A connection that was open while the computer slept may be dead without any sign of it. */
static sl_rc replace_curl_handle_after_sleep(struct sl_net *net, struct sl_err *err)
{
    CURL *old = net->http;

    if (!sl_net_is_stale_after_sleep(net))
        return SL_OK;
    SL_TRY(sl_net_curl_new(net, &net->http, err));
    curl_easy_cleanup(old);
    net->woke_ns = sl_net_last_wake_ns(net->os, net->settings);
    return SL_OK;
}

static sl_rc try_request_once(struct sl_net *net, struct prepared_request *prepared,
                              struct sl_err *err)
{
    SL_TRY(replace_curl_handle_after_sleep(net, err));
    CURL *curl = net->http;

    if (!set_request_options(net, prepared) ||
        !sl_net_begin_attempt(net, curl, prepared->request)) {
        clear_request_options(curl);
        return sl_fail_as(err, SL_E_SYSTEM, SL_TAG("out-of-memory"),
                          _("out of memory: cannot allocate a request"));
    }
    sl_rc rc = set_credentials(net, prepared, err);
    if (rc == SL_OK) {
        CURLcode code = curl_easy_perform(curl);
        /* If the computer slept, the transfer may have ended before the progress callback could
         * notice the sleep. */
        (void)sl_net_refresh_last_wake_ns(net);
        rc = code == CURLE_OK || net->attempt.abort_reason == SL_NET_ERROR_PAGE_CUT
                 ? choose_safe_auth_method(net, prepared, err)
                 : sl_net_fail_from_curl(net, curl, code, err);
    }
    clear_request_options(curl);
    return rc;
}

/* ---- retrying a failed HTTP request ---- */

bool sl_net_is_retryable_status(unsigned status)
{
    /* Status 501 means that the server does not implement the request, so a retry cannot help. */
    return status == 408 || status == 425 || status == 429 || (status >= 500 && status != 501);
}

static sl_rc wait_before_retry(struct sl_net *net, unsigned attempts, struct sl_err *err)
{
    curl_off_t seconds = 0;

    (void)curl_easy_getinfo(net->http, CURLINFO_RETRY_AFTER, &seconds);
    if (seconds <= 0)
        return sl_net_back_off(net->os, net->settings, attempts, err);
    if (seconds > RETRY_AFTER_MAX_S)
        seconds = RETRY_AFTER_MAX_S;
    for (uint64_t start_ns = net->os->monotonic_ns(net->os->self); seconds > 0; seconds--) {
        if (!sl_net_wait_unless_cancelled(net->os, net->settings, 1000))
            return sl_fail(err, SL_E_CANCELLED, _("stopped while waiting to try again"));
        sl_net_report_stall_if_due(net, start_ns);
    }
    return SL_OK;
}

sl_rc sl_net_send_http_with_retries(struct sl_net *net, const struct sl_net_request *request,
                                    struct sl_net_response *ret, struct sl_err *err)
{
    __attribute__((
        cleanup(clear_prepared_request))) struct prepared_request prepared = { .request = request };
    size_t append_start = request->append_to != NULL ? request->append_to->len : 0;
    unsigned stalls = 0;

    SL_TRY(prepare_request(net, &prepared, err));
    for (unsigned attempts = 1;; attempts++) {
        sl_rc rc = try_request_once(net, &prepared, err);
        bool is_retryable =
            rc == SL_E_RETRY ||
            (rc == SL_OK && sl_net_is_retryable_status(net->attempt.response.status));
        stalls += net->attempt.abort_reason == SL_NET_STALLED;
        if (!is_retryable || !request->is_idempotent ||
            !sl_net_should_retry(net->os, net->settings, attempts, stalls)) {
            if (rc == SL_OK)
                *ret = net->attempt.response;
            return rc;
        }
        SL_TRY(wait_before_retry(net, attempts, err));
        if (request->append_to != NULL)
            request->append_to->len = append_start;
    }
}
