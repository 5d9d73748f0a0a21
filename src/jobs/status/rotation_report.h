/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The advice about disks that follows an offload or an update.
 */
#pragma once

#include <safelight.h>

#include "production/production.h"

/* Reports on this key's own rolls. While a disk is elsewhere, a member also reads the journal, so
 * that no swap brings all copies of another key's roll to the set (SHOOT-6). */
sl_rc sl_status_report_rotation(struct sl *sl, struct sl_production *prod, struct sl_rotation *ret,
                                struct sl_err *err);
