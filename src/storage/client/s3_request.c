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
#include "client/dav_multistatus.h"
#include "client/s3.h"
#include "keeper/credentials.h"
#include "net/net.h"
#include "xml/xml.h"

/* ---- keys ---- */

bool sl_keeper_s3_keys(const struct s3_keeper *k, enum s3_as as, struct sl_s3_key *ret)
{
    static const enum sl_access_part PARTS[] = { SL_ACCESS_WRITE, SL_ACCESS_READ, SL_ACCESS_AUDIT };
    size_t first = as == S3_AS_WRITER ? 0 : 1, last = as == S3_AS_WRITER ? 0 : 2;

    ret->region = k->region;
    for (size_t i = first; i <= last; i++)
        if (sl_access_word(k->access, PARTS[i], "access-key", &ret->id) &&
            sl_access_word(k->access, PARTS[i], "secret-key", &ret->secret)) {
            (void)sl_access_word(k->access, PARTS[i], "session-token", &ret->token);
            return true;
        }
    return as == S3_AS_ANY && sl_keeper_s3_keys(k, S3_AS_WRITER, ret);
}

/* ---- time ---- */

int64_t sl_keeper_s3_now(const struct s3_keeper *k)
{
    struct timespec now = { 0 };

    (void)k->os->clock(k->os->self, &now);
    return now.tv_sec;
}

/* ---- refusals ---- */

static void keep_word(struct sl_view text, char ret[S3_WORD])
{
    if (ret[0] == '\0')
        (void)sl_plain(text, ret, S3_WORD);
}

static sl_rc see_error(void *who, const char *space, const char *name, unsigned depth,
                       struct sl_view text, struct sl_err *err)
{
    struct s3_said *said = who;

    (void)space;
    (void)err;
    if (depth != 2 || text.at == NULL)
        return SL_OK;
    if (strcmp(name, "Code") == 0)
        keep_word(text, said->code);
    if (strcmp(name, "Region") == 0)
        keep_word(text, said->region);
    if (strcmp(name, "Endpoint") == 0)
        keep_word(text, said->endpoint);
    return SL_OK;
}

static sl_rc clock_off(const struct s3_keeper *k, const struct s3_said *said, struct sl_err *err)
{
    struct sl_view date = sl_view_of(said->a.date);
    int64_t there = sl_dav_date(date), here = sl_keeper_s3_now(k);

    if (there < 0)
        return sl_fail(err, SL_E_REFUSED,
                       _("the clocks of the keeper and this machine differ too much\n"
                         "  set the clock of this machine"));
    int64_t off = here - there, minutes = (off < 0 ? -off : off) / 60;
    if ((off < 0 ? -off : off) < S3_CLOCK_S) /* the clocks agree: the request was on its way long */
        return sl_fail(err, SL_E_RETRY,
                       _("a network request took too long to reach the keeper, which rejected it"));
    return sl_fail(
        err, SL_E_REFUSED,
        off < 0 ? _("the clock of this machine is %lld minutes behind the keeper's\n"
                    "  set the clock: the keeper rejects requests that carry the wrong time")
                : _("the clock of this machine is %lld minutes ahead of the keeper's\n"
                    "  set the clock: the keeper rejects requests that carry the wrong time"),
        (long long)minutes);
}

static sl_rc elsewhere(const struct s3_keeper *k, const struct s3_said *said, struct sl_err *err)
{
    if (said->endpoint[0] != '\0')
        return sl_fail(err, SL_E_REFUSED,
                       _("bucket '%s' is at '%s'; Safelight does not follow redirects\n"
                         "  use that host in the keeper's address, and its region as a label"),
                       k->bucket, said->endpoint);
    if (said->region[0] != '\0')
        return sl_fail(err, SL_E_REFUSED,
                       _("bucket '%s' is in region '%s', not '%s'\n"
                         "  give the keeper the label region=%s"),
                       k->bucket, said->region, k->region, said->region);
    return sl_fail(
        err, SL_E_REFUSED,
        _("the server redirects to another host (HTTP %u); Safelight does not follow redirects\n"
          "  use the correct host, and the label region=, for bucket '%s'"),
        said->a.status, k->bucket);
}

static sl_rc full(struct sl_err *err)
{
    return sl_fail(err, SL_E_SYSTEM,
                   _("the keeper is full: its quota or its disk space is used up"));
}

static sl_rc by_status(const struct s3_said *said, const char *doing, struct sl_err *err)
{
    unsigned status = said->a.status;

    if (status == 507)
        return full(err);
    if (status == 409 || sl_net_may_pass(status)) /* 409: two at once */
        return sl_fail(err, SL_E_RETRY,
                       _("the request to %s failed because of a problem on the server (%u %s)"),
                       doing, status, said->code);
    if (status == 404)
        return sl_fail(err, SL_E_MISSING, _("the request to %s failed: not found (%u %s)"), doing,
                       status, said->code);
    if (status >= 400)
        return sl_fail(err, SL_E_REFUSED, _("the server refused the request to %s (%u %s)"), doing,
                       status, said->code);
    return sl_fail(err, SL_E_BROKEN,
                   _("unexpected response (HTTP %u) to the request to %s: is this an S3 server?"),
                   status, doing);
}

