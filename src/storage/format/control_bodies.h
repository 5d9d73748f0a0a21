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
#define SL_EMBEDDED_BYTES_MAX  8192u
#define SL_ANSWER_DURESS_BYTES 512u
/* maximum size of an identity in a grant; hybrid identities are long */
#define SL_IDENTITY_TEXT_MAX   512u

enum sl_locker_purpose { SL_LOCKER_REAL = 1, SL_LOCKER_TEST = 2 };

struct sl_locker_body {           /* journal body of LOCKER */
    uint32_t purpose;             /* enum sl_locker_purpose */
    struct sl_view encrypted_key; /* encrypted locker key (docs/format/quorum.md); never empty */
    /* TEST: the administrator's request that every acceptance answers; otherwise empty */
    struct sl_view request;
};
sl_rc sl_locker_body_write(const struct sl_locker_body *body, struct sl_buf *out,
                           struct sl_err *err);
sl_rc sl_locker_body_read(struct sl_view in, struct sl_locker_body *ret, struct sl_err *err);

struct sl_grant_journal_body { /* journal body of GRANT */
    struct sl_id locker;
    uint32_t epoch;
    uint8_t grantee[SL_SIGN_PUBLIC_BYTES]; /* signing key of the grantee */
};
sl_rc sl_grant_journal_body_write(const struct sl_grant_journal_body *g, struct sl_buf *out,
                                  struct sl_err *err);
sl_rc sl_grant_journal_body_read(struct sl_view in, struct sl_grant_journal_body *ret,
                                 struct sl_err *err);

struct sl_grant_body { /* body of GRANT, encrypted to the grantee; secret */
    struct sl_id locker;
    uint32_t epoch;
    struct sl_view identity; /* as text, without NUL */
};
sl_rc sl_grant_body_write(const struct sl_grant_body *g, struct sl_buf *out, struct sl_err *err);
sl_rc sl_grant_body_read(struct sl_view in, struct sl_grant_body *ret, struct sl_err *err);

/* journal body of REQUEST; the body is the request itself, encrypted to the trustees and the
 * requester */
struct sl_request_journal_body {
    struct sl_id locker;
    uint32_t epoch;
    uint8_t request[SL_SHA256_BYTES]; /* hash of the request, as cited by answers */
};
sl_rc sl_request_journal_body_write(const struct sl_request_journal_body *r, struct sl_buf *out,
                                    struct sl_err *err);
sl_rc sl_request_journal_body_read(struct sl_view in, struct sl_request_journal_body *ret,
                                   struct sl_err *err);

/* journal body of ANSWER; the body is the answer itself, encrypted to the requester so that nobody
 * else can combine answers into a key */
struct sl_answer_journal_body {
    uint8_t request[SL_SHA256_BYTES];
    uint8_t duress_field[SL_ANSWER_DURESS_BYTES]; /* for the other trustees */
};
sl_rc sl_answer_journal_body_write(const struct sl_answer_journal_body *a, struct sl_buf *out,
                                   struct sl_err *err);
sl_rc sl_answer_journal_body_read(struct sl_view in, struct sl_answer_journal_body *ret,
                                  struct sl_err *err);

/* journal body of ACCEPTED; signed by the trustee, even if another person wrote the entry */
struct sl_acceptance_body {
    struct sl_view answer;
};
sl_rc sl_acceptance_body_write(const struct sl_acceptance_body *a, struct sl_buf *out,
                               struct sl_err *err);
sl_rc sl_acceptance_body_read(struct sl_view in, struct sl_acceptance_body *ret,
                              struct sl_err *err);

#define SL_REVOKED_SESSIONS_MAX 800u /* per entry; a key with more sessions needs several entries */

struct sl_revoked_session { /* a session whose entries numbered below `entries` remain trusted */
    uint8_t session[SL_SESSION_BYTES];
    uint64_t entries;
    uint8_t hash[SL_SHA256_BYTES]; /* hash of the last trusted entry */
};
struct sl_revocation_body {            /* journal body of REVOKED */
    uint8_t key[SL_SIGN_PUBLIC_BYTES]; /* the author's key */
    size_t count;
    struct sl_revoked_session sessions[SL_REVOKED_SESSIONS_MAX];
};
sl_rc sl_revocation_body_write(const struct sl_revocation_body *r, struct sl_buf *out,
                               struct sl_err *err);
sl_rc sl_revocation_body_read(struct sl_view in, struct sl_revocation_body *ret,
                              struct sl_err *err);

/* The journal body of TRUSTED has the same fields. It marks entries of a revoked key as trusted,
 * and lists at least one session. */
sl_rc sl_trusted_body_write(const struct sl_revocation_body *body, struct sl_buf *out,
                            struct sl_err *err);
sl_rc sl_trusted_body_read(struct sl_view in, struct sl_revocation_body *ret, struct sl_err *err);

struct sl_keeper_body { /* journal body of KEEPER: the administrator added a keeper after setup */
    struct sl_keeper_info keeper;
    /* credentials for reading and auditing (keeper/credentials.h); secret, may be empty; the reader
     * must validate them with sl_credentials_validate() */
    struct sl_view credentials;
};
sl_rc sl_keeper_body_write(const struct sl_keeper_body *k, struct sl_buf *out, struct sl_err *err);
sl_rc sl_keeper_body_read(struct sl_view in, struct sl_keeper_body *ret, struct sl_err *err);

/* The journal body of MOVED has the same fields, for a keeper with a new address. It carries no
 * credentials. */
sl_rc sl_keeper_moved_body_write(const struct sl_keeper_body *m, struct sl_buf *out,
                                 struct sl_err *err);
sl_rc sl_keeper_moved_body_read(struct sl_view in, struct sl_keeper_body *ret, struct sl_err *err);

/* journal body of TOKEN: lets every participant add entries at a keeper */
struct sl_entry_token_body {
    struct sl_id keeper;
    struct sl_view token; /* SL_KEEP_TOKEN_BYTES, secret */
};
sl_rc sl_entry_token_body_write(const struct sl_entry_token_body *body, struct sl_buf *out,
                                struct sl_err *err);
sl_rc sl_entry_token_body_read(struct sl_view in, struct sl_entry_token_body *ret,
                               struct sl_err *err);
