/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Encrypts a locker's identity to the quorum with the threshold scheme TDH2, verifies such a
 * ciphertext, and decrypts it once enough answers have yielded the shared point r Y. See
 * docs/format/quorum.md.
 */
#include "quorum/locker_key.h"

#include <assert.h>
#include <string.h>

#include "base/io_error.h"
#include "base/message.h"
#include "crypto/aead.h"
#include "crypto/derive.h"
#include "format/field_writer.h"
#include "quorum/internal.h"

#define MAGIC                "SLLOCKR\n"
#define CONTEXT              "safelight/1 locker-"
#define KEY_PURPOSE          "safelight/1 locker key" /* The terminating NUL is hashed too. */
#define PROOF_PURPOSE        "safelight/1 locker proof"
#define GENERATOR_DST        "safelight/1 hash to group"
#define GENERATOR_NAME       "safelight/1 second generator"
#define TRANSCRIPT_BYTES_MAX (256u + SL_RECIPIENT_MAX + SL_LOCKER_KEY_CIPHERTEXT_MAX)

_Static_assert(SL_LOCKER_CONTEXT_BYTES == sizeof CONTEXT - 1 + SL_SHA256_BYTES, "a context");
_Static_assert(SL_AGE_IDENTITY_TEXT - 1 <= SL_LOCKER_KEY_PLAINTEXT_MAX, "an identity fits");

void sl_quorum_second_generator(struct sl_point *ret)
{
    struct sl_view dst = { (const uint8_t *)GENERATOR_DST, sizeof GENERATOR_DST - 1 };
    struct sl_view name = { (const uint8_t *)GENERATOR_NAME, sizeof GENERATOR_NAME - 1 };

    sl_group_hash_to_point(dst, &name, 1, ret);
}

/* Writes the values that both the wrapping key and the proof are bound to: the production, the
 * quorum's public key Y, and the locker's id, epoch and recipient. */
static void write_locker_binding(struct sl_writer *writer, const struct sl_quorum *q,
                                 const struct sl_locker_key *locker_key)
{
    size_t recipient_bytes = strlen(locker_key->recipient);

    sl_writer_bytes(writer, q->production, sizeof q->production);
    sl_writer_bytes(writer, q->commitments[0].bytes, SL_POINT_BYTES);
    sl_writer_bytes(writer, locker_key->locker.bytes, SL_ID_BYTES);
    sl_writer_u32(writer, locker_key->epoch);
    sl_writer_u16(writer, (uint16_t)recipient_bytes);
    sl_writer_bytes(writer, locker_key->recipient, recipient_bytes);
}

/* Derives the symmetric key that encrypts the locker's identity from the shared point r Y
 * (QUORUM-14). */
static void derive_wrapping_key(const struct sl_quorum *q, const struct sl_locker_key *locker_key,
                                const struct sl_point *shared, uint8_t ret[SL_AEAD_KEY_BYTES])
{
    uint8_t info[TRANSCRIPT_BYTES_MAX];
    struct sl_buf out = sl_buf_fixed(info, sizeof info);
    struct sl_writer writer = sl_writer_to(&out, NULL);

    sl_writer_bytes(&writer, KEY_PURPOSE, sizeof KEY_PURPOSE);
    write_locker_binding(&writer, q, locker_key);
    assert(writer.rc == SL_OK);
    sl_hkdf_sha256((struct sl_view){ shared->bytes, sizeof shared->bytes },
                   (struct sl_view){ locker_key->c.bytes, sizeof locker_key->c.bytes },
                   (struct sl_view){ info, out.len }, ret, SL_AEAD_KEY_BYTES);
}

/* The proof's context hashes every other field of the encrypted key, including the points C and C',
 * so that none can be changed (QUORUM-13). */
static void make_proof_context(const struct sl_quorum *q, const struct sl_locker_key *locker_key,
                               uint8_t ret[SL_LOCKER_CONTEXT_BYTES])
{
    uint8_t transcript[TRANSCRIPT_BYTES_MAX];
    struct sl_buf out = sl_buf_fixed(transcript, sizeof transcript);
    struct sl_writer writer = sl_writer_to(&out, NULL);

    sl_writer_bytes(&writer, PROOF_PURPOSE, sizeof PROOF_PURPOSE);
    write_locker_binding(&writer, q, locker_key);
    sl_writer_u16(&writer, (uint16_t)locker_key->ciphertext_bytes);
    sl_writer_bytes(&writer, locker_key->ciphertext, locker_key->ciphertext_bytes);
    sl_writer_bytes(&writer, locker_key->c.bytes, SL_POINT_BYTES);
    sl_writer_bytes(&writer, locker_key->c2.bytes, SL_POINT_BYTES);
    assert(writer.rc == SL_OK);
    memcpy(ret, CONTEXT, sizeof CONTEXT - 1);
    sl_sha256_of((struct sl_view){ transcript, out.len }, ret + sizeof CONTEXT - 1);
}

