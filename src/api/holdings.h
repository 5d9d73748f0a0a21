/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Which shards each keeper has, for status. One list of 10 TB has 800,000 names, so a keeper that
 * once listed all it should have is asked for one shard of it, whichever that is; the ledger knows
 * the day. Who does not have that one, or was not seen to have everything, gives its list anew.
 */
#pragma once

#include "api/keepers.h"

/* Say in s->lines and s->keepers, which have their names already, what each keeper is and holds,
 * and where[] it is. `all`: each gives its list, whatever is known. *full has a number for each
 * believed roll, with bit i where keeper i lists all of it; the caller clears it, after a failure
 * too. */
sl_rc sl_holdings_look(const struct sl_vault_open *o, struct sl_journal *j, bool all,
                       struct sl_status *s, struct sl_keeper_place where[SL_KEEPERS_MAX],
                       struct sl_table *full, struct sl_err *err);

/* These keepers (by place) were found to lack something, or to lie: the next status lists them. */
void sl_holdings_doubt(const struct sl_vault_open *o, const struct sl_journal *j, uint32_t keepers);
