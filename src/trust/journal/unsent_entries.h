/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Detects entries that are waiting in this home's spool and that no reachable keeper has. Decisions
 * based on the loaded journal do not take them into account.
 */
#pragma once

#include "journal/load.h"
#include "transfer/spool.h"

/* Sets *ret to whether there is such an entry. */
sl_rc sl_journal_has_unsent_entries(const struct sl_journal *j, struct sl_spool *spool, bool *ret,
                                    struct sl_err *err);
