/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Verification codes to compare aloud: 66 bits of a hash, written as six of the 2048 English BIP-39
 * words. The hash includes the type of object, so a contact file never has the same code as an
 * invitation.
 */
#pragma once

#include "base/bytes.h"

#define SL_WORD_COUNT              2048u
#define SL_VERIFICATION_CODE_WORDS 6u
#define SL_VERIFICATION_CODE_BYTES 64u /* six times 3 to 8 letters, spaces and a NUL */

/* Returns word number `index` (below SL_WORD_COUNT) in lower case. */
const char *sl_bip39_get_word(unsigned index);
/* Computes a verification code: the first 66 bits, most significant first, of the SHA-256 of
 * "safelight/1 words", a zero byte, `type` ("card", "invitation", "request", "key"), a zero byte
 * and `bytes`. */
void sl_verification_code_compute(const char *type, struct sl_view bytes,
                                  char ret[SL_VERIFICATION_CODE_BYTES]);
/* Generates an unguessable passphrase of six random words. The caller wipes *ret. */
void sl_bip39_generate_passphrase(char ret[SL_VERIFICATION_CODE_BYTES]);
