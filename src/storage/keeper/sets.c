/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Reads from the keepers' labels which set each belongs to.
 */
#include "keeper/sets.h"

#include <string.h>

#include "keeper/keeper.h"

unsigned sl_sets_number_of(const struct sl_keeper_info *keeper)
{
    unsigned number = 0;

    if (strncmp(keeper->labels, "set=", 4) == 0)
        for (const char *c = keeper->labels + 4; *c >= '0' && *c <= '9' && number < 100; c++)
            number = number * 10 + (unsigned)(*c - '0');
    if (number >= 1 && number <= SL_SETS_MAX)
        return number;
    return sl_keeper_is_server_url(keeper->url) ? SL_SET_EVERY : 1;
}

uint32_t sl_sets_members(const struct sl_keeper_info *keepers, size_t count, unsigned set)
{
    uint32_t members = 0;

    for (size_t i = 0; i < count; i++) {
        const unsigned number = sl_sets_number_of(&keepers[i]);
        members |= number == set || number == SL_SET_EVERY ? 1u << i : 0;
    }
    return members;
}

unsigned sl_sets_newest(const struct sl_keeper_info *keepers, size_t count)
{
    unsigned newest = 1;

    for (size_t i = 0; i < count; i++) {
        const unsigned number = sl_sets_number_of(&keepers[i]);
        newest = number > newest ? number : newest;
    }
    return newest;
}
