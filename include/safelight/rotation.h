/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * What each disk of a shoot holds, what a raid here would take, and which disks to carry tonight.
 * An offload, `send` and `status` all report this, and no verdict depends on it.
 */
#ifndef SAFELIGHT_ROTATION_H
#define SAFELIGHT_ROTATION_H

#include <stdbool.h>
#include <stdint.h>

#define SL_ROTATION_NUMBERS_MAX 12u
#define SL_ROTATION_FEW_CARDS   3 /* warn if there is space for no more cards than this */

enum sl_disk_location {
    SL_DISK_CONNECTED,
    SL_DISK_ELSEWHERE, /* not connected, which is normal during a shoot */
    SL_DISK_STORED,    /* not connected, and its set is full */
    SL_DISK_SPARE,     /* not connected, and its set is not yet in use */
    SL_DISK_LOST,
    SL_DISK_SERVER,
};

/* Each count is a number of rolls of the disk's set, as of the last time that the disk was seen. */
struct sl_rotation_disk {
    char name[65];
    unsigned set; /* 0: a server that is in every set */
    enum sl_disk_location location;
    unsigned verified, copied, missing, unknown; /* copied: stored, but not yet verified */
    int64_t seen_at, verified_at;                /* 0: unknown; a kit records no dates */
    /* The same counts without rolls of proxy clips. */
    struct sl_rotation_cards {
        unsigned verified, copied, missing, unknown;
        unsigned behind; /* cards that it lacks, or whose proxy clips it lacks */
    } cards;
};

struct sl_rotation_rolls {
    unsigned count;
    char numbers[SL_ROTATION_NUMBERS_MAX][12]; /* of the first ones */
};

/* In each mask, bit i stands for disks[i]. */
struct sl_rotation {
    unsigned disk_count; /* 0: there is no report */
    struct sl_rotation_disk disks[32];
    bool own_rolls_only; /* only the rolls that this key offloaded here are counted */
    bool incomplete;     /* some records could not be read, so rolls may be left out */
    unsigned rolls;
    unsigned set; /* the set in use */

    /* A raid that takes the connected disks would destroy `at_risk`, and perhaps `uncertain`. */
    struct sl_rotation_rolls at_risk, uncertain;

    /* What to do, in this order. */
    uint32_t update;       /* connected and behind: `send` updates them now */
    uint32_t fill;         /* connected and behind: `keeper fill` updates them now */
    uint32_t blocked;      /* connected and behind, but too few connected disks have the rolls */
    uint32_t take;         /* take these to the safe place tonight */
    uint32_t store;        /* of a full set: store these away, each in a different place */
    uint32_t update_there; /* update these at the safe place, from the disks in `take` */
    uint32_t bring;        /* then bring these to the set */
    unsigned disks_short;  /* keepers that a backup lacks while the disks in `take` are away */

    int64_t cards_left; /* space in the set in use; -1: unknown */
    unsigned next_set;  /* a set that is prepared for afterwards; 0: none */

    /* Like `rolls`, `at_risk` and `uncertain`, but without rolls of proxy clips, and counting the
     * copy abroad. */
    unsigned cards;
    struct sl_rotation_rolls cards_at_risk, cards_uncertain;
    uint32_t blank; /* lost only because a blank disk is in their place */
    /* The advice for somebody who knows that a newer kit has taken over from the set in use. */
    struct sl_rotation_trip {
        uint32_t take, store, update_there, keep_apart;
        bool needs_all;
    } if_full;
    /* The disks that the next backup needs leave no copy away from the set when they come. These
     * are `bring`, or after the loss of a disk any that must come although no trip brings them. */
    bool brings_all;
    uint32_t keep_apart; /* keep these in another place, or the trip would gather a whole set */
    bool needs_all;      /* the trip gathers a whole set at the safe place, and fewer will not do */
};

#endif
