/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Detects a counterfeit disk (SAFE-34). It has less memory than it claims, so each write verifies,
 * but overwrites an earlier one. A command therefore keeps samples of what it writes to a disk, and
 * of what the disk held before, and reads them again after its last write.
 *
 * Only a change during the command counts, so old damage never bars a disk. No key is needed, so a
 * kit samples the rolls of other keys too. The samples are in the vault's keeper tracker. Servers
 * have none. In each mask, bit i is keeper i of the vault. Any thread may call these functions.
 */
#pragma once

#include "base/reporter.h"
#include "home/home.h"
#include "keeper/keeper.h"

#define SL_SAMPLES_SUGGESTED_MAX 48u

struct sl_samples;

/* Starts sampling for this command, and reads which disks are known to be counterfeit. The tracker
 * owns the samples, and `h` must outlive their last use. */
sl_rc sl_samples_start(struct sl_home *h, const struct sl_vault *v, struct sl_err *err);
void sl_samples_free(struct sl_samples *s);

/* Names an earlier shard as a sample. It has no effect once a shard was written to the keeper. */
void sl_samples_suggest(const struct sl_vault *v, size_t keeper, const struct sl_object *name);
/* Call this before each write. It samples the disk's earlier data before the first shard. It
 * refuses a shard for a counterfeit disk, where it would destroy other footage. */
sl_rc sl_samples_prepare_write(const struct sl_vault *v, size_t keeper, struct sl_keeper *k,
                               const struct sl_object *name, struct sl_err *err);
/* Call this when a written object is verified. */
void sl_samples_add_written(const struct sl_vault *v, size_t keeper, const struct sl_object *name,
                            const struct sl_view *pieces, size_t count);

enum sl_samples_extent {
    SL_SAMPLES_ALL,
    SL_SAMPLES_ENDS, /* only the oldest and the newest, after a few more entries were written */
};
/* Reads the samples of these keepers again. A disk that has overwritten one is remembered as
 * counterfeit. Returns the other disks that did not return all of theirs. */
uint32_t sl_samples_reread(const struct sl_vault *v, uint32_t keepers,
                           enum sl_samples_extent extent, bool one_thread,
                           const struct sl_reporter *reporter);
/* The same for a command without a verdict, which fails unless every sample is unchanged. */
sl_rc sl_samples_verify(const struct sl_vault *v, uint32_t keepers,
                        const struct sl_reporter *reporter, struct sl_err *err);

/* Returns the disks that this key folder has ever found to be counterfeit. */
uint32_t sl_samples_counterfeit_disks(const struct sl_vault *v);
/* Returns SL_E_UNSAFE, with advice, if one of `keepers` is such a disk. */
sl_rc sl_samples_refuse_counterfeit(const struct sl_vault *v, uint32_t keepers, struct sl_err *err);
/* Gives that advice as a warning, for each such disk that is not marked as lost. */
void sl_samples_warn_of_counterfeits(const struct sl_vault *v, const struct sl_reporter *reporter);
