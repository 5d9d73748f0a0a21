/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * A path that the user chose for a keeper stays out of kits and invitations (DEED-27). It may
 * reveal a user name, and other machines would not find the keeper there.
 */
#pragma once

#include "production/production.h"

/* Returns whether `k` is at a path that the journal does not record for it. `j` may be NULL. */
bool sl_chosen_paths_is_not_in_journal(struct sl_journal *j, const struct sl_keeper_info *k);

/* Replaces each chosen path in `keepers` by the keeper's recorded address and labels, and warns.
 * Pass a copy, not the keepers of the open vault. `j` may be NULL. */
void sl_chosen_paths_reset_from_journal(struct sl *sl, const struct sl_production *prod,
                                        struct sl_journal *j, struct sl_keeper_info *keepers,
                                        size_t count);
/* Does the same for a vault that sl_members_build_capture_vault() has made from the open one. */
void sl_chosen_paths_reset_from_journal_for_kit(struct sl *sl, const struct sl_production *prod,
                                                struct sl_journal *j, struct sl_vault *kit);