struct sl_dleq_statement sl_quorum_locker_dleq_statement(const struct sl_quorum *q,
                                                         const struct sl_locker_key *locker_key,
                                                         uint8_t context[SL_LOCKER_CONTEXT_BYTES],
                                                         struct sl_point *base2)
{
    sl_quorum_second_generator(base2);
    make_proof_context(q, locker_key, context);
    return (struct sl_dleq_statement){ .context = { context, SL_LOCKER_CONTEXT_BYTES },
                                       .key = &locker_key->c,
                                       .from = base2,
                                       .to = &locker_key->c2,
                                       .count = 1 };
}

static sl_rc encrypt_identity(const struct sl_quorum *q, const struct sl_age_identity *identity,
                              const struct sl_point *shared, struct sl_locker_key *locker_key,
                              struct sl_err *err)
{
    /* A zero nonce is safe, because each key encrypts only one message. */
    static const uint8_t nonce[SL_AEAD_NONCE_BYTES];
    uint8_t key[SL_AEAD_KEY_BYTES];
    SL_AUTO_FREE(secret) *text = NULL;
    SL_AUTO_FREE(aead) *aead = NULL;

    SL_TRY(sl_age_identity_to_text(identity, &text, err));
    SL_TRY(sl_aead_new(&aead, err));
    struct sl_view plain = sl_secret_expose(text);
    plain.len = strlen((const char *)plain.at);
    derive_wrapping_key(q, locker_key, shared, key);
    sl_aead_set_key(aead, key);
    sl_wipe(key, sizeof key);
    sl_aead_seal(aead, nonce, (struct sl_view){ 0 }, plain.at, plain.len, locker_key->ciphertext,
                 locker_key->ciphertext + plain.len);
    locker_key->ciphertext_bytes = plain.len + SL_AEAD_TAG_BYTES;
    return SL_OK;
}

sl_rc sl_quorum_encrypt_key_unchecked(const struct sl_quorum *q,
                                      const struct sl_age_identity *identity,
                                      const struct sl_secret *r, struct sl_locker_key *locker_key,
                                      struct sl_err *err)
{
    uint8_t context[SL_LOCKER_CONTEXT_BYTES];
    struct sl_point shared, base2;

    sl_quorum_second_generator(&base2);
    if (!sl_point_mul_base_secret(r, &locker_key->c) ||
        !sl_point_mul_secret(&base2, r, &locker_key->c2) ||
        !sl_point_mul_secret(&q->commitments[0], r, &shared))
        return sl_quorum_fail_broken_rng(err);
    sl_rc rc = encrypt_identity(q, identity, &shared, locker_key, err);
    sl_wipe(&shared, sizeof shared);
    SL_TRY(rc);
    struct sl_dleq_statement s = sl_quorum_locker_dleq_statement(q, locker_key, context, &base2);
    return sl_quorum_dleq_prove(&s, r, &locker_key->proof, err);
}

sl_rc sl_locker_key_encrypt(const struct sl_quorum *q, const struct sl_id *locker, uint32_t epoch,
                            const struct sl_age_identity *identity, struct sl_locker_key *ret,
                            struct sl_err *err)
{
    struct sl_locker_key locker_key = { .locker = *locker, .epoch = epoch };
    struct sl_age_recipient recipient;
    SL_AUTO_FREE(secret) *r = NULL;

    memcpy(locker_key.production, q->production, sizeof locker_key.production);
    sl_age_identity_to_recipient(identity, &recipient);
    sl_age_recipient_to_text(&recipient, locker_key.recipient);
    SL_TRY(sl_scalar_generate(&r, err));
    SL_TRY(sl_quorum_encrypt_key_unchecked(q, identity, r, &locker_key, err));
    SL_TRY(sl_locker_key_verify(q, &locker_key, err));
    *ret = locker_key;
    return SL_OK;
}

sl_rc sl_locker_key_verify(const struct sl_quorum *q, const struct sl_locker_key *locker_key,
                           struct sl_err *err)
{
    uint8_t context[SL_LOCKER_CONTEXT_BYTES];
    struct sl_point base2;

