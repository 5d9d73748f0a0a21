/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Decides whether a roll is still on its way, in parcels or to a server, and sums such rolls up.
 */
#pragma once

#include <safelight.h>

#include "select/selection.h"

/* Returns whether data that the keepers lack of this roll has merely not come yet. */
bool sl_awaited_rolls_is_on_its_way(const struct sl_production *prod, const struct sl_journal *j,
                                    const struct sl_roll *roll);

/* Returns SL_E_BROKEN, with the reason code "not-uploaded". `first` is one of `count` names. */
sl_rc sl_awaited_rolls_fail(const char *first, size_t count, struct sl_err *err);
bool sl_awaited_rolls_is_failure(const struct sl_err *err);

/* For a command that delivers all or nothing: fails like sl_awaited_rolls_fail() if a selected file
 * has not come, and then counts the files of each clip in *report. */
sl_rc sl_awaited_rolls_require_arrived(struct sl *sl, const struct sl_production *prod,
                                       const struct sl_selection *selection,
                                       struct sl_cut_report *report, struct sl_err *err);
