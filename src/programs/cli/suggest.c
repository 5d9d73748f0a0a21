/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Suggests the closest known name for a mistyped command or subcommand.
 */
#include <string.h>

#include "base/edit_distance.h"
#include "cli/cli.h"

#define NAME_LEN_MAX 16u /* No command or subcommand has a longer name. */

const char *sl_cli_suggest_name(const char *typed, const char *const *names)
{
    const char *ret = NULL;
    size_t len = strlen(typed);
    unsigned max_distance = len < 2 ? 0 : len < 6 ? 1 : 2;

    for (size_t i = 0; len <= NAME_LEN_MAX && names[i] != NULL; i++) {
        unsigned distance = sl_edit_distance(typed, names[i]);
        if (distance > max_distance || (ret != NULL && distance == max_distance))
            continue;
        ret = names[i];
        max_distance = distance;
    }
    return ret;
}
