/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Finds the files among a keeper's entries that cannot be decrypted, and have the name of no known
 * entry. Such a file may be a stranger's, or the only connected copy of an entry, so it is no
 * evidence of damage and cannot be repaired.
 */
#pragma once

#include "journal/load.h"

uint64_t sl_unknown_files_count(const struct sl_journal *j, size_t keeper_index);
/* Returns whether a file that the keeper failed to return may be an entry that is not known. */
bool sl_unknown_files_may_be_unread(const struct sl_journal *j, const struct sl_journal_keeper *k);
