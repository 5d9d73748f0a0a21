/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Sums up the table of copies for each disk, and chooses the disks to update and to carry (SHOOT-5,
 * SHOOT-6). It does no I/O.
 */
#pragma once

#include <safelight.h>

#include "rotation/copy_table.h"

/* Call it after sl_copy_table_evaluate(). */
void sl_rotation_evaluate(const struct sl_copy_table *table, struct sl_rotation *ret);
