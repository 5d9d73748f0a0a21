/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Resharing: splits an old trustee's share into sub-shares for new trustees, and verifies and adds
 * up the sub-shares to form the new shares and public block (docs/format/motions.md).
 */
#include "quorum/reshare.h"

#include <assert.h>
#include <string.h>

#include "base/message.h"
#include "crypto/derive.h"
#include "format/field_writer.h"
#include "quorum/internal.h"

#define MAGIC    "SLDEALT\n"
#define DEAL_DST "safelight/1 deal"

/* Returns the new quorum as far as the motion determines it: everything except the commitments. */
static struct sl_quorum init_quorum_from_motion(const struct sl_motion_text *motion)
{
    struct sl_quorum q = { .epoch = motion->epoch + 1,
                           .need = motion->need,
                           .count = motion->count };

    memcpy(q.production, motion->production, sizeof q.production);
    for (size_t i = 0; i < motion->count; i++)
        memcpy(q.keys[i], motion->trustees[i].contact.sign_key, sizeof q.keys[i]);
    return q;
}

static sl_rc check_motion_allows_reshare(const struct sl_motion_text *motion,
                                         const struct sl_quorum *q, struct sl_err *err)
{
    if (!motion->replaces_trustees)
        return sl_fail(err, SL_E_REFUSED,
                       _("cannot make shares for new trustees: this motion names no new trustees"));
    return sl_motion_text_check_fits_quorum(motion, q, err);
}

/* ---- Splitting an old trustee's share ---- */

/* The polynomial is derived from the share and the motion, not chosen at random. A copy of this
 * home, or a command that is repeated after a crash, then produces the same sub-shares (DEAL-2). */
static sl_rc derive_reshare_polynomial(const struct sl_motion_text *motion,
                                       const struct sl_share *share, struct sl_quorum_poly *ret,
                                       struct sl_err *err)
{
    struct sl_view secret = sl_secret_expose(share->key.bytes);
    uint8_t wide[SL_WIDE_BYTES];

    SL_TRY(sl_secret_copy(secret, &ret->coefficients[0], err));
    for (ret->count = 1; ret->count < motion->need; ret->count++) {
        const uint8_t k = (uint8_t)ret->count;
        struct sl_view pieces[] = { secret, { motion->hash, sizeof motion->hash }, { &k, 1 } };
        sl_group_expand_message(sl_view_of(DEAL_DST), pieces, 3, wide, sizeof wide);
        sl_rc rc = sl_scalar_secret_reduce(wide, &ret->coefficients[ret->count], err);
        sl_wipe(wide, sizeof wide);
        SL_TRY(rc);
    }
    return SL_OK;
}

static sl_rc write_encrypted_subshare(const struct sl_motion_trustee *to,
                                      const struct sl_share *subshare, struct sl_writer *writer,
                                      struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) encrypted = sl_buf_upto(SL_RESHARE_SUBSHARE_MAX);
    SL_AUTO_FREE(secret) *plain = NULL;

    SL_TRY(sl_quorum_subshare_write(subshare, &plain, err));
    SL_TRY(sl_age_encrypt(&to->contact.recipient, 1, sl_secret_expose(plain), &encrypted, err));
    sl_writer_with_length(writer, sl_buf_view(&encrypted));
    return SL_OK;
}

static sl_rc write_dealing(const struct sl_motion_text *motion, const struct sl_quorum *sub_quorum,
                           const struct sl_share *subshares, unsigned dealer, struct sl_buf *out,
                           struct sl_err *err)
{
    struct sl_writer writer = sl_writer_to(out, err);

