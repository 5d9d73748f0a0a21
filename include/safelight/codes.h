/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The verification codes and fingerprints that people compare aloud.
 */
#ifndef SAFELIGHT_CODES_H
#define SAFELIGHT_CODES_H

#define SL_CODE_TEXT 64u /* a verification code: six words of up to 8 letters, spaces, NUL */

/* Write a verification code as six numbers, for people who do not read English. Each number is a
 * word's position in the word list, counted from 1. Gives "" if `code` is not a verification
 * code. */
void sl_code_as_numbers(const char *code, char ret[SL_CODE_TEXT]);

/* a file's fingerprint, for reading aloud: 32 digits of its SHA-256, in groups of four */
#define SL_FILE_FINGERPRINT_TEXT 40u

#endif
