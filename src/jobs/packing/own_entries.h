/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Describes the entries that a write-only key wrote, from the names that it recorded.
 */
#pragma once

#include "packing/source.h"
#include "update/roll_index.h"

/* Describes the urgent entries, and those of `rolls`, which are in the source's order. Sets
 * their `has_undescribed_entries`. */
sl_rc sl_own_entries_describe(struct sl_source *source, struct sl_roll_index *index,
                              struct sl_indexed_roll *const *rolls, sl_source_entry_fn *each,
                              void *ctx, struct sl_err *err);
