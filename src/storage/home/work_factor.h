/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Chooses the scrypt work factor, log2(N), for files that hold keys. No rewrite lowers it. A home's
 * files share one passphrase, which an attacker tests against the cheapest of them, so no file is
 * added to a home below the highest factor that is already there.
 */
#pragma once

#include "home/home.h"

#define SL_WORK_FACTOR_LOW_MEMORY 15u /* 32 MiB */
#define SL_WORK_FACTOR_BROWSER    16u /* 64 MiB: a phone may not give a browser more */

/* Returns the factor for a new file, or `at_least` if that is higher. */
unsigned sl_work_factor_choose(bool low_memory, unsigned at_least);

/* Finds the factor for a file that is added to this home, or gets a new passphrase in it. */
sl_rc sl_home_choose_work_factor(struct sl_home *h, bool low_memory, unsigned *ret,
                                 struct sl_err *err);

/* Sets a minimum for this handle. Call it before storing keys that come from another home. */
void sl_home_set_min_work_factor(struct sl_home *h, unsigned work_factor);
