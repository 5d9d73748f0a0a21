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

/* What is known of the new quorum before anything is dealt. */
static struct sl_quorum new_quorum(const struct sl_quorum_order *o)
{
    struct sl_quorum q = { .epoch = o->epoch + 1, .need = o->need, .count = o->count };

    memcpy(q.production, o->production, sizeof q.production);
    for (size_t i = 0; i < o->count; i++)
        memcpy(q.keys[i], o->trustees[i].card.sign, sizeof q.keys[i]);
    return q;
}

static sl_rc judge_order(const struct sl_quorum_order *o, const struct sl_quorum *q,
                         struct sl_err *err)
{
    if (!o->of_trustees)
        return sl_fail(err, SL_E_REFUSED,
                       _("cannot make shares for new trustees: this motion names no new trustees"));
    return sl_quorum_order_check(o, q, err);
}

/* ---- an old trustee ---- */

/* DEAL-2: made of the share and the order, so that a copy of this home, or a run that was killed,
 * does not deal another polynomial. */
static sl_rc draw(const struct sl_quorum_order *o, const struct sl_share *share,
                  struct sl_poly *ret, struct sl_err *err)
{
    struct sl_view secret = sl_secret_expose(share->key.bytes);
    uint8_t wide[SL_WIDE_BYTES];

    SL_TRY(sl_secret_copy(secret, &ret->coefficients[0], err));
    for (ret->count = 1; ret->count < o->need; ret->count++) {
        const uint8_t k = (uint8_t)ret->count;
        struct sl_view pieces[] = { secret, { o->hash, sizeof o->hash }, { &k, 1 } };
        sl_expand_sha512(sl_view_of(DEAL_DST), pieces, 3, wide, sizeof wide);
        sl_rc rc = sl_scalar_secret_reduce(wide, &ret->coefficients[ret->count], err);
        sl_wipe(wide, sizeof wide);
        SL_TRY(rc);
    }
    return SL_OK;
}

static sl_rc put_value(const struct sl_ordered_trustee *to, const struct sl_share *value,
                       struct sl_pen *p, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) sealed = sl_buf_upto(SL_VALUE_SEALED_MAX);
    SL_AUTO_FREE(secret) *plain = NULL;

    SL_TRY(sl_value_write(value, &plain, err));
    SL_TRY(sl_age_seal(&to->card.recipient, 1, sl_secret_expose(plain), &sealed, err));
    sl_pen_carried(p, sl_buf_view(&sealed));
    return SL_OK;
}

static sl_rc put_all(const struct sl_quorum_order *o, const struct sl_quorum *dealt,
                     const struct sl_share *values, unsigned dealer, struct sl_buf *out,
                     struct sl_err *err)
{
    struct sl_pen p = sl_pen_to(out, err);

    sl_pen_stamp(&p, MAGIC);
    sl_pen_u16(&p, SL_QUORUM_SUITE);
    sl_pen_u8(&p, (uint8_t)dealer);
    sl_pen_u8(&p, dealt->need);
    sl_pen_u8(&p, dealt->count);
    sl_pen_zeros(&p, 3);
    sl_pen_u32(&p, dealt->epoch);
    sl_pen_bytes(&p, o->hash, sizeof o->hash);
    for (size_t i = 0; i < dealt->need; i++)
        sl_pen_bytes(&p, dealt->commitments[i].bytes, SL_POINT_BYTES);
    for (size_t i = 0; i < dealt->count; i++)
        SL_TRY(put_value(&o->trustees[i], &values[i], &p, err));
    return sl_pen_done(&p);
}

