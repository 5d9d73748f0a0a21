/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The motions in a journal, pending or passed, and the handovers that follow them. They are read
 * from paged tables on demand, so no number of motions can displace another (AUTH-4).
 */
#pragma once

#include "journal/quorum_chain.h"

/* sl_motions_each() lists the motions that have passed, that a trusted entry proposes, or that a
 * current trustee has voted for (AUTH-6). The newest comes first, by claimed time. `motion` is
 * valid only during the callback. */
typedef sl_rc sl_motion_each(void *who, const struct sl_journal_order *motion, struct sl_err *err);
sl_rc sl_motions_each(const struct sl_journal *j, sl_motion_each *each, void *who,
                      struct sl_err *err);
/* Finds the listed motion whose hash begins with these hex digits; *ret is NULL if there is none.
 * Returns SL_E_USAGE if several match. The caller frees *ret. */
sl_rc sl_motion_find(const struct sl_journal *j, const char *id, struct sl_journal_order **ret,
                     struct sl_err *err);
/* Does the same with the full hash. */
sl_rc sl_motion_get(const struct sl_journal *j, const uint8_t hash[SL_SHA256_BYTES],
                    struct sl_journal_order **ret, struct sl_err *err);
/* Fills in everything except the text. Returns false if the motion is not one that would be
 * listed. */
bool sl_motion_describe(const struct sl_journal *j, struct sl_journal_order *motion);

/* ---- handovers (handovers.c) ---- */

/* Returns the new trustees of a passed motion, with their acceptances and the handovers to them, or
 * zeros while there is no block (AUTH-2). `dealt` is the block that the motion's dealings produce,
 * or NULL. *settled is set once the block is independent of the dealings. ret->by is NULL. */
sl_rc sl_handover_block(const struct sl_journal *j, const struct sl_journal_order *motion,
                        const struct sl_quorum *dealt, struct sl_journal_quorum *ret, bool *settled,
                        struct sl_err *err);
/* Returns the trustees of this quorum who handed over to a block other than `but`, which may be
 * NULL. */
uint32_t sl_handover_elsewhere(const struct sl_journal *j, size_t quorum,
                               const struct sl_journal_quorum *but);
/* Returns the trustees of this quorum who handed over to more than one block (DEAL-7). */
uint32_t sl_journal_torn(const struct sl_journal *j, size_t quorum);
/* Sets *ret to whether any trustee has handed over to the block of this share. */
sl_rc sl_handover_begun(const struct sl_journal *j, const struct sl_share *share, bool *ret,
                        struct sl_err *err);

/* sl_decisions_each() passes on the body of each entry that this quorum's decisions depend on,
 * once, unless the key `but` has written the same body (AUTH-7). */
typedef sl_rc sl_decision_each(void *who, uint32_t kind, struct sl_view body, struct sl_err *err);
sl_rc sl_decisions_each(const struct sl_journal *j, size_t quorum,
                        const uint8_t but[SL_SIGN_PUBLIC_BYTES], sl_decision_each *each, void *who,
                        struct sl_err *err);
