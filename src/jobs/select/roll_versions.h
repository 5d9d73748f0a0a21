/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Finds the rolls that a bare name such as "camera/A001" means (PART-30).
 */
#pragma once

#include "production/production.h"

struct sl_roll_versions {
    size_t *rolls; /* indices in the journal, oldest first */
    size_t count, capacity;
    size_t trusted;      /* how many of them are trusted */
    bool has_whole_roll; /* one of the trusted rolls is complete */
};
void sl_roll_versions_clear(struct sl_roll_versions *versions);

/* Lists every roll with the name of `first`, in its locker and the replacements, also the untrusted
 * ones. The caller clears *ret in any case. */
sl_rc sl_roll_versions_list(const struct sl_journal *j, const struct sl_roll *first,
                            struct sl_roll_versions *ret, struct sl_err *err);
/* Removes each trusted roll whose files are all in a later one, unless more of it is here. */
sl_rc sl_roll_versions_drop_replaced(struct sl *sl, const struct sl_production *prod,
                                     struct sl_journal *j, struct sl_roll_versions *versions,
                                     struct sl_err *err);
bool sl_roll_versions_has(const struct sl_roll_versions *versions, size_t roll);
