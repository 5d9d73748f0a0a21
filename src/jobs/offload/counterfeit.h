/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * An offload's defence against counterfeit disks (SAFE-34). transfer/samples.h has the method.
 */
#pragma once

#include "offload/offload.h"
#include "transfer/samples.h"

struct offload;

/* Adds the known counterfeit disks to args->without. Fails if too few keepers remain. */
sl_rc sl_counterfeit_leave_out_disks(struct sl_offload_args *args, struct sl_err *err);
/* Call this before the first shard is written. */
void sl_counterfeit_suggest_samples(const struct offload *o);
/* Like sl_samples_reread(). */
uint32_t sl_counterfeit_reread_samples(const struct offload *o, uint32_t keepers,
                                       enum sl_samples_extent extent);
