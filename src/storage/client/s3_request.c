/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Sends one request to an S3 store, signed with the keys of the appropriate role, and translates
 * the code in an XML error response into a message for the user.
 */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "base/message.h"
#include "client/client.h"
#include "client/s3.h"
#include "keeper/credentials.h"
#include "net/net.h"
#include "xml/xml.h"

/* ---- choosing the S3 access key for a role ---- */

bool sl_s3_find_credentials(const struct s3_keeper *k, enum s3_role role, struct sl_s3_key *ret)
{
    static const enum sl_access_role ROLES[] = { SL_ACCESS_WRITE, SL_ACCESS_READ, SL_ACCESS_AUDIT };
    size_t first = role == S3_ROLE_WRITER ? 0 : 1, last = role == S3_ROLE_WRITER ? 0 : 2;

    ret->region = k->region;
    for (size_t i = first; i <= last; i++)
        if (sl_credentials_get(k->credentials, ROLES[i], "access-key", &ret->id) &&
            sl_credentials_get(k->credentials, ROLES[i], "secret-key", &ret->secret)) {
            (void)sl_credentials_get(k->credentials, ROLES[i], "session-token", &ret->token);
            return true;
        }
    return role == S3_ROLE_ANY && sl_s3_find_credentials(k, S3_ROLE_WRITER, ret);
}

/* ---- reading this machine's clock, to sign requests ---- */

int64_t sl_s3_local_clock_seconds(const struct s3_keeper *k)
{
    struct timespec now = { 0 };

    (void)k->os->clock(k->os->self, &now);
    return now.tv_sec;
}

/* ---- turning S3 error responses into messages ---- */

static void set_field_if_empty(struct sl_view text, char ret[S3_FIELD_TEXT])
{
    if (ret[0] == '\0')
        (void)sl_message_escape(text, ret, S3_FIELD_TEXT);
}

static sl_rc parse_s3_error_element(void *ctx, const char *xmlns, const char *name, unsigned depth,
                                    struct sl_view text, struct sl_err *)
{
    struct s3_response *response = ctx;

    (void)xmlns;
    if (depth != 2 || text.at == NULL)
        return SL_OK;
    if (strcmp(name, "Code") == 0)
        set_field_if_empty(text, response->code);
    if (strcmp(name, "Region") == 0)
        set_field_if_empty(text, response->region);
    if (strcmp(name, "Endpoint") == 0)
        set_field_if_empty(text, response->endpoint);
    return SL_OK;
}

static sl_rc fail_clock_skew(const struct s3_keeper *k, const struct s3_response *response,
                             struct sl_err *err)
{
    struct sl_view date = sl_view_of(response->http.date);
    int64_t server_s = sl_net_parse_date(date), local_s = sl_s3_local_clock_seconds(k);

    if (server_s < 0)
        return sl_fail(err, SL_E_REFUSED,
                       _("the clocks of the keeper and this machine differ too much\n"
                         "  set the clock of this machine"));
    int64_t skew = local_s - server_s, minutes = (skew < 0 ? -skew : skew) / 60;
    /* The clocks agree, so the request itself was delayed. */
    if ((skew < 0 ? -skew : skew) < S3_CLOCK_SKEW_MAX_S)
        return sl_fail(err, SL_E_RETRY,
                       _("a network request took too long to reach the keeper, which rejected it"));
    return sl_fail(
        err, SL_E_REFUSED,
        skew < 0 ? _("the clock of this machine is %lld minutes behind the keeper's\n"
                     "  set the clock: the keeper rejects requests that carry the wrong time")
                 : _("the clock of this machine is %lld minutes ahead of the keeper's\n"
                     "  set the clock: the keeper rejects requests that carry the wrong time"),
        (long long)minutes);
}

static sl_rc fail_wrong_endpoint(const struct s3_keeper *k, const struct s3_response *response,
                                 struct sl_err *err)
{
    if (response->endpoint[0] != '\0')
        return sl_fail(err, SL_E_REFUSED,
                       _("bucket '%s' is at '%s'; Safelight does not follow redirects\n"
                         "  use that host in the keeper's address, and its region as a label"),
                       k->bucket, response->endpoint);
    if (response->region[0] != '\0')
        return sl_fail(err, SL_E_REFUSED,
                       _("bucket '%s' is in region '%s', not '%s'\n"
                         "  give the keeper the label region=%s"),
                       k->bucket, response->region, k->region, response->region);
    return sl_fail(
        err, SL_E_REFUSED,
        _("the server redirects to another host (HTTP %u); Safelight does not follow redirects\n"
          "  use the correct host, and the label region=, for bucket '%s'"),
        response->http.status, k->bucket);
}

