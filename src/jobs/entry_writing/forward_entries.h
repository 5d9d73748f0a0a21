/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Forwards control entries. A command that reads the journal first sends this home's earlier
 * entries that no keeper accepted. It then copies other people's entries that reached only some
 * keepers to the rest. A dry run does neither (AWAY-9).
 */
#pragma once

#include "production/production.h"

/* Sends the waiting entries to the reachable keepers. Returns true if any were sent (counted in
 * prod->sent); the journal must then be loaded again. Nothing is requested twice. */
bool sl_forward_spooled_entries(struct sl *sl, struct sl_production *prod, struct sl_journal *j);

/* Copies entries to those of `keepers` that are behind, where this home may write. Returns true if
 * any were copied. */
bool sl_forward_to_keepers(struct sl *sl, struct sl_journal *j, uint32_t keepers);

/* If `rc` is SL_E_RETRY, meaning that an entry reached no keeper, appends the sentence `advice`,
 * which explains how to deliver it as a file. Returns `rc`. */
sl_rc sl_forward_append_advice_to_retry_error(sl_rc rc, const char *advice, struct sl_err *err);
