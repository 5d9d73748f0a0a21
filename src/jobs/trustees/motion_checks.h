/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Checks whether the current trustees can approve a motion, and warns them before they do
 * (docs/format/motions.md).
 */
#pragma once

#include "context/production.h"
#include "journal/motions.h"

/* Lists the current administrators as a motion names them, and returns their number. */
size_t sl_order_makers(const struct sl_journal *j, struct sl_ordered_maker ret[SL_MAKERS_MAX]);
/* DEAL-7: returns true if there is an administrator whom the motion does not name. */
bool sl_order_lacks_maker(const struct sl_journal *j, const struct sl_quorum_order *is);
/* ORDER-1: returns true if the motion names every current administrator and nobody else. */
bool sl_order_names_makers(const struct sl_journal *j, const struct sl_quorum_order *is);

/* With SL_E_REFUSED, `err` says why the motion cannot be approved. Once a current trustee has
 * `backed` it, an administrator's entries about its keys cause only a warning (AUTH-8). */
sl_rc sl_order_check(const struct sl_journal *j, const struct sl_quorum_order *is, bool backed,
                     struct sl_err *err);
/* AUTH-5: returns SL_E_REFUSED if a vote by this home's trustee could overflow a reader's
 * tables. */
sl_rc sl_order_check_capacity(const struct sl_vault *v, const struct sl_journal *j,
                              const struct sl_quorum_order *is, struct sl_err *err);
/* Prints the warnings for a trustee who is about to vote for the motion. */
void sl_order_warn(struct sl *sl, const struct sl_journal *j, const struct sl_journal_order *order);
