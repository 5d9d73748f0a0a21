/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Finds a reason in a verdict by its reason code (docs/reference/json.md), so that a test does not
 * depend on the wording of the message.
 */
#pragma once

#include <stdbool.h>
#include <stdio.h>
#include <string.h>

#include "safelight.h"

/* Whether reason `at` has this code, and `fact` in its message. `fact` is what the code does not
 * say, such as a name or a number; "" matches every message. */
static inline bool reason_is(const struct sl_verdict *v, unsigned at, const char *kind,
                             const char *fact)
{
    return at < v->reason_count && strcmp(v->reason_kinds[at], kind) == 0 &&
           strstr(v->reasons[at], fact) != NULL;
}

/* Whether any reason matches as in reason_is(). If none does, prints all reasons. */
static inline bool has_reason(const struct sl_verdict *v, const char *kind, const char *fact)
{
    for (unsigned i = 0; i < v->reason_count; i++)
        if (reason_is(v, i, kind, fact))
            return true;
    printf("# no reason '%s' with '%s' among:\n", kind, fact);
    for (unsigned i = 0; i < v->reason_count; i++)
        printf("#   %s: %s\n", v->reason_kinds[i], v->reasons[i]);
    return false;
}
