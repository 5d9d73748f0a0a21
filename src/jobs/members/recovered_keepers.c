/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Finds the current keepers for a recovered home, starting from the folder with its recovery
 * record.
 */
#include "members/recovered_keepers.h"

#include "context/follow_keepers.h"
#include "context/moved_keepers.h"
#include "context/named_folder.h"

sl_rc sl_recovered_keepers_query(struct sl *sl, const struct sl_recovery_record *record,
                                 const struct sl_invitation *invitation,
                                 const struct sl_setup_entry *setup, struct sl_vault *v,
                                 struct sl_invitation_evidence *ret, struct sl_err *err)
{
    const size_t keeper_index = sl_keepers_index_of(v, &record->keeper);
    struct sl_named_folder_slot slot;

    if (keeper_index < v->keeper_count && sl_moved_keeper_is_reachable(sl, v, keeper_index))
        return sl_invitation_query_keepers(sl, invitation, setup, v, ret, err);
    sl_named_folder_borrow_slot(sl, v, record->root, &record->keeper, &slot);
    const sl_rc rc = sl_invitation_query_keepers(sl, invitation, setup, v, ret, err);
    sl_named_folder_restore_slot(sl, v, &slot);
    return rc;
}

sl_rc sl_recovered_keepers_update(struct sl *sl, struct sl_production *prod,
                                  const struct sl_recovery_record *record, struct sl_err *err)
{
    SL_AUTO_FREE(journal) *j = NULL;
    struct sl_named_folder folder;

    SL_TRY(sl_named_folder_find_keepers(sl, prod->vault, record->root, &folder, err));
    SL_TRY(sl_named_folder_use_all(sl, prod, &folder, err));
    prod->control_only = true;
    const sl_rc rc =
        sl_production_load_journal_within(sl, prod, false, SL_TIMEOUT_INTERACTIVE, &j, err);
    prod->control_only = false;
    /* It is no failure if only newly learned servers remain: the next command contacts them. */
    return rc == SL_E_RETRY && prod->has_deferred_keepers ? SL_OK : rc;
}
