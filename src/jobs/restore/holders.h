/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Finds the keepers that hold a roll, without listing any shards (SHOOT-5, SHOOT-11). In each mask,
 * bit i is keeper i.
 */
#pragma once

#include "journal/load.h"

/* A keeper of `members` is in at most one of the next three masks. If in none, it is unknown. */
struct sl_holders {
    unsigned set;
    uint32_t members;       /* the keepers of the roll's set, including lost ones */
    uint32_t verified;      /* the whole roll was once read back there */
    uint32_t copied;        /* the roll was seen there, but not read back */
    uint32_t lacking;       /* some or all shards were missing when the keeper was last seen */
    uint32_t partial;       /* those of `lacking` that may have some shards */
    uint32_t once_verified; /* also those that have lost shards since */
};

/* Returns what the roll's verdicts and this home's ledger say. No keeper is contacted. Damaged
 * shards are recorded separately (transfer/findings.h). */
struct sl_holders sl_holders_recall(struct sl_home *home, const struct sl_journal *j,
                                    const struct sl_roll *roll);

enum sl_holding { SL_HOLDS_NOTHING, SL_HOLDS_PART, SL_HOLDS_ALL };
void sl_holders_set(struct sl_holders *holders, size_t keeper_index, enum sl_holding holding);

struct sl_spot_check {
    enum sl_holding holding;
    bool exact; /* the keeper was asked for every shard, because the roll is small and in doubt */
    bool assigned;             /* the offload was to store the roll at this keeper */
    uint64_t present, missing; /* shards; for SL_HOLDS_PART, only those that were asked for */
    struct sl_err read_error;  /* set if a shard counts as missing because it cannot be read */
};
/* Asks a keeper for the first, the last and one random shard of a roll, and for a limited number
 * more if there is doubt. Appends the packs that it found missing to `absent`, which may be NULL.
 * Uses the journal's handle, so only one thread at a time may call it for a keeper. Fails if the
 * keeper does not answer. */
sl_rc sl_holders_spot_check(const struct sl_journal *j, const struct sl_roll *roll,
                            const struct sl_holders *known, size_t keeper_index,
                            struct sl_pack_runs *absent, struct sl_spot_check *ret,
                            struct sl_err *err);

/* Returns sl_holders_recall(), corrected by a spot check of each connected disk. It asks no server,
 * and records nothing. */
struct sl_holders sl_holders_find(struct sl_home *home, const struct sl_journal *j,
                                  const struct sl_roll *roll);
