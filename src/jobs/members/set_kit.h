/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Makes the kit for a new set of disks (kit.c). The command that adds a set may be run several
 * times, so the kit that an earlier run wrote is no error. No file is ever overwritten.
 */
#pragma once

#include "production/production.h"

/* Checks the kit's name, file and lockers, and changes nothing. The vault must have the new
 * disks. */
sl_rc sl_set_kit_check(struct sl *sl, struct sl_production *prod, const struct sl_kit_make *job,
                       struct sl_err *err);
/* A job without lockers means all. ret->alias is empty if an earlier run wrote the kit. */
sl_rc sl_set_kit_make(struct sl *sl, struct sl_production *prod, const struct sl_kit_make *job,
                      unsigned set, struct sl_kit_made *ret, struct sl_err *err);
