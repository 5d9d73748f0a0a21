/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The table of copies, which says where each card is. Every statement about raids, dead disks and
 * disks to carry follows from it, and no verdict does. In each mask, bit i stands for keeper i.
 */
#ifndef SAFELIGHT_COPIES_H
#define SAFELIGHT_COPIES_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

/* The copy from parcels, as far as this key knows. */
enum sl_abroad {
    SL_ABROAD_UNKNOWN, /* also while its parcels travel */
    SL_ABROAD_MISSING, /* this key has not sent it */
    SL_ABROAD_COPIED,  /* somebody said that it has arrived */
    SL_ABROAD_VERIFIED /* the receiver's code confirmed that */
};

/* From where a roll can be restored, from worst to best. */
enum sl_remains {
    SL_REMAINS_NOWHERE,
    SL_REMAINS_UNKNOWN,
    SL_REMAINS_ABROAD,   /* only from parcels */
    SL_REMAINS_AWAY,     /* if the keepers that are away are as they were last seen */
    SL_REMAINS_REACHABLE /* from keepers that answer */
};

#define SL_COPIES_NO_ROW SIZE_MAX

/* A card, or a roll of proxy clips. Any roll without proxy clips is called a card here. */
struct sl_copies_row {
    char number[12];
    size_t roll; /* its position for sl_status_roll_at(), or SL_COPIES_NO_ROW */
    unsigned set;
    /* Each keeper of the set is in one of these, as last seen. One that is gone lacks the roll. */
    uint32_t verified, copied, lacking, unknown;
    uint32_t updatable;  /* those of `lacking` for which this key has what `send` needs */
    uint64_t bytes_each; /* its size at one keeper */
    enum sl_abroad abroad;
    /* After a loss, only verified copies count. A raid takes all that is here. */
    enum sl_remains now, after_raid, after_dead_disk;

    bool is_proxy;
    char card[12];     /* of proxy clips: the number of a card in the table, or "" */
    size_t next_proxy; /* the next row of proxy clips of the same card, or SL_COPIES_NO_ROW */
    /* When a card was backed up, or 0. A kit stores no time, so it takes the date of a file. */
    int64_t time;
};

/* Each keeper is here, away or gone (AWAY-2). */
struct sl_whereabouts {
    uint32_t here, away, gone;
    uint32_t servers;
    uint32_t answering; /* those that are here, and work */
    uint32_t blank;     /* those that are gone only because a blank disk is in their place */
};

struct sl_copies {
    struct sl_whereabouts keepers;
    struct sl_copies_row *rows; /* oldest first */
    size_t row_count;
    enum sl_remains after_raid, after_dead_disk; /* of the worst card, or of the next if none */
};

#endif
