/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Warnings that `restore` and `hand-over` print after reading footage.
 */
#pragma once

#include "production/production.h"

/* Warn about keepers that were unreachable, lied or lacked data. */
void sl_restore_warn_of_all_keeper_faults(struct sl *sl, const struct sl_vault *v,
                                          const struct sl_restored *r);
/* Does the same, but `unrepairable` counts each keeper's missing shards that no repair can rebuild
 * (REPAIR-12). The disks in the mask `unplugged` are merely elsewhere (SHOOT-4). */
void sl_restore_warn_of_faulty_keepers(struct sl *sl, const struct sl_vault *v,
                                       const struct sl_restored *r,
                                       const uint64_t unrepairable[SL_KEEPERS_MAX],
                                       uint32_t unplugged);
/* Calls sl_later_lockers_warn_locked() for the job's arguments. `j` may be NULL. */
bool sl_restore_warn_of_locked_lockers(struct sl *sl, const struct sl_restore *job,
                                       const struct sl_journal *j);
