/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Canonical Base64 encoding and decoding (RFC 4648), with or without padding, by libsodium.
 */
#include "base/base64.h"

#include <sodium/utils.h>
#include <string.h>

#define PIECE_BYTES 192u /* a multiple of 3, so that only the last piece is padded */

/* Each piece is copied, because libsodium adds a NUL for which `out` may have no space. */
static size_t encode(struct sl_view in, int variant, char *out)
{
    char text[SL_BASE64_PADDED_LEN(PIECE_BYTES) + 1];
    size_t written = 0;

    for (struct sl_cur rest = sl_cur_over(in); rest.left > 0;) {
        const struct sl_view piece =
            sl_cur_take(&rest, rest.left < PIECE_BYTES ? rest.left : PIECE_BYTES);
        const size_t len =
            strlen(sodium_bin2base64(text, sizeof text, piece.at, piece.len, variant));
        memcpy(out + written, text, len);
        written += len;
    }
    sodium_memzero(text, sizeof text); /* The input may be a secret. */
    return written;
}

static bool decode(struct sl_view text, int variant, uint8_t *out, size_t capacity,
                   size_t *ret_bytes)
{
    size_t bytes = 0;

    /* libsodium 1.0.18 decodes every byte that is not ASCII as '/'. */
    for (size_t i = 0; i < text.len; i++)
        if (text.at[i] >= 0x80)
            return false;
    if (text.len > 0 && sodium_base642bin(out, capacity, (const char *)text.at, text.len, NULL,
                                          &bytes, NULL, variant) != 0)
        return false;
    *ret_bytes = bytes;
    return true;
}

size_t sl_base64_encode(struct sl_view in, char *out)
{
    return encode(in, sodium_base64_VARIANT_ORIGINAL_NO_PADDING, out);
}

size_t sl_base64_encode_padded(struct sl_view in, char *out)
{
    return encode(in, sodium_base64_VARIANT_ORIGINAL, out);
}

bool sl_base64_decode(struct sl_view text, uint8_t *out, size_t *ret_bytes)
{
    return decode(text, sodium_base64_VARIANT_ORIGINAL_NO_PADDING, out, text.len / 4 * 3 + 2,
                  ret_bytes);
}

bool sl_base64_decode_padded(struct sl_view text, uint8_t *out, size_t capacity, size_t *ret_bytes)
{
    return decode(text, sodium_base64_VARIANT_ORIGINAL, out, capacity, ret_bytes);
}
