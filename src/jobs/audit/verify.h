/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Verifies packs and entries for an operation that is about to rely on them, such as an offload
 * that refers to data from an earlier roll. Verification is the same as in a check. A caller that
 * can decrypt the packs may inspect each while its shards are in memory.
 */
#pragma once

#include "audit/audit.h"
#include "shard/shard.h"

struct sl_verifier;

/* One pack, just verified: k shards with valid tags, and the keepers whose shards match them. */
struct sl_verified_pack {
    size_t session; /* index in the journal */
    uint64_t pack;
    unsigned need;
    const uint8_t *shard_numbers; /* of each of the `need` shards */
    const uint8_t *const *slices; /* their slices, without headers */
    uint32_t verified;            /* bit i: keeper i's shard was verified, bypassing every cache */
};
/* Called once per pack, from several threads at once. The pointers are valid only during the call.
 * It is not called for a pack that cannot be rebuilt. */
typedef sl_rc sl_verifier_pack_fn(void *ctx, const struct sl_verified_pack *p, struct sl_err *err);

/* Connects to every keeper once. `packs_total` is the number of packs to verify, for the progress
 * display of `task`. The caller owns *ret; `args` must outlive it. */
sl_rc sl_verifier_new(const struct sl_audit_args *args, const char *task, uint64_t packs_total,
                      struct sl_verifier **ret, struct sl_err *err);
void sl_verifier_free(struct sl_verifier *verifier);
SL_OWNED(verifier)

/* Returns the keepers whose copy of this entry is verified, bypassing every cache. */
uint32_t sl_verifier_verify_entry_at_keepers(struct sl_verifier *verifier,
                                             const struct sl_journal_entry *e);
/* Verifies these packs of one session, several at a time. `packs` must be in ascending order. Fails
 * only on a local error. */
sl_rc sl_verifier_check_packs(struct sl_verifier *verifier, size_t session, const uint64_t *packs,
                              size_t count, sl_verifier_pack_fn *on_pack, void *ctx,
                              struct sl_err *err);

/* Returns the number of different disks that these keepers are on. */
unsigned sl_verifier_count_disks(const struct sl_verifier *verifier, uint32_t keepers);
