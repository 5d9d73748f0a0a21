/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The right to add entries at an append-only keeper, for participants who have no other write
 * access there. An invitation includes the token among its credentials, if it is known by then.
 * Otherwise the participant finds it in a RIGHT entry (SL_ENTRY_TOKEN), which the administrator's
 * next command writes.
 */
#pragma once

#include "production/production.h"

/* Asks the keeper, connected as `k`, to enable the right to add entries, and adds the token to the
 * vault. Returns true if the token was newly added. A keeper whose kind or version does not support
 * it gives none, and is asked again next time. */
bool sl_append_rights_obtain_token(struct sl_vault *v, size_t keeper_index, struct sl_keeper *k);

/* Adds the tokens from RIGHT entries to the vault and saves them in the home. Sets *changed if
 * there were any; this affects only handles opened afterwards. Returns SL_E_SYSTEM when memory runs
 * out. */
sl_rc sl_append_rights_adopt_tokens(struct sl *sl, struct sl_production *prod, struct sl_journal *j,
                                    bool *changed, struct sl_err *err);

/* In the administrator's home, asks the reachable keepers for the rights that are not known yet,
 * and writes RIGHT entries. Failures are reported, and the next command tries again. A dry run
 * does nothing. */
void sl_append_rights_publish_missing(struct sl *sl, struct sl_production *prod,
                                      struct sl_journal *j);
