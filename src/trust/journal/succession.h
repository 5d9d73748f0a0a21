/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Determines the current administrators and trustees from the motions and handovers
 * (docs/format/motions.md). The result depends only on the set of entries that a reader has, not on
 * their dates or the order in which they arrived.
 *
 * Administrators, motions and quorums are identified by index, and sets of them are bit masks.
 * There is no I/O.
 */
#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#define SL_MAKERS_MAX  32u /* keys that are or were an administrator's */
#define SL_ORDERS_MAX  64u /* motions that count */
#define SL_QUORUMS_MAX 32u /* quorums in the chain, including the first */

struct sl_ordered { /* one motion */
    bool trustees;  /* true: for new trustees; false: for an administrator */
    uint8_t maker;  /* the proposed administrator */
    /* all administrators at the time: those to be replaced, or those who stay with the new
     * trustees */
    uint32_t makers;
    uint32_t yes[SL_QUORUMS_MAX]; /* trustees of each quorum who voted for it; bit i is trustee i */
};

struct sl_heirs {  /* one quorum; the first comes from the setup entry */
    uint8_t order; /* the motion that named its trustees; unused for the first quorum */
    uint8_t need;  /* votes needed to pass a motion */
    uint32_t handed[SL_QUORUMS_MAX]; /* trustees of each quorum who handed over to this block */
};

/* Administrator 0 comes from the setup entry. */
struct sl_offices_in {
    struct sl_ordered orders[SL_ORDERS_MAX];
    struct sl_heirs quorums[SL_QUORUMS_MAX];
    size_t order_count, quorum_count;
    uint32_t takes_back[SL_MAKERS_MAX]; /* the administrators that each administrator revoked */
};

struct sl_offices {
    uint32_t makers; /* current administrators */
    /* former administrators; their entries count only as far as the revocation lists them */
    uint32_t ended;
    uint32_t quorums, quorums_ever; /* currently in force; in force at any time */
    uint64_t orders;                /* motions for administrators that count */
    /* ORDER-4: administrators for whom a motion of that quorum counts */
    uint32_t counted[SL_QUORUMS_MAX];
};

/* Applies ORDER-3 to ORDER-5 and DEAL-7. */
void sl_offices_judge(const struct sl_offices_in *in, struct sl_offices *ret);
