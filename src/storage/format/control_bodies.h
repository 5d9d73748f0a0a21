/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Bodies of the entries that control access to lockers and keepers (docs/format/access-entries.md):
 * a locker key encrypted to the quorum, a grant, a request, an answer, a trustee's acceptance, a
 * revoked key, an added or moved keeper, and the right to add entries at a keeper. Encrypted locker
 * keys, requests and answers are opaque here; the quorum module defines them.
 *
 * A "journal body" can be read by every holder of the journal key. After a read, views point into
 * the input.
 */
#pragma once

#include "base/bytes.h"
#include "crypto/derive.h"
#include "crypto/sign.h"
#include "format/entry.h"
#include "format/object_name.h"
#include "format/setup.h"

/* maximum size of an encrypted locker key, request or answer in a body */
#define SL_CARRIED_MAX       8192u
#define SL_DEED_MARK_BYTES   512u
/* maximum size of an identity in a grant; hybrid identities are long */
#define SL_IDENTITY_TEXT_MAX 512u

enum sl_locker_purpose { SL_LOCKER_REAL = 1, SL_LOCKER_TEST = 2 };

struct sl_locker_deed {    /* journal body of LOCKER */
    uint32_t purpose;      /* enum sl_locker_purpose */
    struct sl_view sealed; /* encrypted locker key (docs/format/quorum.md); never empty */
    struct sl_view
        /* TEST: the administrator's request that every acceptance answers; otherwise empty */
        request;
};
sl_rc sl_locker_deed_write(const struct sl_locker_deed *d, struct sl_buf *out, struct sl_err *err);
sl_rc sl_locker_deed_read(struct sl_view in, struct sl_locker_deed *ret, struct sl_err *err);

struct sl_grant_care { /* journal body of GRANT */
    struct sl_id locker;
    uint32_t epoch;
    uint8_t to[SL_SIGN_PUBLIC_BYTES]; /* signing key of the grantee */
};
sl_rc sl_grant_care_write(const struct sl_grant_care *g, struct sl_buf *out, struct sl_err *err);
sl_rc sl_grant_care_read(struct sl_view in, struct sl_grant_care *ret, struct sl_err *err);

struct sl_grant_body { /* body of GRANT, encrypted to the grantee; secret */
    struct sl_id locker;
    uint32_t epoch;
    struct sl_view identity; /* as text, without NUL */
};
sl_rc sl_grant_body_write(const struct sl_grant_body *g, struct sl_buf *out, struct sl_err *err);
sl_rc sl_grant_body_read(struct sl_view in, struct sl_grant_body *ret, struct sl_err *err);

/* journal body of REQUEST; the body is the request itself, encrypted to the trustees and the
 * requester */
struct sl_request_care {
    struct sl_id locker;
    uint32_t epoch;
    uint8_t request[SL_SHA256_BYTES]; /* hash of the request, as cited by answers */
};
sl_rc sl_request_care_write(const struct sl_request_care *r, struct sl_buf *out,
                            struct sl_err *err);
sl_rc sl_request_care_read(struct sl_view in, struct sl_request_care *ret, struct sl_err *err);

/* journal body of ANSWER; the body is the answer itself, encrypted to the requester so that nobody
 * else can combine answers into a key */
struct sl_answer_care {
    uint8_t request[SL_SHA256_BYTES];
    uint8_t mark[SL_DEED_MARK_BYTES]; /* the answer's duress mark, for the other trustees */
};
sl_rc sl_answer_care_write(const struct sl_answer_care *a, struct sl_buf *out, struct sl_err *err);
sl_rc sl_answer_care_read(struct sl_view in, struct sl_answer_care *ret, struct sl_err *err);

struct
    /* journal body of ACCEPTED; signed by the trustee, even if another person wrote the entry */
    sl_accepted_deed {
    struct sl_view answer;
};
sl_rc sl_accepted_deed_write(const struct sl_accepted_deed *a, struct sl_buf *out,
                             struct sl_err *err);
sl_rc sl_accepted_deed_read(struct sl_view in, struct sl_accepted_deed *ret, struct sl_err *err);

#define SL_REVOKED_SESSIONS_MAX 800u /* per entry; a key with more sessions needs several entries */

struct sl_revoked_session { /* a session whose entries numbered below `entries` remain trusted */
    uint8_t session[SL_SESSION_BYTES];
    uint64_t entries;
    uint8_t hash[SL_SHA256_BYTES]; /* hash of the last trusted entry */
};
struct sl_revoked_deed {               /* journal body of REVOKED */
    uint8_t key[SL_SIGN_PUBLIC_BYTES]; /* the author's key */
    size_t count;
    struct sl_revoked_session sessions[SL_REVOKED_SESSIONS_MAX];
};
sl_rc sl_revoked_deed_write(const struct sl_revoked_deed *r, struct sl_buf *out,
                            struct sl_err *err);
sl_rc sl_revoked_deed_read(struct sl_view in, struct sl_revoked_deed *ret, struct sl_err *err);

/* The journal body of BELIEVED has the same fields. It marks entries of a revoked key as trusted,
 * and lists at least one session. */
sl_rc sl_believed_deed_write(const struct sl_revoked_deed *b, struct sl_buf *out,
                             struct sl_err *err);
sl_rc sl_believed_deed_read(struct sl_view in, struct sl_revoked_deed *ret, struct sl_err *err);

struct sl_keeper_deed { /* journal body of KEEPER: the administrator added a keeper after setup */
    struct sl_keeper_info keeper;
    /* credentials for reading and auditing (keeper/credentials.h); secret, may be empty; the reader
     * must validate them with sl_access_check() */
    struct sl_view access;
};
sl_rc sl_keeper_deed_write(const struct sl_keeper_deed *k, struct sl_buf *out, struct sl_err *err);
sl_rc sl_keeper_deed_read(struct sl_view in, struct sl_keeper_deed *ret, struct sl_err *err);

/* The journal body of MOVED has the same fields, for a keeper with a new address. It carries no
 * credentials. */
sl_rc sl_moved_deed_write(const struct sl_keeper_deed *m, struct sl_buf *out, struct sl_err *err);
sl_rc sl_moved_deed_read(struct sl_view in, struct sl_keeper_deed *ret, struct sl_err *err);

struct sl_right_deed { /* journal body of RIGHT: lets every participant add entries at a keeper */
    struct sl_id keeper;
    struct sl_view token; /* SL_KEEP_TOKEN_BYTES, secret */
};
sl_rc sl_right_deed_write(const struct sl_right_deed *r, struct sl_buf *out, struct sl_err *err);
sl_rc sl_right_deed_read(struct sl_view in, struct sl_right_deed *ret, struct sl_err *err);
