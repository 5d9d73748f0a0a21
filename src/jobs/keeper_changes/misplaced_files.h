/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Warns about stored files that a sync client has renamed, moved, or replaced with placeholders.
 */
#pragma once

#include "production/production.h"

/* Searches the folder keepers that `j` reached. Call it wherever data may be reported as lost. */
void sl_misplaced_files_warn(struct sl *sl, const struct sl_journal *j);
