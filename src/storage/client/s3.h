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
#include "keeper/tls_trust.h"

#define S3_KEY_TEXT      1025u        /* an object's key in its bucket, with NUL */
#define S3_ERROR_MAX     65536u       /* most bytes read of an error response */
#define S3_PAGE_MAX      (8u << 20)   /* bytes of one page of a list: 1000 keys, all escaped */
#define S3_PAGE_NAMES    1000u        /* names requested per page */
#define S3_EMPTY_PAGES   1000u        /* most consecutive pages without one of our objects */
#define S3_NAMES_MAX     (1ull << 26) /* most names in a list: 256 TiB of shards */
#define S3_TOKEN_MAX     1024u
#define S3_CLOCK_S       900 /* stores reject older signatures */
#define S3_LOCK_DAYS_MAX 36500u
#define S3_WORD          64u /* bytes of a field of an error response, escaped and truncated */

/* Whether the store honours If-None-Match. No response states this, so it has to be observed. */
enum s3_keeps { S3_KEEPS_UNSEEN, S3_KEEPS, S3_OVERWRITES };

/* The checksum sent with an upload. Each is tried if the store rejected the previous one. */
enum s3_sum { S3_SUM_NONE, S3_SUM_SHA256, S3_SUM_MD5 };

/* Which role's keys sign a request. */
enum s3_as { S3_AS_WRITER, S3_AS_READER, S3_AS_ANY };

struct s3_keeper {
    struct sl_keeper keeper;
    const struct sl_os *os;
    const struct sl_net_rules *rules; /* may be NULL */
    struct sl_net *net;
    struct sl_keeper_trust trust;
    const struct sl_secret *access;
    char scheme[8], host[352]; /* the Host header: "[::1]:7480" */
    char bucket[64], region[SL_S3_REGION_MAX + 1];
    char root[S3_KEY_TEXT]; /* "[prefix/]<folder hex>/" */
    bool bucket_in_host;
    unsigned lock_days; /* 0: no object lock is requested */
    enum s3_keeps keeps;
    enum s3_sum sum;
    unsigned puts;
    bool sees; /* these keys have successfully accessed an object */
};

struct s3_call {
    const char *method;
    enum s3_as as;
    const char *key; /* in the bucket; NULL: the bucket itself */
    struct sl_s3_pair query[SL_S3_PAIRS_MAX], headers[SL_S3_PAIRS_MAX];
    size_t query_count, header_count;
    const struct sl_view *body;
    size_t body_count;
    uint8_t *to; /* as in sl_net_request */
    size_t room;
    struct sl_buf *grow;
};

struct s3_said {
    struct sl_net_answer a;
    /* from an error response; "" if absent */
    char code[S3_WORD], region[S3_WORD], endpoint[S3_WORD];
};

/* Signs and sends a request. Returns SL_OK for any response, whatever its status, and SL_E_REFUSED
 * if there are no keys for the role. Otherwise fails like sl_net_ask(). */
sl_rc sl_keeper_s3_ask(struct s3_keeper *k, const struct s3_call *call, struct s3_said *ret,
                       struct sl_err *err);
/* Requests a listing of one name under our root, with any available keys. SL_E_BROKEN: the response
 * is not a valid listing. */
sl_rc sl_keeper_s3_peek(struct s3_keeper *k, struct s3_said *ret, struct sl_err *err);
/* Converts an unexpected response into an error. `doing` is a verb phrase for the message, such as
 * "store an object". Never returns SL_OK. */
sl_rc sl_keeper_s3_trouble(const struct s3_keeper *k, const struct s3_said *said, const char *doing,
                           struct sl_err *err);
/* Looks up the keys for a role. Returns true if there are any. */
bool sl_keeper_s3_keys(const struct s3_keeper *k, enum s3_as as, struct sl_s3_key *ret);
static inline bool s3_good(const struct s3_said *said)
{
    return said->a.status >= 200 && said->a.status <= 299;
}
/* Returns true for "access denied", which is not a failure when permissions are being tested. */
bool sl_keeper_s3_denied(const struct s3_said *said);
int64_t sl_keeper_s3_now(const struct s3_keeper *k);

/* Returns true for a 400 that may be caused by a header that this store rejects or requires. */
bool sl_keeper_s3_odd(const struct s3_said *said);
/* Sends a PUT with the configured object lock and the checksum that the store requires. */
sl_rc sl_keeper_s3_send(struct s3_keeper *k, const struct s3_call *call, struct s3_said *ret,
                        struct sl_err *err);
/* Returns true if the ETag shows that the store itself computed the MD5 of these pieces. An ETag
 * does not count if the MD5 was sent with the upload. */
bool sl_keeper_s3_etag_says(const struct sl_net_answer *a, const struct sl_view *pieces,
                            size_t count);
static inline struct s3_keeper *s3_mine(struct sl_keeper *k)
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
    size_t count, room;
    uint64_t odd;                /* names that are not ours */
    bool more;                   /* the store has more pages */
    char next[S3_TOKEN_MAX + 1]; /* continuation token for the next page */
};
/* Parses one page of a listing of `kind` under `root`. SL_E_BROKEN: the page is incomplete or
 * invalid. The caller clears *ret, even after a failure. */
sl_rc sl_keeper_s3_page(struct sl_view in, const char *root, enum sl_object_kind kind,
                        struct s3_page *ret, struct sl_err *err);
void sl_keeper_s3_page_clear(struct s3_page *p);

sl_rc sl_keeper_s3_put(struct sl_keeper *k, const struct sl_object *name,
                       const struct sl_view *pieces, size_t count, struct sl_err *err);
sl_rc sl_keeper_s3_digest(struct sl_keeper *k, const struct sl_object *name,
                          const uint8_t[SL_KEEP_NONCE_BYTES], struct sl_evidence *ret,
                          struct sl_err *err);
sl_rc sl_keeper_s3_read_back(struct sl_keeper *k, const struct sl_object *name, uint8_t *to,
                             bool *forbidden, struct sl_err *err);
sl_rc sl_keeper_s3_get(struct sl_keeper *k, const struct sl_object *name, uint64_t from,
                       size_t count, uint8_t *to, struct sl_err *err);
sl_rc sl_keeper_s3_list(struct sl_keeper *k, enum sl_object_kind kind, sl_keeper_each each,
                        void *who, uint64_t *odd, struct sl_err *err);
sl_rc sl_keeper_s3_powers(struct sl_keeper *k, struct sl_keeper_powers *ret, struct sl_err *err);
sl_rc sl_keeper_s3_pace(struct sl_keeper *keeper, struct sl_view bytes, uint8_t *back,
                        struct sl_keeper_pace *ret, struct sl_err *err);
sl_rc sl_keeper_s3_says(struct sl_keeper *k, char ret[SL_KEEPER_NOTE], struct sl_err *err);
