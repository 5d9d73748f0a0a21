/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Canonical Base64 encoding and decoding (RFC 4648), with or without padding. Not constant-time.
 */
#include "base/base64.h"

#include <string.h>

static const char ALPHABET[65] = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/";

size_t sl_base64_encode(struct sl_view in, char *out)
{
    uint32_t bits = 0;
    unsigned bit_count = 0;
    size_t written = 0;

    for (size_t i = 0; i < in.len; i++) {
        bits = (bits & 0xffu) << 8 | in.at[i];
        for (bit_count += 8; bit_count >= 6; bit_count -= 6)
            out[written++] = ALPHABET[bits >> (bit_count - 6) & 63u];
    }
    if (bit_count > 0)
        out[written++] = ALPHABET[bits << (6 - bit_count) & 63u];
    return written;
}

size_t sl_base64_encode_padded(struct sl_view in, char *out)
{
    size_t written = sl_base64_encode(in, out);

    while (written % 4 != 0)
        out[written++] = '=';
    return written;
}

/* Returns 0..63, or 64 for a character that is not in the Base64 alphabet. */
static uint32_t base64_digit_value(uint8_t c)
{
    if (c >= 'A' && c <= 'Z')
        return c - (uint32_t)'A';
    if (c >= 'a' && c <= 'z')
        return c - (uint32_t)'a' + 26u;
    if (c >= '0' && c <= '9')
        return c - (uint32_t)'0' + 52u;
    if (c == '+')
        return 62;
    return c == '/' ? 63 : 64;
}

bool sl_base64_decode(struct sl_view text, uint8_t *out, size_t *ret_bytes)
{
    uint32_t bits = 0;
    unsigned bit_count = 0;
    size_t written = 0;

    for (size_t i = 0; i < text.len; i++) {
        uint32_t value = base64_digit_value(text.at[i]);
        if (value > 63)
            return false;
        bits = (bits & 0xffffu) << 6 | value;
        bit_count += 6;
        if (bit_count >= 8) {
            bit_count -= 8;
            out[written++] = (uint8_t)(bits >> bit_count);
        }
    }
    /* Six leftover bits mean a lone last character, which encodes no byte. Any other leftover bits
     * must be zero. */
    if (bit_count == 6 || (bits & ((1u << bit_count) - 1u)) != 0)
        return false;
    *ret_bytes = written;
    return true;
}

bool sl_base64_decode_padded(struct sl_view text, uint8_t *out, size_t capacity, size_t *ret_bytes)
{
    struct sl_view unpadded = text;

    if (text.len % 4 != 0)
        return false;
    for (int i = 0; i < 2 && unpadded.len > 0 && unpadded.at[unpadded.len - 1] == '='; i++)
        unpadded.len--;
    return unpadded.len * 3 / 4 <= capacity && sl_base64_decode(unpadded, out, ret_bytes);
}
