/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Computes the mark of a changed name, and finds one in a name.
 */
#include "restore/name_mark.h"

#include "base/hex.h"
#include "crypto/derive.h"

#define HASH_BYTES ((SL_NAME_MARK_BYTES - 1) / 2)

void sl_name_mark_of(struct sl_view name, char ret[SL_NAME_MARK_BYTES + 1])
{
    uint8_t hash[SL_SHA256_BYTES];

    sl_sha256_of(name, hash);
    ret[0] = '~';
    sl_hex_encode((struct sl_view){ hash, HASH_BYTES }, ret + 1);
    ret[SL_NAME_MARK_BYTES] = '\0';
}

const char *sl_name_mark_find(struct sl_view name)
{
    uint8_t hash[HASH_BYTES];

    for (size_t end = name.len; end >= SL_NAME_MARK_BYTES; end--) {
        const uint8_t *at = name.at + end - SL_NAME_MARK_BYTES;
        if (*at == '~' && sl_hex_decode_any_case((struct sl_view){ at + 1, SL_NAME_MARK_BYTES - 1 },
                                                 hash, sizeof hash))
            return (const char *)at;
    }
    return NULL;
}
