/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * AWS Signature Version 4 for S3: takes a request and returns the headers to send with it. It is
 * implemented here because libcurl's version omits parts that stores require, and changes between
 * releases.
 */
#pragma once

#include "base/bytes.h"
#include "base/limits.h"
#include "crypto/derive.h"

#define SL_S3_PAIRS_MAX      12u   /* most query parameters, or headers */
#define SL_S3_TARGET_TEXT    4096u /* path and query, escaped, with NUL */
/* bytes of a signed header's value, with NUL */
#define SL_S3_VALUE_TEXT     (SL_CREDENTIALS_BYTES_MAX + 1u)
#define SL_S3_KEY_MAX        256u /* bytes of an access key or a secret key */
#define SL_S3_REGION_MAX     63u
#define SL_S3_TIMESTAMP_TEXT 17u /* "20261128T053204Z" with NUL */

struct sl_s3_pair {
    const char *name, *value;
};

struct sl_s3_key {
    struct sl_view id, secret, token; /* the token is empty for permanent keys */
    const char *region;
};

struct sl_s3_request {
    const char *method, *host;      /* the Host header as it is sent */
    const char *path;               /* "/bucket/key", not escaped */
    const struct sl_s3_pair *query; /* not escaped; in any order */
    size_t query_count;
    const struct sl_s3_pair
        *headers; /* lower-case names; in addition to host and the two x-amz- headers below */
    size_t header_count;
    uint8_t body_sha256[SL_SHA256_BYTES];
    int64_t seconds; /* Unix time */
};

struct sl_s3_signed_request {
    char target[SL_S3_TARGET_TEXT];         /* path and query, escaped exactly as signed */
    char date[SL_S3_TIMESTAMP_TEXT + 16];   /* "x-amz-date: ..." */
    char content[2 * SL_SHA256_BYTES + 32]; /* "x-amz-content-sha256: ..." */
    char authorization[1024];               /* "Authorization: ..." */
    char token[SL_S3_VALUE_TEXT + 32]; /* "x-amz-security-token: ..."; "" where there is none */
};

/* Signs a request. Returns SL_E_USAGE if anything exceeds the limits above; *ret is then
 * undefined. */
sl_rc sl_s3_sign(const struct sl_s3_key *key, const struct sl_s3_request *request,
                 struct sl_s3_signed_request *ret, struct sl_err *err);
/* Formats a time for S3 headers. */
void sl_s3_format_timestamp(int64_t seconds, char ret[SL_S3_TIMESTAMP_TEXT]);
