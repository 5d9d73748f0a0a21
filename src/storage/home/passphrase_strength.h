/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Detects very weak passphrases. Someone who seizes a switched-off machine has unlimited time to
 * guess, and starts with the most common choices. This finds passphrases that would be guessed at
 * once; it cannot show that one is strong.
 */
#pragma once

#include "base/bytes.h"

#define SL_PASSPHRASE_CHARS_MIN 10u /* shorter passphrases are always refused */

/* Returns a sentence that explains why the passphrase would be guessed at once ("it is ..."), or
 * NULL if it is not among the weakest. */
const char *sl_passphrase_describe_weakness(struct sl_view passphrase);
