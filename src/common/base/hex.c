/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Hexadecimal encoding and decoding. Some input is secret (the keys in a key folder), so the
 * encoder uses no lookup table and does not branch on the data.
 */
#include "base/hex.h"

/* Converts 0..15 to a hex digit without a branch. From 10 on, a mask adds the gap between '9' and
 * 'a'. */
static char encode_nibble(unsigned value)
{
    return (char)('0' + value + (((9u - value) >> 8) & ('a' - '9' - 1u)));
}

void sl_hex_encode(struct sl_view in, char *ret)
{
    for (size_t i = 0; i < in.len; i++) {
        ret[2 * i] = encode_nibble(in.at[i] >> 4);
        ret[2 * i + 1] = encode_nibble(in.at[i] & 15u);
    }
}

static bool decode_hex(int (*digit_value)(int c), struct sl_view text, uint8_t *ret, size_t count)
{
    if (text.len % 2 != 0 || text.len / 2 != count)
        return false;
    for (size_t i = 0; i < count; i++) {
        int high = digit_value(text.at[2 * i]), low = digit_value(text.at[2 * i + 1]);

        if (high < 0 || low < 0)
            return false;
        ret[i] = (uint8_t)(high << 4 | low);
    }
    return true;
}

bool sl_hex_decode(struct sl_view text, uint8_t *ret, size_t count)
{
    return decode_hex(sl_hex_digit_value, text, ret, count);
}

bool sl_hex_decode_any_case(struct sl_view text, uint8_t *ret, size_t count)
{
    return decode_hex(sl_hex_digit_value_any_case, text, ret, count);
}
