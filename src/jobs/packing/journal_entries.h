/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Sorts a member's journal for parcels: the urgent entries, those of each roll, and the others.
 */
#pragma once

#include "journal/load.h"
#include "packing/source.h"

/* Calls `each` for the best copy that each keeper lists of every entry, and for the usual name at
 * each absent keeper. `rolls` has the journal's index of each roll of the source. */
sl_rc sl_journal_entries_describe(struct sl_journal *j, const struct sl_table *rolls,
                                  sl_source_entry_fn *each, void *ctx, struct sl_err *err);
