/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Internals of the quorum module: the sharing polynomial, proofs of discrete logarithm equality
 * (DLEQ, RFC 9497), and combining partial decryptions. Tests use these to run external test vectors
 * through the same code.
 */
#pragma once

#include <stdio.h>

#include "base/message.h"
#include "quorum/answer.h"
#include "quorum/locker_key.h"
#include "quorum/quorum.h"

static inline sl_rc sl_quorum_fail_broken_rng(struct sl_err *err)
{
    return sl_fail_as(err, SL_E_SYSTEM, SL_TAG("computer-faulty"),
                      _("the system's random number generator is broken: do not use this machine"));
}

/* This module knows trustees only by their numbers, so a message uses the number as the name. */
struct sl_trustee_digits {
    char text[12];
};
static inline struct sl_trustee_digits sl_trustee_digits(unsigned number)
{
    struct sl_trustee_digits digits;

    (void)snprintf(digits.text, sizeof digits.text, "%u", number);
    return digits;
}

/* ---- Secret sharing (shamir.c) ---- */

struct sl_quorum_poly { /* coefficients[0] is the secret; owned */
    size_t count;
    struct sl_secret *coefficients[SL_TRUSTEES_MAX];
};
void sl_quorum_poly_clear(struct sl_quorum_poly *p);
/* Generates `count` random coefficients. *ret must start zeroed. The caller clears it, even after a
 * failure. */
sl_rc sl_quorum_poly_generate(struct sl_quorum_poly *ret, size_t count, struct sl_err *err);
/* Evaluates the polynomial at x. The caller frees *ret. */
sl_rc sl_quorum_poly_evaluate(const struct sl_quorum_poly *p, uint32_t x, struct sl_secret **ret,
                              struct sl_err *err);
/* Computes the commitments and shares of this polynomial, which must have exactly q->need
 * coefficients. */
sl_rc sl_quorum_poly_make_shares(const struct sl_quorum_poly *p, struct sl_quorum *q,
                                 struct sl_share shares[SL_TRUSTEES_MAX], struct sl_err *err);

/* Encode and decode the sub-share that a dealer gives to one new trustee (reshare.c). It has the
 * layout of a share, with a different magic. */
sl_rc sl_quorum_subshare_write(const struct sl_share *subshare, struct sl_secret **ret,
                               struct sl_err *err);
sl_rc sl_quorum_subshare_read(struct sl_view in, struct sl_share *ret, struct sl_err *err);

/* ---- DLEQ proofs (dleq.c) ---- */

#define SL_DLEQ_PAIRS_MAX   16u
#define SL_DLEQ_CONTEXT_MAX 64u

/* The statement to prove: there is one k with `key` = k G and to[i] = k from[i] for every i.
 * `context` is the contextString of RFC 9497. The points are borrowed. */
struct sl_dleq_statement {
    struct sl_view context;
    const struct sl_point *key, *from, *to;
    size_t count; /* 1..SL_DLEQ_PAIRS_MAX */
};
/* Generates a nonce by hashing fresh random bytes, k and the whole statement. Neither a broken
 * random source nor a restored snapshot can then repeat a nonce for another statement. */
sl_rc sl_quorum_dleq_generate_nonce(const struct sl_dleq_statement *s, const struct sl_secret *k,
                                    struct sl_secret **ret, struct sl_err *err);
/* GenerateProof and VerifyProof of RFC 9497, section 2.2, with A = G. */
bool sl_quorum_dleq_prove_with_nonce(const struct sl_dleq_statement *s, const struct sl_secret *k,
                                     const struct sl_secret *nonce, struct sl_dleq_proof *ret);
bool sl_quorum_dleq_verify(const struct sl_dleq_statement *s, const struct sl_dleq_proof *p);
/* Generates a nonce and computes the proof with it. */
sl_rc sl_quorum_dleq_prove(const struct sl_dleq_statement *s, const struct sl_secret *k,
                           struct sl_dleq_proof *ret, struct sl_err *err);

/* ---- Using a share (answer.c) ---- */

/* The subject of an answer: an encrypted locker key and a request, or their substitutes in a vote
 * on a motion (vote.c). */
