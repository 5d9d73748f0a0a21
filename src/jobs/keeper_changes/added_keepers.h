/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Keepers that an administrator added (KEEPER entries). Decides which of them a home uses when they
 * conflict or are too many, and which of its own keepers it drops for them (DEED-15, DEED-23,
 * DEED-24).
 */
#pragma once

#include "production/production.h"

/* Reports the added keepers that this vault does not know yet, and saves them in the home. Folders
 * are also appended to the open vault; servers are deferred to the next command. Keepers that are
 * left out or cannot be saved are reported too. `policy` applies to loading the rolls, if a
 * conflict needs them and `j` has none. */
sl_rc sl_added_keepers_adopt(struct sl *sl, struct sl_production *prod, struct sl_journal *j,
                             enum sl_timeout_policy policy, struct sl_err *err);

/* Saves the keeper's present address with the credentials of this entry. They apply from the next
 * command, because open handles borrow the old ones. */
sl_rc sl_added_keepers_restore_credentials(struct sl *sl, struct sl_production *prod,
                                           struct sl_journal *j,
                                           const struct sl_journal_entry *addition,
                                           size_t keeper_index, struct sl_err *err);

/* Returns whether this command has deferred the keeper to the next command. */
bool sl_added_keepers_is_deferred(const struct sl_production *prod, const struct sl_id *id);

/* Gives a keeper a name that is derived from its id. */
void sl_added_keepers_name_from_id(struct sl_keeper_info *k);

/* Frees a slot in a full vault by dropping a keeper that DEED-24 allows to be dropped. If there is
 * none, the vault stays full. The home is not saved. Keeper indices change, and `j` is not
 * updated. */
sl_rc sl_added_keepers_evict_one_if_replaceable(struct sl *sl, struct sl_production *prod,
                                                struct sl_journal *j, struct sl_err *err);
