/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The motions of a journal, pending or passed, and the handovers that follow them. They are read
 * from paged tables when they are asked for, so no number of them displaces one (AUTH-4).
 */
#pragma once

#include "journal/orders.h"

/* AUTH-6: those that hold, that a trusted entry proposes, or that a trustee in force has approved.
 * The newest first, by the time that they claim. `motion` is valid during the call. */
typedef sl_rc sl_motion_each(void *who, const struct sl_journal_order *motion, struct sl_err *err);
sl_rc sl_motions_each(const struct sl_journal *j, sl_motion_each *each, void *who,
                      struct sl_err *err);
/* The one of them whose hash begins with these hex digits, or NULL. SL_E_USAGE: several do. The
 * caller frees *ret. */
sl_rc sl_motion_find(const struct sl_journal *j, const char *id, struct sl_journal_order **ret,
                     struct sl_err *err);
/* The same by the whole hash. */
sl_rc sl_motion_get(const struct sl_journal *j, const uint8_t hash[SL_SHA256_BYTES],
                    struct sl_journal_order **ret, struct sl_err *err);
/* Fill in everything but the text. False: it is none of those that are listed. */
bool sl_motion_describe(const struct sl_journal *j, struct sl_journal_order *motion);

/* ---- handovers; in handovers.c ---- */

/* AUTH-2: the new trustees of a motion that holds, with their acceptances and the handovers to
 * them; zero while there is no block. `dealt` is the block that its dealings produce, or NULL.
 * *settled: the block no longer depends on dealings. ret->by is NULL. */
sl_rc sl_handover_block(const struct sl_journal *j, const struct sl_journal_order *motion,
                        const struct sl_quorum *dealt, struct sl_journal_quorum *ret, bool *settled,
                        struct sl_err *err);
/* Trustees of that quorum who handed over to another block than `but`, which may be NULL. */
uint32_t sl_handover_elsewhere(const struct sl_journal *j, size_t quorum,
                               const struct sl_journal_quorum *but);
/* DEAL-7: trustees of that quorum who handed over to more than one block. */
uint32_t sl_journal_torn(const struct sl_journal *j, size_t quorum);
/* Whether any trustee handed over to the block of this share. */
sl_rc sl_handover_begun(const struct sl_journal *j, const struct sl_share *share, bool *ret,
                        struct sl_err *err);

/* AUTH-7: the bodies of the entries on which that quorum's decisions rest, each once, unless the
 * key `but` has written the same. */
typedef sl_rc sl_decision_each(void *who, uint32_t kind, struct sl_view body, struct sl_err *err);
sl_rc sl_decisions_each(const struct sl_journal *j, size_t quorum,
                        const uint8_t but[SL_SIGN_PUBLIC_BYTES], sl_decision_each *each, void *who,
                        struct sl_err *err);
