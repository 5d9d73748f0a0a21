/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * ChaCha20-Poly1305 for single short messages, using libsodium, which needs no context.
 */
#include <sodium.h>

#include "crypto/aead.h"

void sl_aead_seal_oneshot(const uint8_t key[SL_AEAD_KEY_BYTES],
                          const uint8_t nonce[SL_AEAD_NONCE_BYTES], struct sl_view in, uint8_t *out,
                          uint8_t tag[SL_AEAD_TAG_BYTES])
{
    (void)crypto_aead_chacha20poly1305_ietf_encrypt_detached(out, tag, NULL, in.at, in.len, NULL, 0,
                                                             NULL, nonce, key);
}

bool sl_aead_open_oneshot(const uint8_t key[SL_AEAD_KEY_BYTES],
                          const uint8_t nonce[SL_AEAD_NONCE_BYTES], struct sl_view in,
                          const uint8_t tag[SL_AEAD_TAG_BYTES], uint8_t *out)
{
    return crypto_aead_chacha20poly1305_ietf_decrypt_detached(out, NULL, in.at, in.len, tag, NULL,
                                                              0, nonce, key) == 0;
}
