/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Reads the state of a production from the reachable keepers and the key folder.
 */
#include "open_production/read_state.h"

#include "journal/later_lockers.h"
#include "journal/remembered.h"
#include "journal/unread.h"
#include "lockers/later_lockers.h"
#include "open_production/leave_notices.h"
#include "open_production/sync_journal.h"
#include "production/production_state.h"

/* ---- Checking the journal for changes ---- */

static bool has_locker_awaiting_copies(const struct sl_vault *v)
{
    for (int i = 0; i < (int)v->locker_count; i++)
        if (v->later[i].is_later && !v->later[i].ready && sl_later_locker_is_writable(v, i))
            return true;
    return false;
}

static bool has_unusable_locker(const struct sl_journal *j)
{
    for (size_t i = 0; i < j->later_lockers.count; i++) {
        const int locker =
            sl_vault_find_locker_by_id(j->vault, &j->later_lockers.at[i].announced.id, 0);
        if (locker < 0 || !sl_later_locker_is_writable(j->vault, locker))
            return true;
    }
    return false;
}

static bool has_keeper_change(const struct sl_journal *j)
{
    for (size_t i = 0; i < j->control.count; i++)
        if (j->control.at[i].kind == SL_ENTRY_KEEPER || j->control.at[i].kind == SL_ENTRY_MOVED)
            return true;
    return false;
}

/* Loads the journal without its rolls, and prints nothing. *ret stays NULL if the journal has a new
 * locker or a change of keepers that must be applied, or a read error that must be reported. */
static sl_rc load_journal_if_same_lockers_keepers(struct sl_production *prod,
                                                  struct sl_journal **ret, struct sl_err *err)
{
    SL_AUTO_FREE(journal) *j = NULL;
    const struct sl_reporter quiet = { prod->reporter.ctx, prod->reporter.is_cancelled, NULL,
                                       NULL };
    const sl_rc rc = sl_journal_load_control_entries(prod->home, prod->vault, SL_TIMEOUT_SKIP_SLOW,
                                                     &quiet, &j, err);

    if (rc == SL_OK && !sl_unread_may_hide_entries(j) && !has_unusable_locker(j) &&
        !has_keeper_change(j))
        *ret = SL_TAKE(j);
    /* If no keeper answered, the keepers may have moved, so let the caller load the journal fully.
     * That does not wait for any server a second time. */
    return rc == SL_E_RETRY ? SL_OK : rc;
}

static sl_rc load_control_journal_apply_changes(struct sl *sl, struct sl_production *prod,
                                                struct sl_journal **ret, struct sl_err *err)
{
    const bool was_control_only = prod->control_only;

    if (!has_locker_awaiting_copies(prod->vault))
        SL_TRY(load_journal_if_same_lockers_keepers(prod, ret, err));
    if (*ret != NULL) {
        sl_leave_notices(prod, *ret, NULL);
        return SL_OK;
    }
    prod->control_only = true;
    const sl_rc rc =
        sl_production_sync_journal_with_timeout(sl, prod, false, SL_TIMEOUT_SKIP_SLOW, ret, err);
    prod->control_only = was_control_only;
    return rc;
}

/* ---- Loading the journal, and noting which keepers did not answer ---- */

static sl_rc load_journal_in_mode(struct sl *sl, struct sl_production *prod,
                                  enum sl_production_read_mode mode, struct sl_journal **ret,
                                  struct sl_err *err)
{
    switch (mode) {
    case SL_READ_OR_MAIL: return sl_production_sync_journal_or_mail(sl, prod, ret, err);
    case SL_READ_QUICK:
        return sl_production_sync_journal_with_timeout(sl, prod, false, SL_TIMEOUT_SKIP_SLOW, ret,
                                                       err);
    case SL_READ_CHANGES: return load_control_journal_apply_changes(sl, prod, ret, err);
    default: return sl_production_sync_journal(sl, prod, mode == SL_READ_THOROUGH, ret, err);
    }
}

sl_rc sl_production_state_read(struct sl *sl, struct sl_production *prod,
                               enum sl_production_read_mode mode, struct sl_production_state *ret,
                               struct sl_err *err)
{
    const bool required = mode == SL_READ_KEEPERS || mode == SL_READ_THOROUGH;
    struct sl_journal *j = NULL;
    struct sl_err cause = { 0 };

    *ret = (struct sl_production_state){ .prod = prod };
    if (prod->vault->journal_identity == NULL && !required)
        return SL_OK;
    const sl_rc rc = load_journal_in_mode(sl, prod, mode, &j, &cause);
    *ret = sl_production_state_of(prod, j);
    ret->journal = j;
    if (rc == SL_OK && !required)
        sl_later_lockers_replicate_own_mark_ready(prod, j);
    if (rc == SL_OK)
        return SL_OK;
    ret->load_error = cause;
    if (!required && rc != SL_E_CANCELLED)
        SL_TRY(sl_remembered_load_journal(prod->home, prod->vault, &ret->remembered, err));
    ret->known = ret->remembered;
    if (required || rc != SL_E_RETRY)
        return sl_fail_from(err, rc, &cause);
    return SL_OK;
}
