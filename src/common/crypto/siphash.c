/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * SipHash, the keyed hash of lookup tables, using libsodium.
 */
#include <assert.h>
#include <sodium.h>

#include "crypto/digest.h"

uint64_t sl_digest_siphash64(const uint8_t key[SL_SIPHASH_KEY_BYTES], struct sl_view in)
{
    static_assert(SL_SIPHASH_KEY_BYTES == crypto_shorthash_KEYBYTES);
    static const uint8_t empty;
    uint8_t out[crypto_shorthash_BYTES];
    uint64_t ret = 0;

    (void)crypto_shorthash(out, in.len > 0 ? in.at : &empty, in.len, key);
    for (size_t i = sizeof out; i-- > 0;)
        ret = ret << 8 | out[i];
    return ret;
}

void sl_digest_siphash128(const uint8_t key[SL_SIPHASH_KEY_BYTES], struct sl_view in,
                          uint8_t ret[SL_SIPHASH128_BYTES])
{
    static_assert(SL_SIPHASH128_BYTES == crypto_shorthash_siphashx24_BYTES);
    static const uint8_t empty;

    (void)crypto_shorthash_siphashx24(ret, in.len > 0 ? in.at : &empty, in.len, key);
}
