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

#define SL_ADMINS_MAX  32u /* keys that are or were an administrator's */
#define SL_MOTIONS_MAX 64u /* motions that count */
#define SL_QUORUMS_MAX 32u /* quorums in the chain, including the first */

struct sl_succession_motion { /* one motion */
    bool for_trustees;        /* true: for new trustees; false: for an administrator */
    uint8_t admin;            /* the proposed administrator */
    /* all administrators at the time: those to be replaced, or those who stay with the new
     * trustees */
    uint32_t admins;
    /* trustees of each quorum who voted for it; bit i is trustee i */
    uint32_t votes[SL_QUORUMS_MAX];
};

struct sl_succession_quorum { /* one quorum; the first comes from the setup entry */
    uint8_t motion;           /* the motion that named its trustees; unused for the first quorum */
    uint8_t need;             /* votes needed to pass a motion */
    uint32_t handovers[SL_QUORUMS_MAX]; /* trustees of each quorum who handed over to this block */
};

/* Administrator 0 comes from the setup entry. */
struct sl_succession_args {
    struct sl_succession_motion motions[SL_MOTIONS_MAX];
    struct sl_succession_quorum quorums[SL_QUORUMS_MAX];
    size_t motion_count, quorum_count;
    uint32_t revocations[SL_ADMINS_MAX]; /* the administrators that each administrator revoked */
};

struct sl_succession {
    uint32_t admins; /* current administrators */
    /* former administrators; their entries count only as far as the revocation lists them */
    uint32_t former_admins;
    uint32_t quorums, quorums_ever; /* currently in force; in force at any time */
    uint64_t motions;               /* motions for administrators that count */
    /* ORDER-4: administrators for whom a motion of that quorum counts */
    uint32_t valid_appointees[SL_QUORUMS_MAX];
};

/* Applies ORDER-3 to ORDER-5 and DEAL-7. */
void sl_succession_evaluate(const struct sl_succession_args *args, struct sl_succession *ret);
