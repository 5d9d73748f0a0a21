/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Bech32 (BIP-173) as age uses it for keys: a prefix, '1', 32 bytes of data and a six-character
 * checksum. The text is all in one case; the checksum covers its lower-case form.
 */
#pragma once

#include "base/bytes.h"

#define SL_BECH32_BYTES      32u /* the only length that age's native keys have */
#define SL_BECH32_PREFIX_MAX 32u
#define SL_BECH32_TEXT_MAX   (SL_BECH32_PREFIX_MAX + 1u + 52u + 6u + 1u) /* with NUL */

enum sl_bech32_result {
    SL_BECH32_OK = 0,
    SL_BECH32_BAD_PREFIX,    /* does not begin with the prefix (case-sensitive) and '1' */
    SL_BECH32_MIXED_CASE,    /* upper and lower case mixed */
    SL_BECH32_BAD_LENGTH,    /* does not encode 32 bytes, or has non-zero trailing bits */
    SL_BECH32_BAD_CHARACTER, /* a character that Bech32 does not use */
    SL_BECH32_BAD_CHECKSUM,  /* wrong checksum, probably a typing mistake */
};

/* Decodes `text`, which must start with `prefix` in the same case. `ret` is filled only on success.
 * The caller wipes it if it is secret. */
enum sl_bech32_result sl_bech32_decode(struct sl_view text, const char *prefix,
                                       uint8_t ret[SL_BECH32_BYTES]);
/* Writes the NUL-terminated text, at most SL_BECH32_TEXT_MAX bytes, in the same case as `prefix`.
 * Returns its length without the NUL. */
size_t sl_bech32_encode(const char *prefix, const uint8_t bytes[SL_BECH32_BYTES], char *ret);
