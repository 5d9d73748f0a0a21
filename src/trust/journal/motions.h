/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The motions in a journal, pending or passed, and the handovers that follow them. They are read
 * from paged tables on demand, so no number of motions can displace another (AUTH-4).
 */
#pragma once

#include "journal/quorum_chain.h"

/* sl_motions_each_newest_first() lists the motions that have passed, that a trusted entry proposes,
 * or that a current trustee has voted for (AUTH-6). The newest comes first, by claimed time.
 * `motion` is valid only during the callback. */
typedef sl_rc sl_motions_fn(void *ctx, const struct sl_journal_motion *motion, struct sl_err *err);
sl_rc sl_motions_each_newest_first(const struct sl_journal *j, sl_motions_fn *each, void *ctx,
                                   struct sl_err *err);
/* Finds the listed motion whose hash begins with these hex digits; *ret is NULL if there is none.
 * Returns SL_E_USAGE if several match. The caller frees *ret. */
sl_rc sl_motions_find_by_prefix(const struct sl_journal *j, const char *id,
                                struct sl_journal_motion **ret, struct sl_err *err);
/* Does the same with the full hash. */
sl_rc sl_motions_find_by_hash(const struct sl_journal *j, const uint8_t hash[SL_SHA256_BYTES],
                              struct sl_journal_motion **ret, struct sl_err *err);
/* Fills in everything except the text. Returns false if the motion is not one that would be
 * listed. */
bool sl_motions_evaluate(const struct sl_journal *j, struct sl_journal_motion *motion);

/* ---- handovers (handovers.c) ---- */

/* Returns the new trustees of a passed motion, with their acceptances and the handovers to them, or
 * zeros while there is no block (AUTH-2). `dealt` is the block that the motion's dealings produce,
 * or NULL. *is_final is set once the block is independent of the dealings. ret->motion is NULL. */
sl_rc sl_motions_get_new_quorum(const struct sl_journal *j, const struct sl_journal_motion *motion,
                                const struct sl_quorum *dealt, struct sl_journal_quorum *ret,
                                bool *is_final, struct sl_err *err);
/* Returns the trustees of this quorum who handed over to a block other than `except`, which may be
 * NULL. */
uint32_t sl_motions_trustees_in_other_handovers(const struct sl_journal *j, size_t quorum,
                                                const struct sl_journal_quorum *except);
/* Returns the trustees of this quorum who handed over to more than one block (DEAL-7). */
uint32_t sl_motions_trustees_in_two_handovers(const struct sl_journal *j, size_t quorum);
/* Sets *ret to whether any trustee has handed over to the block of this share. */
sl_rc sl_motions_is_handover_started(const struct sl_journal *j, const struct sl_share *share,
                                     bool *ret, struct sl_err *err);

/* sl_motions_each_passed_ballot() passes on the body of each entry that this quorum's
 * decisions depend on, once, unless the key `except` has written the same body (AUTH-7). */
typedef sl_rc sl_motions_evidence_fn(void *ctx, uint32_t kind, struct sl_view body,
                                     struct sl_err *err);
sl_rc sl_motions_each_passed_ballot(const struct sl_journal *j, size_t quorum,
                                    const uint8_t skip_if_written_by[SL_SIGN_PUBLIC_BYTES],
                                    sl_motions_evidence_fn *each, void *ctx, struct sl_err *err);
