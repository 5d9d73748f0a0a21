/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Who has authority in a journal: the chain of quorums from the founding on, and the administrators
 * whom they appointed (docs/format/order.md). Only what a quorum in the chain has approved is held
 * here; motions.h has all other motions. judge.c says what follows for everybody's entries.
 */
#pragma once

#include "journal/load.h"
#include "journal/offices.h"
#include "quorum/order.h"
#include "quorum/yes.h"

struct sl_journal_order { /* a motion: some 10 KiB */
    struct sl_quorum_order is;
    uint8_t by[SL_SIGN_PUBLIC_BYTES]; /* who proposed it */
    int64_t claimed;
    uint32_t yes[SL_QUORUMS_MAX]; /* approvals, by quorum; bit i is trustee i */
    bool holds;
    bool backed;  /* a trustee in force has proposed or approved it */
    bool revoked; /* the key that proposed it has been revoked */
};
void sl_journal_order_free(struct sl_journal_order *m);
SL_OWNED(journal_order)

struct sl_journal_quorum {
    struct sl_quorum is;
    struct sl_journal_order *by;     /* that named its trustees; NULL: the founding did */
    uint8_t cited[SL_SHA256_BYTES];  /* by acceptances and handovers */
    uint32_t accepted;               /* new trustees who took the share of this block */
    uint32_t handed[SL_QUORUMS_MAX]; /* by quorum: trustees who handed over to it */
    char aliases[SL_TRUSTEES_MAX][SL_ALIAS_MAX + 1];
};

struct sl_orders {
    struct sl_journal_quorum quorums[SL_QUORUMS_MAX]; /* the chain, by epoch */
    size_t quorum_count;                              /* 0: the production has no trustees */
    /* Makers by the numbers of `now`, the founding's first, whose alias is "". */
    uint8_t makers[SL_MAKERS_MAX][SL_SIGN_PUBLIC_BYTES];
    char aliases[SL_MAKERS_MAX][SL_ALIAS_MAX + 1];
    size_t maker_count;
    struct sl_offices_in approved; /* the motions that count, and the chain, as numbers */
    struct sl_offices now;
};

/* Borrowed from the journal. */
const struct sl_orders *sl_journal_orders(const struct sl_journal *j);
/* The quorum in force; of several, which only cheats bring about, the one whose motion has the
 * smaller hash. NULL: there are no trustees. */
const struct sl_journal_quorum *sl_journal_trustees(const struct sl_journal *j);
/* Whether these trustees of that quorum are enough to pass a motion. */
bool sl_journal_enough(const struct sl_journal_quorum *q, uint32_t trustees);
/* DEAL-5: whether a block has the keys and the threshold of that motion, and opens the same
 * lockers. */
bool sl_journal_came_of(const struct sl_journal *j, const struct sl_quorum_order *is,
                        const struct sl_quorum *block);

struct sl_named_trustee { /* by a motion that a quorum in the chain has approved */
    uint8_t key[SL_SIGN_PUBLIC_BYTES];
    uint8_t motion[SL_SHA256_BYTES];
    char alias[SL_ALIAS_MAX + 1];
    uint32_t epoch; /* of their quorum */
    uint8_t number;
    enum sl_trustee_standing {
        SL_TRUSTEE_IN_CHAIN,  /* in force, today or before */
        SL_TRUSTEE_ELECTED,   /* by the quorum in force, which has not handed over yet */
        SL_TRUSTEE_OVERTAKEN, /* by a quorum that handed over to others */
    } standing;
};
/* Of several motions that name the key, the first in that order. False: none does. */
bool sl_journal_named_trustee(const struct sl_journal *j, const uint8_t key[SL_SIGN_PUBLIC_BYTES],
                              struct sl_named_trustee *ret);
/* The number of that key among trustees, and the epoch of their quorum, in force or not. 0: neither
 * the founding nor an approved motion names it. */
unsigned sl_journal_number_of(const struct sl_journal *j, const uint8_t key[SL_SIGN_PUBLIC_BYTES],
                              uint32_t *epoch);
/* Whether the key is a trustee's of a quorum in force. */
bool sl_journal_in_force(const struct sl_journal *j, const uint8_t key[SL_SIGN_PUBLIC_BYTES]);
/* Whether the key is a trustee's who was replaced, or was overtaken before being in force. */
bool sl_journal_former_trustee(const struct sl_journal *j, const uint8_t key[SL_SIGN_PUBLIC_BYTES]);