struct sl_answer_subject {
    struct sl_id locker;
    uint32_t epoch;
    struct sl_point c;
    uint8_t cited_hash[SL_SHA256_BYTES];
};
/* Creates a signed approval: s_i C and its proof. It checks the share and the key; the caller must
 * have checked that C is safe to use. `mark` is as in sl_answer_create_approval(). */
sl_rc sl_quorum_create_approval(const struct sl_quorum *q, const struct sl_answer_subject *subject,
                                const struct sl_share *share, const struct sl_sign_key *key,
                                const uint8_t *mark, struct sl_answer *ret, struct sl_err *err);
/* Returns SL_E_REFUSED unless the answer belongs to this quorum and is signed by the trustee that
 * it names. */
sl_rc sl_quorum_check_answer_signature(const struct sl_quorum *q, const struct sl_answer *a,
                                       struct sl_err *err);
/* Sets *ret to whether the proof in a signed approval is valid (QUORUM-25). Returns SL_E_REFUSED if
 * the quorum's commitments are faulty. */
sl_rc sl_quorum_verify_approval_proof(const struct sl_quorum *q,
                                      const struct sl_answer_subject *subject,
                                      const struct sl_answer *a, bool *ret, struct sl_err *err);

/* ---- Combining partial decryptions (combine.c) ---- */

/* Computes the Lagrange coefficient at 0 for i = numbers[position]: the product of j / (j - i) over
 * all other numbers j. The numbers must be distinct. */
void sl_quorum_lagrange_coefficient(const uint8_t *numbers, size_t count, size_t position,
                                    struct sl_scalar *ret);
/* Interpolates the value at 0 from the values partials[i] at numbers[i]. Returns SL_E_REFUSED if
 * there are no values, or a number is 0, duplicated or above `trustee_count`. It does not detect
 * incorrect values. */
sl_rc sl_quorum_interpolate_points(const uint8_t *numbers, const struct sl_point *partials,
                                   size_t count, unsigned trustee_count, struct sl_point *ret,
                                   struct sl_err *err);

/* ---- Helpers ---- */

/* Read a point or a proof from the cursor. They return false for the identity element or a
 * non-canonical encoding, and the point must then not be used. A failed cursor yields the identity
 * element, and so false. */
bool sl_quorum_read_point(struct sl_cur *c, struct sl_point *ret);
bool sl_quorum_read_dleq_proof(struct sl_cur *c, struct sl_dleq_proof *ret);
/* Returns SL_E_BROKEN for unsupported cipher suites. `what` names the structure in the message ("an
 * answer"). */
sl_rc sl_quorum_check_cipher_suites(unsigned suite, unsigned signing_suite, const char *what,
                                    struct sl_err *err);
/* Returns SL_E_REFUSED unless `number` is between 1 and `count`. */
sl_rc sl_quorum_check_trustee_number(unsigned number, unsigned count, struct sl_err *err);
/* Computes G', the second generator, used in locker proofs. */
void sl_quorum_second_generator(struct sl_point *ret);
/* Builds the statement of a locker's proof: there is one r with C = r G and C' = r G'. It fills in
 * `context` and `base2`, and the result borrows them. */
#define SL_LOCKER_CONTEXT_BYTES 51u
struct sl_dleq_statement sl_quorum_locker_dleq_statement(const struct sl_quorum *q,
                                                         const struct sl_locker_key *locker_key,
                                                         uint8_t context[SL_LOCKER_CONTEXT_BYTES],
                                                         struct sl_point *base2);
/* Encrypts `identity` under the production, locker, epoch and recipient in *locker_key, even if
 * they do not belong to it. This is how a dishonest administrator could cheat. */
sl_rc sl_quorum_encrypt_key_unchecked(const struct sl_quorum *q,
                                      const struct sl_age_identity *identity,
                                      const struct sl_secret *r, struct sl_locker_key *locker_key,
                                      struct sl_err *err);
/* Decrypts a locker's key with r Y. The locker's proof must have been checked. Returns SL_E_BROKEN
 * if its creator encrypted something else. */
sl_rc sl_quorum_decrypt_locker_key(const struct sl_quorum *q,
                                   const struct sl_locker_key *locker_key,
                                   const struct sl_point *shared, struct sl_age_identity **ret,
                                   struct sl_err *err);