    /* The key must belong to the reader's production (QUORUM-12). */
    if (!sl_constant_time_equal(locker_key->production, q->production,
                                sizeof locker_key->production))
        return sl_fail_as(err, SL_E_REFUSED, SL_TAG("file-for-other"),
                          _("an encrypted locker key belongs to another production"));
    struct sl_dleq_statement s = sl_quorum_locker_dleq_statement(q, locker_key, context, &base2);
    /* The proof shows that the creator knew the random scalar r, and so did not derive this key
     * from another locker's (QUORUM-13). */
    if (!sl_quorum_dleq_verify(&s, &locker_key->proof))
        return sl_fail_as(
            err, SL_E_REFUSED, SL_TAG("may-be-forged"),
            _("an encrypted locker key was altered, or was not made for these trustees\n"
              "  approving it could unlock a different locker: nobody should approve it"));
    return SL_OK;
}

/* A decrypted identity is trusted only if its public key is the locker's recipient. */
static sl_rc parse_locker_identity(const struct sl_locker_key *locker_key, struct sl_view plain,
                                   struct sl_age_identity **ret, struct sl_err *err)
{
    SL_AUTO_FREE(age_identity) *identity = NULL;
    char text[SL_AGE_RECIPIENT_TEXT];
    struct sl_age_recipient recipient;

    SL_TRY(sl_age_identity_parse(plain, &identity, err));
    sl_age_identity_to_recipient(identity, &recipient);
    sl_age_recipient_to_text(&recipient, text);
    if (strcmp(text, locker_key->recipient) != 0)
        return sl_fail(err, SL_E_BROKEN,
                       _("the encrypted locker key cannot be used: it belongs to another locker"));
    *ret = SL_TAKE(identity);
    return SL_OK;
}

sl_rc sl_quorum_decrypt_locker_key(const struct sl_quorum *q,
                                   const struct sl_locker_key *locker_key,
                                   const struct sl_point *shared, struct sl_age_identity **ret,
                                   struct sl_err *err)
{
    static const uint8_t nonce[SL_AEAD_NONCE_BYTES];
    size_t plain_bytes = locker_key->ciphertext_bytes - SL_AEAD_TAG_BYTES;
    uint8_t key[SL_AEAD_KEY_BYTES];
    SL_AUTO_FREE(secret) *plain = NULL;
    SL_AUTO_FREE(aead) *aead = NULL;

    assert(locker_key->ciphertext_bytes > SL_AEAD_TAG_BYTES &&
           plain_bytes <= SL_LOCKER_KEY_PLAINTEXT_MAX);
    SL_TRY(sl_secret_new_zeroed(plain_bytes, &plain, err));
    SL_TRY(sl_aead_new(&aead, err));
    derive_wrapping_key(q, locker_key, shared, key);
    sl_aead_set_key(aead, key);
    sl_wipe(key, sizeof key);
    /* The cipher uses a zero nonce and no associated data (QUORUM-14). */
    if (!sl_aead_open(aead, nonce, (struct sl_view){ 0 }, locker_key->ciphertext, plain_bytes,
                      locker_key->ciphertext + plain_bytes, sl_secret_fill(plain)))
        return sl_fail(err, SL_E_BROKEN,
                       _("the locker's key cannot be decrypted with the trustees' approvals"));
    /* The identity must match the locker's recipient (QUORUM-15). */
    const sl_rc rc = parse_locker_identity(locker_key, sl_secret_expose(plain), ret, err);
    SL_TRY(sl_only_io_error(rc));
    if (rc != SL_OK)
        return sl_fail(err, SL_E_BROKEN,
                       _("the decrypted key is not the key of this locker\n"
                         "  the locker was created incorrectly: its content cannot be read without "
                         "the right key"));
    return SL_OK;
}

static sl_rc check_locker_key_field_lengths(size_t recipient_bytes, size_t ciphertext_bytes,
                                            struct sl_err *err)
{
    /* The recipient must have 1 to 2048 bytes (QUORUM-11). */
    if (recipient_bytes < 1 || recipient_bytes > SL_RECIPIENT_MAX)
        return sl_fail(err, SL_E_BROKEN,
                       _("a locker's public key is %zu bytes long; expected 1 to %u"),
                       recipient_bytes, SL_RECIPIENT_MAX);
    /* The ciphertext must have 17 to 528 bytes, including its tag (QUORUM-11). */
    if (ciphertext_bytes <= SL_AEAD_TAG_BYTES || ciphertext_bytes > SL_LOCKER_KEY_CIPHERTEXT_MAX)
        return sl_fail(err, SL_E_BROKEN,
                       _("a locker's encrypted key is %zu bytes long; expected %u to %u"),
                       ciphertext_bytes, SL_AEAD_TAG_BYTES + 1, SL_LOCKER_KEY_CIPHERTEXT_MAX);
    return SL_OK;
}

