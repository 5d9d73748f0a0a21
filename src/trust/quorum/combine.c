/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Counts the trustees' answers, and combines t partial decryptions by Lagrange interpolation in the
 * exponent. The result is the shared point r Y that decrypts one locker key; the quorum's secret s
 * is never reconstructed.
 */
#include "quorum/combine.h"

#include <assert.h>

#include "base/message.h"
#include "quorum/internal.h"

void sl_quorum_lagrange_coefficient(const uint8_t *numbers, size_t count, size_t position,
                                    struct sl_scalar *ret)
{
    struct sl_scalar numerator, denominator, i, j, factor;

    sl_scalar_from_u32(1, &numerator);
    sl_scalar_from_u32(1, &denominator);
    sl_scalar_from_u32(numbers[position], &i);
    for (size_t k = 0; k < count; k++) {
        if (k == position)
            continue;
        sl_scalar_from_u32(numbers[k], &j);
        sl_scalar_mul(&numerator, &j, &numerator);
        sl_scalar_sub(&j, &i, &factor);
        sl_scalar_mul(&denominator, &factor, &denominator);
    }
    bool invertible = sl_scalar_invert(&denominator, &factor);
    assert(invertible); /* The denominator is not zero, because callers pass distinct numbers. */
    sl_scalar_mul(&numerator, &factor, ret);
}

/* Each trustee may count only once (QUORUM-26). */
static sl_rc check_distinct_trustees(const uint8_t *numbers, size_t count, unsigned trustee_count,
                                     struct sl_err *err)
{
    uint32_t seen = 0;

    if (count < 1 || count > trustee_count || trustee_count > SL_TRUSTEES_MAX)
        return sl_fail(err, SL_E_REFUSED,
                       _("cannot unlock the locker with %zu answers: there are %u trustees"), count,
                       trustee_count);
    for (size_t k = 0; k < count; k++) {
        SL_TRY(sl_quorum_check_trustee_number(numbers[k], trustee_count, err));
        if ((seen & 1u << numbers[k]) != 0)
            return sl_fail_as(err, SL_E_REFUSED, SL_TAG("answer-repeated"),
                              _("the approval of trustee %u can be counted only once"), numbers[k]);
        seen |= 1u << numbers[k];
    }
    return SL_OK;
}

sl_rc sl_quorum_interpolate_points(const uint8_t *numbers, const struct sl_point *partials,
                                   size_t count, unsigned trustee_count, struct sl_point *ret,
                                   struct sl_err *err)
{
    struct sl_point_sum sum = { 0 };
    struct sl_scalar weight;

    SL_TRY(check_distinct_trustees(numbers, count, trustee_count, err));
    for (size_t k = 0; k < count; k++) {
        sl_quorum_lagrange_coefficient(numbers, count, k, &weight);
        sl_point_sum_add_product(&sum, &weight, &partials[k]);
    }
    bool valid = sl_point_sum_get(&sum, ret);
    sl_wipe(&sum, sizeof sum);
    if (!valid)
        return sl_fail(err, SL_E_REFUSED,
                       _("these trustees' answers cannot unlock the locker: combined, they do not "
                         "give a valid key"));
    return SL_OK;
}

sl_rc sl_combiner_init(const struct sl_quorum *q, const struct sl_locker_key *locker_key,
                       struct sl_combiner *ret, struct sl_err *err)
{
    SL_TRY(sl_locker_key_verify(q, locker_key, err));
    *ret = (struct sl_combiner){ .quorum = q, .locker = locker_key };
    return SL_OK;
}

sl_rc sl_combiner_add_answer(struct sl_combiner *combiner, const struct sl_request *request,
                             const struct sl_answer *a, struct sl_err *err)
{
    struct sl_answer_args args = { .quorum = combiner->quorum,
                                   .locker = combiner->locker,
                                   .request = request };

    SL_TRY(sl_answer_authenticate(&args, a, err));
    uint32_t bit = 1u << a->number;
    /* Verify the proof before checking for a repeat, so that a false answer is reported even if it
     * comes after the same trustee's valid one. */
    sl_rc rc = a->decision == SL_ANSWER_REFUSAL ? SL_OK : sl_answer_verify_proof(&args, a, err);
    if (rc != SL_OK) {
        combiner->cheaters |= bit;
        return rc;
    }
    if ((combiner->approved & bit) != 0) /* Each trustee counts only once (QUORUM-26). */
        return sl_fail_as(err, SL_E_REFUSED, SL_TAG("answer-repeated"),
                          _("trustee %u has already approved, and is counted only once"),
                          a->number);
    if (a->decision == SL_ANSWER_REFUSAL) {
        combiner->refused |= bit;
        return SL_OK;
    }
    combiner->partials[a->number] = a->partial;
    combiner->approved |= bit;
    combiner->refused &= ~bit;
    return SL_OK;
}

unsigned sl_combiner_count_missing_approvals(const struct sl_combiner *combiner)
{
    unsigned approvals = (unsigned)__builtin_popcount(combiner->approved);

    return approvals < combiner->quorum->need ? combiner->quorum->need - approvals : 0;
}

sl_rc sl_combiner_decrypt_locker_key(const struct sl_combiner *combiner,
                                     struct sl_age_identity **ret, struct sl_err *err)
{
    unsigned missing = sl_combiner_count_missing_approvals(combiner);
    uint8_t numbers[SL_TRUSTEES_MAX];
    struct sl_point partials[SL_TRUSTEES_MAX], shared;
    size_t count = 0;

    if (missing > 0)
        return sl_fail_as(err, SL_E_REFUSED, SL_TAG("waiting-for-trustees"),
                          N_("%u more trustee must approve before this locker can be unlocked",
                             "%u more trustees must approve before this locker can be unlocked",
                             missing),
                          missing);
    for (uint8_t number = 1; number <= combiner->quorum->count && count < combiner->quorum->need;
         number++) {
        if ((combiner->approved & 1u << number) == 0)
            continue;
        numbers[count] = number;
        partials[count++] = combiner->partials[number];
    }
    SL_TRY(sl_quorum_interpolate_points(numbers, partials, count, combiner->quorum->count, &shared,
                                        err));
    sl_rc rc = sl_quorum_decrypt_locker_key(combiner->quorum, combiner->locker, &shared, ret, err);
    sl_wipe(&shared, sizeof shared);
    return rc;
}
