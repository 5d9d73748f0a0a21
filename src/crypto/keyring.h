/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Keys of which there are many, and a number that others choose. A secret of its own costs four
 * maps of the process, of which Linux grants some 65,000, and 16 KiB. So each is wrapped under one
 * key that only guarded memory has. Wrapped, it says nothing: it may be copied, and lie anywhere.
 */
#pragma once

#include "crypto/derive.h"
#include "crypto/secret.h"

#define SL_WRAPPED_KEY_BYTES 32u

struct sl_keyring;
/* The caller owns *ret. SL_E_SYSTEM when locked memory runs out. */
sl_rc sl_keyring_new(struct sl_keyring **ret, struct sl_err *err);
void sl_keyring_free(struct sl_keyring *r); /* none of its keys is unwrapped after that */
SL_OWNED(keyring)

struct sl_wrapped_key { /* zero: it unwraps to zeroes */
    const struct sl_keyring *ring;
    uint64_t number;
    uint8_t bytes[SL_WRAPPED_KEY_BYTES];
};

/* By one thread at a time. */
struct sl_wrapped_key sl_keyring_wrap(struct sl_keyring *r,
                                      const uint8_t key[SL_WRAPPED_KEY_BYTES]);
/* By any thread, into guarded memory or for one call: whoever asks wipes it. */
void sl_keyring_unwrap(const struct sl_wrapped_key *k, uint8_t ret[SL_WRAPPED_KEY_BYTES]);
/* The same into *ret, which is made where it is NULL; the caller frees it. Fails as making does. */
sl_rc sl_keyring_secret(const struct sl_wrapped_key *k, struct sl_secret **ret, struct sl_err *err);
/* sl_mac_take() of it. */
void sl_mac_take_wrapped(struct sl_mac *m, const struct sl_wrapped_key *k);
