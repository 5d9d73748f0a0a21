/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Matches rolls by name and looks up their earlier verification results, for `check`, `status`,
 * `report` and `repair`.
 */
#include "status/roll_lookup.h"

#include <stdio.h>
#include <string.h>

#include "audit/audit.h"
#include "card/card.h"
#include "home/later_lockers.h"
#include "keeper/keeper.h"
#include "restore/restore.h"

/* "A001" matches every roll of that name, including "A001~2". A user who asks whether a card is
 * safe may not know that it was offloaded twice, the first time perhaps without its last clip. */
static bool roll_name_matches(const char *name, const char *query)
{
    size_t len = strlen(query);

    /* The suffix "~1" selects only the first roll of that name. */
    if (len > 2 && strcmp(query + len - 2, "~1") == 0)
        return strlen(name) == len - 2 && strncmp(name, query, len - 2) == 0;
    return strncmp(name, query, len) == 0 &&
           (name[len] == '\0' || (name[len] == '~' && name[len + 1] != '\0' &&
                                  strspn(name + len + 1, "0123456789") == strlen(name + len + 1)));
}

/* The query is "camera/A001", "A001", or the number of a roll in a locked locker. "camera/A001"
 * also matches "camera-2/A001", because the card may have been offloaded again after the locker was
 * replaced. */
bool sl_roll_lookup_matches(const struct sl_journal *j, const struct sl_roll *roll,
                            const char *query)
{
    char path[2 * SL_ALIAS_MAX + 32];
    char id[SL_ID_TEXT];

    if (query == NULL || roll_name_matches(roll->name, query))
        return true;
    for (int i = 0; roll->locker >= 0 && i < (int)j->vault->locker_count; i++) {
        if (i != roll->locker && !sl_later_locker_replaces(j->vault, roll->locker, i))
            continue;
        (void)snprintf(path, sizeof path, "%s/%s", j->vault->lockers[i].alias, roll->name);
        if (roll_name_matches(path, query))
            return true;
    }
    sl_id_text(&roll->id, id);
    return strcmp(query, id) == 0;
}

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
        else if (sl_card_may_contain_folder(os, sl_keeper_folder_fd(keeper)))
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

    for (size_t i = 0; i < args->journal->keeper_count; i++)
        if (!args->journal->keepers[i].unreachable &&
            (sl_restore_count_missing_shards(args->journal, i, &inventory_args, roll, &missing,
                                             NULL) != SL_OK ||
             missing.missing + missing.unfilled + missing.wrong_length > 0))
            updated_args.incomplete_keepers |= 1u << i;
    return sl_audit_check_from_records(&updated_args, roll, ret, err);
}
