/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * A member confirms the replacement of a locker, and then writes to it (ARREST-9).
 */
#include "base/message.h"
#include "lockers/later_lockers.h"
#include "lockers/member_lockers.h"
#include "open_production/open.h"
#include "open_production/sync_journal.h"

sl_rc sl_locker_confirm_replacement(struct sl *sl, const struct sl_key_location *at,
                                    const char *name, struct sl_err *err)
{
    SL_AUTO_CLEAR(production) prod = { 0 };
    SL_AUTO_FREE(journal) *j = NULL;
    struct sl_later_locker_copies copies;
    bool candidate = false;
    int locker = -1;

    SL_TRY(sl_production_open_requiring_role(sl, at, 0, &prod, err));
    SL_TRY(sl_production_sync_journal(sl, &prod, false, &j, err));
    SL_TRY(sl_later_lockers_resolve_name(&prod, j, name, false, &locker, err));
    struct sl_vault *v = prod.vault;
    SL_TRY(sl_member_lockers_is_candidate(
        j, sl_journal_later_locker_by_id(j, &v->lockers[locker].id), &candidate, err));
    if (!candidate)
        return sl_fail_as(err, SL_E_REFUSED, SL_TAG("locker-not-writable", .code = "not-writable"),
                          _("locker '%s' cannot be confirmed: --write is for members, and for the "
                            "present administrator's newest replacement of a locker from setup\n"
                            "  to see the lockers: safelight locker list"),
                          v->lockers[locker].alias);
    if (v->locker_identities[locker] == NULL)
        return sl_production_fail_locker_locked(v, v->lockers[locker].alias, err);
    v->later[locker].requested = true; /* It stays in use after `locker close`. */
    SL_TRY(sl_later_locker_verify_mark_ready(&prod, j, locker, &copies, err));
    if (!v->later[locker].ready)
        return sl_later_locker_fail_not_ready(v, j, locker, err);
    return sl_member_lockers_drop_other_confirmations(&prod, locker, err);
}
