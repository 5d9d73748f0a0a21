/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Resharing: old trustees give shares to new ones (docs/format/motions.md). Each dealer named in a
 * motion splits their own share, as the setup splits the secret, and each new trustee adds up the
 * sub-shares from all dealers. The public key Y and all lockers stay unchanged, and the secret is
 * never reconstructed. A dealer who cheats is identified.
 */
#pragma once

#include "base/bytes.h"
#include "quorum/motion.h"
#include "quorum/quorum.h"

#define SL_RESHARE_SUBSHARE_MAX 2048u /* maximum size of one encrypted sub-share */
#define SL_RESHARE_DEALING_BYTES_MAX                                                               \
    (56u + SL_TRUSTEES_MAX * (SL_POINT_BYTES + 2u + (size_t)SL_RESHARE_SUBSHARE_MAX))

/* One dealer's commitments and encrypted sub-shares. It is public, and the views point into the
 * input. */
struct sl_reshare_dealing {
    uint8_t number;      /* of the dealer */
    uint8_t need, count; /* t' and m' */
    uint32_t epoch;      /* of the new quorum */
    uint8_t motion_hash[SL_SHA256_BYTES];
    struct sl_view commitments; /* `need` points, as received */
    /* one encrypted sub-share (an age file) per new trustee */
    struct sl_view subshares[SL_TRUSTEES_MAX];
};

/* Appends the journal body with which a trustee of `q` reshares. Every call yields the same
 * commitments and sub-shares. Returns SL_E_REFUSED if `q` cannot pass this motion, the share does
 * not belong to `q`, or its trustee is not a dealer. The caller must first check that the motion
 * has passed, because t dealings unlock everything. */
sl_rc sl_reshare_split_share_into_dealing(const struct sl_motion_text *motion,
                                          const struct sl_quorum *q, const struct sl_share *share,
                                          struct sl_buf *out, struct sl_err *err);
/* Parses a dealing that fills `in`, checking only the layout (SL_E_BROKEN). */
sl_rc sl_reshare_dealing_read(struct sl_view in, struct sl_reshare_dealing *ret,
                              struct sl_err *err);

/* Accumulates the dealings of one motion as they are found. It borrows `motion`, `quorum` and
 * `person`. In the sets, bit i is trustee i of the old quorum. */
struct sl_reshare {
    const struct sl_motion_text *motion;
    const struct sl_quorum *quorum;
    struct sl_age_identity *person; /* a new trustee, or NULL for an observer */
    unsigned own_number;            /* that trustee's number, or 0 */
    uint32_t received;              /* dealers whose dealing was added */
    uint32_t cheaters;              /* dealers who cheated; a new motion without them is needed */
    /* hash of each dealer's commitments */
    uint8_t commitment_hashes[SL_TRUSTEES_MAX + 1][SL_SHA256_BYTES];
    struct sl_point_sum sums[SL_TRUSTEES_MAX]; /* the new commitments, so far */
    struct sl_share_key share;                 /* share of `person`, so far; owned */
};

/* Starts accumulating. Returns SL_E_REFUSED if `q` cannot pass this motion, or `person` is not one
 * of its new trustees. The caller clears *ret. */
sl_rc sl_reshare_init(const struct sl_motion_text *motion, const struct sl_quorum *q,
                      struct sl_age_identity *person, struct sl_reshare *ret, struct sl_err *err);
/* Adds a dealing from an entry written by trustee `author` of the old quorum. Returns SL_OK if it
 * is valid, even if it was added before, and SL_E_BROKEN if it is malformed. Returns SL_E_REFUSED
 * if it is for another motion, is not from a dealer, or is false; for a false one, the message and
 * `cheaters` name the dealer. The result does not depend on the order of the calls. */
sl_rc sl_reshare_add_dealing(struct sl_reshare *reshare, unsigned author, struct sl_view body,
                             struct sl_err *err);
/* Returns the dealers whose dealing is still missing. */
uint32_t sl_reshare_missing_dealers(const struct sl_reshare *reshare);
/* Computes the new public block, which is the same for everyone. Returns SL_E_MISSING while a
 * dealing is missing, and SL_E_REFUSED if a dealer cheated or the commitments were made to cancel
 * out. */
sl_rc sl_reshare_compute_quorum(const struct sl_reshare *reshare, struct sl_quorum *ret,
                                struct sl_err *err);
/* Does the same, and also returns the share of `person`, which the caller clears. */
sl_rc sl_reshare_compute_share(const struct sl_reshare *reshare, struct sl_quorum *new_quorum,
                               struct sl_share *ret, struct sl_err *err);
void sl_reshare_clear(struct sl_reshare *reshare);
