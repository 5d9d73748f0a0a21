/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Operations that need only the journal key: verifying that keepers hold what they should
 * (check.c), and filling a newly added keeper from the others (fill.c). Neither unlocks a locker:
 * the journal key gives the session keys, tags are deterministic, and any k slices determine all
 * the others.
 */
#pragma once

#include "base/os.h"
#include "base/reporter.h"
#include "home/home.h"
#include "journal/load.h"

struct sl_audit_args {
    const struct sl_os *os;
    const struct sl_reporter *reporter;
    struct sl_home *home;
    const struct sl_vault *vault;
    struct sl_journal *journal;
    bool one_thread, low_memory;
    /* bytes that the caller holds meanwhile, which reduces the memory for packs */
    size_t reserved_bytes;
    /* why a locked locker may be impossible to unlock; NULL or SL_OK: no known reason */
    const struct sl_err *unlock_problem;
    bool only_key; /* this home may be the film's only key (SAFE-23) */
    /* Returns the keepers (bit i: keeper i) that are currently inside some card's folder, and
     * reports those that it could not reach to find out. NULL: none. */
    uint32_t (*find_keepers_on_cards)(const struct sl_os *os, const struct sl_vault *v,
                                      uint32_t *unreachable);
    /* for sl_audit_check_using_past_results: keepers (bit i: keeper i) that do not list all of the
     * roll */
    uint32_t incomplete_keepers;
    /* names of later rolls of the same card that are not safe */
    char (*later_rolls)[SL_ROLL_NAME_TEXT];
    size_t later_roll_count;
    bool quick;        /* for sl_audit_fill_keeper: shards that were verified before are not read */
    bool entries_only; /* for sl_audit_fill_keeper: leave out the rolls of the keeper's own set */
};

/* Verifies one roll at every keeper, and gives a verdict. An untrusted roll is never safe. Writes
 * nothing to any keeper. *ret is filled in all three cases:
 *   - SL_OK: safe to format.
 *   - SL_E_UNSAFE: ret->verdict says what is missing.
 *   - SL_E_BROKEN: some data cannot be rebuilt from the reachable keepers. */
sl_rc sl_audit_check_roll(const struct sl_audit_args *args, const struct sl_roll *roll,
                          struct sl_checked *ret, struct sl_err *err);

struct sl_unplugged_disks { /* what was seen while the user unplugged the disks, as masks */
    uint32_t returned;
    uint32_t together[SL_KEEPERS_MAX]; /* the keepers that disappeared together with each */
};
struct sl_roll_copies {
    uint32_t whole;      /* the keepers that returned all of the roll */
    uint32_t proved;     /* those of them whose data cannot have come from a cache */
    uint32_t incomplete; /* those that answer, and should have more */
    uint64_t packs, rebuilt_packs;
    bool is_whole;  /* k keepers returned all of it */
    unsigned spare; /* so many disks may be lost, counted as for "safe to format" */
};
/* Reads as sl_audit_check_roll() does, but asks only how many copies there are. If `unplugged` is
 * not NULL, only its disks, and remote servers, are proved. Missing data is no failure. */
sl_rc sl_audit_count_copies(const struct sl_audit_args *args, const struct sl_roll *roll,
                            const struct sl_unplugged_disks *unplugged, struct sl_roll_copies *ret,
                            struct sl_err *err);

/* Like sl_audit_check_roll(), but reads no pack. It gives the last verdict, updated with later
 * verifications by this home or by the machine that offloaded. Every entry is still verified at
 * every keeper. It never claims more than sl_audit_check_roll() would have at the time of those
 * verifications. */
sl_rc sl_audit_check_using_past_results(const struct sl_audit_args *args,
                                        const struct sl_roll *roll, struct sl_checked *ret,
                                        struct sl_err *err);

/* Like sl_audit_check_using_past_results(), for many rolls in a row and without contacting any
 * keeper: an entry counts if a keeper lists it. The caller owns *ret; `args` must outlive it. */
struct sl_audit_overview;
sl_rc sl_audit_overview_new(const struct sl_audit_args *args, struct sl_audit_overview **ret,
                            struct sl_err *err);
void sl_audit_overview_free(struct sl_audit_overview *overview);
SL_OWNED(audit_overview)
struct sl_audit_roll_summary {
    bool passed;             /* not a verdict that its card is safe to format */
    bool kept;               /* the source was not a card, and nothing is missing */
    unsigned declared_disks; /* see struct sl_verdict */
    struct sl_unplugged unplugged;
};
/* `incomplete_keepers` has the keepers (bit i: keeper i) that do not list all of the roll. */
sl_rc sl_audit_summarize_roll(struct sl_audit_overview *overview, const struct sl_roll *roll,
                              uint32_t incomplete_keepers, struct sl_audit_roll_summary *ret,
                              struct sl_err *err);

/* Gives a keeper its shard of every pack that a trusted part names, and a freshly encrypted copy of
 * every entry by a known author. Objects that it already has are not sent again, so a killed run
 * resumes. Adds to *ret. With `dry_run` nothing is sent, and *ret says what would be.
 *   - SL_E_BROKEN: something could not be rebuilt or is disputed; the rest was sent.
 *   - SL_E_UNSAFE: everything was sent, but not all of it was verified.
 *   - Any other error comes from the new keeper. */
sl_rc sl_audit_fill_keeper(const struct sl_audit_args *args, size_t keeper_index, bool dry_run,
                           struct sl_filled *ret, struct sl_err *err);
