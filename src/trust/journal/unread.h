/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * What could not be read may be a revocation or a withdrawal of consent. A keeper that was only
 * partly read therefore counts as silent in every majority (TELL-14). It still serves restores and
 * repairs.
 */
#pragma once

#include "journal/load.h"

/* Marks the keeper as partly read, and warns once with its first error. */
void sl_unread_mark_keeper(struct sl_journal_keeper *k, const struct sl_reporter *reporter);
uint32_t sl_unread_keepers(const struct sl_journal *j); /* bit i: keeper i is marked */
/* Returns whether a keeper, or the key folder's record of entries, was only partly read. */
bool sl_unread_may_hide_entries(const struct sl_journal *j);
