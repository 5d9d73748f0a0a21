/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Trustees in the place of others: how far an order for new ones is, and what old ones and new ones
 * do for it (docs/format/order.md). Old ones deal their shares on, new ones add up what they got
 * and accept, and then the old ones hand over.
 */
#pragma once

#include "people/orders.h"
#include "quorum/dealing.h"

enum sl_handing_next {
    SL_HANDING_YES, /* the order does not hold yet */
    SL_HANDING_DEAL,
    SL_HANDING_ACCEPT,
    SL_HANDING_OVER,
    SL_HANDING_DONE, /* they are or were in force */
};

struct sl_handing {
    const struct sl_journal_order *order;
    const struct sl_journal_quorum *old; /* who ordered it; NULL: nobody has yet */
    struct sl_journal_quorum heirs;      /* the new block (AUTH-2); zero while there is none */
    bool settled; /* somebody has handed over to it: later dealings change nothing */
    struct sl_dealings dealings;
    enum sl_handing_next next;
    char lie[400]; /* what was found false first, and whose; "": nothing */
};

/* How far it is; `person` (may be NULL) is whose share is added up. Borrows all of it. The caller
 * clears *ret, after a failure too. */
sl_rc sl_handing_look(struct sl_journal *j, const struct sl_journal_order *order,
                      struct sl_age_identity *person, struct sl_handing *ret, struct sl_err *err);
void sl_handing_clear(struct sl_handing *h);

/* Fill in what is shown of an order for new trustees. */
sl_rc sl_handing_show(const struct sl_vault *v, struct sl_journal *j,
                      const struct sl_journal_order *order, struct sl_order_shown *ret,
                      struct sl_err *err);

/* What an old trustee does once the order holds: deals, or hands over. SL_E_RETRY: nothing is to be
 * done here yet, or it reached nobody. */
sl_rc sl_handing_answer(struct sl *sl, struct sl_vault_open *o, struct sl_journal *j,
                        const struct sl_journal_order *order, const struct sl_answer_job *job,
                        const struct sl_order_shown *line, struct sl_answered *ret,
                        struct sl_err *err);
/* Whether this home's trustee has handed over to other trustees: these order from then on. */
bool sl_handing_is_over(const struct sl_vault *v, const struct sl_journal *j);
/* Tell a trustee of makers whom they said yes to, and whom this order for new trustees lacks. */
sl_rc sl_handing_warn(struct sl *sl, const struct sl_vault *v, const struct sl_journal *j,
                      const struct sl_quorum_order *is, struct sl_err *err);

/* What a new trustee does: checks, adds up, keeps the share, and says yes to the new block.
 * SL_E_MISSING: no order that holds names this home; SL_E_RETRY: somebody has not dealt yet, or the
 * yes reached nobody; SL_E_REFUSED: somebody dealt falsely, and nothing was accepted. In
 * order_inherit.c. */
sl_rc sl_inherit(struct sl *sl, struct sl_vault_open *o, struct sl_journal *j,
                 struct sl_accepted *ret, struct sl_err *err);
