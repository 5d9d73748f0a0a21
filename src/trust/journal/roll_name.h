/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Decides which rolls a typed name refers to.
 */
#pragma once

#include "journal/load.h"

/* Whether `query` ("camera/A001", "A001", "A001~1" or a number) refers to this roll. NULL refers to
 * every roll. */
bool sl_roll_name_matches(const struct sl_journal *j, const struct sl_roll *roll,
                          const char *query);
