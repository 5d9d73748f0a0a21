/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Rolls that were written with a key after that was revoked: whoever may read sees them, restores
 * them on purpose, and is told how the maker believes one of them. See struct sl_revoked_roll.
 */
#pragma once

#include "desk/vault.h"

/* Why a plain restore leaves this one, and which commands do what: SL_E_MISSING. */
sl_rc sl_revoked_refuse(const struct sl_journal *j, const struct sl_roll *roll, struct sl_err *err);
/* Say of one that is looked at all the same what it is; nothing of another. */
void sl_revoked_warn(struct sl *sl, const struct sl_roll *roll);
/* Say that a locker has such rolls, where it has. */
void sl_revoked_left_out(struct sl *sl, const struct sl_journal *j, int locker);
/* What every roll has in `status`, but for what keepers hold of it (api/holdings.c). */
void sl_status_roll_fill(struct sl_status_roll *to, const struct sl_journal *j,
                         const struct sl_roll *r);
/* The same of a revoked one. */
void sl_revoked_fill(struct sl_revoked_roll *to, const struct sl_journal *j,
                     const struct sl_roll *r);
