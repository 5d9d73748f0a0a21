/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Finds the complete roll of a card that was first offloaded only in part.
 */
#pragma once

#include "production/production.h"
#include "restore/restore.h"

/* If `roll` is incomplete, was given up, or lacks something that could not be read from its card,
 * looks for a later roll with the same name that has all its files and lacks nothing. *ret is that
 * roll, or otherwise `roll`. Manifests are read only if there is a candidate. */
sl_rc sl_complete_roll_find_for_partial_roll(struct sl *sl, const struct sl_production *prod,
                                             struct sl_journal *j, const struct sl_roll *roll,
                                             struct sl_roll *ret, struct sl_err *err);
/* Does the same only for a trusted roll that is unfinished or given up, and so would fail a restore
 * of the whole film. */
sl_rc sl_complete_roll_find_for_abandoned_roll(struct sl *sl, const struct sl_production *prod,
                                               struct sl_journal *j, const struct sl_roll *roll,
                                               struct sl_roll *ret, struct sl_err *err);
/* For a complete roll that the film leaves out, because it is untrusted or came too late to a full
 * set. Looks for a trusted roll with the same name and all its files, on a later set if `roll` is
 * trusted. *ret is that roll, or otherwise `roll`. */
sl_rc sl_complete_roll_find_repeat(struct sl *sl, const struct sl_production *prod,
                                   struct sl_journal *j, const struct sl_roll *roll,
                                   struct sl_roll *ret, struct sl_err *err);
