/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Holds every motion text and every vote that was read, whoever wrote the entry, in paged tables
 * without a limit (AUTH-4). A row of either kind is a "ballot". Bodies are saved while their entry
 * is decrypted, so they are never fetched twice. Nothing here has authority by itself:
 * quorum_chain.c decides against which quorums votes are verified.
 */
#pragma once

#include "base/table.h"
#include "journal/succession.h"
#include "quorum/motion.h"
#include "quorum/vote.h"

struct sl_ballot { /* the body of one entry */
    uint8_t motion[SL_SHA256_BYTES];
    /* hash that a vote cites: of the motion, or of the motion with a block */
    uint8_t cited[SL_SHA256_BYTES];
    uint8_t entry[SL_SHA256_BYTES];
    uint64_t number; /* of the entry in its session */
    int64_t claimed_time;
    size_t body_offset; /* offset in `bodies` */
    uint32_t session, body_bytes;
    uint32_t epoch;    /* of the quorum that a vote claims to come from */
    uint32_t verified; /* bit i: it verifies against quorum i of the chain */
    uint8_t trustee;
};

struct sl_ballots {
    struct sl_table texts, votes;
    /* administrative entries by keys not yet known to be an administrator's */
    struct sl_table pending_admin;
    struct sl_paged bodies;
};
struct sl_ballots sl_ballots_new(struct sl_pager *pager);
void sl_ballots_clear(struct sl_ballots *b);

/* Adds a row and its body. `to` is one of the three tables. */
sl_rc sl_ballots_add(struct sl_ballots *b, struct sl_table *to, struct sl_ballot row,
                     struct sl_view body, struct sl_err *err);
struct sl_ballot sl_ballots_row_at(const struct sl_table *t, size_t row);
sl_rc sl_ballots_read_body(const struct sl_ballots *b, const struct sl_ballot *row,
                           struct sl_buf *ret, struct sl_err *err);

/* Sorts texts and votes by hash, and resets their verification. All functions below require this
 * order. */
sl_rc sl_ballots_prepare_tally(struct sl_ballots *b, struct sl_err *err);
/* Returns the first row of this motion or, if it has none, of the next one. */
size_t sl_ballots_seek_motion(const struct sl_table *t, const uint8_t motion[SL_SHA256_BYTES]);
/* Parses the motion with this hash. *found is false if no entry has its text. */
sl_rc sl_ballots_read_motion(const struct sl_ballots *b, const uint8_t motion[SL_SHA256_BYTES],
                             struct sl_motion_text *ret, bool *found, struct sl_err *err);

/* Verifies every vote of q's epoch against `q`, which is quorum `quorum_index` of the chain. */
sl_rc sl_ballots_verify_votes(struct sl_ballots *b, const struct sl_quorum *q, size_t quorum_index,
                              struct sl_err *err);

struct sl_tally { /* the votes for one cited hash */
    uint8_t motion[SL_SHA256_BYTES], cited[SL_SHA256_BYTES];
    bool for_block;
    uint32_t voters[SL_QUORUMS_MAX]; /* for each quorum of the chain; bit i is trustee i */
    size_t row;                      /* row of one of these votes */
};
/* Tallies the next hash that a verified vote cites, starting at *row. Returns false if there are no
 * more. */
bool sl_ballots_next_tally(const struct sl_ballots *b, size_t *row, struct sl_tally *ret);
struct sl_tally sl_ballots_tally_votes(const struct sl_ballots *b,
                                       const uint8_t motion[SL_SHA256_BYTES],
                                       const uint8_t cited[SL_SHA256_BYTES]);
/* Reads the new quorum's public block from a tally that has `for_block` set. */
sl_rc sl_ballots_read_voted_quorum(const struct sl_ballots *b, const struct sl_tally *t,
                                   const uint8_t production[SL_PRODUCTION_BYTES],
                                   struct sl_quorum *ret, struct sl_err *err);
/* Finds the trustees who accepted their share of a block that is not in the chain (AUTH-2). */
sl_rc sl_ballots_find_acceptances(const struct sl_ballots *b, const struct sl_tally *t,
                                  const struct sl_quorum *block, uint32_t *ret, struct sl_err *err);