sl_rc sl_dealing_write(const struct sl_quorum_order *o, const struct sl_quorum *q,
                       const struct sl_share *share, struct sl_buf *out, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) body = sl_buf_upto(SL_DEALING_BYTES_MAX);
    struct sl_share values[SL_TRUSTEES_MAX] = { 0 };
    SL_AUTO_CLEAR(poly) p = { 0 };

    SL_TRY(judge_order(o, q, err));
    SL_TRY(sl_share_check(q, share, err));
    if ((o->dealers >> share->number & 1) == 0)
        return sl_fail(err, SL_E_REFUSED,
                       _("this motion did not choose trustee %u to make the new trustees' shares"),
                       share->number);
    struct sl_quorum dealt = new_quorum(o);
    SL_TRY(draw(o, share, &p, err));
    SL_TRY(sl_poly_deal(&p, &dealt, values, err));
    sl_rc rc = put_all(o, &dealt, values, share->number, &body, err);
    for (size_t i = 0; i < dealt.count; i++)
        sl_share_clear(&values[i]);
    return rc == SL_OK ? sl_buf_put(out, sl_buf_view(&body), err) : rc;
}

/* ---- reading ---- */

static sl_rc read_lists(struct sl_cur *c, struct sl_dealing *d, struct sl_err *err)
{
    d->commitments = sl_cur_take(c, d->need * (size_t)SL_POINT_BYTES);
    for (size_t i = 0; i < d->count; i++) {
        d->values[i] = sl_cur_take(c, sl_cur_u16(c));
        if (!c->spoilt && (d->values[i].len == 0 || d->values[i].len > SL_VALUE_SEALED_MAX))
            return sl_fail(err, SL_E_BROKEN,
                           _("an encrypted piece of a new trustee's share has the wrong size: %zu "
                             "bytes; expected 1 to %u"),
                           d->values[i].len, SL_VALUE_SEALED_MAX);
    }
    return sl_cur_end(c, _("the journal entry with the new trustees' shares"), err);
}

sl_rc sl_dealing_read(struct sl_view in, struct sl_dealing *ret, struct sl_err *err)
{
    const char *what = _("the journal entry with the new trustees' shares");
    struct sl_cur c = sl_cur_over(in);
    struct sl_dealing d = { 0 };

    SL_TRY(sl_stamp_read(&c, MAGIC, what, err));
    uint16_t suite = sl_cur_u16(&c);
    d.number = sl_cur_u8(&c);
    d.need = sl_cur_u8(&c);
    d.count = sl_cur_u8(&c);
    SL_TRY(sl_zeros_read(&c, 3, what, err));
    d.epoch = sl_cur_u32(&c);
    sl_cur_copy(&c, d.order, sizeof d.order);
    if (c.spoilt)
        return sl_cur_end(&c, what, err);
    SL_TRY(sl_suites_judge(suite, SL_SUITE_ED25519, what, err));
    if (d.number < 1 || d.number > SL_TRUSTEES_MAX || d.need < 2 || d.need > d.count ||
        d.count > SL_TRUSTEES_MAX)
        return sl_fail(err, SL_E_BROKEN,
                       _("%s is invalid: it gives an impossible trustee number (%u), or an "
                         "impossible rule that %u of %u new trustees must approve"),
                       what, d.number, d.need, d.count);
    SL_TRY(read_lists(&c, &d, err));
    *ret = d;
    return SL_OK;
}

/* ---- adding up ---- */

void sl_dealings_clear(struct sl_dealings *d)
{
    sl_secret_free(d->share.bytes);
    *d = (struct sl_dealings){ 0 };
}

/* The number of the new trustee with that identity; 0: nobody's. */
static unsigned number_of(const struct sl_quorum_order *o, const struct sl_age_identity *person)
{
    struct sl_age_recipient r;

    sl_age_identity_recipient(person, &r);
    for (unsigned i = 0; i < o->count; i++)
        if (memcmp(&r, &o->trustees[i].card.recipient, sizeof r) == 0)
            return i + 1;
    return 0;
}

sl_rc sl_dealings_begin(const struct sl_quorum_order *o, const struct sl_quorum *q,
                        struct sl_age_identity *person, struct sl_dealings *ret, struct sl_err *err)
{
    struct sl_dealings d = { .order = o, .quorum = q, .person = person };

