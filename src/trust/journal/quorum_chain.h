/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Authority in a journal: the chain of quorums since setup, and the administrators that they
 * appointed (docs/format/motions.md). Only motions passed by a quorum in the chain are held here;
 * motions.h has all others. permissions.c derives from this which entries are trusted.
 */
#pragma once

#include "journal/load.h"
#include "journal/succession.h"
#include "quorum/motion.h"
#include "quorum/vote.h"

struct sl_journal_motion { /* a motion; about 10 KiB */
    struct sl_motion_text parsed;
    uint8_t proposer[SL_SIGN_PUBLIC_BYTES];
    int64_t claimed_time;
    uint32_t votes[SL_QUORUMS_MAX]; /* votes, by quorum; bit i is trustee i */
    bool passed;
    bool has_trustee_support; /* a current trustee has proposed it or voted for it */
    bool proposer_revoked;    /* the key that proposed it has been revoked */
};
void sl_journal_motion_free(struct sl_journal_motion *m);
SL_OWNED(journal_motion)

struct sl_journal_quorum {
    struct sl_quorum block;
    /* the motion that named its trustees; NULL: the setup entry */
    struct sl_journal_motion *motion;
    uint8_t cited[SL_SHA256_BYTES];     /* the hash that acceptances and handovers cite */
    uint32_t accepted;                  /* new trustees who accepted their share of this block */
    uint32_t handovers[SL_QUORUMS_MAX]; /* by quorum: trustees who handed over to it */
    char aliases[SL_TRUSTEES_MAX][SL_ALIAS_MAX + 1];
};

struct sl_quorum_chain {
    struct sl_journal_quorum quorums[SL_QUORUMS_MAX]; /* the chain, by epoch */
    size_t quorum_count;                              /* 0: the production has no trustees */
    /* Administrators, at the indices used in `current`. The first comes from the setup entry, and
     * its alias is "". */
    uint8_t admins[SL_ADMINS_MAX][SL_SIGN_PUBLIC_BYTES];
    char aliases[SL_ADMINS_MAX][SL_ALIAS_MAX + 1];
    size_t admin_count;
    struct sl_succession_args approved; /* the motions that count, and the chain, as indices */
    struct sl_succession current;
};

/* The result is borrowed from the journal. */
const struct sl_quorum_chain *sl_journal_quorum_chain(const struct sl_journal *j);
/* Returns the quorum in force, or NULL if there are no trustees. If cheating has produced several,
 * it returns the one whose motion has the smallest hash. */
const struct sl_journal_quorum *sl_journal_current_quorum(const struct sl_journal *j);
/* Returns whether these trustees of the quorum are enough to pass a motion. */
bool sl_journal_has_enough_votes(const struct sl_journal_quorum *q, uint32_t trustees);
/* Returns whether a block has the keys and threshold of this motion, and unlocks the same lockers
 * (DEAL-5). */
bool sl_journal_quorum_fits_motion(const struct sl_journal *j, const struct sl_motion_text *motion,
                                   const struct sl_quorum *block);

struct sl_journal_trustee_info { /* named by a motion that a quorum in the chain has passed */
    uint8_t key[SL_SIGN_PUBLIC_BYTES];
    uint8_t motion[SL_SHA256_BYTES];
    char alias[SL_ALIAS_MAX + 1];
    uint32_t epoch; /* of their quorum */
    uint8_t number;
    enum sl_trustee_status {
        SL_TRUSTEE_IN_CHAIN,   /* currently or formerly in force */
        SL_TRUSTEE_ELECTED,    /* elected by the current quorum, which has not handed over yet */
        SL_TRUSTEE_SUPERSEDED, /* elected by a quorum that handed over to others */
    } status;
};
/* Looks up a key among the trustees named by motions. If several name it, the first in the order of
 * `status` is used. Returns false if none does. */
bool sl_journal_find_elected_trustee(const struct sl_journal *j,
                                     const uint8_t key[SL_SIGN_PUBLIC_BYTES],
                                     struct sl_journal_trustee_info *ret);
/* Returns the key's trustee number, and stores the epoch of its quorum, in force or not. Returns 0
 * if neither the setup entry nor a passed motion names the key. */
unsigned sl_journal_trustee_number(const struct sl_journal *j,
                                   const uint8_t key[SL_SIGN_PUBLIC_BYTES], uint32_t *epoch);
/* Returns whether the key belongs to a trustee of a quorum in force. */
bool sl_journal_is_current_trustee(const struct sl_journal *j,
                                   const uint8_t key[SL_SIGN_PUBLIC_BYTES]);
/* Returns whether the key belongs to a trustee who was replaced, or whose election was superseded
 * before it took effect. */
bool sl_journal_is_former_trustee(const struct sl_journal *j,
                                  const uint8_t key[SL_SIGN_PUBLIC_BYTES]);
