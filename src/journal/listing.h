/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The slips that one keeper lists, and what is known of each. Their names are most of what a long
 * journal takes while it is read, so they can be put aside in the home. Once keepers were compared
 * only the unusual ones are left, in memory.
 */
#pragma once

#include "home/scratch.h"
#include "keeper/names.h"

enum listed_state {
    LISTED_UNKNOWN, /* nobody explained this name yet */
    LISTED_PRESENT, /* the name of a known entry; not opened at this keeper */
    LISTED_OPENED,  /* fetched here, and right */
    LISTED_WRONG,   /* fetched here, and not what it should be */
    LISTED_PUT_OFF, /* passed over before: see flood_passed.c */
    LISTED_UNREAD,  /* it could not be read: a bad sector, say. Nobody lied */
    LISTED_NAMED,   /* the name of an entry that nobody has read: see people_only.c */
};

#define LISTED_ENTRY_MAX 0xffffffu

struct listed {         /* small, for there is one for each keeper and entry */
    unsigned state : 3; /* enum listed_state */
    unsigned odd_size : 1;
    unsigned doubted : 1;   /* an entry's name that had wrong bytes, or none, when last read */
    unsigned first : 1;     /* known to be the name of an entry's first attempt */
    unsigned stands_in : 1; /* for a row that is gone: see `usual` */
    /* The entry that is known by this name, until entries are left out; of one that is named, its
     * place in told->unread. Index + 1, or 0. */
    unsigned entry : 24;
};

struct listing {
    struct listed *at; /* in the order of their names */
    size_t count;
    size_t listed; /* how many it had at first */
    /* Sorted. Where they lie aside: only the first of all that are sealed together. */
    struct sl_names names;
    struct sl_scratch *aside;
    /* They could not be read back, so some that are there were not found: what was concluded from
     * this list since is worth nothing. */
    struct sl_err failed;
    /* Once keepers were compared, a slip that is right under its first name needs no row: that name
     * can be made again. By entry: the state of such a one, else LISTED_UNKNOWN. */
    uint8_t *usual;
};

/* Fails as sl_keeper_list() does. The caller owns *ret. */
sl_rc sl_listing_read(struct sl_keeper *k, struct listing **ret, struct sl_err *err);
void sl_listing_free(struct listing *l);
size_t sl_listing_memory(const struct listing *l); /* bytes that its names and rows take there */

/* Where the home has no room they stay as they are. From here on, and until the list is thin, it is
 * for one thread. */
void sl_listing_put_aside(struct listing *l, struct sl_home *home, const struct sl_vault *v);

/* NULL: it is not listed, `l` is NULL, or see `failed`. */
struct listed *sl_listing_find(struct listing *l, const uint8_t name[SL_NAME_BYTES]);
/* It will be looked for soon: see sl_fronts_foresee(). */
void sl_listing_foresee(const struct listing *l, const uint8_t name[SL_NAME_BYTES]);
/* Of l->at[row]. SL_E_SYSTEM: it cannot be read back. */
sl_rc sl_listing_name(const struct listing *l, size_t row, uint8_t ret[SL_NAME_BYTES],
                      struct sl_err *err);

/* Once keepers were compared, rows go that say nothing unusual. No pointer to any is good then. */
sl_rc sl_listing_thin(struct listing *l, size_t entries, struct sl_err *err);

void sl_listed_is(struct listed *at, size_t index);   /* sets `entry`, if that has room for it */
bool sl_listed_may_be_right(const struct listed *at); /* which may be NULL */