    sl_writer_magic(&writer, MAGIC);
    sl_writer_u16(&writer, SL_QUORUM_SUITE);
    sl_writer_u8(&writer, (uint8_t)dealer);
    sl_writer_u8(&writer, sub_quorum->need);
    sl_writer_u8(&writer, sub_quorum->count);
    sl_writer_zeros(&writer, 3);
    sl_writer_u32(&writer, sub_quorum->epoch);
    sl_writer_bytes(&writer, motion->hash, sizeof motion->hash);
    for (size_t i = 0; i < sub_quorum->need; i++)
        sl_writer_bytes(&writer, sub_quorum->commitments[i].bytes, SL_POINT_BYTES);
    for (size_t i = 0; i < sub_quorum->count; i++)
        SL_TRY(write_encrypted_subshare(&motion->trustees[i], &subshares[i], &writer, err));
    return sl_writer_finish(&writer);
}

sl_rc sl_reshare_split_share_into_dealing(const struct sl_motion_text *motion,
                                          const struct sl_quorum *q, const struct sl_share *share,
                                          struct sl_buf *out, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) body = sl_buf_upto(SL_RESHARE_DEALING_BYTES_MAX);
    struct sl_share subshares[SL_TRUSTEES_MAX] = { 0 };
    SL_AUTO_CLEAR(quorum_poly) p = { 0 };

    SL_TRY(check_motion_allows_reshare(motion, q, err));
    SL_TRY(sl_quorum_verify_share(q, share, err));
    if ((motion->dealers >> share->number & 1) == 0)
        return sl_fail(err, SL_E_REFUSED,
                       _("this motion did not choose trustee %u to make the new trustees' shares"),
                       share->number);
    struct sl_quorum sub_quorum = init_quorum_from_motion(motion);
    SL_TRY(derive_reshare_polynomial(motion, share, &p, err));
    SL_TRY(sl_quorum_poly_make_shares(&p, &sub_quorum, subshares, err));
    sl_rc rc = write_dealing(motion, &sub_quorum, subshares, share->number, &body, err);
    for (size_t i = 0; i < sub_quorum.count; i++)
        sl_share_clear(&subshares[i]);
    return rc == SL_OK ? sl_buf_put(out, sl_buf_view(&body), err) : rc;
}

/* ---- Parsing a dealer's entry ---- */

static sl_rc read_dealing_arrays(struct sl_cur *c, struct sl_reshare_dealing *d, struct sl_err *err)
{
    d->commitments = sl_cur_take(c, d->need * (size_t)SL_POINT_BYTES);
    for (size_t i = 0; i < d->count; i++) {
        d->subshares[i] = sl_cur_take(c, sl_cur_u16(c));
        if (!c->failed &&
            (d->subshares[i].len == 0 || d->subshares[i].len > SL_RESHARE_SUBSHARE_MAX))
            return sl_fail(err, SL_E_BROKEN,
                           _("an encrypted piece of a new trustee's share has the wrong size: %zu "
                             "bytes; expected 1 to %u"),
                           d->subshares[i].len, SL_RESHARE_SUBSHARE_MAX);
    }
    return sl_cur_end(c, _("the journal entry with the new trustees' shares"), err);
}

sl_rc sl_reshare_dealing_read(struct sl_view in, struct sl_reshare_dealing *ret, struct sl_err *err)
{
    const char *what = _("the journal entry with the new trustees' shares");
    struct sl_cur c = sl_cur_over(in);
    struct sl_reshare_dealing d = { 0 };

    SL_TRY(sl_field_read_magic(&c, MAGIC, what, err));
    uint16_t suite = sl_cur_u16(&c);
    d.number = sl_cur_u8(&c);
    d.need = sl_cur_u8(&c);
    d.count = sl_cur_u8(&c);
    SL_TRY(sl_field_read_zeros(&c, 3, what, err));
    d.epoch = sl_cur_u32(&c);
    sl_cur_copy(&c, d.motion_hash, sizeof d.motion_hash);
    if (c.failed)
        return sl_cur_end(&c, what, err);
    SL_TRY(sl_quorum_check_cipher_suites(suite, SL_SUITE_ED25519, what, err));
    if (d.number < 1 || d.number > SL_TRUSTEES_MAX || d.need < 2 || d.need > d.count ||
        d.count > SL_TRUSTEES_MAX)
        return sl_fail(err, SL_E_BROKEN,
                       _("%s is invalid: it gives an impossible trustee number (%u), or an "
                         "impossible rule that %u of %u new trustees must approve"),
                       what, d.number, d.need, d.count);
    SL_TRY(read_dealing_arrays(&c, &d, err));
    *ret = d;
    return SL_OK;
}

