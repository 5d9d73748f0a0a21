/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Records the damage that a restore meets, so that `status` and `repair` know it (REPAIR-7).
 */
#pragma once

#include "journal/load.h"
#include "transfer/fetch.h"

/* Returns whether the pack is recorded as disputed. A restore then reads all its shards. */
bool sl_restore_is_pack_disputed(const struct sl_journal *j, const struct sl_pack_ref *pack);

/* `forged_mask`: the keepers whose shard decryption showed to be forged. `all_shards_compared`: the
 * pack was decrypted, and every shard in `fetched` was compared with it. */
void sl_restore_record_bad_shards(const struct sl_journal *j, const struct sl_pack_ref *pack,
                                  const struct sl_fetched_shards *fetched, uint32_t forged_mask,
                                  bool all_shards_compared);

/* For a mount, which reads single leaves and may run for days: these save at once. */
void sl_restore_record_damaged_shard(const struct sl_journal *j, const struct sl_pack_ref *pack,
                                     size_t keeper_index);
void sl_restore_record_disputed_pack(const struct sl_journal *j, const struct sl_pack_ref *pack);