static sl_rc fail_keeper_full(struct sl_err *err)
{
    return sl_fail_as(err, SL_E_SYSTEM, SL_CODE("cannot-write"),
                      _("the keeper is full: its quota or its disk space is used up"));
}

static sl_rc fail_http_status(const struct s3_response *response, const char *action,
                              struct sl_err *err)
{
    unsigned status = response->http.status;

    /* 409 means that two requests conflicted. */
    if (status == 409 || sl_net_is_retryable_status(status))
        return sl_fail(err, SL_E_RETRY,
                       _("the request to %s failed because of a problem on the server (%u %s)"),
                       action, status, response->code);
    if (status == 404)
        return sl_fail(err, SL_E_MISSING, _("the request to %s failed: not found (%u %s)"), action,
                       status, response->code);
    if (status >= 400)
        return sl_fail(err, SL_E_REFUSED, _("the server refused the request to %s (%u %s)"), action,
                       status, response->code);
    return sl_fail(err, SL_E_BROKEN,
                   _("unexpected response (HTTP %u) to the request to %s: is this an S3 server?"),
                   status, action);
}

/* Recognises the temporary errors with status 400: data that was lost or changed in transit. */
static bool is_transit_error(const struct s3_response *response)
{
    return response->http.status == 400 &&
           (strcmp(response->code, "RequestTimeout") == 0 ||
            strcmp(response->code, "IncompleteBody") == 0 ||
            strcmp(response->code, "BadDigest") == 0 ||
            strcmp(response->code, "XAmzContentSHA256Mismatch") == 0);
}

static bool is_session_token_error(const struct s3_response *response)
{
    return strcmp(response->code, "ExpiredToken") == 0 ||
           strcmp(response->code, "InvalidToken") == 0 ||
           strcmp(response->code, "TokenRefreshRequired") == 0;
}

bool sl_s3_is_unexplained_bad_request(const struct s3_response *response)
{
    return response->http.status == 400 && !response->reason.is_limit &&
           !is_transit_error(response) && !is_session_token_error(response) &&
           strcmp(response->code, "AuthorizationHeaderMalformed") != 0;
}

static sl_rc fail_error_code(const struct s3_keeper *k, const struct s3_response *response,
                             const char *action, struct sl_err *err)
{
    const char *code = response->code;

    if (strcmp(code, "SignatureDoesNotMatch") == 0)
        return sl_fail_as(err, SL_E_REFUSED, SL_CODE("wrong-login"),
                          _("the server rejects the signature: the secret-key is wrong\n"
                            "  give access-key and secret-key again"));
    /* Cloudflare R2 answers 401 for a key that is unknown or revoked. */
    if (strcmp(code, "InvalidAccessKeyId") == 0 ||
        (response->http.status == 401 && !is_session_token_error(response)))
        return sl_fail_as(
            err, SL_E_REFUSED, SL_CODE("wrong-login"),
            _("the server does not recognise the access-key\n"
              "  give access-key and secret-key again; temporary keys also need a session-token"));
    if (is_session_token_error(response))
        return sl_fail_as(
            err, SL_E_REFUSED, SL_CODE("wrong-login"),
            _("the server rejects the session-token: temporary keys expire after some hours\n"
              "  give a new access-key, secret-key and session-token, or use permanent keys"));
    if (strcmp(code, "RequestTimeTooSkewed") == 0 || strcmp(code, "RequestExpired") == 0)
        return fail_clock_skew(k, response, err);
    if (strcmp(code, "NoSuchBucket") == 0)
        return sl_fail_as(err, SL_E_RETRY, SL_CODE("no-folder"),
                          _("there is no bucket '%s'\n"
                            "  create it on the server, or correct the address"),
                          k->bucket);
    if (strcmp(code, "SecondLevelDomainForbidden") == 0)
        return sl_fail(err, SL_E_REFUSED,
                       _("the server requires the bucket's name as part of the host name\n"
                         "  give the keeper the label style=virtual"));
    if (strcmp(code, "QuotaExceeded") == 0 || strcmp(code, "XMinioStorageFull") == 0 ||
        response->http.status == 507)
        return fail_keeper_full(err);
    if (response->reason.is_limit)
        return sl_fail_as(err, SL_E_RETRY, SL_CODE("server-limit"), "%u %s", response->http.status,
                          code);
    if ((response->http.status >= 300 && response->http.status <= 399) ||
        response->endpoint[0] != '\0' || strcmp(code, "AuthorizationHeaderMalformed") == 0)
        return fail_wrong_endpoint(k, response, err);
    if (is_transit_error(response))
        return sl_fail(err, SL_E_RETRY,
                       _("the data was incomplete or damaged when it reached the server (%s)"),
                       code);
    if (k->lock_days > 0 && sl_s3_is_unexplained_bad_request(response))
        return sl_fail(
            err, SL_E_REFUSED,
            _("the server refused the request to %s (%s): does bucket '%s' support object lock?\n"
              "  create a bucket with object lock, or leave out lock-days"),
            action, code, k->bucket);
    if (sl_s3_is_denied(response))
        return sl_fail_as(err, SL_E_REFUSED, SL_CODE("no-permission"),
                          _("these S3 keys do not have permission to %s (%u %s)"), action,
                          response->http.status, code);
    return fail_http_status(response, action, err);
}

