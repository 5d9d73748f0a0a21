/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Notices footage on the connected disks that no packing list of this key has (PLIST-5).
 */
#pragma once

#include "packing/source.h"
#include "update/roll_index.h"

/* Returns the number of such packs. For a large disk, it is an estimate. */
sl_rc sl_unlisted_shards_count(struct sl_source *source, struct sl_roll_index *index, uint64_t *ret,
                               struct sl_err *err);
