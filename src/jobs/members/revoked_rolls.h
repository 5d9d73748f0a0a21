/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The rolls of blocked and unknown keys: which of them are trusted, and what a reader is told about
 * them. See struct sl_revoked_roll.
 */
#pragma once

#include <safelight.h>

#include "production/production.h"

sl_rc sl_revoked_roll_get_trust(const struct sl_journal *j, const struct sl_roll *roll,
                                enum sl_roll_trust *ret, struct sl_err *err);
/* Returns SL_E_MISSING, with a message that says why an ordinary restore skips this roll and which
 * commands to use. */
sl_rc sl_revoked_roll_refuse(const struct sl_journal *j, const struct sl_roll *roll,
                             struct sl_err *err);
/* Warns if a roll that is being used is unconfirmed or blocked. `roll` may be NULL. */
void sl_revoked_roll_warn(struct sl *sl, const struct sl_journal *j, const struct sl_roll *roll);
/* Returns whether this roll must be named as NAME~1 (ASK-8). */
bool sl_revoked_roll_needs_number(const struct sl_journal *j, const struct sl_roll *roll);
/* Returns SL_E_BROKEN, and gives the numbered names, if it must. */
sl_rc sl_revoked_roll_refuse_bare_name(const struct sl_journal *j, const struct sl_roll *roll,
                                       struct sl_err *err);
/* Warns if this trusted roll's key is blocked or unconfirmed, and another roll has its name: a
 * thief may have written it before the revocation (ASK-8). */
void sl_revoked_roll_warn_of_namesake(struct sl *sl, const struct sl_journal *j,
                                      const struct sl_roll *roll);
/* Fills in a roll's fields for `status`, except what the keepers hold of it (status/holdings.c). */
void sl_members_describe_roll(struct sl_status_roll *ret, const struct sl_journal *j,
                              const struct sl_roll *roll);
/* Does the same for a roll written with a revoked key. */
void sl_revoked_roll_describe(struct sl_revoked_roll *ret, const struct sl_journal *j,
                              const struct sl_roll *roll);
