/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Whether the trustees in force can approve a motion, and what they are warned of before they do
 * (docs/format/order.md).
 */
#pragma once

#include "desk/vault.h"
#include "journal/motions.h"

/* The makers of today, as an order names them; returns how many. */
size_t sl_order_makers(const struct sl_journal *j, struct sl_ordered_maker ret[SL_MAKERS_MAX]);
/* DEAL-7: whether there is a maker whom it does not name. */
bool sl_order_lacks_maker(const struct sl_journal *j, const struct sl_quorum_order *is);
/* ORDER-1: whether it names every maker that there is, and nobody else. */
bool sl_order_names_makers(const struct sl_journal *j, const struct sl_quorum_order *is);

/* SL_E_REFUSED says why it cannot be approved. Once a trustee in force has `backed` it, what an
 * administrator says of the keys in it is only a warning (AUTH-8). */
sl_rc sl_order_check(const struct sl_journal *j, const struct sl_quorum_order *is, bool backed,
                     struct sl_err *err);
/* AUTH-5: SL_E_REFUSED if an approval by this home's trustee could overflow a reader's tables. */
sl_rc sl_order_check_capacity(const struct sl_vault *v, const struct sl_journal *j,
                              const struct sl_quorum_order *is, struct sl_err *err);
/* Print the warnings for a trustee who is about to approve it. */
void sl_order_warn(struct sl *sl, const struct sl_journal *j, const struct sl_journal_order *order);
