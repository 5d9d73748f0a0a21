/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Replaces the trustees: tracks the progress of a motion for new trustees, and performs the steps
 * of the old and new trustees (docs/format/motions.md). The old trustees re-share their shares, the
 * new ones combine the pieces and accept, and then the old ones hand over.
 */
#pragma once

#include "quorum/reshare.h"
#include "trustees/motions.h"

enum sl_handing_next {
    SL_HANDING_YES, /* the motion has not passed yet */
    SL_HANDING_DEAL,
    SL_HANDING_ACCEPT,
    SL_HANDING_OVER,
    SL_HANDING_DONE, /* the new trustees are or were in force */
};

struct sl_handing {
    const struct sl_journal_order *order;
    const struct sl_journal_quorum *old; /* the quorum that passed it; NULL if none has */
    struct sl_journal_quorum heirs;      /* the new block (AUTH-2); zero while there is none */
    bool settled; /* somebody has handed over, so later dealings change nothing */
    struct sl_dealings dealings;
    enum sl_handing_next next;
    char lie[400]; /* the first invalid dealing and its author; "" if none */
};

/* Determines the motion's progress, and combines the share of `person` (may be NULL). All arguments
 * are borrowed. The caller clears *ret, also after a failure. */
sl_rc sl_handing_look(struct sl_journal *j, const struct sl_journal_order *order,
                      struct sl_age_identity *person, struct sl_handing *ret, struct sl_err *err);
void sl_handing_clear(struct sl_handing *h);

/* Fills in the display fields of a motion for new trustees. */
sl_rc sl_handing_show(const struct sl_vault *v, struct sl_journal *j,
                      const struct sl_journal_order *order, struct sl_order_shown *ret,
                      struct sl_err *err);

/* Performs an old trustee's next step after the motion has passed: re-sharing or handing over.
 * Returns SL_E_RETRY if there is nothing to do yet, or if the entry reached no keeper. */
sl_rc sl_handing_answer(struct sl *sl, struct sl_vault_open *o, struct sl_journal *j,
                        const struct sl_journal_order *order, const struct sl_answer_job *job,
                        const struct sl_order_shown *line, struct sl_answered *ret,
                        struct sl_err *err);
/* Returns true if this home's trustee has handed over to other trustees, who decide all later
 * motions. */
bool sl_handing_is_over(const struct sl_vault *v, const struct sl_journal *j);
/* Warns a trustee about administrators whom they voted for and whom this motion for new trustees
 * omits. */
sl_rc sl_handing_warn(struct sl *sl, const struct sl_vault *v, const struct sl_journal *j,
                      const struct sl_quorum_order *is, struct sl_err *err);

/* Performs a new trustee's step: verifies and combines the pieces, stores the share, and approves
 * the new block. Returns SL_E_MISSING if no passed motion names this home. Returns SL_E_RETRY if
 * somebody has not re-shared yet, or the approval reached no keeper. Returns SL_E_REFUSED, and
 * accepts nothing, if a dealing is invalid. Defined in motion_new_share.c. */
sl_rc sl_inherit(struct sl *sl, struct sl_vault_open *o, struct sl_journal *j,
                 struct sl_accepted *ret, struct sl_err *err);
