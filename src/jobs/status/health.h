/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Determines the health of a production, for the commands that report it.
 */
#pragma once

#include <safelight.h>

#include "audit/health_survey.h"
#include "production/production.h"

/* Asks the keepers which shards they have; `list_all` is as for sl_holdings_query_keepers(). The
 * copies of entries are taken from the journal. The caller clears *survey, even after a failure. */
sl_rc sl_health_survey_keepers(const struct sl_production *prod, struct sl_journal *j,
                               bool list_all, struct sl_survey *survey, struct sl_health *ret,
                               struct sl_err *err);

/* Removes the advice to add a keeper if this command has just learnt of a new one. Only the next
 * command connects to that keeper. */
void sl_health_advise_repair_if_new_keeper(const struct sl_production *prod,
                                           struct sl_health *health);
