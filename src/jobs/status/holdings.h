/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Finds out which shards each keeper has, for status. A listing of 10 TB has 800,000 names, so a
 * keeper that once listed everything that it should have is asked for just one arbitrary shard; the
 * ledger records the date of that listing. A keeper that lacks this shard, or was never seen to be
 * complete, is listed again.
 */
#pragma once

#include "audit/health_survey.h"
#include "context/production.h"
#include "keeper/keeper.h"

/* Fill status->lines and status->keepers, which already have their names, with each keeper's
 * details and contents, and *survey with its inputs. With `list_all`, every keeper is listed,
 * whatever is already known. *complete_masks gets a bit mask for each trusted roll, with bit i set
 * if keeper i lists all of it. The caller clears *survey and *complete_masks, even after a
 * failure. */
sl_rc sl_holdings_query_keepers(const struct sl_production *prod, struct sl_journal *j,
                                bool list_all, struct sl_status *status, struct sl_survey *survey,
                                struct sl_table *complete_masks, struct sl_err *err);

/* Record that these keepers (a bit mask by index) lack data or lied, so that the next status lists
 * them again. */
void sl_holdings_invalidate_listings(const struct sl_production *prod, const struct sl_journal *j,
                                     uint32_t keepers);
