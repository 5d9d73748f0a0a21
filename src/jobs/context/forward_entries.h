/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Forwards control entries. A command that reads the journal first sends this home's earlier
 * entries that no keeper accepted. It then copies other people's entries that reached only some
 * keepers to the rest.
 */
#pragma once

#include "context/production.h"

/* Sends the waiting entries to the reachable keepers. Returns true if any were sent (counted in
 * o->sent); the journal must then be loaded again. Nothing is requested twice. */
bool sl_onward_send(struct sl *sl, struct sl_vault_open *o, struct sl_journal *j);

/* Copies entries to keepers that are behind, where this home may write. */
void sl_onward_carry(struct sl *sl, struct sl_journal *j);

/* If `rc` is SL_E_RETRY, meaning that an entry reached no keeper, appends the sentence `how`, which
 * explains how to deliver it as a file. Returns `rc`. */
sl_rc sl_onward_by_hand(sl_rc rc, const char *how, struct sl_err *err);
