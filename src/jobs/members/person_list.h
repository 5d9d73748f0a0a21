/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Finds the kits that do not write to a keeper. A kit does not read the journal, so it knows only
 * the keepers that existed when it was made.
 */
#pragma once

#include "journal/load.h"

/* Calls `each` for every kit that does not know this keeper, or still has its address from before
 * it moved. Revoked kits are skipped. `each` may be NULL. */
sl_rc sl_person_list_outdated_kits(struct sl_journal *j, size_t keeper_index, sl_person_each *each,
                                   void *ctx, struct sl_err *err);

/* Finds out whether a revocation or a lost keeper has left no kit that can make a card safe. A
 * production that never had a kit needs none. */
sl_rc sl_person_list_needs_kit(const struct sl_journal *j, bool *ret, struct sl_err *err);
