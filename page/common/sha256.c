/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * SHA-256 in pieces (crypto/derive.h) for the small pages. The app has engine/sha256.c instead.
 */
#include <sodium.h>
#include <stdlib.h>

#include "base/message.h"
#include "crypto/derive.h"

struct sl_sha256 {
    crypto_hash_sha256_state state;
};

sl_rc sl_sha256_new(struct sl_sha256 **ret, struct sl_err *err)
{
    struct sl_sha256 *hash = malloc(sizeof *hash);

    if (hash == NULL)
        return sl_fail_as(err, SL_E_SYSTEM, SL_TAG("out-of-memory"),
                          _("out of memory: cannot start a hash"));
    sl_sha256_restart(hash);
    *ret = hash;
    return SL_OK;
}

void sl_sha256_restart(struct sl_sha256 *hash)
{
    /* libsodium's SHA-256 functions always return 0. */
    (void)crypto_hash_sha256_init(&hash->state);
}

void sl_sha256_update(struct sl_sha256 *hash, struct sl_view in)
{
    (void)crypto_hash_sha256_update(&hash->state, in.at, in.len);
}

void sl_sha256_get_digest(const struct sl_sha256 *hash, uint8_t ret[SL_SHA256_BYTES])
{
    struct sl_sha256 copy = *hash;

    (void)crypto_hash_sha256_final(&copy.state, ret);
}

void sl_sha256_free(struct sl_sha256 *hash)
{
    free(hash);
}
