/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Verifies rolls at the keepers, with the journal key.
 */
#ifndef SAFELIGHT_CHECK_H
#define SAFELIGHT_CHECK_H

#include <stdbool.h>
#include <stdint.h>

#include <safelight/context.h>
#include <safelight/err.h>
#include <safelight/keeper_report.h>
#include <safelight/key_location.h>
#include <safelight/unplug.h>
#include <safelight/verdict.h>

struct sl_checked_journal { /* the trusted entries that belong to no roll */
    bool checked;           /* false: they were not read, and all other members are unset */
    uint64_t entries;
    uint64_t weak;     /* entries that damage has left with no more than k good copies */
    uint64_t lost;     /* entries with no good copy, although every keeper answered */
    uint64_t disputed; /* entries whose encrypted body differs between keepers */
    unsigned keeper_count;
    struct sl_keeper_report keepers[32];
};
struct sl_check {
    struct sl_key_location at;
    const char *roll; /* "camera/A001", "A001", or a number that status shows; NULL: every roll */
    /* read no packs: repeat the last verdict, updated by what has been verified since. A write-only
     * key folder reports what it still knows about `roll` */
    bool recall;
    bool one_thread;
    /* Receives the result for all other entries, which are verified after the rolls unless `roll`
     * or `recall` is set. May be NULL. */
    struct sl_checked_journal *journal;
};
struct sl_check_keeper { /* the result of one keeper for one roll */
    char alias[65];
    bool unreachable; /* unreachable for at least part of the check */
    bool verified;    /* everything was verified, and not from a cache */
    bool remote;      /* remote from this machine */
    uint64_t verified_shards, verified_entries;
    uint64_t weak_shards, weak_entries; /* correct, but possibly read from memory */
    uint64_t lied_shards, lied_entries, missing_shards, missing_entries;
    bool unasked; /* with `recall`: its shards are not known to be verified; a full check asks it */
    /* shards and stored entries not sent to it yet, because it was added later */
    uint64_t unfilled;
    char first_trouble[256];
    bool on_card; /* stored on the roll's own card, so never counted as verified */
    bool lost; /* marked in this key folder as permanently lost: the verdict does not mention it */
    struct sl_meaning first_trouble_meaning;
    bool cancelled; /* only an untrusted entry adds it (ARREST-4); `lost` is set too */
};
struct sl_checked {
    char locker[65], roll[80], author[65]; /* locker "": this key folder cannot read it */
    bool readable, whole;
    int64_t offloaded;       /* time in Unix seconds, as its author claims */
    uint64_t files, bytes;   /* covered by the verdict; 0 if they cannot be read */
    bool has_findings;       /* the machine that offloaded it has recorded its own findings */
    uint64_t packs, unbuilt; /* unbuilt: packs that the reachable keepers cannot rebuild */
    uint64_t entries, lost;  /* lost: entries that no keeper returns */
    struct sl_verdict verdict;
    unsigned keeper_count;
    struct sl_check_keeper keepers[32];
    /* other cards with this name were not checked, so show the roll's number too */
    bool shares_name;
    uint64_t disputed; /* packs whose valid shards contradict each other; no keeper is blamed */
    struct sl_unplugged unplugged; /* belongs to `verdict` */
    bool misread;                  /* an offload found that the roll differs from its card */
    /* If misread or unfinished: the roll in this check whose verdict is the card's, or "". */
    char good_roll[160];
    uint32_t other_sets; /* bit i: keepers[i] is in another set of disks than this roll */
};
typedef sl_rc sl_check_each(void *ctx, const struct sl_checked *roll, struct sl_err *err);
/* Check rolls, and call `each` after each one. SL_OK: all are safe to format, or kept if the source
 * was not a card. SL_E_UNSAFE: some are not safe yet. SL_E_BROKEN: part of some roll cannot be
 * rebuilt. SL_E_MISSING: there is no such roll. A check of every roll also fails with SL_E_UNSAFE
 * for a weak entry, and with SL_E_BROKEN for a lost or disputed one. Writes nothing to any
 * keeper. */
sl_rc sl_check_rolls(struct sl *sl, const struct sl_check *job, sl_check_each *each, void *ctx,
                     struct sl_err *err);

#endif
