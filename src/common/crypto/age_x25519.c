/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The X25519 recipient of age (C2SP age.md, "The X25519 recipient type"). Each stanza has its own
 * ephemeral share, and the wrapping key is derived from both public keys and the shared secret.
 * libsodium does the scalar multiplication.
 */
#include <sodium.h>
#include <string.h>

#include "base/message.h"
#include "crypto/derive.h"
#include "crypto/internal.h"

#define LABEL "age-encryption.org/v1/X25519"

_Static_assert(SL_AGE_X25519_BYTES == crypto_scalarmult_BYTES, "X25519");

bool sl_x25519(uint8_t ret[SL_AGE_X25519_BYTES], const uint8_t scalar[SL_AGE_X25519_BYTES],
               const uint8_t point[SL_AGE_X25519_BYTES])
{
    if (crypto_scalarmult(ret, scalar, point) == 0 && !sodium_is_zero(ret, SL_AGE_X25519_BYTES))
        return true;
    sl_wipe(ret, SL_AGE_X25519_BYTES);
    return false;
}

static void set_wrap_key(const uint8_t shared[SL_AGE_X25519_BYTES], const uint8_t *ephemeral_share,
                         const struct sl_age_recipient *recipient, struct sl_aead *aead)
{
    uint8_t salt[2u * SL_AGE_X25519_BYTES];
    uint8_t key[SL_AEAD_KEY_BYTES];

    memcpy(salt, ephemeral_share, SL_AGE_X25519_BYTES);
    memcpy(salt + SL_AGE_X25519_BYTES, recipient->point, SL_AGE_X25519_BYTES);
    sl_hkdf_sha256((struct sl_view){ shared, SL_AGE_X25519_BYTES },
                   (struct sl_view){ salt, sizeof salt }, sl_view_of(LABEL), key, sizeof key);
    sl_aead_set_key(aead, key);
    sl_wipe(key, sizeof key);
}

sl_rc sl_age_x25519_wrap(struct sl_aead *aead, const struct sl_age_recipient *recipient,
                         struct sl_view file_key, struct sl_buf *out, struct sl_err *err)
{
    uint8_t secret[SL_AGE_X25519_BYTES];
    uint8_t shared[SL_AGE_X25519_BYTES];
    uint8_t ephemeral_share[SL_AGE_X25519_BYTES];

    sl_random_bytes(secret, sizeof secret);
    (void)crypto_scalarmult_base(ephemeral_share, secret); /* Deriving a public key cannot fail. */
    bool valid = sl_x25519(shared, secret, recipient->point);
    sl_wipe(secret, sizeof secret);
    if (!valid)
        return sl_fail(
            err, SL_E_USAGE,
            _("this public key is unsafe: anyone could decrypt files that are encrypted to it"));
    set_wrap_key(shared, ephemeral_share, recipient, aead);
    sl_wipe(shared, sizeof shared);
    return sl_age_stanza_write_wrapped_key(
        aead, "X25519", (struct sl_view){ ephemeral_share, sizeof ephemeral_share }, "", file_key,
        out, err);
}

sl_rc sl_age_x25519_check_stanza(const struct sl_age_stanza *stanza, struct sl_err *err)
{
    uint8_t ephemeral_share[SL_AGE_X25519_BYTES];

    if (stanza->arg_count != 2)
        return sl_fail_as(
            err, SL_E_BROKEN, SL_TAG("file-damaged"),
            _("the encrypted file is damaged: a recipient's line (X25519) in its header "
              "has the wrong number of fields (%zu)"),
            stanza->arg_count);
    if (!sl_age_decode_base64(stanza->args[1], ephemeral_share, sizeof ephemeral_share))
        return sl_fail_as(
            err, SL_E_BROKEN, SL_TAG("file-damaged"),
            _("the encrypted file is damaged: an X25519 public key in its header is malformed"));
    /* Checking the length before decryption prevents partitioning oracle attacks, in which one long
     * ciphertext tests many keys. */
    if (stanza->body_bytes != SL_AGE_WRAPPED_BYTES)
        return sl_fail_as(
            err, SL_E_BROKEN, SL_TAG("file-damaged"),
            _("the encrypted file is damaged: the key in its header has the wrong length"));
    return SL_OK;
}

sl_rc sl_age_x25519_unwrap(struct sl_aead *aead, const struct sl_age_identity *identity,
                           const struct sl_age_stanza *stanza,
                           uint8_t file_key[SL_AGE_FILE_KEY_BYTES], bool *matched,
                           struct sl_err *err)
{
    uint8_t ephemeral_share[SL_AGE_X25519_BYTES];
    uint8_t shared[SL_AGE_X25519_BYTES];

    if (!sl_age_decode_base64(stanza->args[1], ephemeral_share, sizeof ephemeral_share) ||
        !sl_x25519(shared, sl_secret_expose(identity->scalar).at, ephemeral_share))
        return sl_fail_as(err, SL_E_BROKEN, SL_TAG("file-damaged"),
                          _("the encrypted file is invalid: an X25519 public key in its header is "
                            "unsafe (low-order point), so anyone could decrypt the file"));
    set_wrap_key(shared, ephemeral_share, &identity->recipient, aead);
    sl_wipe(shared, sizeof shared);
    *matched = sl_age_stanza_unwrap_key(aead, stanza, file_key);
    return SL_OK;
}
