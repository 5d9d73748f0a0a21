/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Computes the current administrators and trustees from the passed motions, handovers and
 * revocations. tests/journal/test_succession.c tests this in random scenarios with keepers that
 * hide entries, stolen homes, and copies of homes that are used years later.
 */
#include "journal/succession.h"

static bool enough(uint32_t trustees, const struct sl_heirs *q)
{
    return (unsigned)__builtin_popcount(trustees) >= q->need;
}

/* Those to whom enough trustees of a quorum in `now` have handed over. */
static uint32_t heirs_of(const struct sl_offices_in *in, uint32_t now)
{
    uint32_t heirs = 0;

    for (size_t next = 1; next < in->quorum_count; next++)
        for (size_t q = 0; q < in->quorum_count; q++)
            if ((now >> q & 1) != 0 && enough(in->quorums[next].handed[q], &in->quorums[q]))
                heirs |= 1u << next;
    return heirs;
}

/* The makers whom these quorums began with. */
static uint32_t begun_with(const struct sl_offices_in *in, uint32_t quorums)
{
    uint32_t makers = quorums & 1;

    for (size_t q = 1; q < in->quorum_count; q++)
        if ((quorums >> q & 1) != 0)
            makers |= in->orders[in->quorums[q].order].makers;
    return makers;
}

static bool ordered_by(const struct sl_offices_in *in, const struct sl_ordered *o, uint32_t quorums)
{
    for (size_t q = 0; q < in->quorum_count; q++)
        if ((quorums >> q & 1) != 0 && enough(o->yes[q], &in->quorums[q]))
            return true;
    return false;
}

/* ORDER-4: orders for makers by these quorums, of which those count that lead to one of `known`.
 * Copies of old trustees' homes may order whom they like, for ever: nobody newer names these. */
static uint64_t orders_to(const struct sl_offices_in *in, uint32_t quorums, uint32_t *known)
{
    uint64_t count = 0, before;

    do {
        before = count;
        for (size_t i = 0; i < in->order_count; i++) {
            const struct sl_ordered *o = &in->orders[i];
            if (o->trustees || (*known >> o->maker & 1) == 0 || !ordered_by(in, o, quorums))
                continue;
            count |= UINT64_C(1) << i;
            *known |= o->makers;
        }
    } while (count != before);
    return count;
}

/* ORDER-5: for ever, whatever becomes of who took them back. */
static uint32_t ended(const struct sl_offices_in *in, uint64_t orders)
{
    uint32_t gone = 0;

    for (size_t i = 0; i < in->order_count; i++)
        if ((orders >> i & 1) != 0)
            gone |= in->takes_back[in->orders[i].maker] & in->orders[i].makers;
    return gone;
}

static uint32_t named_by(const struct sl_offices_in *in, uint64_t orders)
{
    uint32_t makers = 0;

    for (size_t i = 0; i < in->order_count; i++)
        if ((orders >> i & 1) != 0)
            makers |= 1u << in->orders[i].maker;
    return makers;
}

/* DEAL-7: the founding's trustees, then to whom they handed over, and so on; each set at once. */
static size_t line_of(const struct sl_offices_in *in, uint32_t ret[SL_QUORUMS_MAX])
{
    uint32_t ever = 0, next = 1;
    size_t count = 0;

    for (; next != 0; next = heirs_of(in, next) & ~ever) {
        ever |= next;
        ret[count++] = next;
    }
    return count;
}

void sl_offices_judge(const struct sl_offices_in *in, struct sl_offices *ret)
{
    uint32_t line[SL_QUORUMS_MAX], known = UINT32_MAX; /* all orders of the newest count */
    size_t count = line_of(in, line);

    *ret = (struct sl_offices){ .quorums = line[count - 1] };
    for (size_t i = count; i-- > 0; known = begun_with(in, line[i])) {
        uint64_t orders = orders_to(in, line[i], &known);
        for (uint32_t left = line[i]; left != 0; left &= left - 1)
            ret->counted[__builtin_ctz(left)] = known;
        if (i == count - 1)
            ret->makers = begun_with(in, line[i]) | named_by(in, orders);
        ret->quorums_ever |= line[i];
        ret->orders |= orders;
    }
    ret->ended = ended(in, ret->orders);
    ret->makers &= ~ret->ended;
}
