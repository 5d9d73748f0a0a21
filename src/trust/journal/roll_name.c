/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Compares a typed name with the name, the locker and the id of a roll.
 */
#include "journal/roll_name.h"

#include <stdio.h>
#include <string.h>

#include "home/later_lockers.h"

#define TYPED_NUMBER_BYTES 96u /* nine digits of any script, with separators */

/* "A001" matches every roll of that name, including "A001~2". A user who asks whether a card is
 * safe may not know that it was offloaded twice, the first time perhaps without its last clip. */
static bool matches_with_any_suffix(const char *name, const char *query)
{
    size_t len = strlen(query);

    /* The suffix "~1" selects only the first roll of that name. */
    if (len > 2 && strcmp(query + len - 2, "~1") == 0)
        return strlen(name) == len - 2 && strncmp(name, query, len - 2) == 0;
    return strncmp(name, query, len) == 0 &&
           (name[len] == '\0' || (name[len] == '~' && name[len + 1] != '\0' &&
                                  strspn(name + len + 1, "0123456789") == strlen(name + len + 1)));
}

bool sl_roll_name_parse_number(struct sl_view typed, char ret[SL_ROLL_NUMBER_TEXT])
{
    char text[TYPED_NUMBER_BYTES];

    return (size_t)snprintf(text, sizeof text, "%.*s", (int)typed.len, (const char *)typed.at) <
               sizeof text &&
           sl_session_parse_roll_number(text, ret);
}

bool sl_roll_name_is_number(struct sl_view typed, const char *number)
{
    char parsed[SL_ROLL_NUMBER_TEXT];

    return sl_roll_name_parse_number(typed, parsed) && strcmp(parsed, number) == 0;
}

bool sl_roll_name_is_number_in_path(const struct sl_roll *roll, const char *path)
{
    struct sl_view rest = sl_view_of(path);
    const struct sl_view first = sl_view_until(&rest, '/');

    return sl_roll_name_is_number(first, roll->number) ||
           (rest.len > 0 && sl_roll_name_is_number(sl_view_until(&rest, '/'), roll->number));
}

/* A roll that has this number as its name comes first. */
static bool is_locker_and_number(const struct sl_journal *j, int locker, const char *query,
                                 const char *number)
{
    const char *alias = j->vault->lockers[locker].alias;
    const size_t len = strlen(alias);

    if (strncmp(query, alias, len) != 0 || query[len] != '/')
        return false;
    const struct sl_view typed = sl_view_of(query + len + 1);
    return sl_roll_name_is_number(typed, number) &&
           !sl_journal_find_roll(j, locker, typed, &(struct sl_roll){ 0 });
}

/* The query is "camera/A001", "camera/NUMBER", "A001", or the number of a locked roll.
 * "camera/A001" also matches "camera-2/A001", because the card may have been offloaded again after
 * the locker was replaced. */
bool sl_roll_name_matches(const struct sl_journal *j, const struct sl_roll *roll, const char *query)
{
    char path[2 * SL_ALIAS_MAX + 32];
    char id[SL_ID_TEXT];

    if (query == NULL || matches_with_any_suffix(roll->name, query))
        return true;
    for (int i = 0; roll->locker >= 0 && i < (int)j->vault->locker_count; i++) {
        if (i != roll->locker && !sl_later_locker_replaces(j->vault, roll->locker, i))
            continue;
        (void)snprintf(path, sizeof path, "%s/%s", j->vault->lockers[i].alias, roll->name);
        if (matches_with_any_suffix(path, query) || is_locker_and_number(j, i, query, roll->number))
            return true;
    }
    sl_id_text(&roll->id, id);
    return strcmp(query, id) == 0;
}
