/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Parses a recovery phrase (crypto/recovery_phrase.h) as people type it. A word may be given in
 * full, by its first four or more letters, or by its number in the digits of any script. Case,
 * accents and invisible marks are ignored. Spaces, line ends, commas and other punctuation separate
 * words. Only the results leave guarded memory.
 */
#pragma once

#include "base/bytes.h"
#include "crypto/secret.h"
#include "crypto/verification_code.h"

#define SL_TYPED_NEAR_MAX 6u
#define SL_TYPED_SHOWN    24u /* bytes of a mistyped word, with NUL */

struct sl_typed_word {
    unsigned number; /* from 1; 0: not in the word list */
    bool unknown;    /* "?": the user cannot read this word */
    bool digits;     /* typed as a number */
    /* For an unrecognised word: the numbers of the words that differ by one typing mistake. `typed`
     * is filled only if there are any, because other input might be a passphrase. */
    unsigned near[SL_TYPED_NEAR_MAX], near_count;
    char typed[SL_TYPED_SHOWN];
};

/* Parses the words of `text` and stores up to `most` of them in `ret`, which the caller wipes.
 * *count is the total number of words. Returns SL_E_USAGE if `text` is not UTF-8. */
sl_rc sl_typed_words(struct sl_view text, size_t most, struct sl_typed_word *ret, size_t *count,
                     struct sl_err *err);
