/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Decides which replacement of a locker a member may write to (ARREST-9). With trustees, the member
 * confirms it first, because a stolen administrator's key could otherwise redirect footage. The
 * confirmation is the flag `ready` in the key folder's record of the locker.
 */
#pragma once

#include "journal/later_lockers.h"
#include "production/production.h"

/* Returns whether this is a member's key folder, and the chain begins with a locker from setup. */
bool sl_member_lockers_follows_chain(const struct sl_vault *v, const struct sl_id *chain_root);
/* Sets *ret if this member could write to `l` after getting its key and confirming it. `l` may be
 * NULL. */
sl_rc sl_member_lockers_is_candidate(struct sl_journal *j, const struct sl_journal_later_locker *l,
                                     bool *ret, struct sl_err *err);
/* Says in *ret how this member gets to write to a replacement in that chain, if there is a way. */
sl_rc sl_member_lockers_format_advice(struct sl_journal *j, const struct sl_id *chain_root,
                                      struct sl_err *ret, struct sl_err *err);
/* Stops writing to confirmed lockers that a new administrator has cancelled, with a warning. `j`
 * may be NULL. */
void sl_member_lockers_drop_cancelled(struct sl *sl, struct sl_production *prod,
                                      const struct sl_journal *j);
/* Without trustees, lets a member write cards to the newest replacements without their keys:
 * whoever could forge such an entry reads every locker anyway (RISK-1). `j` may be NULL. */
void sl_member_lockers_follow_replacements(struct sl_production *prod, struct sl_journal *j);

/* The latest confirmation counts, whatever times the lockers claim. */
sl_rc sl_member_lockers_drop_other_confirmations(struct sl_production *prod, int locker,
                                                 struct sl_err *err);
