/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Recovers a person's identity from a typed recovery phrase (24 words).
 */
#pragma once

#include <safelight.h>

#include "context/library_state.h"
#include "crypto/age.h"

/* Asks for the recovery phrase and derives the identity from it. Mistakes that the contact file
 * reveals are corrected and reported, and so is a wrong order that a recovery record in
 * `keeper_path` (may be NULL) reveals. Returns SL_E_REFUSED if the phrase is not a valid key, or
 * not the key in the contact file. The caller frees *ret. */
sl_rc sl_recovery_phrase_read_identity(struct sl *sl, const struct sl_phrase_from *from,
                                       const char *keeper_path, struct sl_age_identity **ret,
                                       struct sl_err *err);

/* Warns, once per run, that the recovery phrase of a trustee appointed by a vote is equivalent to
 * their share: the pieces sent to them remain at the keepers, encrypted to that key (BACK-5). */
void sl_recovery_phrase_warn_trustee(struct sl *sl);
