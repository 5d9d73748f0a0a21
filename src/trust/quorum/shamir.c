/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Shamir secret sharing with Feldman commitments, the first step in setting up a production with
 * trustees. The polynomial is generated and evaluated in guarded memory, its commitments are
 * published, and everything else is wiped. Also verifies a share against the commitments.
 */
#include <string.h>

#include "base/message.h"
#include "quorum/internal.h"

void sl_share_clear(struct sl_share *s)
{
    sl_secret_free(s->key.bytes);
    *s = (struct sl_share){ 0 };
}

void sl_quorum_poly_clear(struct sl_quorum_poly *p)
{
    for (size_t i = 0; i < SL_TRUSTEES_MAX; i++)
        sl_secret_free(p->coefficients[i]);
    *p = (struct sl_quorum_poly){ 0 };
}

sl_rc sl_quorum_check_threshold(unsigned need, unsigned count, struct sl_err *err)
{
    if (count < 1 || count > SL_TRUSTEES_MAX)
        return sl_fail(err, SL_E_USAGE, _("there must be 1 to %u trustees, not %u"),
                       SL_TRUSTEES_MAX, count);
    if (need < 1 || need > count)
        return sl_fail_as(err, SL_E_USAGE, SL_TAG("bad-quorum"),
                          _("it is not possible to require %u of %u trustees: choose 1 to %u"),
                          need, count, count);
    return SL_OK;
}

sl_rc sl_quorum_poly_generate(struct sl_quorum_poly *ret, size_t count, struct sl_err *err)
{
    for (ret->count = 0; ret->count < count; ret->count++)
        SL_TRY(sl_scalar_generate(&ret->coefficients[ret->count], err));
    return SL_OK;
}

sl_rc sl_quorum_poly_evaluate(const struct sl_quorum_poly *p, uint32_t x, struct sl_secret **ret,
                              struct sl_err *err)
{
    SL_AUTO_FREE(secret) *sum = NULL;
    struct sl_scalar x_scalar;

    sl_scalar_from_u32(x, &x_scalar);
    SL_TRY(sl_secret_new_zeroed(SL_SCALAR_BYTES, &sum, err));
    for (size_t i = p->count; i-- > 0;)
        sl_scalar_horner_step(sum, &x_scalar, p->coefficients[i]);
    *ret = SL_TAKE(sum);
    return SL_OK;
}

/* Coefficients are never chosen or redrawn because of their value: that bias has leaked secrets in
 * other implementations. A zero coefficient (probability 2^-252) is an error instead, because
 * readers reject its commitment. */
static sl_rc compute_commitments(const struct sl_quorum_poly *p,
                                 struct sl_point ret[SL_TRUSTEES_MAX], struct sl_err *err)
{
    /* A zero coefficient gives the identity element, which must not be published (QUORUM-3). */
    for (size_t i = 0; i < p->count; i++)
        if (!sl_point_mul_base_secret(p->coefficients[i], &ret[i]))
            return sl_quorum_fail_broken_rng(err);
    return SL_OK;
}

/* Each share is verified against the commitments before it is returned, so that a bit flipped in
 * memory cannot give a trustee a bad share. */
static sl_rc compute_verified_share(const struct sl_quorum_poly *p, const struct sl_quorum *q,
                                    uint8_t number, struct sl_share *ret, struct sl_err *err)
{
    *ret = (struct sl_share){
        .epoch = q->epoch, .number = number, .need = q->need, .count = q->count
    };
    memcpy(ret->production, q->production, sizeof ret->production);
    SL_TRY(sl_quorum_poly_evaluate(p, number, &ret->key.bytes, err));
    sl_rc rc = sl_quorum_verify_share(q, ret, err);
    return sl_note(err, rc, _("generating the share of trustee %u"), number);
}

sl_rc sl_quorum_poly_make_shares(const struct sl_quorum_poly *p, struct sl_quorum *q,
                                 struct sl_share shares[SL_TRUSTEES_MAX], struct sl_err *err)
{
    struct sl_share new_shares[SL_TRUSTEES_MAX] = { 0 };
    struct sl_quorum result = *q;

