/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * `safelight keeper list`: each keeper's details, and how much it holds, roll by roll.
 */
#include <stdlib.h>

#include "keeper_changes/cancelled_keepers.h"
#include "keepers/list.h"
#include "open_production/open.h"
#include "status/holdings.h"

static sl_rc describe_keepers(struct sl *sl, struct sl_production *prod, struct sl_status *status,
                              struct sl_err *err)
{
    SL_AUTO_FREE(journal) *j = NULL;
    SL_AUTO_CLEAR(survey) survey = { 0 };
    SL_AUTO_CLEAR(holdings) holdings = { 0 };
    struct sl_err cause = { 0 };

    /* Without the journal, the list still says where each keeper is and why it does not answer. */
    sl_rc rc = sl_journal_load_with_home(prod->home, prod->vault, false, SL_TIMEOUT_INTERACTIVE,
                                         &prod->reporter, &j, &cause);
    bool changed = false;
    if (rc == SL_OK)
        SL_TRY(sl_cancelled_keepers_update(sl, prod, j, &changed, err));
    if (changed) {
        sl_journal_free(SL_TAKE(j));
        rc = sl_journal_load_with_home(prod->home, prod->vault, false, SL_TIMEOUT_INTERACTIVE,
                                       &prod->reporter, &j, &cause);
    }
    SL_TRY(sl_check_cancelled(sl, err));
    if (rc != SL_OK) {
        if (rc != SL_E_RETRY && prod->vault->journal_identity != NULL)
            sl_warn(sl, SL_CAUSE(&cause), "%s", cause.text);
        sl_keepers_inspect_all(sl, prod, true, status->lines, survey.locations);
        return sl_check_cancelled(sl, err);
    }
    for (size_t i = 0; i < prod->vault->keeper_count; i++)
        sl_keepers_describe(prod, i, &status->lines[i]);
    SL_TRY(sl_holdings_query_keepers(prod, j, false, status, &survey, &holdings, err));
    return sl_check_cancelled(sl, err);
}

sl_rc sl_list_keepers(struct sl *sl, const struct sl_key_location *at, sl_keeper_each_line *each,
                      void *ctx, struct sl_err *err)
{
    SL_AUTO_CLEAR(production) prod = { 0 };

    SL_TRY(sl_production_open(sl, at, &prod, err));
    struct sl_status *status = calloc(1, sizeof *status);
    SL_TRY(sl_check_alloc(status, err));
    sl_rc rc = describe_keepers(sl, &prod, status, err);
    if (rc == SL_OK)
        sl_keepers_warn_of_renamed(sl, prod.vault, status->lines);
    for (size_t i = 0; rc == SL_OK && i < prod.vault->keeper_count; i++)
        rc = each(ctx, &status->lines[i], err);
    free(status);
    return rc;
}
