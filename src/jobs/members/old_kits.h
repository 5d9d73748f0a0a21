/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Finds the kits that may still encrypt to a replaced locker, and the rolls that were encrypted to
 * it after it was replaced. The caller clears *use, even after a failure.
 */
#pragma once

#include <safelight.h>

#include "journal/later_lockers.h"
#include "journal/load.h"

/* Adds the kits that are older than `replacement` and not revoked, each once. If `replacement` is
 * NULL it does not exist yet, so every kit is older. `locker_name` is the name of the old
 * locker. */
sl_rc sl_old_kits_collect_for_locker(struct sl_journal *j, const char *locker_name,
                                     const struct sl_journal_later_locker *replacement,
                                     struct sl_old_key_use *use, struct sl_err *err);

/* Finds the kits and the rolls for every trusted replacement in the journal. */
sl_rc sl_old_kits_list_use(struct sl_journal *j, struct sl_old_key_use *use, struct sl_err *err);

/* Finds the lockers in use that a revoked key can read (exposed_lockers.c). */
sl_rc sl_members_find_exposed_lockers(struct sl_journal *j, struct sl_exposure *ret,
                                      struct sl_err *err);
