/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Restores the rolls of a finished selection, one after another.
 */
#pragma once

#include <safelight.h>

#include "select/selection.h"

/* After damage or a system error in one roll, the other rolls are still restored. Returns the last
 * failure, or one for all the rolls that have merely not come yet. */
sl_rc sl_restore_selected_rolls(struct sl *sl, const struct sl_production *prod,
                                const struct sl_restore *job, const struct sl_selection *selection,
                                struct sl_restored *ret, struct sl_cut_report *report,
                                struct sl_err *err);
