/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Proposes, displays and votes on motions, by which the trustees replace the administrator or
 * themselves.
 */
#pragma once

#include "journal/motions.h"
#include "production/production.h"

/* Fills in the display fields of one motion. */
sl_rc sl_motion_describe(const struct sl_production *prod, struct sl_journal *j,
                         const struct sl_journal_motion *motion, struct sl_motion_shown *ret,
                         struct sl_err *err);

/* Calls `each` with those fields for every listed motion, the newest first. */
sl_rc sl_motion_describe_each(const struct sl_production *prod, struct sl_journal *j,
                              sl_motion_each *each, void *ctx, struct sl_err *err);

/* Returns true if this home should propose a known motion again, because its proposal has more
 * weight. */
bool sl_motion_should_propose_again(const struct sl_vault *v, const struct sl_journal *j,
                                    const struct sl_journal_motion *existing);

/* Proposes the motion to the trustees, unless somebody already has or this is a dry run. *ret
 * receives its display fields. */
sl_rc sl_motion_propose(struct sl *sl, struct sl_production *prod, struct sl_journal *j,
                        struct sl_motion_text *proposal, bool dry_run, struct sl_motion_shown *ret,
                        struct sl_err *err);

/* Casts this trustee's vote for the motion. With SL_E_REFUSED, `err` says why this home does not
 * vote. Returns SL_E_RETRY if the vote reached no keeper. */
sl_rc sl_motion_answer(struct sl *sl, struct sl_production *prod, struct sl_journal *j,
                       const struct sl_journal_motion *motion, const struct sl_answer_job *job,
                       struct sl_answered *ret, struct sl_err *err);