/* ---- Adding up the sub-shares ---- */

void sl_reshare_clear(struct sl_reshare *reshare)
{
    sl_secret_free(reshare->share.bytes);
    *reshare = (struct sl_reshare){ 0 };
}

/* Returns the number of the new trustee with this identity, or 0 if there is none. */
static unsigned find_new_trustee_number(const struct sl_motion_text *motion,
                                        const struct sl_age_identity *person)
{
    struct sl_age_recipient r;

    sl_age_identity_to_recipient(person, &r);
    for (unsigned i = 0; i < motion->count; i++)
        if (memcmp(&r, &motion->trustees[i].contact.recipient, sizeof r) == 0)
            return i + 1;
    return 0;
}

sl_rc sl_reshare_init(const struct sl_motion_text *motion, const struct sl_quorum *q,
                      struct sl_age_identity *person, struct sl_reshare *ret, struct sl_err *err)
{
    struct sl_reshare reshare = { .motion = motion, .quorum = q, .person = person };

    SL_TRY(check_motion_allows_reshare(motion, q, err));
    if (person != NULL) {
        reshare.own_number = find_new_trustee_number(motion, person);
        if (reshare.own_number == 0)
            return sl_fail(err, SL_E_REFUSED,
                           _("this motion to replace the trustees does not include your contact "
                             "file, so you get no new share"));
        SL_TRY(sl_secret_new_zeroed(SL_SCALAR_BYTES, &reshare.share.bytes, err));
    }
    *ret = reshare;
    return SL_OK;
}

/* Computes the Lagrange coefficient of dealer `number` among the motion's dealers. */
static void dealer_lagrange_coefficient(const struct sl_motion_text *motion, unsigned number,
                                        struct sl_scalar *ret)
{
    uint8_t numbers[SL_TRUSTEES_MAX];
    size_t count = 0, position = 0;

    for (unsigned i = 1; i <= SL_TRUSTEES_MAX; i++) {
        if ((motion->dealers >> i & 1) == 0)
            continue;
        position = i == number ? count : position;
        numbers[count++] = (uint8_t)i;
    }
    sl_quorum_lagrange_coefficient(numbers, count, position, ret);
}

/* Does the checks of a dealer's entry that need no secret (DEAL-3). *ret receives the new quorum
 * with only this dealer's commitments, for verifying the sub-shares. */
static sl_rc verify_dealer_commitments(const struct sl_reshare *reshare,
                                       const struct sl_reshare_dealing *dealing,
                                       struct sl_quorum *ret, struct sl_err *err)
{
    struct sl_quorum sub_quorum = init_quorum_from_motion(reshare->motion);
    struct sl_cur c = sl_cur_over(dealing->commitments);
    struct sl_point public_share;

    if (dealing->need != sub_quorum.need || dealing->count != sub_quorum.count ||
        dealing->epoch != sub_quorum.epoch)
        return sl_fail(err, SL_E_REFUSED,
                       _("trustee %u made new shares for any %u of %u trustees in set number %u, "
                         "which does not match the motion"),
                       dealing->number, dealing->need, dealing->count, dealing->epoch);
    for (unsigned i = 0; i < sub_quorum.need; i++)
        if (!sl_quorum_read_point(&c, &sub_quorum.commitments[i]))
            return sl_fail(err, SL_E_REFUSED,
                           _("trustee %u made invalid shares for the new trustees: value %u for "
                             "verifying them is malformed"),
                           dealing->number, i + 1);
    SL_TRY(sl_quorum_compute_public_share(reshare->quorum, dealing->number, &public_share, err));
    if (!sl_point_equal(&public_share, &sub_quorum.commitments[0]))
        return sl_fail_as(
            err, SL_E_REFUSED,
            SL_TAG("answer-false", .name = sl_trustee_digits(dealing->number).text),
            _("trustee %u made false shares for the new trustees: they are not derived "
              "from that trustee's own share"),
            dealing->number);
    *ret = sub_quorum;
    return SL_OK;
}