sl_rc sl_locker_key_write(const struct sl_locker_key *locker_key, struct sl_buf *out,
                          struct sl_err *err)
{
    size_t recipient_bytes = strnlen(locker_key->recipient, sizeof locker_key->recipient);
    struct sl_writer writer = sl_writer_to(out, err);

    SL_TRY(check_locker_key_field_lengths(recipient_bytes, locker_key->ciphertext_bytes, err));
    sl_writer_magic(&writer, MAGIC);
    sl_writer_u16(&writer, SL_QUORUM_SUITE);
    sl_writer_u16(&writer, (uint16_t)recipient_bytes);
    sl_writer_u16(&writer, (uint16_t)locker_key->ciphertext_bytes);
    sl_writer_u16(&writer, 0);
    sl_writer_u32(&writer, locker_key->epoch);
    sl_writer_bytes(&writer, locker_key->locker.bytes, SL_ID_BYTES);
    sl_writer_bytes(&writer, locker_key->production, sizeof locker_key->production);
    sl_writer_bytes(&writer, locker_key->c.bytes, SL_POINT_BYTES);
    sl_writer_bytes(&writer, locker_key->c2.bytes, SL_POINT_BYTES);
    sl_writer_bytes(&writer, locker_key->proof.challenge.bytes, SL_SCALAR_BYTES);
    sl_writer_bytes(&writer, locker_key->proof.response.bytes, SL_SCALAR_BYTES);
    sl_writer_bytes(&writer, locker_key->recipient, recipient_bytes);
    sl_writer_bytes(&writer, locker_key->ciphertext, locker_key->ciphertext_bytes);
    return sl_writer_finish(&writer);
}

/* Checks only that the points and the proof are well formed. The proof is not verified here. */
static sl_rc read_group_fields(struct sl_cur *c, struct sl_locker_key *locker_key,
                               struct sl_err *err)
{
    bool points_valid = sl_quorum_read_point(c, &locker_key->c);

    /* Read the second point even if the first is invalid, so that the cursor advances. */
    points_valid = sl_quorum_read_point(c, &locker_key->c2) && points_valid;
    bool proof_valid = sl_quorum_read_dleq_proof(c, &locker_key->proof);
    if (c->failed)
        return sl_cur_end(c, _("an encrypted locker key"), err);
    /* Points and scalars must be canonical, and no point may be the identity element
     * (QUORUM-10). */
    if (!points_valid || !proof_valid)
        return sl_fail(
            err, SL_E_BROKEN,
            _("an encrypted locker key is damaged: it contains an invalid cryptographic value"));
    return SL_OK;
}

sl_rc sl_locker_key_read(struct sl_view in, struct sl_locker_key *ret, struct sl_err *err)
{
    const char *what = _("an encrypted locker key");
    struct sl_cur c = sl_cur_over(in);
    struct sl_locker_key locker_key = { 0 };

    /* The magic and the version must be known (QUORUM-11). */
    SL_TRY(sl_field_read_magic(&c, MAGIC, what, err));
    uint16_t suite = sl_cur_u16(&c);
    uint16_t recipient_bytes = sl_cur_u16(&c);
    locker_key.ciphertext_bytes = sl_cur_u16(&c);
    uint16_t reserved = sl_cur_u16(&c);
    locker_key.epoch = sl_cur_u32(&c);
    sl_cur_copy(&c, locker_key.locker.bytes, SL_ID_BYTES);
    sl_cur_copy(&c, locker_key.production, sizeof locker_key.production);
    if (c.failed)
        return sl_cur_end(&c, what, err);
    /* The cipher suite must be known, and the reserved field zero (QUORUM-11). */
    if (suite != SL_QUORUM_SUITE || reserved != 0)
        return sl_fail(
            err, SL_E_BROKEN,
            _("%s uses an unsupported encryption method (cipher suite %u; only %u is supported)"),
            what, suite, SL_QUORUM_SUITE);
    SL_TRY(check_locker_key_field_lengths(recipient_bytes, locker_key.ciphertext_bytes, err));
    SL_TRY(read_group_fields(&c, &locker_key, err));
    SL_TRY(sl_field_read_text(&c, recipient_bytes, 1, SL_RECIPIENT_MAX, locker_key.recipient,
                              _("a locker's public key"), err));
    sl_cur_copy(&c, locker_key.ciphertext, locker_key.ciphertext_bytes);
    SL_TRY(sl_cur_end(&c, what, err)); /* No bytes may follow the last field (QUORUM-11). */
    *ret = locker_key;
    return SL_OK;
}