/* Codes that come with 400 and are of the moment: bytes that were lost or changed on their way. */
static bool is_line_trouble(const struct s3_said *said)
{
    return said->a.status == 400 &&
           (strcmp(said->code, "RequestTimeout") == 0 ||
            strcmp(said->code, "IncompleteBody") == 0 || strcmp(said->code, "BadDigest") == 0 ||
            strcmp(said->code, "XAmzContentSHA256Mismatch") == 0);
}

static bool is_token_trouble(const struct s3_said *said)
{
    return strcmp(said->code, "ExpiredToken") == 0 || strcmp(said->code, "InvalidToken") == 0 ||
           strcmp(said->code, "TokenRefreshRequired") == 0;
}

bool sl_keeper_s3_odd(const struct s3_said *said)
{
    return said->a.status == 400 && !is_line_trouble(said) && !is_token_trouble(said) &&
           strcmp(said->code, "AuthorizationHeaderMalformed") != 0;
}

sl_rc sl_keeper_s3_trouble(const struct s3_keeper *k, const struct s3_said *said, const char *doing,
                           struct sl_err *err)
{
    const char *code = said->code;

    if (strcmp(code, "SignatureDoesNotMatch") == 0)
        return SL_FAIL_AS("wrong-login", err, SL_E_REFUSED,
                          _("the server rejects the signature: the secret-key is wrong\n"
                            "  give access-key and secret-key again"));
    if (strcmp(code, "InvalidAccessKeyId") == 0)
        return SL_FAIL_AS(
            "wrong-login", err, SL_E_REFUSED,
            _("the server does not recognise the access-key\n"
              "  give access-key and secret-key again; temporary keys also need a session-token"));
    if (is_token_trouble(said))
        return SL_FAIL_AS(
            "wrong-login", err, SL_E_REFUSED,
            _("the server rejects the session-token: temporary keys expire after some hours\n"
              "  give a new access-key, secret-key and session-token, or use permanent keys"));
    if (strcmp(code, "RequestTimeTooSkewed") == 0 || strcmp(code, "RequestExpired") == 0)
        return clock_off(k, said, err);
    if (strcmp(code, "NoSuchBucket") == 0)
        return SL_FAIL_AS("no-folder", err, SL_E_RETRY,
                          _("there is no bucket '%s'\n"
                            "  create it on the server, or correct the address"),
                          k->bucket);
    if (strcmp(code, "SecondLevelDomainForbidden") == 0)
        return sl_fail(err, SL_E_REFUSED,
                       _("the server requires the bucket's name as part of the host name\n"
                         "  give the keeper the label style=virtual"));
    if (strcmp(code, "QuotaExceeded") == 0 || strcmp(code, "XMinioStorageFull") == 0)
        return full(err);
    if ((said->a.status >= 300 && said->a.status <= 399) || said->endpoint[0] != '\0' ||
        strcmp(code, "AuthorizationHeaderMalformed") == 0)
        return elsewhere(k, said, err);
    if (is_line_trouble(said))
        return sl_fail(err, SL_E_RETRY,
                       _("the data was incomplete or damaged when it reached the server (%s)"),
                       code);
    if (k->lock_days > 0 && sl_keeper_s3_odd(said))
        return sl_fail(
            err, SL_E_REFUSED,
            _("the server refused the request to %s (%s): does bucket '%s' support object lock?\n"
              "  create a bucket with object lock, or leave out lock-days"),
            doing, code, k->bucket);
    if (sl_keeper_s3_denied(said))
        return SL_FAIL_AS("no-permission", err, SL_E_REFUSED,
                          _("these S3 keys do not have permission to %s (%u %s)"), doing,
                          said->a.status, code);
    return by_status(said, doing, err);
}

bool sl_keeper_s3_denied(const struct s3_said *said)
{
    return said->a.status == 403 &&
           (said->code[0] == '\0' || strcmp(said->code, "AccessDenied") == 0);
}

/* ---- asking ---- */

static sl_rc sign(const struct s3_keeper *k, const struct s3_call *call, struct sl_s3_signed *ret,
                  struct sl_err *err)
{
    struct sl_s3_key keys = { 0 };
    char path[S3_KEY_TEXT + sizeof k->bucket + 2];
    struct sl_s3_request q = { .method = call->method,
                               .host = k->host,
                               .path = path,
                               .query = call->query,
                               .query_count = call->query_count,
                               .headers = call->headers,
                               .header_count = call->header_count,
                               .seconds = sl_keeper_s3_now(k) };

