/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Verifies packs and entries for an operation that is about to rely on them, such as an offload
 * that refers to data from an earlier roll. Verification is the same as in a check. A caller that
 * can decrypt the packs may inspect each while its shards are in memory.
 */
#pragma once

#include "audit/audit.h"
#include "shard/shard.h"

struct sl_prover;

/* One pack, just verified: k shards with valid tags, and the keepers whose shards match them. */
struct sl_proved_pack {
    size_t session; /* index in the journal */
    uint64_t pack;
    unsigned need;
    const uint8_t *number;      /* of each of the `need` shards */
    const uint8_t *const *from; /* their slices, without headers */
    uint32_t proved;            /* bit i: keeper i's shard was verified, bypassing every cache */
};
/* Called once per pack, from several threads at once. The pointers are valid only during the call.
 * It is not called for a pack that cannot be rebuilt. */
typedef sl_rc sl_prover_each(void *who, const struct sl_proved_pack *p, struct sl_err *err);

/* Connects to every keeper once. `all` is the total number of packs to verify, for the progress
 * display of `task`. The caller owns *ret; `in` must outlive it. */
sl_rc sl_prover_new(const struct sl_care_in *in, const char *task, uint64_t all,
                    struct sl_prover **ret, struct sl_err *err);
void sl_prover_free(struct sl_prover *p);
SL_OWNED(prover)

/* Returns the keepers whose copy of this entry is verified, bypassing every cache. */
uint32_t sl_prover_entry(struct sl_prover *p, const struct sl_journal_entry *e);
/* Verifies these packs of one session, several at a time. `packs` must be in ascending order. Fails
 * only on a local error. */
sl_rc sl_prover_packs(struct sl_prover *p, size_t session, const uint64_t *packs, size_t count,
                      sl_prover_each *each, void *who, struct sl_err *err);

/* Returns the number of different disks that these keepers are on. */
unsigned sl_prover_disks(const struct sl_prover *p, uint32_t keepers);
