/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * `safelight offload --forget` and `--forget-at`: delete the saved state of an unfinished offload,
 * so that nothing asks to finish it. What the keepers hold remains, and a complete roll is still
 * updated and verified.
 */
#include <safelight.h>

#include "base/message.h"
#include "context/production.h"
#include "home/state.h"
#include "update/kept_entries.h"

struct choice {
    const char *roll;    /* NULL: any */
    const int64_t *time; /* NULL: all with that name */
};

static sl_rc delete_states(const struct sl_production *prod, struct choice choice, bool dry_run,
                           unsigned *dropped, struct sl_err *err)
{
    if (choice.time == NULL)
        SL_TRY(sl_state_delete_by_roll_name(prod->home, prod->vault, choice.roll, dry_run, dropped,
                                            err));
    else
        SL_TRY(sl_state_delete_by_time(prod->home, prod->vault, *choice.time, choice.roll, dry_run,
                                       dropped, err));
    if (*dropped > 0)
        return SL_OK;
    if (choice.time == NULL)
        return sl_fail(err, SL_E_MISSING, _("this machine has no unfinished roll '%s'"),
                       choice.roll);
    return sl_fail(err, SL_E_MISSING,
                   _("this machine has no unfinished offload with that time\n"
                     "  to list the times: safelight status"));
}

static sl_rc forget_offload(struct sl *sl, const struct sl_home_at *at, struct choice choice,
                            bool dry_run, unsigned *dropped, struct sl_err *err)
{
    SL_AUTO_CLEAR(production) prod = { 0 };
    struct sl_err cause = { 0 };

    SL_TRY(sl_production_open(sl, at, &prod, err));
    SL_TRY(delete_states(&prod, choice, true, dropped, err));
    if (dry_run)
        return SL_OK;
    /* This comes first, so that the command can be repeated after a kill. */
    if (sl_kept_entries_request_verification(prod.home, prod.vault, &cause) != SL_OK)
        sl_warn(sl, SL_CAUSE(&cause), "%s", cause.text);
    return delete_states(&prod, choice, false, dropped, err);
}

sl_rc sl_offload_forget(struct sl *sl, const struct sl_home_at *at, const char *roll, bool dry_run,
                        unsigned *dropped, struct sl_err *err)
{
    *dropped = 0;
    SL_TRY(sl_alias_check(sl_view_of(roll), _("roll"), err));
    return forget_offload(sl, at, (struct choice){ .roll = roll }, dry_run, dropped, err);
}

sl_rc sl_offload_forget_at(struct sl *sl, const struct sl_home_at *at, int64_t time,
                           const char *roll, bool dry_run, struct sl_err *err)
{
    unsigned dropped = 0;

    if (roll != NULL)
        SL_TRY(sl_alias_check(sl_view_of(roll), _("roll"), err));
    return forget_offload(sl, at, (struct choice){ roll, &time }, dry_run, &dropped, err);
}
