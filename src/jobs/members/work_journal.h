/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Loads the journal for the questions after an arrest. A cancelled server is not contacted, so its
 * question must be open to a Yes even while no keeper answers (ASK-4).
 */
#pragma once

#include "journal/key_work.h"
#include "production/production.h"

/* If no keeper answers and a server is cancelled, *ret has only the entries that the key folder
 * remembers, and *unreachable has the keepers' error. The caller owns *ret. */
sl_rc sl_work_journal_load(struct sl *sl, struct sl_production *prod, bool thorough,
                           struct sl_journal **ret, struct sl_err *unreachable, struct sl_err *err);

/* Drops all work that is not about keepers. Other questions wait until a keeper answers, because
 * the key folder does not remember all work. */
void sl_work_journal_keep_only_keepers(struct sl_key_work *work);
