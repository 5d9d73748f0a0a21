/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Finds the packs that a restore of some files of a roll reads.
 */
#pragma once

#include "restore/restore.h"

/* `wanted` has a flag for each pack of args->roll, in the order of sl_journal_packs_list(). If a
 * manifest cannot be read, this fails after setting the flags for the parts before it. */
sl_rc sl_journal_clips_mark_packs(const struct sl_restore_args *args, bool *wanted,
                                  struct sl_err *err);
