/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Leaves notices on the connected disks, so that kits learn what the journal says about them
 * (NOTICE-2).
 */
#pragma once

#include "production/production.h"

/* Leaves every notice that a connected disk lacks. `revoked` is a key that was revoked after `j`
 * was loaded, or NULL. A failure is only a warning, and the next command tries again. */
void sl_leave_notices(struct sl_production *prod, struct sl_journal *j, const uint8_t *revoked);
/* Does the same with the journal as it is now, after this command has changed it. */
void sl_leave_notices_after_change(struct sl_production *prod);