    SL_TRY(judge_order(o, q, err));
    if (person != NULL) {
        d.mine = number_of(o, person);
        if (d.mine == 0)
            return sl_fail(err, SL_E_REFUSED,
                           _("this motion to replace the trustees does not include your contact "
                             "file, so you get no new share"));
        SL_TRY(sl_secret_blank(SL_SCALAR_BYTES, &d.share.bytes, err));
    }
    *ret = d;
    return SL_OK;
}

/* w_i of the order's dealers. */
static void weight_of(const struct sl_quorum_order *o, unsigned number, struct sl_scalar *ret)
{
    uint8_t numbers[SL_TRUSTEES_MAX];
    size_t count = 0, which = 0;

    for (unsigned i = 1; i <= SL_TRUSTEES_MAX; i++) {
        if ((o->dealers >> i & 1) == 0)
            continue;
        which = i == number ? count : which;
        numbers[count++] = (uint8_t)i;
    }
    sl_weight_of(numbers, count, which, ret);
}

/* DEAL-3: what everybody can judge. *ret becomes the quorum that this one dealing would make. */
static sl_rc judge_public(const struct sl_dealings *d, const struct sl_dealing *one,
                          struct sl_quorum *ret, struct sl_err *err)
{
    struct sl_quorum dealt = new_quorum(d->order);
    struct sl_cur c = sl_cur_over(one->commitments);
    struct sl_point share;

    if (one->need != dealt.need || one->count != dealt.count || one->epoch != dealt.epoch)
        return sl_fail(err, SL_E_REFUSED,
                       _("trustee %u made new shares for any %u of %u trustees in set number %u, "
                         "which does not match the motion"),
                       one->number, one->need, one->count, one->epoch);
    for (unsigned i = 0; i < dealt.need; i++)
        if (!sl_point_take(&c, &dealt.commitments[i]))
            return sl_fail(err, SL_E_REFUSED,
                           _("trustee %u made invalid shares for the new trustees: value %u for "
                             "verifying them is malformed"),
                           one->number, i + 1);
    SL_TRY(sl_quorum_share_point(d->quorum, one->number, &share, err));
    if (!sl_point_same(&share, &dealt.commitments[0]))
        return sl_fail(err, SL_E_REFUSED,
                       _("trustee %u made false shares for the new trustees: they are not derived "
                         "from that trustee's own share"),
                       one->number);
    *ret = dealt;
    return SL_OK;
}

/* DEAL-4: what only its new trustee can judge. */
static sl_rc open_value(const struct sl_dealings *d, const struct sl_dealing *one,
                        const struct sl_quorum *dealt, struct sl_secret **ret, struct sl_err *err)
{
    SL_AUTO_FREE(secret) *plain = NULL;
    SL_AUTO_CLEAR(share) value = { 0 };

    sl_rc rc = sl_age_open_secret(one->values[d->mine - 1], &d->person, 1, &plain, err);
    if (rc == SL_OK)
        rc = sl_value_read(sl_secret_expose(plain), &value, err);
    if (rc == SL_OK)
        rc = sl_share_check(dealt, &value, err);
    if (rc == SL_E_SYSTEM)
        return rc; /* nobody's fault */
    if (rc != SL_OK || value.number != d->mine)
        return sl_fail(err, SL_E_REFUSED,
                       _("trustee %u sent you a false piece of your new share: it does not match "
                         "the verification values that they published"),
                       one->number);
    *ret = SL_TAKE(value.key.bytes);
    return SL_OK;
}

/* Hold a dealing of this order against all that is known, and add it where it is the first of its
 * dealer. */
