/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Looks up the earlier verification results of rolls, for `check`, `status`,
 * `report` and `repair`.
 */
#include "status/roll_lookup.h"

#include "audit/audit.h"
#include "card/card.h"
#include "keeper/keeper.h"
#include "keeper/read_warning.h"
#include "restore/restore.h"

uint32_t sl_roll_lookup_keepers_on_cards(const struct sl_os *os, const struct sl_vault *v,
                                         uint32_t *unreachable)
{
    uint32_t ret = 0;

    *unreachable = 0;
    for (size_t i = 0; i < v->keeper_count; i++) {
        SL_AUTO_FREE(keeper) *keeper = NULL;
        if (sl_keeper_is_server_url(v->keepers[i].url))
            continue;
        if (sl_vault_open_keeper(os, v, i, false, &keeper, NULL) != SL_OK)
            *unreachable |= 1u << i;
        else if (sl_card_folder_might_be_on_card(os, sl_keeper_folder_fd(keeper)))
            ret |= 1u << i;
    }
    return ret;
}

/* A keeper that does not list a verified shard has lost it, or never received it: a spool that lost
 * data looks like one that was sent. Such a keeper does not count, and neither does one whose
 * listing fails. */
sl_rc sl_roll_lookup_known_verdict(const struct sl_audit_args *args, const struct sl_roll *roll,
                                   struct sl_checked *ret, struct sl_err *err)
{
    const struct sl_inventory_args inventory_args = { .home = args->home, .vault = args->vault };
    struct sl_audit_args updated_args = *args;
    struct sl_restore_missing missing;

    for (size_t i = 0; i < args->journal->keeper_count; i++) {
        struct sl_err cause = { 0 };
        if (!args->journal->keepers[i].unreachable &&
            (sl_restore_count_missing_shards_of_roll(args->journal, i, &inventory_args, roll,
                                                     &missing, &cause) != SL_OK ||
             missing.missing + missing.unfilled + missing.wrong_length > 0))
            updated_args.incomplete_keepers |= 1u << i;
        sl_keeper_warn_if_unreadable(args->reporter, args->vault->keepers[i].alias, &cause);
    }
    return sl_audit_check_using_past_results(&updated_args, roll, ret, err);
}
