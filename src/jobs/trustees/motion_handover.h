/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Replaces the trustees: tracks the progress of a motion for new trustees, and performs the steps
 * of the old and new trustees (docs/format/motions.md). The old trustees re-share their shares, the
 * new ones combine the pieces and accept, and then the old ones hand over.
 */
#pragma once

#include "quorum/reshare.h"
#include "trustees/motions.h"

enum sl_motion_handover_step {
    SL_HANDOVER_STEP_VOTE, /* the motion has not passed yet */
    SL_HANDOVER_STEP_RESHARE,
    SL_HANDOVER_STEP_ACCEPT,
    SL_HANDOVER_STEP_HAND_OVER,
    SL_HANDOVER_STEP_DONE, /* the new trustees are or were in force */
};

struct sl_motion_handover {
    const struct sl_journal_motion *motion;
    const struct sl_journal_quorum *old_quorum; /* the quorum that passed it; NULL if none has */
    struct sl_journal_quorum new_quorum;        /* zero until the new quorum is known (AUTH-2) */
    bool is_final; /* somebody has handed over, so later dealings change nothing */
    struct sl_reshare reshare;
    enum sl_motion_handover_step next_step;
    struct sl_err dealing_error; /* the first invalid dealing and its author; rc 0 if none */
};

/* Determines the motion's progress, and combines the share of `person` (may be NULL). All arguments
 * are borrowed. The caller clears *ret, also after a failure. */
sl_rc sl_motion_handover_load(struct sl_journal *j, const struct sl_journal_motion *motion,
                              struct sl_age_identity *person, struct sl_motion_handover *ret,
                              struct sl_err *err);
void sl_motion_handover_clear(struct sl_motion_handover *handover);

/* Fills in the display fields of a motion for new trustees. */
sl_rc sl_motion_handover_describe(const struct sl_vault *v, struct sl_journal *j,
                                  const struct sl_journal_motion *motion,
                                  struct sl_motion_shown *ret, struct sl_err *err);

/* Performs an old trustee's next step after the motion has passed: re-sharing or handing over.
 * Returns SL_E_RETRY if there is nothing to do yet, or if the entry reached no keeper. */
sl_rc sl_motion_handover_do_next_step(struct sl *sl, struct sl_production *prod,
                                      struct sl_journal *j, const struct sl_journal_motion *motion,
                                      const struct sl_answer_job *job,
                                      const struct sl_motion_shown *line, struct sl_answered *ret,
                                      struct sl_err *err);
/* Returns true if this home's trustee has handed over to other trustees, who decide all later
 * motions. */
bool sl_motion_has_own_handover_vote(const struct sl_vault *v, const struct sl_journal *j);
/* Warns a trustee about administrators whom they voted for and whom this motion for new trustees
 * omits. */
sl_rc sl_motion_warn_omitted_admins(struct sl *sl, const struct sl_vault *v,
                                    const struct sl_journal *j,
                                    const struct sl_motion_text *proposal, struct sl_err *err);

/* Performs a new trustee's step: verifies and combines the pieces, stores the share, and approves
 * the new block. Returns SL_E_MISSING if no passed motion names this home. Returns SL_E_RETRY if
 * somebody has not re-shared yet, or the approval reached no keeper. Returns SL_E_REFUSED, and
 * accepts nothing, if a dealing is invalid. Defined in motion_new_share.c. */
sl_rc sl_motion_accept_new_share(struct sl *sl, struct sl_production *prod, struct sl_journal *j,
                                 struct sl_accepted *ret, struct sl_err *err);
