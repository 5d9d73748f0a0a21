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

/* Like sl_session_parse_roll_number(), for a part of a text. */
bool sl_roll_name_parse_number(struct sl_view typed, char ret[SL_ROLL_NUMBER_TEXT]);
/* Returns whether `typed` is this roll number, in any accepted spelling. */
bool sl_roll_name_is_number(struct sl_view typed, const char *number);
/* Returns whether a path that means this roll gives its number, with or without a locker. */
bool sl_roll_name_is_number_in_path(const struct sl_roll *roll, const char *path);
