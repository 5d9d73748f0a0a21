/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Reads a damaged entry from another copy of the keeper's folder.
 */
#pragma once

#include "journal/load.h"

/* Works like sl_keeper_get() for a whole stored entry. If two copies of the keeper are connected,
 * it prefers a file that decrypts. Callable from any thread that owns `k`. */
sl_rc sl_journal_get_entry_trying_duplicates(const struct sl_journal *j, struct sl_keeper *k,
                                             const struct sl_object *name, uint8_t *to,
                                             struct sl_err *err);

/* Returns whether several copies of this keeper are connected. Nothing can be stored there. */
bool sl_journal_keeper_has_duplicate_folder(const struct sl_journal *j, size_t keeper_index);
