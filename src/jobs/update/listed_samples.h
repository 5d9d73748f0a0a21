/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Uses this key's packing lists in the search for counterfeit disks (SAFE-34, transfer/samples.h).
 */
#pragma once

#include "update/roll_index.h"

/* Suggests shards of each disk's oldest roll, of its newest, and of others between them. */
void sl_listed_samples_suggest(const struct sl_roll_index *index);

/* The samples of an interrupted run are gone. This compares some whole shards of its roll with
 * their checksums instead, and returns those of `disks` at which one differs. */
sl_rc sl_listed_samples_find_damage(const struct sl_os *os, const struct sl_vault *v,
                                    struct sl_packing_lists *lists, const struct sl_id *roll,
                                    uint32_t disks, uint32_t *ret, struct sl_err *err);
