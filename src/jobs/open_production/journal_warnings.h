/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The warnings that every command gives after it has loaded the journal.
 */
#pragma once

#include "production/production.h"

void sl_production_warn_of_journal(struct sl *sl, const struct sl_production *prod,
                                   const struct sl_journal *j);