sl_rc sl_s3_fail_response(const struct s3_keeper *k, const struct s3_response *response,
                          const char *action, struct sl_err *err)
{
    return sl_server_reason_add_to_error(&response->reason,
                                         fail_error_code(k, response, action, err), err);
}

bool sl_s3_is_denied(const struct s3_response *response)
{
    return response->http.status == 403 && !response->reason.is_limit &&
           (response->code[0] == '\0' || strcmp(response->code, "AccessDenied") == 0);
}

/* ---- sending requests ---- */

static sl_rc sign_request(const struct s3_keeper *k, const struct s3_call *call,
                          struct sl_s3_signed_request *ret, struct sl_err *err)
{
    struct sl_s3_key keys = { 0 };
    char path[S3_KEY_TEXT + sizeof k->bucket + 2];
    struct sl_s3_request request = { .method = call->method,
                                     .host = k->host,
                                     .path = path,
                                     .query = call->query,
                                     .query_count = call->query_count,
                                     .headers = call->headers,
                                     .header_count = call->header_count,
                                     .seconds = sl_s3_local_clock_seconds(k) };

    if (!sl_s3_find_credentials(k, call->role, &keys))
        return sl_fail(
            err, SL_E_REFUSED,
            _("this key folder has no S3 credentials (access-key and secret-key) for this action"));
    sl_sha256_of_pieces(call->body, call->body_count, request.body_sha256);
    const char *key = call->key != NULL ? call->key : "";
    if (k->bucket_in_host)
        (void)snprintf(path, sizeof path, "/%s", key);
    else
        (void)snprintf(path, sizeof path, "/%s%s%s", k->bucket, key[0] != '\0' ? "/" : "", key);
    return sl_s3_sign(&keys, &request, ret, err);
}

static void parse_error_body(const struct s3_call *call, size_t out_start,
                             const struct sl_buf *error_buf, struct s3_response *ret)
{
    struct sl_view xml = { call->buffer, ret->http.bytes };
    struct sl_err ignored = { 0 };

    if (call->buffer == NULL) {
        const struct sl_buf *b = call->append_to != NULL ? call->append_to : error_buf;
        size_t from = call->append_to != NULL ? out_start : 0;
        xml =
            b->len > from ? (struct sl_view){ b->at + from, b->len - from } : (struct sl_view){ 0 };
    }
    /* If the body is not valid XML, only the HTTP status is used. */
    if (xml.len > 0 &&
        sl_xml_parse_small_document(xml, parse_s3_error_element, ret, &ignored) != SL_OK)
        ret->code[0] = ret->region[0] = ret->endpoint[0] = '\0';
}

