/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Whether the whole film is abroad, according to the receiver's message
 * (docs/reference/parcels.md). In each mask, bit i stands for keeper i.
 */
#ifndef SAFELIGHT_ABROAD_H
#define SAFELIGHT_ABROAD_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

/* The first of these that applies is the answer. Only the last is a yes. */
enum sl_wrap_answer {
    SL_WRAP_NO_MESSAGE, /* only codes or rolls were given */
    SL_WRAP_NOT_WHOLE,  /* the message is cut off or changed */
    SL_WRAP_CARDS_MISSING,
    SL_WRAP_ONE_COPY,
    SL_WRAP_NO_KEY,
    SL_WRAP_STALE,
    SL_WRAP_OWN_CARDS_ONLY, /* a write-only key does not know the cards of other keys */
    SL_WRAP_NO_DISK,
    SL_WRAP_JOURNAL_INCOMPLETE,
    SL_WRAP_KIT_SPOOL, /* a kit that was used on this computer has footage for these disks */
    SL_WRAP_NO_RECOVERY_RECORD,
    SL_WRAP_PARCELS_ONLY, /* only a report on keepers gives a yes */
    SL_WRAP_ALL_ABROAD
};

enum sl_wrap_state {
    SL_WRAP_ROLL_NO_CARD, /* proxy clips */
    SL_WRAP_ROLL_ABROAD,
    SL_WRAP_ROLL_GIVEN_UP, /* or blocked, or misread and offloaded again; it is not compared */
    /* The rest are missing. */
    SL_WRAP_ROLL_NOT_REPORTED,
    SL_WRAP_ROLL_IN_SPOOL,
    SL_WRAP_ROLL_UNFINISHED,
    SL_WRAP_ROLL_UNCONFIRMED
};

struct sl_wrap_roll {
    char number[12];
    char name[80]; /* "" if this key cannot read it */
    enum sl_wrap_state state;
    bool is_away; /* it is neither on the disks here nor in its set's report */
};

struct sl_wrap_count {
    int64_t time; /* of the latest whole message; 0: there was none, and the rest is zero */
    uint64_t cards, arrived;
    unsigned spare; /* so many keepers abroad may be lost */
    bool own_cards_only;
    bool lacks_newest_set; /* none of its keepers was read, so it may have more cards */
};

struct sl_wrap_keeper_names {
    char at[32][65];
};

struct sl_wrap_other_film {
    unsigned keeper; /* whose disk has it */
    char name[65];   /* "" if this key folder does not know the film */
};

struct sl_wrap {
    enum sl_wrap_answer answer; /* the rest is filled in only for a whole message */
    struct sl_wrap_count count;
    struct sl_wrap_roll *rolls; /* those that are missing or given up */
    size_t roll_count;
    bool has_report; /* a report on keepers stands, and not only a message about parcels */
    bool unplugged;  /* the spare copy rests on the receiver's claim to have unplugged each disk */
    struct sl_wrap_keeper_names names;
    uint32_t compared;     /* the disks that are connected here */
    uint32_t read;         /* the keepers that the standing reports name, if they are known here */
    uint32_t report_again; /* the keepers of the sets that need a new report */
    bool has_trustees;
    bool cannot_grant;     /* this key lacks a locker, as the daily key of `entrust` does */
    unsigned disks_needed; /* abroad, for each set */
    char person[65];       /* whose recovery record is not abroad */
    struct sl_wrap_other_film *other_films; /* with a yes: their disks must not be destroyed */
    size_t other_film_count;
    uint32_t not_compared; /* the other disks */
    uint64_t withdrawn;    /* rolls that no longer count as abroad */
    uint64_t lost_parcels; /* the next run packs their content again */
};

struct sl_wrap_reading { /* the receiver's side: what the keepers there hold */
    struct sl_wrap_keeper_names names;
    uint32_t read;       /* they have at least one whole roll */
    uint32_t incomplete; /* they answer, but lack data, or have damaged data */
    uint32_t unverified; /* what they returned may have come from a cache */
    uint32_t other_sets; /* the disks of the sets whose cards need a message of their own */
    unsigned spare;      /* every card that has a code survives the loss of so many */
    bool unplugged;
};

#endif
