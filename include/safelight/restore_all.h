/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Restores every roll of a production, and reports on each.
 */
#ifndef SAFELIGHT_RESTORE_ALL_H
#define SAFELIGHT_RESTORE_ALL_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include <safelight/context.h>
#include <safelight/err.h>
#include <safelight/key_location.h>
#include <safelight/parcels_receive.h>
#include <safelight/restore.h>

struct sl_restore_all {
    struct sl_key_location at;
    const char *dest; /* each roll gets a folder in it; a dry run needs none */
    bool dry_run;
    bool only_new;             /* skip the rolls that have `was_restored` */
    const char *const *except; /* skip these rolls: numbers or versions, separated by commas */
    size_t except_count;
    bool revoked; /* also restore the unconfirmed rolls, after the trusted ones */
};

enum sl_roll_outcome {
    SL_ROLL_RESTORED,
    SL_ROLL_SKIPPED,   /* as the job asked */
    SL_ROLL_REPLACED,  /* a better roll of its card has all its files */
    SL_ROLL_REJECTED,  /* blocked by the administrator */
    SL_ROLL_TESTIMONY, /* only an export checks its author's consent */
    /* With each of the following, the film is incomplete, unless the roll `is_accepted`. */
    SL_ROLL_PENDING, /* a dry run found no obstacle, or the run ended before the roll did */
    SL_ROLL_LOCKED,
    SL_ROLL_UNTRUSTED, /* unconfirmed */
    SL_ROLL_MISREAD,
    SL_ROLL_ELSEWHERE,   /* it needs keepers that are not connected */
    SL_ROLL_NOT_ARRIVED, /* the parcels have brought none of it */
    SL_ROLL_PARTLY_ARRIVED,
    SL_ROLL_UNFINISHED, /* the end of its offload is not stored; its other files are restored */
    SL_ROLL_DAMAGED,
    SL_ROLL_NO_SPACE,
    SL_ROLL_NOT_WRITTEN,
};

struct sl_roll_report {
    char locker[65], name[96]; /* "" if this key cannot read them */
    char number[12];           /* "" for an original that is known only from its proxy clips */
    char version[17];          /* it changes when the roll grows */
    enum sl_roll_outcome outcome;
    uint64_t bytes;
    int64_t claimed;
    bool was_restored; /* this key folder has restored this version before, to any place */
    uint32_t plug_in;  /* bit i: keeper i is not connected, and may have the roll */
    unsigned plug_in_need;
    /* It is unfinished, but does not fail the film: it was given up, or has only proxy clips. */
    bool is_accepted;
};

struct sl_late_parcels {
    char series[9];
    struct sl_parcel_range numbers;
};

struct sl_restored_all {
    bool ran;          /* the journal was read, so the rest is filled in */
    bool from_parcels; /* a copy from parcels was read, and no keeper answered */
    uint32_t unread;   /* bit i: keeper i was not read, and may have unlisted rolls */
    struct sl_restored total;
    struct sl_roll_report *rolls;
    struct sl_late_parcels *late; /* as the last `receive` found them */
    size_t roll_count, late_count;
    /* With `only_new` and `from_parcels`: the rolls of originals that have not arrived completely,
     * and are no failure. Otherwise 0. */
    size_t awaited;
};

/* Continues after a roll that fails. It returns SL_OK only if the film is complete apart from
 * `awaited`, and in such a run from locked rolls whose authors wrote nothing readable; a dry run,
 * only if it leaves out no unconfirmed roll. Clear *ret afterwards, even after a failure. */
sl_rc sl_restore_all_rolls(struct sl *sl, const struct sl_restore_all *job,
                           struct sl_restored_all *ret, struct sl_err *err);
void sl_restored_all_clear(struct sl_restored_all *restored);

#endif