static void find_server_reason(const struct s3_keeper *k, enum s3_role role,
                               struct s3_response *response)
{
    struct sl_s3_key keys = { 0 };

    (void)sl_s3_find_credentials(k, role, &keys);
    response->reason = sl_server_reason_from_http(k->net, response->http.status, keys.token);
    response->reason.is_limit |=
        sl_server_reason_from_text(sl_view_of(response->code), keys.token).is_limit;
}

struct header_lines {
    char text[SL_S3_PAIRS_MAX][SL_S3_VALUE_TEXT + 64];
    const char *all[SL_S3_PAIRS_MAX + 4];
};

static sl_rc send_signed_request(struct s3_keeper *k, const struct s3_call *call,
                                 const struct sl_s3_signed_request *s, struct header_lines *lines,
                                 struct s3_response *ret, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) error_buf = sl_buf_upto(S3_ERROR_MAX);
    char url[sizeof k->host + sizeof s->target + 16];
    size_t start = call->append_to != NULL ? call->append_to->len : 0;
    struct sl_net_request request = {
        .method = call->method,
        .url = url,
        .headers = lines->all,
        .header_count = call->header_count + (s->token[0] != '\0' ? 4 : 3),
        .body = call->body,
        .body_count = call->body_count,
        .buffer = call->buffer,
        .capacity = call->capacity,
        .append_to = call->buffer == NULL && call->append_to == NULL ? &error_buf : call->append_to,
        .is_idempotent = true
    };
    struct sl_net_peer peer;

    (void)snprintf(url, sizeof url, "%s://%s%s", k->scheme, k->host, s->target);
    for (size_t i = 0; i < call->header_count; i++) {
        (void)snprintf(lines->text[i], sizeof lines->text[i], "%s: %s", call->headers[i].name,
                       call->headers[i].value);
        lines->all[i] = lines->text[i];
    }
    lines->all[call->header_count] = s->date;
    lines->all[call->header_count + 1] = s->content;
    lines->all[call->header_count + 2] = s->authorization;
    lines->all[call->header_count + 3] = s->token;
    SL_TRY(sl_net_send_http_with_retries(k->net, &request, &ret->http, err));
    sl_net_get_peer_fingerprint(k->net, &peer);
    sl_client_save_responding_server_key(&k->keeper, &peer);
    if (s3_is_success(ret))
        return SL_OK;
    parse_error_body(call, start, &error_buf, ret);
    find_server_reason(k, call->role, ret);
    return SL_OK;
}

static sl_rc attempt_request(struct s3_keeper *k, const struct s3_call *call,
                             struct s3_response *ret, struct sl_err *err)
{
    struct s3_response response = { 0 };
    struct sl_s3_signed_request *s = malloc(sizeof *s);
    struct header_lines *lines = malloc(sizeof *lines);
    sl_rc rc = SL_OK;

    if (s == NULL || lines == NULL)
        rc = sl_fail_as(err, SL_E_SYSTEM, SL_TAG("out-of-memory"),
                        _("out of memory: cannot allocate a request"));
    if (rc == SL_OK)
        rc = sign_request(k, call, s, err);
    if (rc == SL_OK)
        rc = send_signed_request(k, call, s, lines, &response, err);
    if (s != NULL)
        sl_wipe(s->token, sizeof s->token);
    free(s);
    free(lines);
    if (rc == SL_OK)
        *ret = response;
    return rc;
}

/* A signature expires after some minutes. If the computer was suspended during a request that is
 * then refused, the request is signed and sent again. */
sl_rc sl_s3_send_request(struct s3_keeper *k, const struct s3_call *call, struct s3_response *ret,
                         struct sl_err *err)
{
    size_t start = call->append_to != NULL ? call->append_to->len : 0;
    struct s3_response response = { 0 };
    uint64_t woke_ns = 0;

    do {
        if (call->append_to != NULL)
            call->append_to->len = start;
        woke_ns = sl_net_last_wake_ns(k->os, k->settings);
        SL_TRY(attempt_request(k, call, &response, err));
    } while ((response.http.status == 400 || response.http.status == 403) &&
             sl_net_last_wake_ns(k->os, k->settings) != woke_ns);
    *ret = response;
    return SL_OK;
}
