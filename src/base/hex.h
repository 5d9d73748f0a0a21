/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Hex. What we write has lower-case digits only, and a text that is to mean one thing is read so;
 * what others write (percent-escapes, fingerprints, lists of hashes) may have either.
 */
#pragma once

#include "base/bytes.h"

/* Characters of `len` bytes; no NUL counted. */
#define SL_HEX_TEXT(len) ((size_t)(len)*2u)

/* 0..15, or -1 where `c` is no digit of lower-case hex. */
static inline int sl_hex_digit(int c)
{
    /* No branch: digits of names come at random, and each wrong guess of a processor costs more
     * than this. */
    const unsigned figure = (unsigned)c - '0', letter = (unsigned)c - 'a';

    return (int)((figure + 1) * (figure < 10) + (letter + 11) * (letter < 6)) - 1;
}

/* The same, upper case too. */
static inline int sl_hex_digit_any(int c)
{
    return c >= 'A' && c <= 'F' ? c - 'A' + 10 : sl_hex_digit(c);
}

/* Write SL_HEX_TEXT(in.len) characters, no NUL. Cannot fail. */
void sl_hex_write(struct sl_view in, char *ret);
/* Read exactly `count` bytes from twice as many lower-case digits. False for anything else, *ret
 * then holds nothing of use. */
bool sl_hex_read(struct sl_view text, uint8_t *ret, size_t count);
/* The same, upper case too. */
bool sl_hex_read_any(struct sl_view text, uint8_t *ret, size_t count);
