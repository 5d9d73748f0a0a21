/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Storage for many keys, whose number other people control. A separate guarded secret costs 16 KiB
 * and four memory mappings, of which Linux allows a process about 65,000. Each key is therefore
 * wrapped under one key that exists only in guarded memory. A wrapped key reveals nothing, and may
 * be copied and stored anywhere.
 */
#pragma once

#include "crypto/derive.h"
#include "crypto/secret.h"

#define SL_WRAPPED_KEY_BYTES 32u

struct sl_keyring;
/* Creates a keyring. The caller owns *ret. Returns SL_E_SYSTEM if out of locked memory. */
sl_rc sl_keyring_new(struct sl_keyring **ret, struct sl_err *err);
void sl_keyring_free(struct sl_keyring *r); /* its keys must not be unwrapped afterwards */
SL_OWNED(keyring)

struct sl_wrapped_key { /* all zeros unwraps to zeros */
    const struct sl_keyring *ring;
    uint64_t number;
    uint8_t bytes[SL_WRAPPED_KEY_BYTES];
};

/* Wraps a key. Not thread-safe. */
struct sl_wrapped_key sl_keyring_wrap(struct sl_keyring *r,
                                      const uint8_t key[SL_WRAPPED_KEY_BYTES]);
/* Unwraps a key; thread-safe. `ret` must be guarded memory, or a short-lived buffer that the caller
 * wipes. */
void sl_keyring_unwrap(const struct sl_wrapped_key *k, uint8_t ret[SL_WRAPPED_KEY_BYTES]);
/* Unwraps a key into the secret *ret, allocating it if it is NULL. The caller frees it. Fails only
 * if the allocation fails. */
sl_rc sl_keyring_unwrap_to_secret(const struct sl_wrapped_key *k, struct sl_secret **ret,
                                  struct sl_err *err);
/* Calls sl_mac_set_key() with the unwrapped key. */
void sl_keyring_unwrap_as_mac_key(struct sl_mac *m, const struct sl_wrapped_key *k);
