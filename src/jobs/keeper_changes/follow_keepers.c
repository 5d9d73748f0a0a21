/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Updates a vault with the keepers that the journal records as added (added_keepers.c) or moved
 * (moved_keepers.c).
 */
#include "keeper_changes/follow_keepers.h"

#include "base/message.h"
#include "journal/remembered.h"
#include "keeper_changes/added_keepers.h"
#include "keeper_changes/cancelled_keepers.h"
#include "keeper_changes/moved_keepers.h"
#include "keeper_changes/named_folder.h"
#include "transfer/received_reads.h"

sl_rc sl_keepers_adopt_changes(struct sl *sl, struct sl_production *prod, struct sl_journal *j,
                               enum sl_timeout_policy policy, bool *changed, struct sl_err *err)
{
    const size_t old_count = prod->vault->keeper_count;

    *changed = false;
    SL_TRY(sl_cancelled_keepers_update(sl, prod, j, changed, err));
    if (*changed)
        return SL_OK;
    SL_TRY(sl_added_keepers_adopt(sl, prod, j, policy, err));
    if (prod->vault->keeper_count == old_count)
        SL_TRY(sl_cancelled_keepers_adopt_folders(sl, prod, j, NULL, err));
    *changed = prod->vault->keeper_count > old_count;
    /* If keepers were added, moves wait until the journal is loaded again, because the new keepers
     * may know of a later move. */
    if (!*changed && sl_received_copy_read_policy(prod->vault) != SL_RECEIVED_ONLY)
        sl_moved_keepers_follow(sl, prod, j, policy != SL_TIMEOUT_SKIP_SLOW, changed);
    return SL_OK;
}

bool sl_keepers_follow_remembered_changes(struct sl *sl, struct sl_production *prod,
                                          enum sl_timeout_policy policy)
{
    SL_AUTO_FREE(journal) *remembered = NULL;
    struct sl_err cause = { 0 };
    bool changed = false;

    if (sl_received_copy_read_policy(prod->vault) == SL_RECEIVED_ONLY)
        return false;
    if (sl_remembered_load_journal(prod->home, prod->vault, &remembered, &cause) != SL_OK ||
        (prod->vault->cancelled != 0 &&
         sl_cancelled_keepers_update(sl, prod, remembered, &changed, &cause) != SL_OK))
        sl_warn(sl, SL_CAUSE(&cause), "%s", cause.text);
    else if (!changed)
        sl_moved_keepers_follow(sl, prod, remembered, policy != SL_TIMEOUT_SKIP_SLOW, &changed);
    return changed;
}

sl_rc sl_keepers_update_from_journal(struct sl *sl, struct sl_production *prod,
                                     enum sl_timeout_policy policy, struct sl_err *err)
{
    for (bool changed = prod->vault->journal_identity != NULL; changed;) {
        SL_AUTO_FREE(journal) *j = NULL;
        struct sl_err cause = { 0 };
        const sl_rc rc = sl_journal_load_control_entries(prod->home, prod->vault, policy,
                                                         &prod->reporter, &j, &cause);
        if (rc != SL_OK)
            return rc == SL_E_RETRY ? SL_OK : sl_fail_from(err, rc, &cause);
        SL_TRY(sl_keepers_adopt_changes(sl, prod, j, policy, &changed, err));
    }
    return SL_OK;
}

sl_rc sl_keepers_find_by_name(struct sl *sl, struct sl_production *prod, const char *name,
                              size_t *ret, struct sl_err *err)
{
    bool found = false;

    if (sl_production_find_keeper(prod->vault, name, ret, NULL) == SL_OK)
        return SL_OK;
    SL_TRY(sl_keepers_update_from_journal(sl, prod, SL_TIMEOUT_INTERACTIVE, err));
    if (sl_production_find_keeper(prod->vault, name, ret, NULL) != SL_OK)
        SL_TRY(sl_named_folder_adopt_new_keepers_on_disks(sl, prod, &found, err));
    SL_TRY(sl_keepers_check_none_deferred(prod, err));
    return sl_production_find_keeper(prod->vault, name, ret, err);
}

sl_rc sl_keepers_check_none_deferred(const struct sl_production *prod, struct sl_err *err)
{
    if (!prod->has_deferred_keepers && !prod->has_deferred_move)
        return SL_OK;
    return sl_fail_as(
        err, SL_E_RETRY, SL_TAG("keepers-changed"),
        _("keepers were added or moved from another key folder, and this one has just learnt of "
          "them\n"
          "  check their addresses above; if you expected them, run this command again"));
}

size_t sl_keepers_index_of(const struct sl_vault *v, const struct sl_id *id)
{
    size_t i = 0;

    while (i < v->keeper_count && !sl_id_equal(&v->keepers[i].id, id))
        i++;
    return i;
}

void sl_keepers_reset_unreachable(struct sl *sl, const struct sl_vault *v, size_t keeper_index)
{
    struct sl_connector connector;

    sl_connector_init(&connector, sl_context_os(sl), v, SL_TIMEOUT_INTERACTIVE);
    sl_connector_record_reachability(&connector, keeper_index, SL_OK, NULL);
    sl_connector_clear(&connector);
}