    if (!sl_keeper_s3_keys(k, call->as, &keys))
        return sl_fail(
            err, SL_E_REFUSED,
            _("this key folder has no S3 credentials (access-key and secret-key) for this action"));
    sl_sha256_of_pieces(call->body, call->body_count, q.body_sha256);
    const char *key = call->key != NULL ? call->key : "";
    if (k->bucket_in_host)
        (void)snprintf(path, sizeof path, "/%s", key);
    else
        (void)snprintf(path, sizeof path, "/%s%s%s", k->bucket, key[0] != '\0' ? "/" : "", key);
    return sl_s3_sign(&keys, &q, ret, err);
}

static void read_refusal(const struct s3_call *call, size_t grow_start, const struct sl_buf *own,
                         struct s3_said *ret)
{
    struct sl_view page = { call->to, ret->a.bytes };
    struct sl_err ignored = { 0 };

    if (call->to == NULL) {
        const struct sl_buf *b = call->grow != NULL ? call->grow : own;
        size_t from = call->grow != NULL ? grow_start : 0;
        page =
            b->len > from ? (struct sl_view){ b->at + from, b->len - from } : (struct sl_view){ 0 };
    }
    /* No XML, no code: then the status alone speaks. */
    if (page.len > 0 && sl_xml_read(page, see_error, ret, &ignored) != SL_OK)
        ret->code[0] = ret->region[0] = ret->endpoint[0] = '\0';
}

struct lines {
    char text[SL_S3_PAIRS_MAX][SL_S3_VALUE + 64];
    const char *all[SL_S3_PAIRS_MAX + 4];
};

static sl_rc ask_signed(struct s3_keeper *k, const struct s3_call *call,
                        const struct sl_s3_signed *s, struct lines *l, struct s3_said *ret,
                        struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) own = sl_buf_upto(S3_ERROR_MAX);
    char url[sizeof k->host + sizeof s->target + 16];
    size_t start = call->grow != NULL ? call->grow->len : 0;
    struct sl_net_request q = { .method = call->method,
                                .url = url,
                                .headers = l->all,
                                .header_count = call->header_count + (s->token[0] != '\0' ? 4 : 3),
                                .body = call->body,
                                .body_count = call->body_count,
                                .to = call->to,
                                .room = call->room,
                                .grow = call->to == NULL && call->grow == NULL ? &own : call->grow,
                                .again = true };
    struct sl_net_peer peer;

    (void)snprintf(url, sizeof url, "%s://%s%s", k->scheme, k->host, s->target);
    for (size_t i = 0; i < call->header_count; i++) {
        (void)snprintf(l->text[i], sizeof l->text[i], "%s: %s", call->headers[i].name,
                       call->headers[i].value);
        l->all[i] = l->text[i];
    }
    l->all[call->header_count] = s->date;
    l->all[call->header_count + 1] = s->content;
    l->all[call->header_count + 2] = s->authorization;
    l->all[call->header_count + 3] = s->token;
    SL_TRY(sl_net_ask(k->net, &q, &ret->a, err));
    sl_net_peer_of(k->net, &peer);
    sl_client_met(&k->keeper, &peer);
    if (!s3_good(ret))
        read_refusal(call, start, &own, ret);
    return SL_OK;
}

static sl_rc sign_and_ask(struct s3_keeper *k, const struct s3_call *call, struct s3_said *ret,
                          struct sl_err *err)
{
    struct s3_said said = { 0 };
    struct sl_s3_signed *s = malloc(sizeof *s);
    struct lines *l = malloc(sizeof *l);
    sl_rc rc = SL_OK;

    if (s == NULL || l == NULL)
        rc = sl_fail(err, SL_E_SYSTEM, _("out of memory: cannot allocate a request"));
    if (rc == SL_OK)
        rc = sign(k, call, s, err);
    if (rc == SL_OK)
        rc = ask_signed(k, call, s, l, &said, err);
    if (s != NULL)
        sl_wipe(s->token, sizeof s->token);
    free(s);
    free(l);
    if (rc == SL_OK)
        *ret = said;
    return rc;
}

/* A signature expires after minutes, so a request that was repeated after a sleep is refused. */
sl_rc sl_keeper_s3_ask(struct s3_keeper *k, const struct s3_call *call, struct s3_said *ret,
                       struct sl_err *err)
{
    size_t start = call->grow != NULL ? call->grow->len : 0;
    struct s3_said said = { 0 };
    uint64_t woke = 0;

    do {
        if (call->grow != NULL)
            call->grow->len = start;
        woke = sl_net_woke_ns(k->os, k->rules);
        SL_TRY(sign_and_ask(k, call, &said, err));
    } while ((said.a.status == 400 || said.a.status == 403) &&
             sl_net_woke_ns(k->os, k->rules) != woke);
    *ret = said;
    return SL_OK;
}
