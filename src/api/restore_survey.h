/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The first step of `restore --all`: decides for each roll whether it is worth trying.
 */
#pragma once

#include <safelight.h>

#include "production/production.h"

/* Fills in *ret, and writes nothing. Report i is about the journal's roll i. The originals that are
 * known only from their proxy clips follow. */
sl_rc sl_restore_survey_rolls(struct sl *sl, const struct sl_production *prod, struct sl_journal *j,
                              const struct sl_restore_all *job, struct sl_restored_all *ret,
                              struct sl_err *err);

/* Sets the keepers to plug in, among those that `total` reports as unreachable. */
void sl_restore_survey_find_keepers(const struct sl_production *prod, const struct sl_journal *j,
                                    const struct sl_roll *roll, const struct sl_restored *total,
                                    struct sl_roll_report *report);
