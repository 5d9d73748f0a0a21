/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Entries that a later version of Safelight wrote, and that this one cannot read (ENTRY-14). Only
 * those count that would otherwise be trusted; the journal's `newer` is their number.
 */
#pragma once

#include "journal/load.h"

/* Records a stored entry that was refused for its own version, if its signatures are valid. */
sl_rc sl_newer_entries_note(struct sl_journal *j, const uint8_t stored[SL_STORED_ENTRY_BYTES],
                            struct sl_err *err);
/* Adds the recorded entries to `newer`. Call it once the authors' roles are known. */
void sl_newer_entries_count(struct sl_journal *j);

/* Returns whether a key that is not revoked has written one. */
bool sl_newer_entries_affect_health(const struct sl_journal *j);
/* Returns whether one may be a part of a roll in this locker. With -1, that is any locker that this
 * home can read. */
bool sl_newer_entries_may_hide_parts(const struct sl_journal *j, int locker);
/* Returns SL_E_BROKEN, with the name of an author and the advice to update. */
sl_rc sl_newer_entries_fail(const struct sl_journal *j, struct sl_err *err);
