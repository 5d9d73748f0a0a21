/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Computes the Damerau-Levenshtein distance (optimal string alignment) between two words.
 */
#include "base/edit_distance.h"

#include <string.h>

static unsigned min_unsigned(unsigned a, unsigned b)
{
    return a < b ? a : b;
}

unsigned sl_edit_distance(const char *typed, const char *name)
{
    /* Only the current row of the distance matrix and the two rows before it are stored. */
    unsigned rows[3][SL_EDIT_DISTANCE_WORD_MAX + 1];
    size_t len = strlen(typed), columns = strlen(name);

    if (len > SL_EDIT_DISTANCE_WORD_MAX || columns > SL_EDIT_DISTANCE_WORD_MAX)
        return (unsigned)(len > columns ? len : columns);
    for (size_t i = 0; i <= len; i++) {
        unsigned *row = rows[i % 3], *above = rows[(i + 2) % 3], *two_above = rows[(i + 1) % 3];
        row[0] = (unsigned)i;
        for (size_t k = 1; k <= columns; k++) {
            if (i == 0) {
                row[k] = (unsigned)k;
                continue;
            }
            unsigned cost = typed[i - 1] != name[k - 1] ? 1 : 0;
            row[k] = min_unsigned(above[k - 1] + cost, min_unsigned(above[k], row[k - 1]) + 1);
            if (i > 1 && k > 1 && typed[i - 1] == name[k - 2] && typed[i - 2] == name[k - 1])
                row[k] = min_unsigned(row[k], two_above[k - 2] + 1);
        }
    }
    return rows[len % 3][columns];
}
