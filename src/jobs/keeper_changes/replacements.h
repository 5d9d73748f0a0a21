/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Follows the replacements of keepers that the journal records (home/replaced_keepers.h).
 */
#pragma once

#include "production/production.h"

/* Saves which keepers are replaced, for the commands that do not read the journal. */
void sl_replacements_note_reading(const struct sl_production *prod, struct sl_journal *j);
/* Makes this key folder ignore the replacements of a keeper so far, but not a later one. */
sl_rc sl_replacements_undo(const struct sl_production *prod, struct sl_journal *j,
                           size_t keeper_index, struct sl_err *err);
