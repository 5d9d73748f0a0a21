/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Copies to one keeper what it lacks.
 */
#pragma once

#include "production/production.h"

/* Fills one keeper from the other keepers. `j` must have been loaded after that keeper was added to
 * the production's settings. */
sl_rc sl_keepers_fill(struct sl *sl, struct sl_production *prod, struct sl_journal *j,
                      size_t keeper_index, bool dry_run, struct sl_filled *ret, struct sl_err *err);
