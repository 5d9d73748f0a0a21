/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Accepts an invitation with an identity that the caller has unlocked already.
 */
#pragma once

#include "members/identity.h"
#include "members/recovery_record.h"

/* `me` is borrowed, and must be the person of the home in job->at. The invitation is `record`,
 * which needs no call to confirm it, or else the job's file. Returns SL_E_REFUSED if the
 * invitation is for somebody else. */
sl_rc sl_accept_with_identity(struct sl *sl, const struct sl_accept *job,
                              const struct sl_identity *me, const struct sl_recovery_record *record,
                              struct sl_accepted *ret, struct sl_err *err);
