/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Recognises the two forms of a generated passphrase: six words of the word list, or six of their
 * numbers. The form alone does not prove that a text was chosen at random.
 */
#pragma once

#include "base/bytes.h"
#include "crypto/verification_code.h"

/* If `text` has one of the forms, apart from capitals and repeated spaces, writes it as Safelight
 * shows it and returns true. Digits must be ASCII. The caller wipes *ret in either case. */
bool sl_generated_passphrase_respell(struct sl_view text, char ret[SL_VERIFICATION_CODE_BYTES]);

/* Returns whether `text`, in its canonical form (text/text.h), could have been generated. One word
 * six times, or six neighbours in the list, could not. */
bool sl_generated_passphrase_is_plausible(struct sl_view text);
