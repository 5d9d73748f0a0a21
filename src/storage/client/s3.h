/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Declarations shared by the files of the S3 keeper:
 *   - s3.c: the handle and its configuration
 *   - s3_sign.c: request signatures
 *   - s3_request.c: one request, and the meaning of error responses
 *   - s3_upload.c: one upload
 *   - s3_object.c: put, evidence and get
 *   - s3_list.c: listing
 *   - s3_probe.c: tests of the credentials' permissions
 */
#pragma once

#include "client/client.h"
#include "client/s3_sign.h"
#include "client/server_reason.h"
#include "keeper/tls_trust.h"

#define S3_KEY_TEXT         1025u        /* an object's key in its bucket, with NUL */
#define S3_ERROR_MAX        65536u       /* most bytes read of an error response */
#define S3_PAGE_MAX         (8u << 20)   /* bytes of one page of a list: 1000 keys, all escaped */
#define S3_PAGE_NAMES       1000u        /* names requested per page */
#define S3_EMPTY_PAGES_MAX  1000u        /* most consecutive pages without one of our objects */
#define S3_NAMES_MAX        (1ull << 26) /* most names in a list: 256 TiB of shards */
#define S3_TOKEN_MAX        1024u
#define S3_CLOCK_SKEW_MAX_S 900 /* stores reject older signatures */
#define S3_LOCK_DAYS_MAX    36500u
/* bytes of a field of an error response, escaped and truncated */
#define S3_FIELD_TEXT       64u

/* Whether the store honours If-None-Match. No response states this, so it has to be observed. */
enum s3_condition { S3_CONDITION_UNKNOWN, S3_CONDITION_HONOURED, S3_CONDITION_IGNORED };

/* The checksum sent with an upload. Each is tried if the store rejected the previous one. */
enum s3_checksum { S3_CHECKSUM_NONE, S3_CHECKSUM_SHA256, S3_CHECKSUM_MD5 };

/* Which role's keys sign a request. */
enum s3_role { S3_ROLE_WRITER, S3_ROLE_READER, S3_ROLE_ANY };

struct s3_keeper {
    struct sl_keeper keeper;
    const struct sl_os *os;
    const struct sl_net_settings *settings; /* may be NULL */
    struct sl_net *net;
    struct sl_tls_trust trust;
    const struct sl_secret *credentials;
    char scheme[8], host[352]; /* the Host header: "[::1]:7480" */
    char bucket[64], region[SL_S3_REGION_MAX + 1];
    char root[S3_KEY_TEXT]; /* "[prefix/]<folder hex>/" */
    bool bucket_in_host;
    unsigned lock_days; /* 0: no object lock is requested */
    enum s3_condition if_none_match;
    enum s3_checksum checksum;
    unsigned put_count;
    char readable_key[S3_KEY_TEXT]; /* the object that these keys last accessed; "": none */
};

struct s3_call {
    const char *method;
    enum s3_role role;
    const char *key; /* in the bucket; NULL: the bucket itself */
    struct sl_s3_pair query[SL_S3_PAIRS_MAX], headers[SL_S3_PAIRS_MAX];
    size_t query_count, header_count;
    const struct sl_view *body;
    size_t body_count;
    uint8_t *buffer; /* as in sl_net_request */
    size_t capacity;
    struct sl_buf *append_to;
};

struct s3_response {
    struct sl_net_response http;
    /* from an error response; "" if absent */
    char code[S3_FIELD_TEXT], region[S3_FIELD_TEXT], endpoint[S3_FIELD_TEXT];
    struct sl_server_reason reason;
};

/* Signs and sends a request. Returns SL_OK for any response, whatever its status, and SL_E_REFUSED
 * if there are no keys for the role. Otherwise fails like sl_net_send_http_with_retries(). */
sl_rc sl_s3_send_request(struct s3_keeper *k, const struct s3_call *call, struct s3_response *ret,
                         struct sl_err *err);
/* Requests a listing of one name under our root, with any available keys. SL_E_BROKEN: the response
 * is not a valid listing. */
