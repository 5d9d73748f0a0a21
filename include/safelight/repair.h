/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Verifies what the keepers hold, and rebuilds what is missing or damaged.
 */
#ifndef SAFELIGHT_REPAIR_H
#define SAFELIGHT_REPAIR_H

#include <stdbool.h>
#include <stdint.h>

#include <safelight/context.h>
#include <safelight/err.h>
#include <safelight/health.h>
#include <safelight/key_location.h>

struct sl_repair {
    struct sl_key_location at;
    /* If `limited`, verifying stops once `budget` bytes were read, and the next run continues
     * there. Rebuilding is never limited. */
    bool limited;
    uint64_t budget;
    bool dry_run; /* only list the keepers, and report what a run would do */
    bool one_thread;
};

/* Why something could not be stored at a reachable keeper. */
enum sl_repair_obstacle {
    SL_OBSTACLE_NONE,
    SL_OBSTACLE_CREDENTIALS, /* this key folder may not write there */
    SL_OBSTACLE_STORAGE,     /* the keeper is full or read-only, or its disk fails */
    SL_OBSTACLE_NAMES,       /* all four names of a shard or entry hold damaged copies */
};

struct sl_repaired_keeper {
    char alias[65];
    bool lost;        /* marked as permanently lost, and ignored */
    bool unreachable; /* unreachable for at least part of the run */
    bool cached;      /* some of its copies may have been read from memory, not from its disk */
    int64_t reached;  /* when it last answered a repair of this key folder; 0: never */
    enum sl_repair_obstacle obstacle;
    uint64_t missing_shards, damaged_shards, rebuilt_shards;
    uint64_t missing_entries, damaged_entries, copied_entries;
    char trouble[256]; /* the error behind `unreachable` or `obstacle`, or "" */
    struct sl_meaning trouble_meaning;
    bool cancelled; /* only an untrusted entry adds it (ARREST-4); `lost` is set too */
};

struct sl_repaired {
    bool ran;      /* false: the run failed or was stopped, and the other members mean nothing */
    bool finished; /* the round of verification is complete at every reachable keeper */
    uint64_t verified_packs, verified_entries;
    uint64_t read_bytes, written_bytes;
    uint64_t unbuilt_packs, lost_entries;      /* the reachable keepers cannot supply them */
    uint64_t disputed_packs, disputed_entries; /* valid copies contradict each other */
    /* Not rebuilt, because no spare copy confirms them and a keeper is unreachable. */
    uint64_t waiting_packs, waiting_entries;
    uint64_t revoked_rolls; /* written with a revoked or unknown key */
    unsigned keeper_count;
    struct sl_repaired_keeper keepers[32];
    struct sl_health health; /* after the run */
    struct sl_health_detail detail;
    uint64_t sent_objects; /* from this key folder's spool, before the run */
    uint32_t other_sets;   /* bit i: keepers[i] is in a set of disks that is not connected */
};

/* Send the spool, then repair the production. This needs only the journal key, and nothing at a
 * keeper is overwritten or deleted. ret->ran is set with these results: - SL_OK: the health is
 * good. - SL_E_UNSAFE: the health is weak or unknown, or a keeper has an obstacle. - SL_E_BROKEN:
 * the health is damaged or disputed. SL_E_RETRY: no keeper answers, or another repair is running in
 * this key folder. */
sl_rc sl_repair_run(struct sl *sl, const struct sl_repair *job, struct sl_repaired *ret,
                    struct sl_err *err);

struct sl_give_up {
    struct sl_key_location at;
    const char *roll; /* "camera/A001", "A001", or a roll number; NULL: the lost entries */
    bool dry_run;
};
struct sl_given_up {
    char number[12];         /* of the roll; empty for entries */
    struct sl_health health; /* without the roll, unless it is a dry run */
    struct sl_health_detail detail;
};
/* Stop counting a roll that is beyond repair, or an offload that never arrived, in this key
 * folder's health. Nothing is deleted, and the roll counts again once it can be restored.
 * SL_E_MISSING: there is no such roll. SL_E_USAGE: the name fits several damaged rolls.
 * SL_E_REFUSED: the roll may still be rebuilt. Without a roll, it gives up the entries of no known
 * roll that every keeper has lost. */
sl_rc sl_repair_give_up(struct sl *sl, const struct sl_give_up *job, struct sl_given_up *ret,
                        struct sl_err *err);

#endif
