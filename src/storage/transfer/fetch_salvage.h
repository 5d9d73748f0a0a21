/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Pieces a pack together from damaged shards, leaf by leaf (SHARD-12). The result is only for
 * decrypting, which authenticates it. It must never be written to a keeper or count as proof.
 */
#pragma once

#include "transfer/fetch.h"

/* Returns the keepers (bit i: keeper i) whose shard is altered or unreadable. */
uint32_t sl_fetched_shards_damaged_keeper_mask(const struct sl_fetched_shards *fetched);

/* Takes each leaf from the first k shards in which its tag is valid: the whole ones in `fetched`,
 * then the damaged ones, which are read again. The keepers in pack->skip are not used. `payload`
 * has space for k slices, and holds the pack's payload if *complete is true. Fails only on a local
 * error or on cancellation. */
sl_rc sl_fetch_salvage_pack(struct sl_fetcher *fetcher, const struct sl_pack_ref *pack,
                            const struct sl_fetched_shards *fetched, uint8_t *payload,
                            bool *complete, struct sl_err *err);
