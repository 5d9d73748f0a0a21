/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Explains why a restore lacks data: a keeper is missing, an upload is unfinished, or data is lost.
 */
#pragma once

#include "context/production.h"

/* Adds the cause to *why, the error of a roll that was not restored completely. `lacked` is each
 * keeper's `lacks_shards` before this roll. */
void sl_restore_explain(const struct sl_vault_open *o, const struct sl_journal *j,
                        const struct sl_roll *roll, const uint64_t lacked[SL_KEEPERS_MAX],
                        const struct sl_restored *r, struct sl_err *why);
/* Warns if the spool has journal entries that no reachable keeper has. */
void sl_restore_warn_unsent(struct sl *sl, const struct sl_vault_open *o,
                            const struct sl_journal *j);
