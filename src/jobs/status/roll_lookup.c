/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Matches rolls by name and recalls their verification results, for `check`, `status`, `report` and
 * `repair`.
 */
#include "status/roll_lookup.h"

#include <stdio.h>
#include <string.h>

#include "audit/audit.h"
#include "card/card.h"
#include "home/later_lockers.h"
#include "keeper/keeper.h"
#include "restore/restore.h"

/* "A001" means every roll of that name, "A001~2" too: whoever asks whether a card may be formatted
 * cannot know that it was offloaded twice, the first time perhaps before the last clip. */
static bool is_named(const char *name, const char *word)
{
    size_t len = strlen(word);

    if (len > 2 && strcmp(word + len - 2, "~1") == 0) /* the first alone */
        return strlen(name) == len - 2 && strncmp(name, word, len - 2) == 0;
    return strncmp(name, word, len) == 0 &&
           (name[len] == '\0' || (name[len] == '~' && name[len + 1] != '\0' &&
                                  strspn(name + len + 1, "0123456789") == strlen(name + len + 1)));
}

/* "camera/A001", "A001", or the number of one that cannot be read here. "camera/A001" also means
 * "camera-2/A001": the card may have been offloaded again after the locker was replaced. */
bool sl_vault_means(const struct sl_journal *j, const struct sl_roll *roll, const char *word)
{
    char path[2 * SL_ALIAS_MAX + 32];
    char id[SL_FOLDER_TEXT];

    if (word == NULL || is_named(roll->name, word))
        return true;
    for (int i = 0; roll->locker >= 0 && i < (int)j->vault->locker_count; i++) {
        if (i != roll->locker && !sl_later_replaces(j->vault, roll->locker, i))
            continue;
        (void)snprintf(path, sizeof path, "%s/%s", j->vault->lockers[i].alias, roll->name);
        if (is_named(path, word))
            return true;
    }
    sl_id_text(&roll->id, id);
    return strcmp(word, id) == 0;
}

uint32_t sl_vault_in_cards(const struct sl_os *os, const struct sl_vault *v, uint32_t *unreachable)
{
    uint32_t ret = 0;

    *unreachable = 0;
    for (size_t i = 0; i < v->keeper_count; i++) {
        SL_AUTO_FREE(keeper) *k = NULL;
        if (sl_keeper_is_dialled(v->keepers[i].url))
            continue;
        if (sl_vault_reach(os, v, i, false, &k, NULL) != SL_OK)
            *unreachable |= 1u << i;
        else if (sl_card_is_around(os, sl_keeper_folder(k)))
            ret |= 1u << i;
    }
    return ret;
}

/* Who does not even list what it has proved has lost it since, or was never given it: a spool from
 * which something was lost looks like one that was sent. Whose list cannot be read says nothing. */
sl_rc sl_vault_recall(const struct sl_care_in *in, const struct sl_roll *roll,
                      struct sl_checked *ret, struct sl_err *err)
{
    const struct sl_inventory_room room = { .home = in->home, .vault = in->vault };
    struct sl_care_in knows = *in;
    struct sl_gap gap;

    for (size_t i = 0; i < in->journal->keeper_count; i++)
        if (!in->journal->keepers[i].away &&
            (sl_restore_gap(in->journal, i, &room, roll, &gap, NULL) != SL_OK ||
             gap.lacks + gap.unfilled + gap.cut > 0))
            knows.lacking |= 1u << i;
    return sl_care_recall(&knows, roll, ret, err);
}
