/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Fills in what every reader of a roll needs from the unlocked production.
 */
#pragma once

#include "production/production.h"
#include "restore/restore.h"

/* Set up a restore of this roll from the unlocked production. The command adds the paths and the
 * destination. */
struct sl_restore_args sl_restore_setup_args(struct sl *sl, const struct sl_production *prod,
                                             struct sl_journal *j, const struct sl_roll *roll);
