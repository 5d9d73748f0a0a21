/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The S3 kind from inside. s3.c: a handle and what it is told; s3_sign.c: signatures; s3_ask.c: one
 * request, and what a store's refusal means; s3_send.c: one upload; s3_object.c: put, prove, get;
 * s3_list.c: lists; s3_try.c: what a credential can do.
 */
#pragma once

#include "keeper/inside.h"
#include "keeper/s3_sign.h"
#include "keeper/trust.h"

#define S3_KEY_TEXT      1025u        /* an object's key in its bucket, with NUL */
#define S3_ERROR_MAX     65536u       /* bytes of a store's refusal that are read */
#define S3_PAGE_MAX      (8u << 20)   /* bytes of one page of a list: 1000 keys, all escaped */
#define S3_PAGE_NAMES    1000u        /* names asked for in one page */
#define S3_EMPTY_PAGES   1000u        /* pages in a row that hold nothing of ours */
#define S3_NAMES_MAX     (1ull << 26) /* names in a list: 256 TiB of full objects */
#define S3_TOKEN_MAX     1024u
#define S3_CLOCK_S       900 /* stores refuse what was signed longer ago */
#define S3_LOCK_DAYS_MAX 36500u
#define S3_WORD          64u /* of what a store says, escaped and cut */

/* Does the store keep what is there when it is asked to (If-None-Match)? Not told by any answer:
 * seen. */
enum s3_keeps { S3_KEEPS_UNSEEN, S3_KEEPS, S3_OVERWRITES };

/* The checksum that goes with an upload: each is tried where the store refused the one before. */
enum s3_sum { S3_SUM_NONE, S3_SUM_SHA256, S3_SUM_MD5 };

/* Whose keys a request is signed with. */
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
    bool bucket_in_host, proxied;
    unsigned lock_days; /* 0: no lock is asked for */
    enum s3_keeps keeps;
    enum s3_sum sum;
    unsigned puts;
    bool etag_is_md5; /* seen on this handle */
    bool sees;        /* these keys were shown an object */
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
    char code[S3_WORD], region[S3_WORD], endpoint[S3_WORD]; /* of a refusal; "" where not said */
};

/* Sign and ask. SL_OK: the store answered, whatever it said. SL_E_REFUSED where there are no keys
 * for this at hand, and as sl_net_ask(). */
sl_rc sl_keeper_s3_ask(struct s3_keeper *k, const struct s3_call *call, struct s3_said *ret,
                       struct sl_err *err);
/* Ask for a list of one name beneath our root, with whatever keys there are. SL_E_BROKEN where what
 * is given for one is none. */
sl_rc sl_keeper_s3_peek(struct s3_keeper *k, struct s3_said *ret, struct sl_err *err);
/* What an answer means that is not the one hoped for; `doing` is a sentence's end ("store an
 * object"). Never SL_OK. */
sl_rc sl_keeper_s3_trouble(const struct s3_keeper *k, const struct s3_said *said, const char *doing,
                           struct sl_err *err);
/* May these keys do anything at all? True where there are some. */
bool sl_keeper_s3_keys(const struct s3_keeper *k, enum s3_as as, struct sl_s3_key *ret);
static inline bool s3_good(const struct s3_said *said)
{
    return said->a.status >= 200 && said->a.status <= 299;
}
/* "Access denied", which is no failure where it was only tried. */
bool sl_keeper_s3_denied(const struct s3_said *said);
int64_t sl_keeper_s3_now(const struct s3_keeper *k);

/* A 400 that may be about a header which this store does not take, or misses. */
bool sl_keeper_s3_odd(const struct s3_said *said);
/* PUT, with the lock that is asked for and the checksum that the store wants. */
sl_rc sl_keeper_s3_send(struct s3_keeper *k, const struct s3_call *call, struct s3_said *ret,
                        struct sl_err *err);
/* Did the store itself make an MD5 of these pieces? Its ETag says so, unless it was sent one. */
bool sl_keeper_s3_etag_says(const struct sl_net_answer *a, const struct sl_view *pieces,
                            size_t count);
static inline struct s3_keeper *s3_mine(struct sl_keeper *k)
{
    return (struct s3_keeper *)k;
}

/* ---- pages of lists, as stores write them ---- */

struct s3_entry {
    struct sl_object name;
    uint64_t bytes;
};
struct s3_page {
    struct s3_entry *entries; /* ours, in the order they came */
    size_t count, room;
    uint64_t odd;                /* names that are not ours */
    bool more;                   /* the store has further pages, ... */
    char next[S3_TOKEN_MAX + 1]; /* ... to be asked for with this */
};
/* Read one page of a list of `kind` beneath `root`. SL_E_BROKEN where it is no whole page. The
 * caller clears *ret, also after a failure. */
sl_rc sl_keeper_s3_page(struct sl_view in, const char *root, enum sl_object_kind kind,
                        struct s3_page *ret, struct sl_err *err);
void sl_keeper_s3_page_clear(struct s3_page *p);

sl_rc sl_keeper_s3_put(struct sl_keeper *k, const struct sl_object *name,
                       const struct sl_view *pieces, size_t count, struct sl_err *err);
sl_rc sl_keeper_s3_prove(struct sl_keeper *k, const struct sl_object *name,
                         const struct sl_view *pieces, size_t count, struct sl_pages scratch,
                         enum sl_proof *ret, struct sl_err *err);
sl_rc sl_keeper_s3_get(struct sl_keeper *k, const struct sl_object *name, uint64_t from,
                       size_t count, uint8_t *to, struct sl_err *err);
sl_rc sl_keeper_s3_list(struct sl_keeper *k, enum sl_object_kind kind, sl_keeper_each each,
                        void *who, uint64_t *odd, struct sl_err *err);
sl_rc sl_keeper_s3_powers(struct sl_keeper *k, struct sl_keeper_powers *ret, struct sl_err *err);
sl_rc sl_keeper_s3_pace(struct sl_keeper *keeper, struct sl_view bytes, uint8_t *back,
                        struct sl_keeper_pace *ret, struct sl_err *err);
sl_rc sl_keeper_s3_says(struct sl_keeper *k, char ret[SL_KEEPER_NOTE], struct sl_err *err);
