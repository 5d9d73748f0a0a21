/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Replaces a locker in a production that is already open. sl_new_locker() is the public form.
 */
#pragma once

#include "production/production.h"

/* Lets one command at a time create lockers in a home: two would each create one with the same
 * name. Call it before opening the production, and keep *ret open until the end. SL_E_RETRY:
 * another command is at work. A home that cannot be opened is left for the caller to report. */
sl_rc sl_new_locker_lock_home(struct sl *sl, const struct sl_key_location *at, struct sl_fd *ret,
                              struct sl_err *err);

/* Creates a replacement of the locker `old`, unless sl_new_locker_find_reusable_replacement() finds
 * one, which is then only completed. `prod` is the administrator's. *j is loaded again, so pointers
 * into it become invalid. SL_E_RETRY with the reason code "locker-unproved": no keeper has
 * the new locker yet (LATER-6), and *ret is filled. */
sl_rc sl_new_locker_replace(struct sl *sl, struct sl_production *prod, struct sl_journal **j,
                            const struct sl_id *old, struct sl_locker_made *ret,
                            struct sl_err *err);

/* Finds the index in the vault of this home's newest replacement of `old`. It is -1 if there is
 * none, if it is paused, if a revoked key can read it, or if another home has replaced it. */
sl_rc sl_new_locker_find_reusable_replacement(struct sl_journal *j, const struct sl_id *old,
                                              int *ret, struct sl_err *err);

/* Like sl_new_locker(). With trustees, `given` becomes the locker's key, unless it is NULL. */
sl_rc sl_new_locker_with_key(struct sl *sl, const struct sl_locker_new *job,
                             const struct sl_age_identity *given, struct sl_locker_made *ret,
                             struct sl_err *err);
