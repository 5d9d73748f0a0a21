/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Creates the key of a locker after setup, and computes the id that binds that key to its name.
 */
#include "quorum/later_locker.h"

#include <string.h>

#include "base/message.h"
#include "format/field_writer.h"
#include "quorum/internal.h"

void sl_later_locker_derive_id(const uint8_t production[SL_PRODUCTION_BYTES],
                               const struct sl_point *c, const char *recipient, const char *name,
                               struct sl_id *ret)
{
    static const char purpose[] = "safelight/1 locker id"; /* The terminating NUL is hashed too. */
    /* Zeros replace the point C in a production without trustees. They cannot collide with a valid
     * point (QUORUM-10). */
    static const struct sl_point no_trustees;
    const size_t recipient_len = strlen(recipient), name_len = strlen(name);
    const uint8_t recipient_bytes[] = { (uint8_t)recipient_len, (uint8_t)(recipient_len >> 8) };
    const uint8_t name_bytes[] = { (uint8_t)name_len, (uint8_t)(name_len >> 8) };
    const struct sl_view pieces[] = {
        { (const uint8_t *)purpose, sizeof purpose },
        { production, SL_PRODUCTION_BYTES },
        { (c != NULL ? c : &no_trustees)->bytes, SL_POINT_BYTES },
        { recipient_bytes, sizeof recipient_bytes },
        sl_view_of(recipient),
        { name_bytes, sizeof name_bytes },
        sl_view_of(name),
    };
    uint8_t hash[SL_SHA256_BYTES];

    sl_sha256_of_pieces(pieces, sizeof pieces / sizeof *pieces, hash);
    memcpy(ret->bytes, hash, sizeof ret->bytes);
}

void sl_later_locker_id_from_key(const struct sl_locker_key *key, const char *name,
                                 struct sl_id *ret)
{
    sl_later_locker_derive_id(key->production, &key->c, key->recipient, name, ret);
}

bool sl_later_locker_matches_name(const struct sl_locker_key *key, const char *name)
{
    struct sl_id id;

    if (key->epoch != 0 || sl_alias_check(sl_view_of(name), "", NULL) != SL_OK)
        return false;
    sl_later_locker_id_from_key(key, name, &id);
    return sl_id_equal(&id, &key->locker);
}

/* Encodes the new key, then parses, verifies and decrypts it as the trustees and a requester will.
 * The random scalar r of the encryption takes the place of the shares. */
static sl_rc self_test_decryption(const struct sl_quorum *at_setup, const struct sl_locker_key *key,
                                  const char *name, const struct sl_secret *r, struct sl_err *err)
{
    uint8_t bytes[SL_LOCKER_KEY_BYTES_MAX];
    struct sl_buf encoded = sl_buf_fixed(bytes, sizeof bytes);
    SL_AUTO_FREE(age_identity) *identity = NULL;
    struct sl_locker_key parsed;
    struct sl_point shared;

    SL_TRY(sl_locker_key_write(key, &encoded, err));
    SL_TRY(sl_locker_key_read(sl_buf_view(&encoded), &parsed, err));
    SL_TRY(sl_locker_key_verify(at_setup, &parsed, err));
    if (!sl_later_locker_matches_name(&parsed, name) ||
        !sl_point_mul_secret(&at_setup->commitments[0], r, &shared))
        return sl_fail(err, SL_E_BROKEN,
                       _("the encrypted locker key cannot be used: it belongs to another locker"));
    /* Decrypting also checks that the identity matches the locker's recipient (QUORUM-15). */
    const sl_rc rc = sl_quorum_decrypt_locker_key(at_setup, &parsed, &shared, &identity, err);
    sl_wipe(&shared, sizeof shared);
    return rc;
}

sl_rc sl_later_locker_generate_key(const struct sl_quorum *q, const struct sl_quorum *at_setup,
                                   const char *name, struct sl_locker_key *ret, struct sl_err *err)
{
    SL_AUTO_FREE(age_identity) *identity = NULL;

    SL_TRY(sl_age_identity_new(&identity, err));
    return sl_later_locker_encrypt_key(q, at_setup, name, identity, ret, err);
}

sl_rc sl_later_locker_encrypt_key(const struct sl_quorum *q, const struct sl_quorum *at_setup,
                                  const char *name, const struct sl_age_identity *identity,
                                  struct sl_locker_key *ret, struct sl_err *err)
{
    SL_AUTO_FREE(secret) *r = NULL;
    struct sl_locker_key locker_key = { 0 };
    struct sl_age_recipient recipient;

    SL_TRY(sl_alias_check(sl_view_of(name), _("locker"), err));
    SL_TRY(sl_scalar_generate(&r, err));
    if (!sl_point_mul_base_secret(r, &locker_key.c))
        return sl_quorum_fail_broken_rng(err);
    memcpy(locker_key.production, q->production, sizeof locker_key.production);
    sl_age_identity_to_recipient(identity, &recipient);
    sl_age_recipient_to_text(&recipient, locker_key.recipient);
    sl_later_locker_id_from_key(&locker_key, name, &locker_key.locker);
    SL_TRY(sl_quorum_encrypt_key_unchecked(q, identity, r, &locker_key, err));
    SL_TRY(self_test_decryption(at_setup, &locker_key, name, r, err));
    *ret = locker_key;
    return SL_OK;
}
