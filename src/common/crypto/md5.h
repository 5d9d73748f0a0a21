/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * MD5 (RFC 1321), which S3 stores use to identify objects. It shows whether data reached a server
 * that has no reason to forge it. No protection against an attacker depends on it.
 */
#pragma once

#include "base/bytes.h"

#define SL_MD5_BYTES 16u

/* Computes the digest of the concatenated pieces. Returns false and leaves *ret unchanged if out of
 * memory or if this machine's OpenSSL has no MD5 (FIPS). */
bool sl_md5_of_pieces(const struct sl_view *in, size_t count, uint8_t ret[SL_MD5_BYTES]);
