/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Entries that wait in this home's spool, and that no keeper which answers has. Whoever decides
 * something by the journal does not see them.
 */
#pragma once

#include "fleet/spool.h"
#include "journal/load.h"

/* *ret: there is such an entry. */
sl_rc sl_journal_unsent(const struct sl_journal *j, struct sl_spool *spool, bool *ret,
                        struct sl_err *err);
