/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Takes a roll out of the spool of a disk that is away, once the other disks can update that disk
 * (SHOOT-15). The spool may be next to the key that decrypts it.
 */
#pragma once

#include "update/update.h"

/* Returns the unplugged disks for which something waits in the spool. */
uint32_t sl_spooled_rolls_find_disks(struct sl_home *h, const struct sl_vault *v);

/* Returns the disks whose spool has shrunk. A failure is only a warning, because the data then
 * keeps waiting. A dry run does nothing. */
uint32_t sl_spooled_rolls_drop(const struct sl_update_args *args);
