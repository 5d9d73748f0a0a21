/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Finds the current keepers for a recovered home, starting from the folder with its recovery
 * record.
 */
#include "members/recovered_keepers.h"

#include "base/message.h"
#include "keeper_changes/follow_keepers.h"
#include "keeper_changes/moved_keepers.h"
#include "keeper_changes/named_folder.h"
#include "keeper_changes/received.h"
#include "open_production/sync_journal.h"

sl_rc sl_recovered_keepers_get_invitation_evidence(
    struct sl *sl, const struct sl_recovery_record *record, const struct sl_invitation *invitation,
    const struct sl_setup_entry *setup, struct sl_vault *v, struct sl_invitation_evidence *ret,
    struct sl_err *err)
{
    const size_t keeper_index = sl_keepers_index_of(v, &record->keeper);
    struct sl_named_folder_slot slot;

    sl_received_allow_reading_folder(v, record->root, record->in_parcels);
    if (keeper_index < v->keeper_count &&
        sl_moved_keeper_is_reachable_with_entries(sl, v, keeper_index))
        return sl_invitation_get_evidence_from_keepers(sl, invitation, setup, v, ret, err);
    sl_named_folder_set_temporary_keeper(sl, v, record->root, &record->keeper, &slot);
    const sl_rc rc = sl_invitation_get_evidence_from_keepers(sl, invitation, setup, v, ret, err);
    sl_named_folder_undo_temporary_keeper(sl, v, &slot);
    return rc;
}

static sl_rc adopt_folder(struct sl *sl, struct sl_production *prod, const char *root,
                          struct sl_err *err)
{
    struct sl_named_folder folder;

    SL_TRY(sl_named_folder_find_keepers(sl, prod->vault, root, &folder, err));
    SL_TRY(sl_named_folder_adopt_all_keepers(sl, prod, &folder, err));
    return folder.received_count > 0 ? sl_received_register_folder(sl, prod, root, err) : SL_OK;
}

static sl_rc adopt_keepers_from_parcels(struct sl *sl, struct sl_production *prod,
                                        const struct sl_recovery_record *record, struct sl_err *err)
{
    sl_received_allow_reading_folder(prod->vault, record->root, true);
    SL_TRY(sl_received_adopt_unknown_keepers(sl, prod, record->root, &record->keeper, 1, err));
    sl_warn(sl, SL_TAG("parcels-not-received"),
            _("the footage is still in the parcels\n"
              "  run this next: safelight receive %s FOLDER"),
            sl_shell_quoted(sl_printable(record->root).text).text);
    return SL_OK;
}

sl_rc sl_recovered_keepers_adopt_from_folder(struct sl *sl, struct sl_production *prod,
                                             const struct sl_recovery_record *record,
                                             struct sl_err *err)
{
    SL_AUTO_FREE(journal) *j = NULL;

    SL_TRY(record->in_parcels ? adopt_keepers_from_parcels(sl, prod, record, err)
                              : adopt_folder(sl, prod, record->root, err));
    prod->control_only = true;
    const sl_rc rc =
        sl_production_sync_journal_with_timeout(sl, prod, false, SL_TIMEOUT_INTERACTIVE, &j, err);
    prod->control_only = false;
    /* It is no failure if only newly learned servers remain: the next command contacts them. */
    return rc == SL_E_RETRY && prod->has_deferred_keepers ? SL_OK : rc;
}
