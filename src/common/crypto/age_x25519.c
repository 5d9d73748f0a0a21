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

static void derive_wrap_key(const uint8_t shared[SL_AGE_X25519_BYTES], const uint8_t *share,
                            const struct sl_age_recipient *to, struct sl_aead *a)
{
    uint8_t salt[2u * SL_AGE_X25519_BYTES];
    uint8_t key[SL_AEAD_KEY_BYTES];

    memcpy(salt, share, SL_AGE_X25519_BYTES);
    memcpy(salt + SL_AGE_X25519_BYTES, to->point, SL_AGE_X25519_BYTES);
    sl_hkdf_sha256((struct sl_view){ shared, SL_AGE_X25519_BYTES },
                   (struct sl_view){ salt, sizeof salt }, sl_view_of(LABEL), key, sizeof key);
    sl_aead_key(a, key);
    sl_wipe(key, sizeof key);
}

sl_rc sl_age_x25519_wrap(struct sl_aead *a, const struct sl_age_recipient *to,
                         struct sl_view file_key, struct sl_buf *out, struct sl_err *err)
{
    uint8_t secret[SL_AGE_X25519_BYTES];
    uint8_t shared[SL_AGE_X25519_BYTES];
    uint8_t share[SL_AGE_X25519_BYTES];

    sl_random(secret, sizeof secret);
    (void)crypto_scalarmult_base(share, secret); /* always 0 */
    bool sound = sl_x25519(shared, secret, to->point);
    sl_wipe(secret, sizeof secret);
    if (!sound)
        return sl_fail(
            err, SL_E_USAGE,
            _("this public key is unsafe: anyone could decrypt files that are encrypted to it"));
    derive_wrap_key(shared, share, to, a);
    sl_wipe(shared, sizeof shared);
    return sl_age_stanza_seal(a, "X25519", (struct sl_view){ share, sizeof share }, "", file_key,
                              out, err);
}

sl_rc sl_age_x25519_check(const struct sl_age_stanza *s, struct sl_err *err)
{
    uint8_t share[SL_AGE_X25519_BYTES];

    if (s->arg_count != 2)
        return sl_fail(err, SL_E_BROKEN,
                       _("the encrypted file is damaged: a recipient's line (X25519) in its header "
                         "has the wrong number of fields (%zu)"),
                       s->arg_count);
    if (!sl_age_bytes_read(s->args[1], share, sizeof share))
        return sl_fail(
            err, SL_E_BROKEN,
            _("the encrypted file is damaged: an X25519 public key in its header is malformed"));
    if (s->body_bytes != SL_AGE_WRAPPED_BYTES) /* before opening: no partitioning oracle */
        return sl_fail(
            err, SL_E_BROKEN,
            _("the encrypted file is damaged: the key in its header has the wrong length"));
    return SL_OK;
}

sl_rc sl_age_x25519_unwrap(struct sl_aead *a, const struct sl_age_identity *with,
                           const struct sl_age_stanza *s, uint8_t file_key[SL_AGE_FILE_KEY_BYTES],
                           bool *fits, struct sl_err *err)
{
    uint8_t share[SL_AGE_X25519_BYTES];
    uint8_t shared[SL_AGE_X25519_BYTES];

    if (!sl_age_bytes_read(s->args[1], share, sizeof share) ||
        !sl_x25519(shared, sl_secret_expose(with->scalar).at, share))
        return sl_fail(err, SL_E_BROKEN,
                       _("the encrypted file is invalid: an X25519 public key in its header is "
                         "unsafe (low-order point), so anyone could decrypt the file"));
    derive_wrap_key(shared, share, &with->recipient, a);
    sl_wipe(shared, sizeof shared);
    *fits = sl_age_stanza_open(a, s, file_key);
    return SL_OK;
}
