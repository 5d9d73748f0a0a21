/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The health of a production, as `status` and `repair` report it.
 */
#ifndef SAFELIGHT_HEALTH_H
#define SAFELIGHT_HEALTH_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include <safelight/err.h>
#include <safelight/status.h>

/* From best to worst. */
enum sl_health_level {
    SL_HEALTH_GOOD,
    SL_HEALTH_UNKNOWN,  /* this key folder has not verified some keeper or roll in 12 months */
    SL_HEALTH_WEAK,     /* a pack or entry has fewer than k + 1 good copies on different disks */
    SL_HEALTH_DAMAGED,  /* one cannot be rebuilt, even if every unreachable keeper returns */
    SL_HEALTH_DISPUTED, /* copies with valid authentication tags disagree */
};

/* What to do next. */
enum sl_health_step {
    SL_STEP_NONE,
    SL_STEP_REPAIR,
    SL_STEP_SEND,      /* run `send` on the machine that offloaded `roll` */
    SL_STEP_RECONNECT, /* bring `keeper` back, or replace it */
    SL_STEP_ADD_KEEPER,
    SL_STEP_SALVAGE,   /* restore what is left of `roll`, then give the roll up */
    SL_STEP_RESTORE,   /* restore `roll`, to see which keeper lies */
    SL_STEP_MARK_LOST, /* `keeper` forged a shard */
    SL_STEP_FILL, /* run `keeper fill` for `keeper`: repair would not copy from these sources */
    SL_STEP_FIX_KEEPER, /* `keeper` is full, or does not let this key folder write */
    SL_STEP_GIVE_UP,    /* `roll` never arrived, and the key that offloaded it is revoked */
    SL_STEP_DECIDE,     /* the administrator answers for undecided work, such as `roll` */
    SL_STEP_UPDATE,     /* update Safelight: a newer version wrote some journal entries */
};

struct sl_health {
    enum sl_health_level level;
    enum sl_health_step next;
    unsigned keepers;            /* not marked lost */
    unsigned may_be_lost;        /* for the pack or entry with the fewest good copies */
    int64_t verified_since;      /* everything was verified since then; 0: something never was */
    unsigned unverified_percent; /* not verified in the last 12 months */
    uint64_t rolls;              /* that are at this level, if it is weak or worse */
    uint64_t given_up;           /* rolls that are not counted */
    /* The worst roll, if the level is weak or worse; "": entries that belong to no roll. `roll` is
     * LOCKER/ROLL, or the number if this key folder cannot read the name. */
    char roll[146], number[12];
    uint64_t packs, entries; /* of that roll, at this level */
    bool restorable;         /* the reachable keepers suffice to restore it */
    char keeper[65];         /* the keeper that `next` is about, or "" */
    int64_t keeper_reached;  /* when this key folder last verified anything there; 0: never */
    uint32_t distrusted;     /* bit i: keeper i has a copy that is damaged or disputed */
};

/* More about a struct sl_health. */
struct sl_health_detail {
    uint64_t undecided; /* rolls of revoked or unknown keys that are neither trusted nor rejected */
    char entry[33];     /* if `roll` is one of these: its ID for sl_work_decide_items(); or "" */
    bool spooled;       /* some of what `roll` lacks is in this key folder's spool */
    uint32_t blocked;   /* bit i: this key folder's last attempt to repair keeper i failed */
    int obstacle;       /* enum sl_repair_obstacle: why it failed at `keeper` */
    unsigned unreachable_count; /* keepers that do not answer, and are not marked lost */
    char unreachable[32][65];
    uint32_t elsewhere; /* bit i: unreachable[i] is a disk that is not plugged in */
    /* The roll is weak only among the connected keepers: with the copies that were verified on
     * disks elsewhere, it has enough. */
    bool has_copies_elsewhere;
    unsigned stored_count; /* disks of other sets, which count as they were last seen */
    struct sl_stored_disk {
        char name[65];
        int64_t verified_at; /* 0: never */
    } stored[32];
    bool omits_later_sets; /* only an older set is connected, so later rolls may not be counted */
    /* Only in a status: data is missing, and the copy from parcels cannot supply any of it. */
    bool parcels_exhausted;
};

struct sl_roll_health {
    enum sl_health_level level; /* never SL_HEALTH_UNKNOWN */
    bool given_up;
    uint64_t packs; /* that the roll needs, including packs of earlier rolls that it refers to */
    /* For each keeper: the shards that it lists and that are not known to be damaged, and those
     * that are. An unreachable keeper lists none. */
    uint64_t held[32], damaged[32];
    uint32_t distrusted; /* bit i: keeper i's copy of a pack or entry is damaged or disputed */
};

/* Call these during the `show` callback of sl_status_show(). The first two return NULL in a
 * write-only key folder. */
const struct sl_health *sl_status_health(const struct sl_status_rolls *rolls);
const struct sl_health_detail *sl_status_health_detail(const struct sl_status_rolls *rolls);
sl_rc sl_status_roll_health(const struct sl_status_rolls *rolls, size_t number,
                            struct sl_roll_health *ret, struct sl_err *err);

#endif
