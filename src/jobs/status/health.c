/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Determines the health of a production from the same keeper listings that `status` uses.
 */
#include "status/health.h"

#include <stdlib.h>

#include "status/holdings.h"

sl_rc sl_health_survey_keepers(const struct sl_production *prod, struct sl_journal *j,
                               bool list_all, struct sl_survey *survey, struct sl_health *ret,
                               struct sl_err *err)
{
    SL_AUTO_CLEAR(holdings) holdings = { 0 };
    struct sl_status *status = calloc(1, sizeof *status);

    SL_TRY(sl_check_alloc(status, err));
    const sl_rc rc = sl_holdings_query_keepers(prod, j, list_all, status, survey, &holdings, err);
    free(status);
    SL_TRY(rc);
    return sl_survey_production_health(survey, ret, err);
}

void sl_health_advise_repair_if_new_keeper(const struct sl_production *prod,
                                           struct sl_health *health)
{
    if (prod->has_deferred_keepers && health->next == SL_STEP_ADD_KEEPER)
        health->next = SL_STEP_REPAIR;
}
