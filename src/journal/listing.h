/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The slips that one keeper lists, and what is known of each: a table (base/table.h, whose rule
 * holds here too) in the order of their names. Once keepers were compared only the unusual ones are
 * left. For one thread at a time.
 */
#pragma once

#include "base/table.h"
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

struct listed { /* small, for there is one for each keeper and entry */
    uint8_t name[SL_NAME_BYTES];
    unsigned state : 3; /* enum listed_state */
    unsigned odd_size : 1;
    unsigned doubted : 1;   /* an entry's name that had wrong bytes, or none, when last read */
    unsigned first : 1;     /* known to be the name of an entry's first attempt */
    unsigned stands_in : 1; /* for a row that is gone: see `usual` */
    /* The entry that is known by this name, until entries are left out; of one that is named, its
     * place in told->unread. Index + 1, or 0. */
    unsigned entry : 24;
    uint32_t row; /* of which this is a copy */
};

struct listing {
    struct sl_table rows;
    struct sl_table fronts; /* where names begin, by their first `bits`: see keeper/fronts.h */
    unsigned bits;
    size_t listed;     /* how many it had at first */
    size_t unknown;    /* so many are LISTED_UNKNOWN; */
    size_t none_below; /* none of them before this row */
    /* Once it is `thin`, a slip that is right under its first name needs no row: that name can be
     * made again. By entry, a byte: the state of such a one, else LISTED_UNKNOWN. */
    struct sl_table usual;
    bool thin;
};

/* Fails as sl_keeper_list() does, or as the pager has. The caller owns *ret. */
sl_rc sl_listing_read(struct sl_keeper *k, struct sl_pager *pager, struct listing **ret,
                      struct sl_err *err);
/* Then, before it is looked in. Row by row: so not where threads take turns at the pager. */
sl_rc sl_listing_order(struct listing *l, struct sl_err *err);
void sl_listing_free(struct listing *l);

struct listed sl_listing_at(const struct listing *l, size_t row);
/* False: it is not listed, or `l` is NULL. */
bool sl_listing_find(const struct listing *l, const uint8_t name[SL_NAME_BYTES],
                     struct listed *ret);
/* The same of the name of an entry's first attempt, which may have no row any more. */
bool sl_listing_find_first(struct listing *l, size_t entry, const uint8_t name[SL_NAME_BYTES],
                           struct listed *ret);
/* A copy that was changed takes the place of what it was copied from. */
void sl_listing_keep(struct listing *l, const struct listed *at);
/* Its state alone: set, and as it is now. */
void sl_listing_mark(struct listing *l, const struct listed *at, enum listed_state state);
enum listed_state sl_listing_state(const struct listing *l, const struct listed *at);

/* Once keepers were compared, rows go that say nothing unusual. No copy is good then. */
sl_rc sl_listing_thin(struct listing *l, size_t entries, struct sl_err *err);

void sl_listed_is(struct listed *at, size_t index); /* sets `entry`, if that has room for it */
bool sl_listed_may_be_right(const struct listed *at);