static sl_rc add(struct sl_dealings *d, const struct sl_dealing *one, struct sl_err *err)
{
    uint8_t *public = d->public[one->number], hash[SL_SHA256_BYTES];
    bool first = (d->dealt >> one->number & 1) == 0;
    SL_AUTO_FREE(secret) *value = NULL;
    struct sl_quorum dealt;
    struct sl_scalar weight;

    SL_TRY(judge_public(d, one, &dealt, err));
    sl_sha256_of(one->commitments, hash);
    if (!first && memcmp(public, hash, sizeof hash) != 0) /* DEAL-3 */
        return sl_fail(err, SL_E_REFUSED,
                       _("trustee %u made two different sets of shares for the new trustees, so "
                         "neither can be trusted"),
                       one->number);
    if (d->mine > 0)
        SL_TRY(open_value(d, one, &dealt, &value, err));
    if (!first)
        return SL_OK;
    weight_of(d->order, one->number, &weight);
    for (size_t i = 0; i < dealt.need; i++) /* DEAL-5 */
        sl_sum_add_times(&d->sums[i], &weight, &dealt.commitments[i]);
    if (value != NULL)
        sl_scalar_add_times(d->share.bytes, &weight, value);
    memcpy(public, hash, sizeof hash);
    d->dealt |= 1u << one->number;
    return SL_OK;
}

sl_rc sl_dealings_add(struct sl_dealings *d, unsigned by, struct sl_view body, struct sl_err *err)
{
    struct sl_dealing one = { 0 };

    SL_TRY(sl_dealing_read(body, &one, err));
    if (memcmp(one.order, d->order->hash, sizeof one.order) != 0)
        return sl_fail(err, SL_E_REFUSED,
                       _("trustee %u made the new trustees' shares for another motion"), by);
    if (one.number != by)
        return sl_fail(err, SL_E_REFUSED,
                       _("trustee %u made the new trustees' shares in the name of trustee %u, so "
                         "they are rejected"),
                       by, one.number);
    if ((d->order->dealers >> by & 1) == 0) /* DEAL-3 */
        return sl_fail(err, SL_E_REFUSED,
                       _("this motion did not choose trustee %u to make the new trustees' shares"),
                       by);
    sl_rc rc = add(d, &one, err);
    if (rc == SL_E_REFUSED)
        d->false_by |= 1u << by;
    return rc;
}

uint32_t sl_dealings_missing(const struct sl_dealings *d)
{
    return d->order->dealers & ~d->dealt;
}

sl_rc sl_dealings_block(const struct sl_dealings *d, struct sl_quorum *ret, struct sl_err *err)
{
    struct sl_quorum q = new_quorum(d->order);
    uint32_t missing = sl_dealings_missing(d);

    if (d->false_by != 0)
        return sl_fail(err, SL_E_REFUSED,
                       _("trustee %d made false shares: a new motion is needed, in which other "
                         "trustees make the new shares"),
                       __builtin_ctz(d->false_by));
    if (missing != 0)
        return sl_fail(err, SL_E_MISSING,
                       _("trustee %d has not made the shares for the new trustees yet"),
                       __builtin_ctz(missing));
    for (size_t i = 0; i < q.need; i++)
        if (!sl_sum_point(&d->sums[i], &q.commitments[i])) /* DEAL-5 */
            return sl_fail(err, SL_E_REFUSED,
                           _("the new trustees' shares are unusable: one of the trustees who made "
                             "them sabotaged them"));
    if (!sl_point_same(&q.commitments[0], &d->quorum->commitments[0])) /* DEAL-5 */
        return sl_fail(err, SL_E_BROKEN,
                       _("this machine made a calculation error while checking the new trustees' "
                         "shares: do not use this machine"));
    *ret = q;
    return SL_OK;
}

sl_rc sl_dealings_share(const struct sl_dealings *d, struct sl_quorum *block, struct sl_share *ret,
                        struct sl_err *err)
{
    SL_AUTO_CLEAR(share) share = { 0 };
    struct sl_quorum q;

    assert(d->mine > 0);
    SL_TRY(sl_dealings_block(d, &q, err));
    share = (struct sl_share){
        .epoch = q.epoch, .number = (uint8_t)d->mine, .need = q.need, .count = q.count
    };
    memcpy(share.production, q.production, sizeof share.production);
    SL_TRY(sl_secret_copy(sl_secret_expose(d->share.bytes), &share.key.bytes, err));
    SL_TRY(sl_share_check(&q, &share, err));
    *block = q;
    *ret = share;
    share.key.bytes = NULL; /* the caller's now */
    return SL_OK;
}
