/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Suggests the closest known name for a mistyped command or subcommand.
 */
#include <string.h>

#include "base/edit_distance.h"
#include "cli/cli.h"

#define WORD_MAX 16u /* letters; no verb and no word behind one has more */

const char *sl_cli_meant(const char *typed, const char *const *names)
{
    const char *ret = NULL;
    size_t len = strlen(typed);
    unsigned most = len < 2 ? 0 : len < 6 ? 1 : 2;

    for (size_t i = 0; len <= WORD_MAX && names[i] != NULL; i++) {
        unsigned count = sl_edit_distance(typed, names[i]);
        if (count > most || (ret != NULL && count == most))
            continue;
        ret = names[i];
        most = count;
    }
    return ret;
}
