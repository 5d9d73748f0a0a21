/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Decides which packs a fill processes, and in which order.
 */
#pragma once

#include "audit/internal.h"

/* Returns whether the keeper being filled lists this shard with the right length. */
bool sl_fill_plan_is_shard_listed(const struct audit *audit, const struct audit_worker *worker,
                                  const struct sl_pack_ref *pack, uint8_t shard, uint32_t attempt,
                                  struct sl_object *name);

/* Reorders audit->packs, which must be sorted: missing and damaged shards come first, because
 * reading the others can take hours. A quick fill drops the shards that were verified before
 * (REPAIR-10), and counts them in *skipped. */
sl_rc sl_fill_plan_queue_missing_first(struct audit *audit, uint64_t *skipped, struct sl_err *err);
/* Returns whether this fill may skip what was verified before. */
bool sl_fill_plan_trusts_records(const struct audit *audit);
