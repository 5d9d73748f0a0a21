/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Canonical Base64 (RFC 4648, section 4): each byte string has exactly one encoding. It is unpadded
 * in age headers, and padded in armor, JSON and reports. Do not use it for secrets, because copies
 * stay on the stack: use sl_secret_encode_base64() and sl_secret_from_base64().
 */
#pragma once

#include "base/bytes.h"

/* Encoded length of `bytes` bytes, without and with padding. */
#define SL_BASE64_LEN(bytes)        (((bytes)*4u + 2u) / 3u)
#define SL_BASE64_PADDED_LEN(bytes) (((bytes) + 2u) / 3u * 4u)

/* Writes the unpadded encoding of `in` to `out`, without a NUL. Returns the number of
 * characters. */
size_t sl_base64_encode(struct sl_view in, char *out);
/* Decodes unpadded text into `out`, which must hold text.len / 4 * 3 + 2 bytes. Returns false for
 * an invalid character, an impossible length, or non-zero trailing bits. */
bool sl_base64_decode(struct sl_view text, uint8_t *out, size_t *ret_bytes);
/* Variants with '=' padding to a multiple of four characters. The decoder requires correct padding,
 * and also returns false if the text encodes more than `capacity` bytes. */
size_t sl_base64_encode_padded(struct sl_view in, char *out);
bool sl_base64_decode_padded(struct sl_view text, uint8_t *out, size_t capacity, size_t *ret_bytes);
