/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Proposes, displays and votes on motions, by which the trustees replace the administrator or
 * themselves.
 */
#pragma once

#include "context/production.h"
#include "journal/motions.h"

/* Fills in the display fields of one motion. */
sl_rc sl_order_show(const struct sl_vault_open *o, struct sl_journal *j,
                    const struct sl_journal_order *order, struct sl_order_shown *ret,
                    struct sl_err *err);

/* Calls `each` with those fields for every listed motion, the newest first. */
sl_rc sl_order_show_each(const struct sl_vault_open *o, struct sl_journal *j, sl_order_each *each,
                         void *who, struct sl_err *err);

/* Returns true if this home should propose a known motion again, because its proposal has more
 * weight. */
bool sl_order_wants_backing(const struct sl_vault *v, const struct sl_journal *j,
                            const struct sl_journal_order *known);

/* Proposes the motion to the trustees, unless somebody already has or this is a dry run. *ret
 * receives its display fields. */
sl_rc sl_order_ask(struct sl *sl, struct sl_vault_open *o, struct sl_journal *j,
                   struct sl_quorum_order *is, bool dry_run, struct sl_order_shown *ret,
                   struct sl_err *err);

/* Casts this trustee's vote for the motion. With SL_E_REFUSED, `err` says why this home does not
 * vote. Returns SL_E_RETRY if the vote reached no keeper. */
sl_rc sl_order_answer(struct sl *sl, struct sl_vault_open *o, struct sl_journal *j,
                      const struct sl_journal_order *order, const struct sl_answer_job *job,
                      struct sl_answered *ret, struct sl_err *err);
