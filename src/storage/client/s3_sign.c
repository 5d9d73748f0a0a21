/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * AWS Signature Version 4: builds the canonical request, hashes it, and signs it with a key derived
 * for the day, region and service. It is separate from the code that sends requests, so that it can
 * be compared line by line with another implementation.
 */
#include "client/s3_sign.h"

#include <stdio.h>
#include <string.h>
#include <time.h>

#include "base/hex.h"
#include "base/message.h"
#include "base/own.h"
#include "net/net.h"

#define ALGORITHM     "AWS4-HMAC-SHA256"
#define CANONICAL_MAX 32768u /* size limit of each part of the canonical request */
#define PAIR_TEXT     3200u  /* size of one percent-encoded query parameter */

void sl_s3_format_timestamp(int64_t seconds, char ret[SL_S3_TIMESTAMP_TEXT])
{
    time_t t = (time_t)seconds;
    struct tm tm = { 0 };

    if (gmtime_r(&t, &tm) == NULL ||
        strftime(ret, SL_S3_TIMESTAMP_TEXT, "%Y%m%dT%H%M%SZ", &tm) == 0)
        (void)snprintf(ret, SL_S3_TIMESTAMP_TEXT, "19700101T000000Z");
}

static sl_rc fail_too_long(struct sl_err *err)
{
    return sl_fail(err, SL_E_USAGE,
                   _("cannot send a network request to this S3 keeper: the request is too long"));
}

/* ---- canonical query ---- */

struct query_param {
    char name[256], text[PAIR_TEXT]; /* "name=value" */
};

static int compare_by_name_then_value(const struct query_param *a, const struct query_param *b)
{
    int cmp = strcmp(a->name, b->name);

    return cmp != 0 ? cmp : strcmp(a->text, b->text);
}

/* Writes the query as "a=1&b=2", sorted by the percent-encoded names. */
static sl_rc write_canonical_query(const struct sl_s3_request *request, struct sl_buf *ret,
                                   struct sl_err *err)
{
    struct query_param next = { 0 }, last = { 0 };

    if (request->query_count > SL_S3_PAIRS_MAX)
        return fail_too_long(err);
    /* Each round selects the smallest parameter after the previous one. There are only a few, so
     * this is fast enough. */
    for (size_t n = 0; n < request->query_count; n++) {
        bool found = false;
        for (size_t i = 0; i < request->query_count; i++) {
            struct query_param param = { 0 };
            if (!sl_net_url_percent_encode(sl_view_of(request->query[i].name), false, param.name,
                                           sizeof param.name))
                return fail_too_long(err);
            size_t at = (size_t)snprintf(param.text, sizeof param.text, "%s=", param.name);
            if (!sl_net_url_percent_encode(sl_view_of(request->query[i].value), false,
                                           param.text + at, sizeof param.text - at))
                return fail_too_long(err);
            if ((n == 0 || compare_by_name_then_value(&param, &last) > 0) &&
                (!found || compare_by_name_then_value(&param, &next) < 0)) {
                next = param;
                found = true;
            }
        }
        if (!found)
            return sl_fail(
                err, SL_E_USAGE,
                _("a request to the S3 server contains the same parameter or header twice"));
        SL_TRY(sl_buf_put(ret, sl_view_of(n > 0 ? "&" : ""), err));
        SL_TRY(sl_buf_put(ret, sl_view_of(next.text), err));
        last = next;
    }
    return SL_OK;
}

/* ---- canonical headers ---- */

/* Removes leading and trailing white space, and reduces each inner run to one space. */
static bool normalise_spaces(const char *value, char ret[SL_S3_VALUE_TEXT])
{
    size_t len = 0;

    for (const char *at = value; *at != '\0'; at++) {
        bool is_space = *at == ' ' || *at == '\t';
        if (is_space && (len == 0 || ret[len - 1] == ' '))
            continue;
        if (len + 1 >= SL_S3_VALUE_TEXT)
            return false;
        ret[len++] = (char)(is_space ? ' ' : *at);
    }
    if (len > 0 && ret[len - 1] == ' ')
        len--;
    ret[len] = '\0';
    return true;
}

/* Writes the headers to `lines`, sorted by name and one on each line, and only their names to
 * `names`. */
