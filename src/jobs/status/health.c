/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Determines the health of a production from the same lists that `status` uses.
 */
#include "status/health.h"

#include <stdlib.h>

#include "status/holdings.h"

sl_rc sl_health_look(const struct sl_vault_open *o, struct sl_journal *j, bool all,
                     struct sl_survey *survey, struct sl_health *ret, struct sl_err *err)
{
    SL_AUTO_CLEAR(table) full = { 0 };
    struct sl_status *status = calloc(1, sizeof *status);

    SL_TRY(sl_have(status, err));
    const sl_rc rc = sl_holdings_look(o, j, all, status, survey, &full, err);
    free(status);
    SL_TRY(rc);
    return sl_survey_production(survey, ret, err);
}

void sl_health_expect_keepers(const struct sl_vault_open *o, struct sl_health *h)
{
    if (o->met_keepers && h->next == SL_STEP_ADD_KEEPER)
        h->next = SL_STEP_REPAIR;
}