sl_rc sl_s3_try_listing_one_object(struct s3_keeper *k, struct s3_response *ret,
                                   struct sl_err *err);
/* Converts an unexpected response into an error. `action` is a phrase for the message, such as
 * "store an object". Never returns SL_OK. */
sl_rc sl_s3_fail_response(const struct s3_keeper *k, const struct s3_response *response,
                          const char *action, struct sl_err *err);
/* Looks up the keys for a role. Returns true if there are any. */
bool sl_s3_find_credentials(const struct s3_keeper *k, enum s3_role role, struct sl_s3_key *ret);
static inline bool s3_is_success(const struct s3_response *response)
{
    return response->http.status >= 200 && response->http.status <= 299;
}
/* Returns true for "access denied", which is not a failure when permissions are being tested. */
bool sl_s3_is_denied(const struct s3_response *response);
int64_t sl_s3_local_clock_seconds(const struct s3_keeper *k);

/* Returns true for a 400 that may be caused by a header that this store rejects or requires. */
bool sl_s3_is_unexplained_bad_request(const struct s3_response *response);
/* Sends a PUT with the configured object lock and the checksum that the store requires. */
sl_rc sl_s3_upload_negotiating_checksum(struct s3_keeper *k, const struct s3_call *call,
                                        struct s3_response *ret, struct sl_err *err);
/* Returns true if the ETag shows that the store itself computed the MD5 of these pieces. An ETag
 * does not count if the MD5 was sent with the upload. */
bool sl_s3_etag_matches(const struct sl_net_response *http, const struct sl_view *pieces,
                        size_t count);
static inline struct s3_keeper *as_s3_keeper(struct sl_keeper *k)
{
    return (struct s3_keeper *)k;
}

/* ---- pages of a listing ---- */

struct s3_entry {
    struct sl_object name;
    uint64_t bytes;
};
struct s3_page {
    struct s3_entry *entries; /* our objects, in the order received */
    size_t count, capacity;
    uint64_t foreign_count;            /* names that are not ours */
    bool has_more;                     /* the store has more pages */
    char next_token[S3_TOKEN_MAX + 1]; /* continuation token for the next page */
};
/* Parses one page of a listing of `kind` under `root`. SL_E_BROKEN: the page is incomplete or
 * invalid. The caller clears *ret, even after a failure. */
sl_rc sl_s3_page_parse(struct sl_view in, const char *root, enum sl_object_kind kind,
                       struct s3_page *ret, struct sl_err *err);
void sl_s3_page_clear(struct s3_page *p);

sl_rc sl_s3_put(struct sl_keeper *k, const struct sl_object *name, const struct sl_view *pieces,
                size_t count, struct sl_err *err);
sl_rc sl_s3_get_md5_from_etag(struct sl_keeper *k, const struct sl_object *name,
                              const uint8_t[SL_KEEP_NONCE_BYTES], struct sl_remote_evidence *ret,
                              struct sl_err *err);
sl_rc sl_s3_read_back(struct sl_keeper *k, const struct sl_object *name, uint8_t *to,
                      bool *forbidden, struct sl_err *err);
sl_rc sl_s3_get(struct sl_keeper *k, const struct sl_object *name, uint64_t from, size_t count,
                uint8_t *to, struct sl_err *err);
sl_rc sl_s3_list(struct sl_keeper *k, enum sl_object_kind kind, sl_keeper_object_fn each, void *ctx,
                 uint64_t *foreign_count, struct sl_err *err);
sl_rc sl_s3_test_permissions(struct sl_keeper *k, struct sl_keeper_permissions *ret,
                             struct sl_err *err);
sl_rc sl_s3_measure_speed(struct sl_keeper *keeper, struct sl_view bytes, uint8_t *read_buffer,
                          struct sl_keeper_speed *ret, struct sl_err *err);
sl_rc sl_s3_describe_deletion_protection(struct sl_keeper *k, struct sl_keeper_note *ret,
                                         struct sl_err *err);
