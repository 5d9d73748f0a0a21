/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Threshold cryptography for t of m trustees, none of whom can unlock anything alone
 * (docs/format/quorum.md). A secret s is split into m Shamir shares and wiped. Only t Feldman
 * commitments to the polynomial, over ristretto255, are public. Locker keys are encrypted to Y = s
 * G (quorum/locker_key.h) and decrypted by combining answers (quorum/answer.h, quorum/combine.h),
 * so s is never reconstructed. Trustees are numbered 1 to m. The module does no I/O.
 */
#pragma once

#include "base/bytes.h"
#include "base/limits.h"
#include "base/own.h"
#include "crypto/group.h"
#include "crypto/sign.h"
#include "format/entry.h"

/* ristretto255, SHA-512; Feldman secret sharing, TDH2, RFC 9497 proofs */
#define SL_QUORUM_SUITE 1u

/* Size of the public block: the fixed fields, t commitments and m keys. */
#define SL_QUORUM_BYTES(need, count) (20u + 32u * (size_t)(need) + 32u * (size_t)(count))
#define SL_QUORUM_BYTES_MAX          SL_QUORUM_BYTES(SL_TRUSTEES_MAX, SL_TRUSTEES_MAX)
#define SL_SHARE_BYTES               88u

/* The public data of a quorum. The arithmetic does not depend on `production`, which is a hash that
 * covers the commitments. It may be filled in after the shares are generated, but must be set
 * before anything is encrypted. */
struct sl_quorum {
    uint8_t production[SL_PRODUCTION_BYTES];
    uint32_t epoch;                                      /* of the quorum, from 0 */
    uint8_t need, count;                                 /* t and m */
    struct sl_point commitments[SL_TRUSTEES_MAX];        /* exactly t; the first is Y */
    uint8_t keys[SL_TRUSTEES_MAX][SL_SIGN_PUBLIC_BYTES]; /* trustee i's Ed25519 key at i - 1 */
};

struct sl_share_key { /* a trustee's scalar s_i */
    struct sl_secret *bytes;
};

struct sl_share { /* one trustee's share */
    uint8_t production[SL_PRODUCTION_BYTES];
    uint32_t epoch;
    uint8_t number, need, count;
    struct sl_share_key key;
};
void sl_share_clear(struct sl_share *s); /* wipes the share; accepts a zeroed struct */

/* Returns SL_E_USAGE unless 1 <= t <= m <= SL_TRUSTEES_MAX. Questioning unwise choices (t = 1, t =
 * m) is left to the caller. */
sl_rc sl_quorum_check_threshold(unsigned need, unsigned count, struct sl_err *err);

/* Generates s and a polynomial of degree t - 1 with uniformly random coefficients, and computes the
 * shares. *q must have its epoch, need, count and keys (and production, if known), and receives the
 * commitments. Shares 1..m are written to shares[0..m), which must start zeroed and which the
 * caller clears. s and the polynomial are wiped before the function returns. Returns SL_E_USAGE for
 * invalid t or m, and SL_E_SYSTEM if guarded memory runs out or the random source is broken (a
 * coefficient is zero, which has probability 2^-252). */
sl_rc sl_quorum_generate_shares(struct sl_quorum *q, struct sl_share shares[SL_TRUSTEES_MAX],
                                struct sl_err *err);

/* Verifies a share against the commitments without revealing it. Returns SL_E_REFUSED if its
 * production, epoch, t or m differ, or if it is not the committed share for its number. */
sl_rc sl_quorum_verify_share(const struct sl_quorum *q, const struct sl_share *s,
                             struct sl_err *err);

/* Returns the number of the trustee with this signing key, or 0 if there is none. */
unsigned sl_quorum_trustee_number(const struct sl_quorum *q,
                                  const uint8_t key[SL_SIGN_PUBLIC_BYTES]);

/* Returns whether two quorums have the same public block and production. */
bool sl_quorum_equal(const struct sl_quorum *a, const struct sl_quorum *b);

/* Computes s_i G from the commitments alone. Returns SL_E_REFUSED if `number` is 0 or above m, or
 * if the result is the identity element, which means that the share is not secret. */
sl_rc sl_quorum_compute_public_share(const struct sl_quorum *q, unsigned number,
                                     struct sl_point *ret, struct sl_err *err);

/* Append the public block, and parse one that fills `in` exactly. The production id is not in the
 * block, because it is the hash of the setup entry that contains the block; the caller supplies it.
 * SL_E_BROKEN means a length that does not match t and m, an identity or non-canonical point, or a
 * duplicate key. */
sl_rc sl_quorum_write(const struct sl_quorum *q, struct sl_buf *out, struct sl_err *err);
sl_rc sl_quorum_read(struct sl_view in, const uint8_t production[SL_PRODUCTION_BYTES],
                     struct sl_quorum *ret, struct sl_err *err);

/* Encode and decode a share as stored, under a passphrase, in its trustee's file: SL_SHARE_BYTES
 * secret bytes. The caller frees or clears *ret. A malformed share gives SL_E_BROKEN. */
sl_rc sl_quorum_share_write(const struct sl_share *s, struct sl_secret **ret, struct sl_err *err);
sl_rc sl_quorum_share_read(struct sl_view in, struct sl_share *ret, struct sl_err *err);
