/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Brings a vault's keepers up to date with the journal (DEED-26). Added and moved folders are used
 * at once. A server's address is only shown and saved: a thief with the administrator's key must
 * not make every home connect to a server before a person has seen its address.
 */
#pragma once

#include "production/production.h"

/* Applies the KEEPER and MOVED entries of `j`. Keepers are only appended, so indices remain valid.
 * If *changed is true, free `j`, load the journal again and repeat: a new keeper may name
 * others. */
sl_rc sl_keepers_adopt_changes(struct sl *sl, struct sl_production *prod, struct sl_journal *j,
                               enum sl_timeout_policy policy, bool *changed, struct sl_err *err);

/* Loads the journal and applies its keeper changes, for a command that needs nothing else from it.
 * It succeeds without a change if the home cannot read the journal, or no keeper is reachable. */
sl_rc sl_keepers_update_from_journal(struct sl *sl, struct sl_production *prod,
                                     enum sl_timeout_policy policy, struct sl_err *err);

/* For a home that reaches none of its keepers: applies each Yes to a keeper, and tries each move,
 * that it remembers. If it returns true, load the journal again. */
bool sl_keepers_follow_remembered_changes(struct sl *sl, struct sl_production *prod,
                                          enum sl_timeout_policy policy);

/* Works like sl_production_find_keeper(), but looks for an unknown name in the journal and on the
 * connected disks too. */
sl_rc sl_keepers_find_by_name(struct sl *sl, struct sl_production *prod, const char *name,
                              size_t *ret, struct sl_err *err);

/* Returns SL_E_RETRY if the journal has named a keeper that the vault gets only in the next
 * command. Call it before the vault's keepers are copied into a kit, an invitation or a home. */
sl_rc sl_keepers_check_none_deferred(const struct sl_production *prod, struct sl_err *err);

/* Returns the index of the keeper with this id, or v->keeper_count. */
size_t sl_keepers_index_of(const struct sl_vault *v, const struct sl_id *id);

/* Forgets that the keeper was unreachable in this command, after its address has changed. */
void sl_keepers_reset_unreachable(struct sl *sl, const struct sl_vault *v, size_t keeper_index);
