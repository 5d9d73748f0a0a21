/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Keeps testimony out of the footage's lockers, unless the user names one (TELL-17). An editor who
 * is granted the footage could read it there.
 */
#pragma once

#include "production/production_state.h"

#define SL_DEFAULT_LOCKER_NAME        "notes"
#define SL_DEFAULT_LOCKER_ROLL_PREFIX "told-" /* begins the name of each roll of attached files */

/* Returns whether the locker, or another of its chain, has a card's roll that this key can read. A
 * production's first locker is meant for footage even while it is empty, unless it is "notes". */
bool sl_default_locker_is_for_footage(const struct sl_production_state *s, int locker);

/* If *name is NULL, set it to "notes". SL_E_USAGE, with advice: there is no such locker, or it is
 * for footage. */
sl_rc sl_default_locker_choose(const struct sl_production_state *s, const char **name,
                               struct sl_err *err);
