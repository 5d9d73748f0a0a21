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
#define CANONICAL_MAX 32768u /* bytes of the text that is hashed */
#define PAIR_TEXT     3200u  /* one pair of a query, escaped */

void sl_s3_stamp(int64_t seconds, char ret[SL_S3_STAMP])
{
    time_t t = (time_t)seconds;
    struct tm tm = { 0 };

    if (gmtime_r(&t, &tm) == NULL || strftime(ret, SL_S3_STAMP, "%Y%m%dT%H%M%SZ", &tm) == 0)
        (void)snprintf(ret, SL_S3_STAMP, "19700101T000000Z");
}

static sl_rc too_long(struct sl_err *err)
{
    return sl_fail(err, SL_E_USAGE,
                   _("cannot send a network request to this S3 keeper: the request is too long"));
}

/* ---- query ---- */

struct escaped {
    char name[256], text[PAIR_TEXT]; /* "name=value" */
};

static int by_name(const struct escaped *a, const struct escaped *b)
{
    int order = strcmp(a->name, b->name);

    return order != 0 ? order : strcmp(a->text, b->text);
}

/* "a=1&b=2", sorted by what is escaped. */
static sl_rc write_query(const struct sl_s3_request *q, struct sl_buf *ret, struct sl_err *err)
{
    struct escaped next = { 0 }, last = { 0 };

    if (q->query_count > SL_S3_PAIRS_MAX)
        return too_long(err);
    /* The least that is greater than the last one, again and again: there are a few only. */
    for (size_t n = 0; n < q->query_count; n++) {
        bool found = false;
        for (size_t i = 0; i < q->query_count; i++) {
            struct escaped e = { 0 };
            if (!sl_url_escape(sl_view_of(q->query[i].name), false, e.name, sizeof e.name))
                return too_long(err);
            size_t at = (size_t)snprintf(e.text, sizeof e.text, "%s=", e.name);
            if (!sl_url_escape(sl_view_of(q->query[i].value), false, e.text + at,
                               sizeof e.text - at))
                return too_long(err);
            if ((n == 0 || by_name(&e, &last) > 0) && (!found || by_name(&e, &next) < 0)) {
                next = e;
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

/* ---- headers ---- */

/* Blanks at the ends go, several within become one. */
static bool trim(const char *value, char ret[SL_S3_VALUE])
{
    size_t len = 0;

    for (const char *at = value; *at != '\0'; at++) {
        bool blank = *at == ' ' || *at == '\t';
        if (blank && (len == 0 || ret[len - 1] == ' '))
            continue;
        if (len + 1 >= SL_S3_VALUE)
            return false;
        ret[len++] = (char)(blank ? ' ' : *at);
    }
    if (len > 0 && ret[len - 1] == ' ')
        len--;
    ret[len] = '\0';
    return true;
}

/* Headers by name, each a line, into `lines`; their names into `names`. */
static sl_rc write_headers(const struct sl_s3_pair *all, size_t count, struct sl_buf *lines,
                           struct sl_buf *names, struct sl_err *err)
{
    const char *last = "";
    char value[SL_S3_VALUE];

    for (size_t n = 0; n < count; n++) {
        const struct sl_s3_pair *next = NULL;
        for (size_t i = 0; i < count; i++)
            if (strcmp(all[i].name, last) > 0 &&
                (next == NULL || strcmp(all[i].name, next->name) < 0))
                next = &all[i];
        if (next == NULL)
            return sl_fail(
                err, SL_E_USAGE,
                _("a request to the S3 server contains the same parameter or header twice"));
        if (!trim(next->value, value))
            return too_long(err);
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

/* ---- the two texts ---- */

struct parts {
    char stamp[SL_S3_STAMP], content[2 * SL_SHA256_BYTES + 1];
    char path[SL_S3_TARGET], scope[SL_S3_REGION_MAX + 32], token[SL_S3_VALUE];
    struct sl_buf query, lines, names;
};

static void parts_clear(struct parts *p)
{
    sl_buf_clear(&p->query);
    sl_buf_clear(&p->lines);
    sl_buf_clear(&p->names);
    sl_wipe(p->token, sizeof p->token);
}

static sl_rc write_parts(const struct sl_s3_request *q, const struct sl_s3_key *key,
                         struct parts *p, struct sl_err *err)
{
    struct sl_s3_pair all[SL_S3_PAIRS_MAX + 4];
    size_t count = q->header_count;

    sl_s3_stamp(q->seconds, p->stamp);
    sl_hex_write((struct sl_view){ q->body_sha256, SL_SHA256_BYTES }, p->content);
    (void)snprintf(p->scope, sizeof p->scope, "%.8s/%s/s3/aws4_request", p->stamp, key->region);
    if (q->header_count > SL_S3_PAIRS_MAX || strlen(key->region) > SL_S3_REGION_MAX ||
        !sl_url_escape(sl_view_of(q->path), true, p->path, sizeof p->path))
        return too_long(err);
    SL_TRY(write_query(q, &p->query, err));
    for (size_t i = 0; i < count; i++)
        all[i] = q->headers[i];
    all[count++] = (struct sl_s3_pair){ "host", q->host };
    all[count++] = (struct sl_s3_pair){ "x-amz-content-sha256", p->content };
    all[count++] = (struct sl_s3_pair){ "x-amz-date", p->stamp };
    if (key->token.len > 0) {
        memcpy(p->token, key->token.at, key->token.len);
        all[count++] = (struct sl_s3_pair){ "x-amz-security-token", p->token };
    }
    return write_headers(all, count, &p->lines, &p->names, err);
}

/* SHA-256 of the canonical request, in hex without a NUL. */
static void hash_request(const struct sl_s3_request *q, const struct parts *p,
                         char ret[2 * SL_SHA256_BYTES])
{
    const struct sl_view text[] = {
        sl_view_of(q->method),  sl_view_of("\n"), sl_view_of(p->path),    sl_view_of("\n"),
        sl_buf_view(&p->query), sl_view_of("\n"), sl_buf_view(&p->lines), sl_view_of("\n"),
        sl_buf_view(&p->names), sl_view_of("\n"), sl_view_of(p->content),
    };
    uint8_t digest[SL_SHA256_BYTES];

    sl_sha256_of_pieces(text, sizeof text / sizeof *text, digest);
    sl_hex_write((struct sl_view){ digest, sizeof digest }, ret);
}

/* The key of the day, region and service, and with it the signature. What is on the way is as good
 * as the secret for that day, and wiped. */
static void make_signature(const struct sl_s3_key *key, const struct parts *p, const char *text,
                           uint8_t ret[SL_SHA256_BYTES])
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

static sl_rc finish(const struct sl_s3_key *key, const struct sl_s3_request *q,
                    const struct parts *p, struct sl_s3_signed *ret, struct sl_err *err)
{
    char request[2 * SL_SHA256_BYTES + 1] = "", signature[2 * SL_SHA256_BYTES + 1] = "";
    char text[sizeof ALGORITHM + SL_S3_STAMP + sizeof p->scope + sizeof request + 4];
    uint8_t mac[SL_SHA256_BYTES];

    hash_request(q, p, request);
    (void)snprintf(text, sizeof text, ALGORITHM "\n%s\n%s\n%s", p->stamp, p->scope, request);
    make_signature(key, p, text, mac);
    sl_hex_write((struct sl_view){ mac, sizeof mac }, signature);
    int target =
        snprintf(ret->target, sizeof ret->target, "%s%s%.*s", p->path, p->query.len > 0 ? "?" : "",
                 (int)p->query.len, p->query.len > 0 ? (const char *)p->query.at : "");
    int line = snprintf(ret->authorization, sizeof ret->authorization,
                        "Authorization: " ALGORITHM
                        " Credential=%.*s/%s, SignedHeaders=%.*s, Signature=%s",
                        (int)key->id.len, (const char *)key->id.at, p->scope, (int)p->names.len,
                        (const char *)p->names.at, signature);
    (void)snprintf(ret->date, sizeof ret->date, "x-amz-date: %s", p->stamp);
    (void)snprintf(ret->content, sizeof ret->content, "x-amz-content-sha256: %s", p->content);
    ret->token[0] = '\0';
    if (p->token[0] != '\0')
        (void)snprintf(ret->token, sizeof ret->token, "x-amz-security-token: %s", p->token);
    if (target < 0 || (size_t)target >= sizeof ret->target || line < 0 ||
        (size_t)line >= sizeof ret->authorization)
        return too_long(err);
    return SL_OK;
}

sl_rc sl_s3_sign(const struct sl_s3_key *key, const struct sl_s3_request *q,
                 struct sl_s3_signed *ret, struct sl_err *err)
{
    __attribute__((cleanup(parts_clear))) struct parts p = {
        .query = sl_buf_upto(CANONICAL_MAX),
        .lines = sl_buf_upto(CANONICAL_MAX),
        .names = sl_buf_upto(CANONICAL_MAX),
    };

    if (key->id.len > SL_S3_KEY_MAX || key->secret.len > SL_S3_KEY_MAX)
        return sl_fail(err, SL_E_USAGE, _("an S3 access-key or secret-key is over %u bytes"),
                       SL_S3_KEY_MAX);
    if (key->token.len >= SL_S3_VALUE)
        return too_long(err);
    SL_TRY(write_parts(q, key, &p, err));
    return finish(key, q, &p, ret, err);
}
