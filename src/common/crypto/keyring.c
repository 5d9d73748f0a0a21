/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Wraps keys with ChaCha20 under the keyring's key, with a counter as the nonce. There is no
 * authentication tag, because a wrapped key either stays in this process or is in a page that is
 * encrypted and authenticated as a whole.
 */
#include "crypto/keyring.h"

#include <sodium.h>
#include <stdlib.h>
#include <string.h>

#include "base/message.h"

struct sl_keyring {
    struct sl_secret *key;
    uint64_t wrap_count;
};

sl_rc sl_keyring_new(struct sl_keyring **ret, struct sl_err *err)
{
    SL_AUTO_FREE(keyring) *r = calloc(1, sizeof *r);

    SL_TRY(sl_check_alloc(r, err));
    SL_TRY(sl_secret_new_random(crypto_stream_chacha20_KEYBYTES, &r->key, err));
    *ret = SL_TAKE(r);
    return SL_OK;
}

void sl_keyring_free(struct sl_keyring *r)
{
    if (r != NULL)
        sl_secret_free(r->key);
    free(r);
}

static void xor_with_keystream(const struct sl_keyring *r, uint64_t number, const uint8_t *from,
                               uint8_t *to)
{
    uint8_t nonce[crypto_stream_chacha20_NONCEBYTES];

    memcpy(nonce, &number, sizeof nonce);
    (void)crypto_stream_chacha20_xor(to, from, SL_WRAPPED_KEY_BYTES, nonce,
                                     sl_secret_expose(r->key).at);
}

struct sl_wrapped_key sl_keyring_wrap(struct sl_keyring *r, const uint8_t key[SL_WRAPPED_KEY_BYTES])
{
    struct sl_wrapped_key k = { .ring = r, .number = ++r->wrap_count };

    xor_with_keystream(r, k.number, key, k.bytes);
    return k;
}

void sl_keyring_unwrap(const struct sl_wrapped_key *k, uint8_t ret[SL_WRAPPED_KEY_BYTES])
{
    if (k->ring != NULL)
        xor_with_keystream(k->ring, k->number, k->bytes, ret);
    else
        memset(ret, 0, SL_WRAPPED_KEY_BYTES);
}

sl_rc sl_keyring_unwrap_to_secret(const struct sl_wrapped_key *k, struct sl_secret **ret,
                                  struct sl_err *err)
{
    if (*ret == NULL)
        SL_TRY(sl_secret_new_zeroed(SL_WRAPPED_KEY_BYTES, ret, err));
    sl_keyring_unwrap(k, sl_secret_fill(*ret));
    return SL_OK;
}

void sl_keyring_unwrap_as_mac_key(struct sl_mac *m, const struct sl_wrapped_key *k)
{
    uint8_t key[SL_WRAPPED_KEY_BYTES];

    sl_keyring_unwrap(k, key);
    sl_mac_set_key(m, (struct sl_view){ key, sizeof key });
    sl_wipe(key, sizeof key);
}
