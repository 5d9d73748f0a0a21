/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The keys of one part's packs (PART-22). All packs of a part share one age file key, so no pack
 * number may be encrypted twice under it. That holds by construction:
 *   - The file key is random, and is wiped as soon as every payload key is derived from it.
 *   - Each payload key leaves the table once, for one pack, and is wiped there.
 *   - A pack is encrypted once, and loses its key when it is begun again.
 *   - Nothing here is saved, so a retry or a resumed run needs a new part.
 */
#pragma once

#include "format/part.h"
#include "pack/pack.h"

struct sl_part_keys;

/* Makes the keys for `count` packs, numbered from `first_pack`. The caller owns *ret. */
sl_rc sl_part_keys_new(const struct sl_age_recipient *recipient, uint64_t first_pack, size_t count,
                       struct sl_part_keys **ret, struct sl_err *err);
void sl_part_keys_free(struct sl_part_keys *keys);
SL_OWNED(part_keys)

/* Moves the next key into `pack`, which was just begun and must have the next number. */
sl_rc sl_part_keys_move_next(struct sl_part_keys *keys, struct sl_pack *pack, struct sl_err *err);
/* Wipes the keys that no pack has taken. */
void sl_part_keys_wipe_unused(struct sl_part_keys *keys);

/* Makes `part` one of version 2, and fills in its packs. Their header borrows from `keys`. */
sl_rc sl_part_keys_describe_packs(const struct sl_part_keys *keys, struct sl_part *part,
                                  struct sl_err *err);
