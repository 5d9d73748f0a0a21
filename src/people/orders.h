/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Orders of the trustees, as people ask for them and answer them.
 */
#pragma once

#include "desk/vault.h"
#include "journal/motions.h"

/* What is shown of one. */
sl_rc sl_order_show(const struct sl_vault_open *o, struct sl_journal *j,
                    const struct sl_journal_order *order, struct sl_order_shown *ret,
                    struct sl_err *err);

/* The same of every one that is listed, the newest first. */
sl_rc sl_order_show_each(const struct sl_vault_open *o, struct sl_journal *j, sl_order_each *each,
                         void *who, struct sl_err *err);

/* Whether this home should propose a known motion again, because its proposal has more weight. */
bool sl_order_wants_backing(const struct sl_vault *v, const struct sl_journal *j,
                            const struct sl_journal_order *known);

/* Ask the trustees for this, unless somebody has (or it is only tried). *ret is what is shown. */
sl_rc sl_order_ask(struct sl *sl, struct sl_vault_open *o, struct sl_journal *j,
                   struct sl_quorum_order *is, bool dry_run, struct sl_order_shown *ret,
                   struct sl_err *err);

/* A trustee's yes. SL_E_REFUSED says why this home does not say it; SL_E_RETRY: it reached nobody.
 */
sl_rc sl_order_answer(struct sl *sl, struct sl_vault_open *o, struct sl_journal *j,
                      const struct sl_journal_order *order, const struct sl_answer_job *job,
                      struct sl_answered *ret, struct sl_err *err);
