/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * SHA-256 in pieces (crypto/derive.h), with libsodium, whose functions here always return 0. A page
 * has no SHA instructions, so a long hash moves to a helper worker (remote_hash.ts).
 */
#include <sodium.h>
#include <stdlib.h>

#include "base/message.h"
#include "crypto/derive.h"
#include "host.h"

/* Only a hash of footage gets pieces of this size, and so much in all. */
#define LARGE_PIECE_BYTES (32u << 10)
#define LONG_HASH_BYTES   (4u << 20)

struct sl_sha256 {
    crypto_hash_sha256_state state;
    uint64_t bytes;
    bool is_away; /* The helper has the current state. */
};

/* Runs in the helper. */
EXPORT(page_continue_sha256)
void page_continue_sha256(crypto_hash_sha256_state *state, const uint8_t *in, size_t len);

void page_continue_sha256(crypto_hash_sha256_state *state, const uint8_t *in, size_t len)
{
    (void)crypto_hash_sha256_update(state, in, len);
}

/* A helper that fails ends the command, so its calls return no error. */
static void bring_back(struct sl_sha256 *hash)
{
    if (hash->is_away)
        (void)page_call(CALL_HASH_COLLECT, (intptr_t)&hash->state, 0, 0, 0, 0);
    hash->is_away = false;
}

sl_rc sl_sha256_new(struct sl_sha256 **ret, struct sl_err *err)
{
    struct sl_sha256 *hash = calloc(1, sizeof *hash);

    if (hash == NULL)
        return sl_fail_as(err, SL_E_SYSTEM, SL_TAG("out-of-memory"),
                          _("out of memory: cannot start a hash"));
    sl_sha256_restart(hash);
    *ret = hash;
    return SL_OK;
}

void sl_sha256_restart(struct sl_sha256 *hash)
{
    bring_back(hash);
    hash->bytes = 0;
    (void)crypto_hash_sha256_init(&hash->state);
}

void sl_sha256_update(struct sl_sha256 *hash, struct sl_view in)
{
    hash->bytes += in.len;
    hash->is_away |= in.len >= LARGE_PIECE_BYTES && hash->bytes >= LONG_HASH_BYTES;
    if (hash->is_away)
        (void)page_call(CALL_HASH_ADD, (intptr_t)&hash->state, sizeof hash->state, (intptr_t)in.at,
                        (intptr_t)in.len, 0);
    else
        (void)crypto_hash_sha256_update(&hash->state, in.at, in.len);
}

void sl_sha256_get_digest(const struct sl_sha256 *hash, uint8_t ret[SL_SHA256_BYTES])
{
    bring_back((struct sl_sha256 *)hash); /* This changes only where its state is. */
    crypto_hash_sha256_state copy = hash->state;

    (void)crypto_hash_sha256_final(&copy, ret);
}

void sl_sha256_free(struct sl_sha256 *hash)
{
    if (hash != NULL)
        bring_back(hash);
    free(hash);
}
