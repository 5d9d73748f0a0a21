/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * A guided offload often starts without disks, and asks for them after it has read the journal.
 * These disks may have news of a seizure, a revocation or a full set (NOTICE-4).
 */
#include "api/offload.h"
#include "base/message.h"
#include "lockers/exposure.h"

static bool has_new_closing(const struct sl_journal *j, uint32_t late)
{
    for (size_t i = 0; i < j->control.count; i++) {
        const struct sl_journal_entry *e = &j->control.at[i];
        if (e->kind == SL_ENTRY_NEXT_SET && e->trust == SL_TRUST_YES && (e->held_by & late) != 0 &&
            (e->held_by & ~late) == 0 && (j->vault->full_sets << 1 >> e->fields->next_set & 1) == 0)
            return true;
    }
    return false;
}

static sl_rc find_news(const struct sl_offload_args *args, uint32_t late, bool *ret,
                       struct sl_err *err)
{
    const struct sl_reporter quiet = { args->reporter->ctx, args->reporter->is_cancelled, NULL,
                                       NULL };
    SL_AUTO_FREE(journal) *j = NULL;
    bool stolen = false;

    sl_keeper_tracker_forget_outages(args->vault->keeper_tracker, late);
    SL_TRY(sl_journal_load_control_entries(args->home, args->vault, SL_TIMEOUT_SKIP_SLOW, &quiet,
                                           &j, err));
    SL_TRY(
        sl_exposure_may_locker_be_stolen(j, &args->vault->lockers[args->locker].id, &stolen, err));
    *ret = (stolen && !args->locker_exposed) || has_new_closing(j, late) ||
           (sl_production_is_own_key_revoked(args->vault, j) && args->locker_problem->rc == SL_OK);
    return SL_OK;
}

/* This run has wiped its passphrase, so only a new run can apply the news to the key folder. */
sl_rc sl_offload_refuse_late_news(const struct sl_offload_args *args, uint32_t late,
                                  struct sl_err *err)
{
    struct sl_err cause = { 0 };
    bool has_news = false;

    const sl_rc rc = find_news(args, late, &has_news, &cause);
    if (rc != SL_OK && rc != SL_E_CANCELLED)
        sl_reporter_warn(args->reporter, SL_TAG("news-may-be-missing", .cause = &cause),
                         _("cannot check whether the locker was replaced: %s"), cause.text);
    return has_news ? sl_fail_as(err, SL_E_RETRY, SL_TAG("late-news"),
                                 _("nothing was copied: these disks have news about the film's "
                                   "keys or disks\n"
                                   "  leave them plugged in, and run the same offload again"))
                    : SL_OK;
}
