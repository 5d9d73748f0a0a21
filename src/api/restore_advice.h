/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Explains why a restore lacks data: a keeper is missing, an upload is unfinished, or data is lost.
 */
#pragma once

#include "production/production.h"
#include "select/selection.h"

/* Adds the cause to *failure, the error of a roll that was not restored completely.
 * `missing_before` is each keeper's `missing_shards` before this roll. If a server's refusal
 * explains the failure, its code becomes SL_E_RETRY. */
void sl_restore_advice_explain_failed_roll(const struct sl_production *prod,
                                           const struct sl_journal *j, const struct sl_roll *roll,
                                           const uint64_t missing_before[SL_KEEPERS_MAX],
                                           const struct sl_restored *result,
                                           struct sl_err *failure);
/* Returns whether a keeper that is not connected may have files that failed in this roll. */
bool sl_restore_advice_may_get_more(const struct sl_production *prod, const struct sl_journal *j,
                                    const struct sl_roll *roll, const struct sl_restored *result,
                                    const struct sl_err *failure);
/* Warns if the spool has journal entries that no reachable keeper has. */
void sl_restore_advice_warn_unsent(struct sl *sl, const struct sl_production *prod,
                                   const struct sl_journal *j);
/* Warns of the places that may have a roll which was not found. `j` may be NULL. */
void sl_restore_advice_explain_not_found(struct sl *sl, const struct sl_production *prod,
                                         const struct sl_journal *j);

/* Returns the unplugged disks, which need no warning: a roll that fails names its own (SHOOT-6). */
uint32_t sl_restore_advice_disks_not_to_name(const struct sl_journal *j);
/* Ends every restore that does not name its rolls. It fails if unread keepers may hold more rolls,
 * or a revocation (AWAY-6). With `will_run_again`, it only warns of rolls, unless a whole set is
 * silent. `rc` is the result of the restore; a failure is passed on. */
sl_rc sl_restore_advice_require_keepers(struct sl *sl, const struct sl_production *prod,
                                        const struct sl_journal *j, bool will_run_again, sl_rc rc,
                                        struct sl_err *err);
/* If the job asks for a locker or a pattern, fails when rolls may be left out (AWAY-6).
 * `rc` is the result of the restore; a failure is passed on. */
sl_rc sl_restore_advice_require_every_roll(struct sl *sl, const struct sl_production *prod,
                                           const struct sl_restore *job,
                                           const struct sl_selection *selection, sl_rc rc,
                                           struct sl_err *err);

/* For each roll of a restore by locker or pattern. A proxy roll shows that its original exists. */
void sl_restore_advice_warn_of_unsent_original(struct sl *sl, const struct sl_restore *job,
                                               const struct sl_journal *j,
                                               const struct sl_roll *roll);

/* Records the connected keepers that lacked shards of the roll, so that `status` reports them. */
void sl_restore_advice_record_gaps(const struct sl_production *prod, const struct sl_roll *roll,
                                   const uint64_t missing_before[SL_KEEPERS_MAX],
                                   const struct sl_restored *result);

/* Returns SL_E_RETRY, for a restore that cannot know every roll. */
sl_rc sl_restore_advice_fail_entries_missing(struct sl_err *err);
