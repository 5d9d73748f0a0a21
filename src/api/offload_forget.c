/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * `safelight offload --forget` and `--forget-at`: delete the saved state of an unfinished offload,
 * so that nothing asks to finish it. What the keepers hold remains, and a complete roll is still
 * updated and verified.
 */
#include <safelight.h>

#include "base/message.h"
#include "home/state.h"
#include "open_production/open.h"
#include "production/production.h"
#include "update/kept_entries.h"

static sl_rc delete_states(const struct sl_production *prod, const struct sl_offload_forget *job,
                           bool dry_run, unsigned *dropped, struct sl_err *err)
{
    if (job->time == NULL)
        SL_TRY(sl_state_delete_by_roll_name(prod->home, prod->vault, job->roll, dry_run, dropped,
                                            err));
    else
        SL_TRY(sl_state_delete_by_time(prod->home, prod->vault, *job->time, job->roll, dry_run,
                                       dropped, err));
    if (*dropped > 0)
        return SL_OK;
    if (job->time == NULL)
        return sl_fail(err, SL_E_MISSING, _("this machine has no unfinished roll '%s'"), job->roll);
    return sl_fail(err, SL_E_MISSING,
                   _("this machine has no unfinished offload with that time\n"
                     "  to list the times: safelight status"));
}

sl_rc sl_offload_forget(struct sl *sl, const struct sl_offload_forget *job, unsigned *dropped,
                        struct sl_err *err)
{
    SL_AUTO_CLEAR(production) prod = { 0 };
    struct sl_err cause = { 0 };

    *dropped = 0;
    if (job->roll != NULL)
        SL_TRY(sl_alias_check(sl_view_of(job->roll), _("roll"), err));
    SL_TRY(sl_production_open(sl, &job->at, &prod, err));
    SL_TRY(delete_states(&prod, job, true, dropped, err));
    if (job->dry_run)
        return SL_OK;
    /* This comes first, so that the command can be repeated after a kill. */
    if (sl_kept_entries_request_verification(prod.home, prod.vault, &cause) != SL_OK)
        sl_warn(sl, SL_CAUSE(&cause), "%s", cause.text);
    return delete_states(&prod, job, false, dropped, err);
}