static sl_rc write_canonical_headers(const struct sl_s3_pair *headers, size_t count,
                                     struct sl_buf *lines, struct sl_buf *names, struct sl_err *err)
{
    const char *last = "";
    char value[SL_S3_VALUE_TEXT];

    for (size_t n = 0; n < count; n++) {
        const struct sl_s3_pair *next = NULL;
        for (size_t i = 0; i < count; i++)
            if (strcmp(headers[i].name, last) > 0 &&
                (next == NULL || strcmp(headers[i].name, next->name) < 0))
                next = &headers[i];
        if (next == NULL)
            return sl_fail(
                err, SL_E_USAGE,
                _("a request to the S3 server contains the same parameter or header twice"));
        if (!normalise_spaces(next->value, value))
            return fail_too_long(err);
        SL_TRY(sl_buf_put(lines, sl_view_of(next->name), err));
        SL_TRY(sl_buf_put(lines, sl_view_of(":"), err));
        SL_TRY(sl_buf_put(lines, sl_view_of(value), err));
        SL_TRY(sl_buf_put(lines, sl_view_of("\n"), err));
        SL_TRY(sl_buf_put(names, sl_view_of(n > 0 ? ";" : ""), err));
        SL_TRY(sl_buf_put(names, sl_view_of(next->name), err));
        last = next->name;
    }
    return SL_OK;
}

/* ---- the canonical request and the string to sign ---- */

struct canonical_parts {
    char stamp[SL_S3_TIMESTAMP_TEXT], content[2 * SL_SHA256_BYTES + 1];
    char path[SL_S3_TARGET_TEXT], scope[SL_S3_REGION_MAX + 32], token[SL_S3_VALUE_TEXT];
    struct sl_buf query, lines, names;
};

static void canonical_parts_clear(struct canonical_parts *p)
{
    sl_buf_clear(&p->query);
    sl_buf_clear(&p->lines);
    sl_buf_clear(&p->names);
    sl_wipe(p->token, sizeof p->token);
}

static sl_rc build_canonical_parts(const struct sl_s3_request *request, const struct sl_s3_key *key,
                                   struct canonical_parts *p, struct sl_err *err)
{
    struct sl_s3_pair headers[SL_S3_PAIRS_MAX + 4];
    size_t count = request->header_count;

    sl_s3_format_timestamp(request->seconds, p->stamp);
    sl_hex_encode((struct sl_view){ request->body_sha256, SL_SHA256_BYTES }, p->content);
    (void)snprintf(p->scope, sizeof p->scope, "%.8s/%s/s3/aws4_request", p->stamp, key->region);
    if (request->header_count > SL_S3_PAIRS_MAX || strlen(key->region) > SL_S3_REGION_MAX ||
        !sl_net_url_percent_encode(sl_view_of(request->path), true, p->path, sizeof p->path))
        return fail_too_long(err);
    SL_TRY(write_canonical_query(request, &p->query, err));
    for (size_t i = 0; i < count; i++)
        headers[i] = request->headers[i];
    headers[count++] = (struct sl_s3_pair){ "host", request->host };
    headers[count++] = (struct sl_s3_pair){ "x-amz-content-sha256", p->content };
    headers[count++] = (struct sl_s3_pair){ "x-amz-date", p->stamp };
    if (key->token.len > 0) {
        memcpy(p->token, key->token.at, key->token.len);
        headers[count++] = (struct sl_s3_pair){ "x-amz-security-token", p->token };
    }
    return write_canonical_headers(headers, count, &p->lines, &p->names, err);
}

/* Writes the SHA-256 of the canonical request in hex, without a NUL. */
static void hash_request(const struct sl_s3_request *request, const struct canonical_parts *p,
                         char ret[2 * SL_SHA256_BYTES])
{
    const struct sl_view text[] = {
        sl_view_of(request->method), sl_view_of("\n"), sl_view_of(p->path),    sl_view_of("\n"),
        sl_buf_view(&p->query),      sl_view_of("\n"), sl_buf_view(&p->lines), sl_view_of("\n"),
        sl_buf_view(&p->names),      sl_view_of("\n"), sl_view_of(p->content),
    };
    uint8_t digest[SL_SHA256_BYTES];

    sl_sha256_of_pieces(text, sizeof text / sizeof *text, digest);
    sl_hex_encode((struct sl_view){ digest, sizeof digest }, ret);
}

