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

#define SL_PHRASE_SUGGESTIONS_MAX 6u
#define SL_PHRASE_TYPED_BYTES     24u /* bytes of a mistyped word, with NUL */

struct sl_phrase_word {
    unsigned number; /* from 1; 0: not in the word list */
    bool unknown;    /* "?": the user cannot read this word */
    bool is_numeric; /* typed as a number */
    /* For an unrecognised word: the numbers of the words that differ by one typing mistake. `typed`
     * is filled only if there are any, because other input might be a passphrase. */
    unsigned suggestions[SL_PHRASE_SUGGESTIONS_MAX], suggestion_count;
    char typed[SL_PHRASE_TYPED_BYTES];
};

/* Parses the words of `text` and stores up to `capacity` of them in `ret`, which the caller wipes.
 * *count is the total number of words. Returns SL_E_USAGE if `text` is not UTF-8. */
sl_rc sl_phrase_parse_words(struct sl_view text, size_t capacity, struct sl_phrase_word *ret,
                            size_t *count, struct sl_err *err);
