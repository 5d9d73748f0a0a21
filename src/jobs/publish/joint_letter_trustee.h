/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Checks by which a trustee protects the people who sign a joint letter. The trustee signs no
 * letter whose names would be encrypted to somebody else, and approves unlocking the locker only
 * after counting the names.
 */
#pragma once

#include "members/signers_state.h"
#include "production/production.h"
#include "signing/joint_letter.h"

/* Returns the index of the locker with this public key, or -1. */
int sl_joint_find_locker(const struct sl_vault *v, const struct sl_age_recipient *recipient);
/* Returns SL_E_REFUSED if the production is not suitable for a joint letter. */
sl_rc sl_joint_require_one_quorum_locker(const struct sl_vault *v, struct sl_err *err);

/* Checks whether a trustee of this production may sign a joint letter with that last line. No I/O:
 * safelight.html also calls this. */
sl_rc sl_joint_check_letter_locker_key(const struct sl_vault *v,
                                       const struct sl_joint_promise *promise, struct sl_err *err);
/* Does the same for a list of names, given the last line of the signed letter that the list refers
 * to. */
sl_rc sl_joint_check_list_keeps_promise(const struct sl_vault *v, const struct sl_joint_list *list,
                                        const struct sl_joint_promise *promise, struct sl_err *err);
/* Does the same in a home, and looks up the letter itself: this trustee must have signed it, or the
 * journal must have enough signatures by the trustees in `signers_state`. `j` may be NULL. */
sl_rc sl_joint_check_list_against_letter(const struct sl_production *prod, struct sl_journal *j,
                                         const struct sl_signers_state *signers_state,
                                         const struct sl_joint_list *list, struct sl_err *err);
/* Stores the letter's promise in the home. Call it before this trustee signs the joint letter with
 * that hash. */
sl_rc sl_joint_save_promise(const struct sl_production *prod,
                            const uint8_t letter_hash[SL_SHA256_BYTES],
                            const struct sl_joint_promise *promise, struct sl_err *err);

/* Returns `too_few_rc`, with a message, if there are fewer encrypted names than were promised. */
sl_rc sl_joint_check_name_count(unsigned collected, unsigned promised, sl_rc too_few_rc,
                                struct sl_err *err);
/* Call this before approving a request for that locker (-1 if this home does not have it). Returns
 * SL_E_REFUSED if a letter was signed for the locker and `folder` (may be NULL) has fewer names
 * than the letter promises. `j` may be NULL. */
sl_rc sl_joint_require_enough_names_to_unlock(struct sl *sl, struct sl_production *prod,
                                              struct sl_journal *j, int locker, const char *folder,
                                              struct sl_err *err);
