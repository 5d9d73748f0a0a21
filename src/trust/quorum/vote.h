/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * A trustee's vote for a motion, or for the public block of the new trustees that it names
 * (docs/format/motions.md). A vote is computed with the share, so a trustee who has no share cannot
 * vote. Collected votes cannot unlock anything, and an answer to a request is not a valid vote.
 */
#pragma once

#include "base/bytes.h"
#include "quorum/answer.h"
#include "quorum/quorum.h"

#define SL_VOTE_BYTES_MAX (16u + SL_ANSWER_BYTES + SL_SHA256_BYTES + SL_QUORUM_BYTES_MAX)

struct sl_vote {                          /* public; no pointers */
    struct sl_answer answer;              /* identifies the trustee and the epoch */
    uint8_t motion_hash[SL_SHA256_BYTES]; /* hash of the motion's text */
    /* the vote is for the block that resulted from the motion, not for the motion */
    bool is_for_block;
    struct sl_quorum block; /* that block */
};

/* Appends the journal body of a vote for the motion with this SHA-256 or, if `new_quorum` is not
 * NULL, for the block that resulted from it. The voter is a trustee of `q`; new trustees accept
 * their shares by voting with q == block. Returns SL_E_REFUSED if the share or signing key does not
 * match `q`. The caller must check that the motion has passed, and that the trustee has not handed
 * over to another block. */
sl_rc sl_vote_create(const struct sl_quorum *q, const struct sl_share *share,
                     const struct sl_sign_key *key, const uint8_t motion_hash[SL_SHA256_BYTES],
                     const struct sl_quorum *new_quorum, struct sl_buf *out, struct sl_err *err);
/* Computes the hash that a vote for this block of this motion cites. */
sl_rc sl_vote_hash_new_quorum(const uint8_t motion_hash[SL_SHA256_BYTES],
                              const struct sl_quorum *new_quorum, uint8_t ret[SL_SHA256_BYTES],
                              struct sl_err *err);
/* Parses a vote that fills `in`, without verifying it. Returns SL_E_BROKEN if it is malformed. */
sl_rc sl_vote_read(struct sl_view in, const uint8_t production[SL_PRODUCTION_BYTES],
                   struct sl_vote *ret, struct sl_err *err);
/* Verifies that the named trustee of this quorum made the vote, using their share. Returns
 * SL_E_REFUSED with the reason otherwise. */
sl_rc sl_vote_verify(const struct sl_quorum *q, const struct sl_vote *vote, struct sl_err *err);
