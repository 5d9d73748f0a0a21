/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Creates age keys, and parses and formats their text forms: "AGE-SECRET-KEY-1..." for an identity
 * (secret key) and "age1..." for a recipient (public key).
 */
#include <assert.h>
#include <sodium.h>
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "crypto/bech32.h"
#include "crypto/internal.h"

#define IDENTITY_PREFIX  "AGE-SECRET-KEY-"
#define RECIPIENT_PREFIX "age"

static sl_rc create_identity_from_scalar(struct sl_secret **scalar, struct sl_age_identity **ret,
                                         struct sl_err *err)
{
    SL_AUTO_FREE(age_identity) *identity = calloc(1, sizeof *identity);

    if (identity == NULL)
        return sl_fail_as(err, SL_E_SYSTEM, SL_TAG("out-of-memory"),
                          _("out of memory: cannot allocate a key"));
    identity->scalar = SL_TAKE(*scalar);
    (void)crypto_scalarmult_base(identity->recipient.point, sl_secret_expose(identity->scalar).at);
    *ret = SL_TAKE(identity);
    return SL_OK;
}

sl_rc sl_age_identity_new(struct sl_age_identity **ret, struct sl_err *err)
{
    SL_AUTO_FREE(secret) *scalar = NULL;

    SL_TRY(sl_secret_new_random(SL_AGE_X25519_BYTES, &scalar, err));
    return create_identity_from_scalar(&scalar, ret, err);
}

sl_rc sl_age_identity_from_bytes(struct sl_view scalar, struct sl_age_identity **ret,
                                 struct sl_err *err)
{
    assert(scalar.len == SL_AGE_X25519_BYTES);
    SL_AUTO_FREE(secret) *copy = NULL;

    SL_TRY(sl_secret_copy(scalar, &copy, err));
    return create_identity_from_scalar(&copy, ret, err);
}

/* The error message never quotes the malformed key, which might be secret. */
static const char *describe_bech32_error(enum sl_bech32_result result)
{
    switch (result) {
    case SL_BECH32_MIXED_CASE: return _("the key was mistyped: it mixes upper and lower case");
    case SL_BECH32_BAD_LENGTH: return _("the key is too long or too short");
    case SL_BECH32_BAD_CHARACTER:
        return _("the key was mistyped: it has a character that keys do not use");
    case SL_BECH32_BAD_CHECKSUM:
        return _("the key's checksum is wrong: it was mistyped or is incomplete");
    case SL_BECH32_BAD_PREFIX:
    case SL_BECH32_OK: break;
    }
    return _("the key does not begin with the expected prefix, so it is mistyped or another kind "
             "of key");
}

sl_rc sl_age_identity_parse(struct sl_view text, struct sl_age_identity **ret, struct sl_err *err)
{
    SL_AUTO_FREE(secret) *scalar = NULL;

    SL_TRY(sl_secret_new_zeroed(SL_AGE_X25519_BYTES, &scalar, err));
    enum sl_bech32_result result = sl_bech32_decode(text, IDENTITY_PREFIX, sl_secret_fill(scalar));
    if (result != SL_BECH32_OK)
        return sl_fail(err, SL_E_USAGE,
                       _("this is not a valid private key ('AGE-SECRET-KEY-1...'): %s"),
                       describe_bech32_error(result));
    return create_identity_from_scalar(&scalar, ret, err);
}

void sl_age_identity_free(struct sl_age_identity *identity)
{
    if (identity == NULL)
        return;
    sl_secret_free(identity->scalar);
    free(identity);
}

void sl_age_identity_to_recipient(const struct sl_age_identity *identity,
                                  struct sl_age_recipient *ret)
{
    *ret = identity->recipient;
}

sl_rc sl_age_identity_to_text(const struct sl_age_identity *identity, struct sl_secret **ret,
                              struct sl_err *err)
{
    char text[SL_BECH32_TEXT_MAX];

    SL_TRY(sl_secret_new_zeroed(SL_AGE_IDENTITY_TEXT, ret, err));
    size_t count = sl_bech32_encode(IDENTITY_PREFIX, sl_secret_expose(identity->scalar).at, text);
    assert(count + 1 == SL_AGE_IDENTITY_TEXT);
    memcpy(sl_secret_fill(*ret), text, SL_AGE_IDENTITY_TEXT);
    sl_wipe(text, sizeof text);
    return SL_OK;
}

sl_rc sl_age_identity_copy_secret(const struct sl_age_identity *identity, struct sl_secret **ret,
                                  struct sl_err *err)
{
    return sl_secret_copy(sl_secret_expose(identity->scalar), ret, err);
}

sl_rc sl_age_recipient_parse(struct sl_view text, struct sl_age_recipient *ret, struct sl_err *err)
{
    static const uint8_t any_scalar[SL_AGE_X25519_BYTES] = { 8 };
    struct sl_age_recipient r = { 0 };
    uint8_t product[SL_AGE_X25519_BYTES];

    if (text.len >= strlen(IDENTITY_PREFIX) &&
        strncasecmp((const char *)text.at, IDENTITY_PREFIX, strlen(IDENTITY_PREFIX)) == 0)
        return sl_fail(err, SL_E_USAGE,
                       _("this is a secret key, not a public key: do not share it"));
    enum sl_bech32_result result = sl_bech32_decode(text, RECIPIENT_PREFIX, r.point);
    if (result != SL_BECH32_OK)
        return sl_fail(err, SL_E_USAGE,
                       _("this is not a valid public key to encrypt for ('age1...'): %s"),
                       describe_bech32_error(result));
    /* A low-order point would give a shared secret that everybody knows. */
    if (!sl_x25519(product, any_scalar, r.point))
        return sl_fail(
            err, SL_E_USAGE,
            _("this public key is unsafe: anyone could decrypt files that are encrypted to it"));
    *ret = r;
    return SL_OK;
}

void sl_age_recipient_to_text(const struct sl_age_recipient *r, char ret[SL_AGE_RECIPIENT_TEXT])
{
    char text[SL_BECH32_TEXT_MAX];
    size_t count = sl_bech32_encode(RECIPIENT_PREFIX, r->point, text);

    assert(count + 1 == SL_AGE_RECIPIENT_TEXT);
    memcpy(ret, text, SL_AGE_RECIPIENT_TEXT);
}
