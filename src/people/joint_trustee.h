/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * What a trustee's program does for those who sign a joint letter: it signs no letter whose names
 * would be sealed for somebody else, and opens their locker only after it has counted them.
 */
#pragma once

#include "desk/vault.h"
#include "people/makers.h"
#include "voice/joint.h"

/* The locker that names are sealed to with this key, or -1. */
int sl_joint_locker(const struct sl_vault *v, const struct sl_age_recipient *to);
/* SL_E_REFUSED where it is no production for a joint letter. */
sl_rc sl_joint_production(const struct sl_vault *v, struct sl_err *err);

/* Whether a trustee of this production may sign a joint letter with that last line. No I/O:
 * safelight.html asks here as well. */
sl_rc sl_joint_letter_check(const struct sl_vault *v, const struct sl_promise *p,
                            struct sl_err *err);
/* The same for a list of names, given the last line of the signed letter that the list names. */
sl_rc sl_joint_list_check(const struct sl_vault *v, const struct sl_joint_list *list,
                          const struct sl_promise *p, struct sl_err *err);
/* The same in a home, which looks the letter up: this trustee has signed it, or enough of `m` have
 * in the journal. `j` may be NULL. */
sl_rc sl_joint_list_check_here(const struct sl_vault_open *o, struct sl_journal *j,
                               const struct sl_makers *m, const struct sl_joint_list *list,
                               struct sl_err *err);
/* This trustee is about to sign the joint letter with that hash: the home keeps its promise. */
sl_rc sl_joint_note(const struct sl_vault_open *o, const uint8_t letter[SL_SHA256_BYTES],
                    const struct sl_promise *p, struct sl_err *err);

/* `not_yet`, and the sentence, where so many sealed names are fewer than were promised. */
sl_rc sl_joint_may_open(unsigned sealed, unsigned promised, sl_rc not_yet, struct sl_err *err);
/* Before a yes to a request for that locker (-1: none that this home has). SL_E_REFUSED where a
 * letter was signed for it, and `folder` (may be NULL) does not hold as many names as it promises.
 * `j` may be NULL. */
sl_rc sl_joint_before_yes(struct sl *sl, struct sl_vault_open *o, struct sl_journal *j, int locker,
                          const char *folder, struct sl_err *err);