/* Checks our own sub-share against the dealer's commitments. Only the new trustee to whom it is
 * encrypted can do that (DEAL-4). */
static sl_rc decrypt_verified_subshare(const struct sl_reshare *reshare,
                                       const struct sl_reshare_dealing *dealing,
                                       const struct sl_quorum *sub_quorum, struct sl_secret **ret,
                                       struct sl_err *err)
{
    SL_AUTO_FREE(secret) *plain = NULL;
    SL_AUTO_CLEAR(share) subshare = { 0 };

    sl_rc rc = sl_age_decrypt_to_secret(dealing->subshares[reshare->own_number - 1],
                                        &reshare->person, 1, &plain, err);
    if (rc == SL_OK)
        rc = sl_quorum_subshare_read(sl_secret_expose(plain), &subshare, err);
    if (rc == SL_OK)
        rc = sl_quorum_verify_share(sub_quorum, &subshare, err);
    if (rc == SL_E_SYSTEM)
        return rc; /* A local failure is not the dealer's fault. */
    if (rc != SL_OK || subshare.number != reshare->own_number)
        return sl_fail_as(
            err, SL_E_REFUSED,
            SL_TAG("answer-false", .name = sl_trustee_digits(dealing->number).text),
            _("trustee %u sent you a false piece of your new share: it does not match "
              "the verification values that they published"),
            dealing->number);
    *ret = SL_TAKE(subshare.key.bytes);
    return SL_OK;
}

/* Verifies a dealer's commitments and our sub-share, and adds them to the sums unless this dealer
 * was already counted. */
static sl_rc add_dealing(struct sl_reshare *reshare, const struct sl_reshare_dealing *dealing,
                         struct sl_err *err)
{
    uint8_t *known_hash = reshare->commitment_hashes[dealing->number], hash[SL_SHA256_BYTES];
    bool first = (reshare->received >> dealing->number & 1) == 0;
    SL_AUTO_FREE(secret) *subshare = NULL;
    struct sl_quorum sub_quorum;
    struct sl_scalar weight;

    SL_TRY(verify_dealer_commitments(reshare, dealing, &sub_quorum, err));
    sl_sha256_of(dealing->commitments, hash);
    /* A dealer who publishes two different sets of commitments has cheated (DEAL-3). */
    if (!first && memcmp(known_hash, hash, sizeof hash) != 0)
        return sl_fail_as(err, SL_E_REFUSED,
                          SL_TAG("answer-false", .name = sl_trustee_digits(dealing->number).text),
                          _("trustee %u made two different sets of shares for the new trustees, so "
                            "neither can be trusted"),
                          dealing->number);
    if (reshare->own_number > 0)
        SL_TRY(decrypt_verified_subshare(reshare, dealing, &sub_quorum, &subshare, err));
    if (!first)
        return SL_OK;
    dealer_lagrange_coefficient(reshare->motion, dealing->number, &weight);
    /* Each new commitment is the Lagrange-weighted sum of the dealers' commitments (DEAL-5). */
    for (size_t i = 0; i < sub_quorum.need; i++)
        sl_point_sum_add_product(&reshare->sums[i], &weight, &sub_quorum.commitments[i]);
    if (subshare != NULL)
        sl_scalar_add_product(reshare->share.bytes, &weight, subshare);
    memcpy(known_hash, hash, sizeof hash);
    reshare->received |= 1u << dealing->number;
    return SL_OK;
}

