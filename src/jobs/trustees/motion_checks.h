/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Checks whether the current trustees can approve a motion, and warns them before they do
 * (docs/format/motions.md).
 */
#pragma once

#include "journal/motions.h"
#include "production/production.h"

/* Lists the current administrators as a motion names them, and returns their number. */
size_t sl_motion_get_current_admins(const struct sl_journal *j,
                                    struct sl_motion_admin ret[SL_ADMINS_MAX]);
/* DEAL-7: returns true if there is an administrator whom the motion does not name. */
bool sl_motion_omits_an_admin(const struct sl_journal *j, const struct sl_motion_text *motion);
/* ORDER-1: returns true if the motion names every current administrator and nobody else. */
bool sl_motion_matches_admins(const struct sl_journal *j, const struct sl_motion_text *motion);

/* With SL_E_REFUSED, `err` says why the motion cannot be approved. Once a current trustee supports
 * it, an administrator's entries about its keys cause only a warning (AUTH-8). */
sl_rc sl_motion_check_approvable(const struct sl_journal *j, const struct sl_motion_text *motion,
                                 bool has_trustee_support, struct sl_err *err);
/* AUTH-5: returns SL_E_REFUSED if a vote by this home's trustee could overflow a reader's
 * tables. */
sl_rc sl_motion_check_journal_tables_not_full(const struct sl_vault *v, const struct sl_journal *j,
                                              const struct sl_motion_text *motion,
                                              struct sl_err *err);
/* Prints the warnings for a trustee who is about to vote for the motion. */
void sl_motion_warn_of_suspect_keys(struct sl *sl, const struct sl_journal *j,
                                    const struct sl_journal_motion *motion);
