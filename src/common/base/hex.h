/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Hexadecimal encoding. Safelight writes lower case only, and requires lower case in canonical
 * text. Text from other sources (percent escapes, fingerprints, checksum manifests) may use either
 * case.
 */
#pragma once

#include "base/bytes.h"

/* Encoded length of `len` bytes, excluding any NUL. */
#define SL_HEX_LEN(len) ((size_t)(len)*2u)

/* Returns 0..15, or -1 if `c` is not a lower-case hex digit. */
static inline int sl_hex_digit_value(int c)
{
    /* Branch-free: the digits of names are random, and a mispredicted branch costs more than this
     * arithmetic. */
    const unsigned digit = (unsigned)c - '0', letter = (unsigned)c - 'a';

    return (int)((digit + 1) * (digit < 10) + (letter + 11) * (letter < 6)) - 1;
}

/* Like sl_hex_digit_value(), but also accepts upper case. */
static inline int sl_hex_digit_value_any_case(int c)
{
    return c >= 'A' && c <= 'F' ? c - 'A' + 10 : sl_hex_digit_value(c);
}

/* Writes SL_HEX_LEN(in.len) characters without a NUL. Cannot fail. */
void sl_hex_encode(struct sl_view in, char *ret);
/* Decodes exactly `count` bytes from twice as many lower-case digits. Returns false for any other
 * input, and the content of `ret` is then undefined. */
bool sl_hex_decode(struct sl_view text, uint8_t *ret, size_t count);
/* Like sl_hex_decode(), but also accepts upper case. */
bool sl_hex_decode_any_case(struct sl_view text, uint8_t *ret, size_t count);