    SL_TRY(sl_quorum_check_threshold(q->need, q->count, err));
    if (p->count != q->need)
        return sl_fail(err, SL_E_USAGE,
                       _("internal error: cannot split the key into shares, because %zu random "
                         "values is the wrong number when %u trustees are needed"),
                       p->count, q->need);
    SL_TRY(compute_commitments(p, result.commitments, err));
    for (unsigned number = 1; number <= q->count; number++) {
        sl_rc rc =
            compute_verified_share(p, &result, (uint8_t)number, &new_shares[number - 1], err);
        if (rc != SL_OK) {
            while (number > 0)
                sl_share_clear(&new_shares[--number]);
            return rc;
        }
    }
    memcpy(shares, new_shares, q->count * sizeof *shares); /* The caller owns the secrets now. */
    *q = result;
    return SL_OK;
}

sl_rc sl_quorum_generate_shares(struct sl_quorum *q, struct sl_share shares[SL_TRUSTEES_MAX],
                                struct sl_err *err)
{
    SL_AUTO_CLEAR(quorum_poly) p = { 0 };

    SL_TRY(sl_quorum_check_threshold(q->need, q->count, err));
    SL_TRY(sl_quorum_poly_generate(&p, q->need, err));
    return sl_quorum_poly_make_shares(&p, q, shares, err);
}

sl_rc sl_quorum_check_trustee_number(unsigned number, unsigned count, struct sl_err *err)
{
    /* Trustee numbers start at 1, because the polynomial's value at 0 is the secret itself
     * (QUORUM-9). */
    if (number < 1 || number > count)
        return sl_fail(err, SL_E_REFUSED,
                       _("there is no trustee %u: trustees are numbered 1 to %u"), number, count);
    return SL_OK;
}

unsigned sl_quorum_trustee_number(const struct sl_quorum *q,
                                  const uint8_t key[SL_SIGN_PUBLIC_BYTES])
{
    for (unsigned i = 0; i < q->count; i++)
        if (sl_constant_time_equal(q->keys[i], key, SL_SIGN_PUBLIC_BYTES))
            return i + 1;
    return 0;
}

bool sl_quorum_equal(const struct sl_quorum *a, const struct sl_quorum *b)
{
    return a->epoch == b->epoch && a->need == b->need && a->count == b->count &&
           memcmp(a->production, b->production, sizeof a->production) == 0 &&
           memcmp(a->commitments, b->commitments, a->need * sizeof *a->commitments) == 0 &&
           memcmp(a->keys, b->keys, a->count * sizeof *a->keys) == 0;
}

sl_rc sl_quorum_compute_public_share(const struct sl_quorum *q, unsigned number,
                                     struct sl_point *ret, struct sl_err *err)
{
    struct sl_point_sum sum = { 0 };
    struct sl_scalar x;

    SL_TRY(sl_quorum_check_trustee_number(number, q->count, err));
    sl_scalar_from_u32(number, &x);
    for (size_t i = q->need; i-- > 0;) {
        sl_point_sum_mul(&sum, &x);
        sl_point_sum_add(&sum, &q->commitments[i]);
    }
    if (!sl_point_sum_get(&sum, ret))
        return sl_fail(
            err, SL_E_REFUSED,
            _("the shares were generated incorrectly: the share of trustee %u is not secret"),
            number);
    return SL_OK;
}

sl_rc sl_quorum_verify_share(const struct sl_quorum *q, const struct sl_share *s,
                             struct sl_err *err)
{
    struct sl_point expected, actual;

    /* The share must match the quorum's production, epoch, size and commitments (QUORUM-8). */
    if (!sl_constant_time_equal(s->production, q->production, sizeof s->production))
        return sl_fail_as(err, SL_E_REFUSED, SL_TAG("file-for-other"),
                          _("share %u belongs to another production"), s->number);
    if (s->epoch != q->epoch)
        return sl_fail(err, SL_E_REFUSED,
                       _("share %u is for another set of trustees (set number %u, not %u)"),
                       s->number, s->epoch, q->epoch);
    if (s->need != q->need || s->count != q->count)
        return sl_fail(
            err, SL_E_REFUSED,
            _("share %u was made for any %u of %u trustees, but this production needs %u of %u"),
            s->number, s->need, s->count, q->need, q->count);
    SL_TRY(sl_quorum_compute_public_share(q, s->number, &expected, err));
    if (!sl_point_mul_base_secret(s->key.bytes, &actual) || !sl_point_equal(&expected, &actual))
        return sl_fail_as(
            err, SL_E_REFUSED, SL_TAG("may-be-forged"),
            _("share %u does not match the published values for verifying the trustees' shares\n"
              "  this trustee was given a false share: do not accept it"),
            s->number);
    return SL_OK;
}
