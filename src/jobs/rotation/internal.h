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

/* Returns the keepers of a set that are not marked as lost. */
uint32_t sl_rotation_keepers_of_set(const struct sl_rotation_facts *facts, unsigned set);
/* The same, without the servers. */
uint32_t sl_rotation_disks_of_set(const struct sl_rotation_facts *facts, unsigned set);
/* Returns the size of the rolls of a set that a keeper lacks. */
uint64_t sl_rotation_missing_bytes(const struct sl_rotation_facts *facts, unsigned set,
                                   size_t keeper);

/* Adds what to do with the disks of one set. The counts in *rotation must be complete. */
void sl_rotation_advise(const struct sl_rotation_facts *facts, unsigned set, bool is_full,
                        struct sl_rotation *rotation);
/* Adds the disks to bring, so that backups can begin on a set. */
void sl_rotation_advise_starting(const struct sl_rotation_facts *facts, unsigned set,
                                 struct sl_rotation *rotation);
