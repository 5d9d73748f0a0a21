/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Rolls that were written with a key after it was revoked. Readers can list them and restore them
 * explicitly, and are told how the administrator can trust one. See struct sl_revoked_roll.
 */
#pragma once

#include "context/production.h"

/* Returns SL_E_MISSING, with a message that says why an ordinary restore skips this roll and which
 * commands to use. */
sl_rc sl_revoked_roll_refuse(const struct sl_journal *j, const struct sl_roll *roll,
                             struct sl_err *err);
/* Prints a warning if a roll that is being used was written with a revoked key. Does nothing for
 * other rolls. */
void sl_revoked_roll_warn(struct sl *sl, const struct sl_roll *roll);
/* Warns if this trusted roll's key is now revoked or paused, and another roll has its name: a thief
 * may have written it before the revocation (ARREST-6). */
void sl_revoked_roll_warn_of_namesake(struct sl *sl, const struct sl_journal *j,
                                      const struct sl_roll *roll);
/* Fills in a roll's fields for `status`, except what the keepers hold of it (status/holdings.c). */
void sl_members_describe_roll(struct sl_status_roll *ret, const struct sl_journal *j,
                              const struct sl_roll *roll);
/* Does the same for a roll written with a revoked key. */
void sl_revoked_roll_describe(struct sl_revoked_roll *ret, const struct sl_journal *j,
                              const struct sl_roll *roll);
