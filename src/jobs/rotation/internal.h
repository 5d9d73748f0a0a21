/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * What the counting (rotation.c) and the advice (advice.c) share.
 */
#pragma once

#include "rotation/rotation.h"

static inline unsigned sl_rotation_count(uint32_t keepers)
{
    return (unsigned)__builtin_popcount(keepers);
}

/* Returns the size of the rolls of a set that a keeper lacks. */
uint64_t sl_rotation_missing_bytes(const struct sl_copy_table *table, unsigned set, size_t keeper);

/* Adds what to do with the disks of one set. The counts in *rotation must be complete. */
void sl_rotation_advise(const struct sl_copy_table *table, unsigned set, bool is_full,
                        struct sl_rotation *rotation);
/* Adds the disks to bring, so that backups can begin on a set. */
void sl_rotation_advise_starting(const struct sl_copy_table *table, unsigned set,
                                 struct sl_rotation *rotation);
/* Returns `brings_all` for the rest of the advice in *rotation. */
bool sl_rotation_brings_all(const struct sl_copy_table *table, const struct sl_rotation *rotation);
/* Returns how to put the set in use away. The counts in *rotation must be complete. */
struct sl_rotation_trip sl_rotation_advise_for_older_kit(const struct sl_copy_table *table,
                                                         const struct sl_rotation *rotation);
