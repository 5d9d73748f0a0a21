/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Finds the packs of rolls that the user gave up with `repair --lost` (REPAIR-12).
 */
#pragma once

#include "journal/load.h"

/* Finds the packs that belong only to rolls that were given up. ret->lost is not 0 if only such
 * rolls refer to lost parts. The caller clears *ret, even after a failure. */
sl_rc sl_given_up_list_packs(const struct sl_journal *j, struct sl_pack_runs *ret,
                             struct sl_err *err);
