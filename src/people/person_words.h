/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * A person out of 24 words that somebody types.
 */
#pragma once

#include <safelight/words.h>

#include "crypto/age.h"
#include "desk/sl.h"

/* Ask for the words and make the identity of them. What the card finds wrong is put right, and
 * told. SL_E_REFUSED: they are no key, or not that of the card. The caller frees *ret. */
sl_rc sl_words_person(struct sl *sl, const struct sl_words_from *from, struct sl_age_identity **ret,
                      struct sl_err *err);

/* Warns, once in a run, that the recovery phrase of a trustee who came by a vote is as good as
 * their share: what was dealt to them stays at the keepers, encrypted to that key (BACK-5). */
void sl_words_warn_trustee(struct sl *sl);