sl_rc sl_reshare_add_dealing(struct sl_reshare *reshare, unsigned author, struct sl_view body,
                             struct sl_err *err)
{
    struct sl_reshare_dealing dealing = { 0 };

    SL_TRY(sl_reshare_dealing_read(body, &dealing, err));
    if (memcmp(dealing.motion_hash, reshare->motion->hash, sizeof dealing.motion_hash) != 0)
        return sl_fail(err, SL_E_REFUSED,
                       _("trustee %u made the new trustees' shares for another motion"), author);
    if (dealing.number != author)
        return sl_fail(err, SL_E_REFUSED,
                       _("trustee %u made the new trustees' shares in the name of trustee %u, so "
                         "they are rejected"),
                       author, dealing.number);
    /* Only the dealers that the motion names may contribute (DEAL-3). */
    if ((reshare->motion->dealers >> author & 1) == 0)
        return sl_fail(err, SL_E_REFUSED,
                       _("this motion did not choose trustee %u to make the new trustees' shares"),
                       author);
    sl_rc rc = add_dealing(reshare, &dealing, err);
    if (rc == SL_E_REFUSED)
        reshare->cheaters |= 1u << author;
    return rc;
}

uint32_t sl_reshare_missing_dealers(const struct sl_reshare *reshare)
{
    return reshare->motion->dealers & ~reshare->received;
}

sl_rc sl_reshare_compute_quorum(const struct sl_reshare *reshare, struct sl_quorum *ret,
                                struct sl_err *err)
{
    struct sl_quorum q = init_quorum_from_motion(reshare->motion);
    uint32_t missing = sl_reshare_missing_dealers(reshare);

    if (reshare->cheaters != 0)
        return sl_fail_as(
            err, SL_E_REFUSED,
            SL_TAG("answer-false",
                   .name = sl_trustee_digits((unsigned)__builtin_ctz(reshare->cheaters)).text),
            _("trustee %d made false shares: a new motion is needed, in which other "
              "trustees make the new shares"),
            __builtin_ctz(reshare->cheaters));
    if (missing != 0)
        return sl_fail_as(err, SL_E_MISSING, SL_TAG("waiting-for-trustees"),
                          _("trustee %d has not made the shares for the new trustees yet"),
                          __builtin_ctz(missing));
    /* No new commitment may be the identity element (DEAL-5). */
    for (size_t i = 0; i < q.need; i++)
        if (!sl_point_sum_get(&reshare->sums[i], &q.commitments[i]))
            return sl_fail(err, SL_E_REFUSED,
                           _("the new trustees' shares are unusable: one of the trustees who made "
                             "them sabotaged them"));
    /* The first commitment is the quorum's public key, which resharing must not change (DEAL-5). */
    if (!sl_point_equal(&q.commitments[0], &reshare->quorum->commitments[0]))
        return sl_fail_as(
            err, SL_E_BROKEN, SL_TAG("computer-faulty"),
            _("this machine made a calculation error while checking the new trustees' "
              "shares: do not use this machine"));
    *ret = q;
    return SL_OK;
}

sl_rc sl_reshare_compute_share(const struct sl_reshare *reshare, struct sl_quorum *new_quorum,
                               struct sl_share *ret, struct sl_err *err)
{
    SL_AUTO_CLEAR(share) share = { 0 };
    struct sl_quorum q;

    assert(reshare->own_number > 0);
    SL_TRY(sl_reshare_compute_quorum(reshare, &q, err));
    share = (struct sl_share){
        .epoch = q.epoch, .number = (uint8_t)reshare->own_number, .need = q.need, .count = q.count
    };
    memcpy(share.production, q.production, sizeof share.production);
    SL_TRY(sl_secret_copy(sl_secret_expose(reshare->share.bytes), &share.key.bytes, err));
    SL_TRY(sl_quorum_verify_share(&q, &share, err));
    *new_quorum = q;
    *ret = share;
    share.key.bytes = NULL; /* The caller owns the secret now. */
    return SL_OK;
}
