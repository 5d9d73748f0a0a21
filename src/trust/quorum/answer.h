/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * One trustee's answer to one request (docs/format/quorum.md). An approval carries the partial
 * decryption s_i C and an RFC 9497 proof that it is correct; a refusal carries neither. Answers are
 * signed and have a fixed size. They reserve space for a duress mark for the other trustees, which
 * is filled with random bytes when unused so that its presence cannot be detected.
 */
#pragma once

#include "base/bytes.h"
#include "quorum/request.h"

/* an ephemeral key, and 32 bytes for each of 15 other trustees */
#define SL_ANSWER_MARK_BYTES 512u
#define SL_ANSWER_BYTES      780u

enum sl_answer_decision { SL_ANSWER_APPROVAL = 1, SL_ANSWER_REFUSAL = 2 };

struct sl_answer { /* public; no pointers */
    uint8_t production[SL_PRODUCTION_BYTES];
    uint32_t quorum_epoch;
    uint8_t number; /* of the trustee */
    enum sl_answer_decision decision;
    struct sl_id locker;
    uint32_t locker_epoch;
    uint8_t request[SL_SHA256_BYTES]; /* hash of the request being answered */
    struct sl_point partial;          /* the partial decryption s_i C; meaningless in a refusal */
    struct sl_dleq_proof proof;
    uint8_t mark[SL_ANSWER_MARK_BYTES];
    uint8_t bytes[SL_ANSWER_BYTES]; /* the encoding that is signed and sent */
};

/* The context of an answer: the quorum, the locker and the request. */
struct sl_answer_args {
    const struct sl_quorum *quorum;
    const struct sl_locker_key *locker; /* from the journal, never from the request */
    /* parsed, with its signature verified; the caller checks expiry */
    const struct sl_request *request;
};

/* Create an approval or a refusal. The share, the locker's proof and the request are checked before
 * C is used. `mark` is SL_ANSWER_MARK_BYTES long, or NULL for random bytes. `key` must be the
 * signing key that the quorum lists for this trustee; otherwise the result is SL_E_REFUSED. */
sl_rc sl_answer_create_approval(const struct sl_answer_args *args, const struct sl_share *share,
                                const struct sl_sign_key *key, const uint8_t *mark,
                                struct sl_answer *ret, struct sl_err *err);
sl_rc sl_answer_create_refusal(const struct sl_answer_args *args, unsigned number,
                               const struct sl_sign_key *key, const uint8_t *mark,
                               struct sl_answer *ret, struct sl_err *err);

/* Parses SL_ANSWER_BYTES, checking only the layout (SL_E_BROKEN). To write an answer, use
 * ret->bytes. */
sl_rc sl_answer_read(struct sl_view in, struct sl_answer *ret, struct sl_err *err);

/* Checks that the answer is signed by the trustee that it names, and answers this request for this
 * locker. Returns SL_E_REFUSED with the mismatch, which is not evidence against anyone. */
sl_rc sl_answer_authenticate(const struct sl_answer_args *args, const struct sl_answer *a,
                             struct sl_err *err);
/* Verifies the proof in an approval that passed sl_answer_authenticate(). Returns
 * SL_E_REFUSED, naming the trustee who signed it, if the proof is invalid. */
sl_rc sl_answer_verify_proof(const struct sl_answer_args *args, const struct sl_answer *a,
                             struct sl_err *err);
