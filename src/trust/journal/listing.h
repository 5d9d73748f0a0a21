/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * One keeper's listing of stored entries, with the state of each. It is a table sorted by name; the
 * error rule of base/table.h applies. After keepers are compared, only unusual rows remain. It is
 * not thread-safe.
 */
#pragma once

#include "base/table.h"
#include "keeper/object_names.h"

enum listed_state {
    LISTED_UNKNOWN, /* not yet matched to an entry */
    LISTED_PRESENT, /* the name of a known entry; not fetched from this keeper */
    LISTED_OPENED,  /* fetched from this keeper, and correct */
    LISTED_WRONG,   /* fetched from this keeper, and wrong */
    LISTED_PUT_OFF, /* dropped by an earlier load: see flood_skipped.c */
    LISTED_UNREAD,  /* unreadable, for example a bad sector; the keeper did not lie */
    LISTED_NAMED,   /* the name of an entry that was not read: see load_control.c */
};

#define LISTED_ENTRY_MAX 0xffffffu

struct listed { /* kept small, because there is one per keeper and entry */
    uint8_t name[SL_NAME_BYTES];
    unsigned state : 3; /* enum listed_state */
    unsigned odd_size : 1;
    unsigned doubted : 1;   /* had wrong or unreadable bytes when last read */
    unsigned first : 1;     /* known to be the name of an entry's first attempt */
    unsigned stands_in : 1; /* substitutes for a removed row: see `usual` */
    /* Index + 1 of the entry with this name, or 0; valid until entries are dropped. For
     * LISTED_NAMED, it refers to told->unread. */
    unsigned entry : 24;
    uint32_t row; /* the row that this was copied from */
};

struct listing {
    struct sl_table rows;
    /* first row for each prefix of `bits` bits: see keeper/prefix_index.h */
    struct sl_table fronts;
    unsigned bits;
    size_t listed;     /* original number of rows */
    size_t unknown;    /* number of LISTED_UNKNOWN rows */
    size_t none_below; /* no LISTED_UNKNOWN row precedes this one */
    /* Once the listing is `thin`, a correct entry under its first name has no row, because that
     * name can be derived again. This table has one byte per entry: the state of such an entry, or
     * LISTED_UNKNOWN. */
    struct sl_table usual;
    bool thin;
};

/* Reads a keeper's listing. It fails if sl_keeper_list() or the pager fails. The caller owns
 * *ret. */
sl_rc sl_listing_read(struct sl_keeper *k, struct sl_pager *pager, struct listing **ret,
                      struct sl_err *err);
/* Builds the prefix index, which lookups require. It works row by row, so do not call it while
 * threads share the pager. */
sl_rc sl_listing_order(struct listing *l, struct sl_err *err);
void sl_listing_free(struct listing *l);

struct listed sl_listing_at(const struct listing *l, size_t row);
/* Looks up a name. Returns false if it is not listed, or `l` is NULL. */
bool sl_listing_find(const struct listing *l, const uint8_t name[SL_NAME_BYTES],
                     struct listed *ret);
/* Does the same for the name of an entry's first attempt, whose row may have been removed. */
bool sl_listing_find_first(struct listing *l, size_t entry, const uint8_t name[SL_NAME_BYTES],
                           struct listed *ret);
/* Writes a modified copy back over the original row. */
void sl_listing_keep(struct listing *l, const struct listed *at);
/* Set and get only the current state of a row. */
void sl_listing_mark(struct listing *l, const struct listed *at, enum listed_state state);
enum listed_state sl_listing_state(const struct listing *l, const struct listed *at);

/* Removes the ordinary rows after keepers are compared. This invalidates all copies of rows. */
sl_rc sl_listing_thin(struct listing *l, size_t entries, struct sl_err *err);

void sl_listed_is(struct listed *at, size_t index); /* sets `entry`, if the index fits */
bool sl_listed_may_be_right(const struct listed *at);
