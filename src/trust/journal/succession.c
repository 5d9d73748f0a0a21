/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Computes the current administrators and trustees from the passed motions, handovers and
 * revocations. tests/journal/test_succession.c tests this in random scenarios with keepers that
 * hide entries, stolen homes, and copies of homes that are used years later.
 */
#include "journal/succession.h"

static bool has_enough_votes(uint32_t trustees, const struct sl_succession_quorum *q)
{
    return (unsigned)__builtin_popcount(trustees) >= q->need;
}

/* Returns the quorums to which enough trustees of one of `quorums` have handed over. Both are bit
 * sets. */
static uint32_t successor_quorums(const struct sl_succession_args *args, uint32_t quorums)
{
    uint32_t successors = 0;

    for (size_t next = 1; next < args->quorum_count; next++)
        for (size_t q = 0; q < args->quorum_count; q++)
            if ((quorums >> q & 1) != 0 &&
                has_enough_votes(args->quorums[next].handovers[q], &args->quorums[q]))
                successors |= 1u << next;
    return successors;
}

/* Returns the administrators who were in office when these quorums took over, as a bit set. */
static uint32_t initial_admins(const struct sl_succession_args *args, uint32_t quorums)
{
    uint32_t admins = quorums & 1;

    for (size_t q = 1; q < args->quorum_count; q++)
        if ((quorums >> q & 1) != 0)
            admins |= args->motions[args->quorums[q].motion].admins;
    return admins;
}

static bool is_passed_by_quorums(const struct sl_succession_args *args,
                                 const struct sl_succession_motion *motion, uint32_t quorums)
{
    for (size_t q = 0; q < args->quorum_count; q++)
        if ((quorums >> q & 1) != 0 && has_enough_votes(motion->votes[q], &args->quorums[q]))
            return true;
    return false;
}

/* Returns the motions of these quorums that appoint one of *known_admins, and adds the predecessors
 * that they name to that set. Copies of old trustees' key folders can appoint anybody at any time,
 * but no newer quorum names those keys, so such motions do not count (ORDER-4). */
static uint64_t valid_admin_motions(const struct sl_succession_args *args, uint32_t quorums,
                                    uint32_t *known_admins)
{
    uint64_t motions = 0, before;

    do {
        before = motions;
        for (size_t i = 0; i < args->motion_count; i++) {
            const struct sl_succession_motion *motion = &args->motions[i];
            if (motion->for_trustees || (*known_admins >> motion->admin & 1) == 0 ||
                !is_passed_by_quorums(args, motion, quorums))
                continue;
            motions |= UINT64_C(1) << i;
            *known_admins |= motion->admins;
        }
    } while (motions != before);
    return motions;
}

/* Returns the administrators whom a successor has revoked. This is permanent, whatever later
 * happens to that successor (ORDER-5). */
static uint32_t revoked_admins(const struct sl_succession_args *args, uint64_t motions)
{
    uint32_t revoked = 0;

    for (size_t i = 0; i < args->motion_count; i++)
        if ((motions >> i & 1) != 0)
            revoked |= args->revocations[args->motions[i].admin] & args->motions[i].admins;
    return revoked;
}

static uint32_t appointed_admins(const struct sl_succession_args *args, uint64_t motions)
{
    uint32_t admins = 0;

    for (size_t i = 0; i < args->motion_count; i++)
        if ((motions >> i & 1) != 0)
            admins |= 1u << args->motions[i].admin;
    return admins;
}

/* Lists the first quorum, then the quorums that it handed over to, and so on (DEAL-7). Each
 * generation is a bit set, because cheating can produce several quorums at once. Returns the number
 * of generations. */
static size_t list_quorum_generations(const struct sl_succession_args *args,
                                      uint32_t ret[SL_QUORUMS_MAX])
{
    uint32_t ever = 0, next = 1;
    size_t count = 0;

    for (; next != 0; next = successor_quorums(args, next) & ~ever) {
        ever |= next;
        ret[count++] = next;
    }
    return count;
}

void sl_succession_evaluate(const struct sl_succession_args *args, struct sl_succession *ret)
{
    /* All bits are set at first, because every motion of the newest quorum counts. */
    uint32_t generations[SL_QUORUMS_MAX], known_admins = UINT32_MAX;
    size_t count = list_quorum_generations(args, generations);

    *ret = (struct sl_succession){ .quorums = generations[count - 1] };
    for (size_t i = count; i-- > 0; known_admins = initial_admins(args, generations[i])) {
        uint64_t motions = valid_admin_motions(args, generations[i], &known_admins);
        for (uint32_t left = generations[i]; left != 0; left &= left - 1)
            ret->valid_appointees[__builtin_ctz(left)] = known_admins;
        if (i == count - 1)
            ret->admins = initial_admins(args, generations[i]) | appointed_admins(args, motions);
        ret->quorums_ever |= generations[i];
        ret->motions |= motions;
    }
    ret->former_admins = revoked_admins(args, ret->motions);
    ret->admins &= ~ret->former_admins;
}