/* Derives the signing key for the day, region and service, and signs `text`. The intermediate keys
 * can sign any request on that day, so they are wiped. */
static void compute_sigv4_signature(const struct sl_s3_key *key, const struct canonical_parts *p,
                                    const char *text, uint8_t ret[SL_SHA256_BYTES])
{
    uint8_t first[4 + SL_S3_KEY_MAX] = "AWS4", step[2][SL_SHA256_BYTES];
    char day[9];

    memcpy(first + 4, key->secret.at, key->secret.len);
    (void)snprintf(day, sizeof day, "%.8s", p->stamp);
    sl_hmac_sha256((struct sl_view){ first, 4 + key->secret.len }, sl_view_of(day), step[0]);
    sl_hmac_sha256((struct sl_view){ step[0], sizeof step[0] }, sl_view_of(key->region), step[1]);
    sl_hmac_sha256((struct sl_view){ step[1], sizeof step[1] }, sl_view_of("s3"), step[0]);
    sl_hmac_sha256((struct sl_view){ step[0], sizeof step[0] }, sl_view_of("aws4_request"),
                   step[1]);
    sl_hmac_sha256((struct sl_view){ step[1], sizeof step[1] }, sl_view_of(text), ret);
    sl_wipe(first, sizeof first);
    sl_wipe(step, sizeof step);
}

static sl_rc build_auth_headers(const struct sl_s3_key *key, const struct sl_s3_request *request,
                                const struct canonical_parts *p, struct sl_s3_signed_request *ret,
                                struct sl_err *err)
{
    char request_hash[2 * SL_SHA256_BYTES + 1] = "", signature[2 * SL_SHA256_BYTES + 1] = "";
    char text[sizeof ALGORITHM + SL_S3_TIMESTAMP_TEXT + sizeof p->scope + sizeof request_hash + 4];
    uint8_t mac[SL_SHA256_BYTES];

    hash_request(request, p, request_hash);
    (void)snprintf(text, sizeof text, ALGORITHM "\n%s\n%s\n%s", p->stamp, p->scope, request_hash);
    compute_sigv4_signature(key, p, text, mac);
    sl_hex_encode((struct sl_view){ mac, sizeof mac }, signature);
    int target_len =
        snprintf(ret->target, sizeof ret->target, "%s%s%.*s", p->path, p->query.len > 0 ? "?" : "",
                 (int)p->query.len, p->query.len > 0 ? (const char *)p->query.at : "");
    int header_len = snprintf(ret->authorization, sizeof ret->authorization,
                              "Authorization: " ALGORITHM
                              " Credential=%.*s/%s, SignedHeaders=%.*s, Signature=%s",
                              (int)key->id.len, (const char *)key->id.at, p->scope,
                              (int)p->names.len, (const char *)p->names.at, signature);
    (void)snprintf(ret->date, sizeof ret->date, "x-amz-date: %s", p->stamp);
    (void)snprintf(ret->content, sizeof ret->content, "x-amz-content-sha256: %s", p->content);
    ret->token[0] = '\0';
    if (p->token[0] != '\0')
        (void)snprintf(ret->token, sizeof ret->token, "x-amz-security-token: %s", p->token);
    if (target_len < 0 || (size_t)target_len >= sizeof ret->target || header_len < 0 ||
        (size_t)header_len >= sizeof ret->authorization)
        return fail_too_long(err);
    return SL_OK;
}

sl_rc sl_s3_sign(const struct sl_s3_key *key, const struct sl_s3_request *request,
                 struct sl_s3_signed_request *ret, struct sl_err *err)
{
    __attribute__((cleanup(canonical_parts_clear))) struct canonical_parts p = {
        .query = sl_buf_upto(CANONICAL_MAX),
        .lines = sl_buf_upto(CANONICAL_MAX),
        .names = sl_buf_upto(CANONICAL_MAX),
    };

    if (key->id.len > SL_S3_KEY_MAX || key->secret.len > SL_S3_KEY_MAX)
        return sl_fail(err, SL_E_USAGE, _("an S3 access-key or secret-key is over %u bytes"),
                       SL_S3_KEY_MAX);
    if (key->token.len >= SL_S3_VALUE_TEXT)
        return fail_too_long(err);
    SL_TRY(build_canonical_parts(request, key, &p, err));
    return build_auth_headers(key, request, &p, ret, err);
}
