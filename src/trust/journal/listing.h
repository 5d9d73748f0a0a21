/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * One keeper's listing of stored entries, with the state of each. It is a table sorted by name; the
 * error rule of base/table.h applies. After keepers are compared, only unusual rows remain. It is
 * not thread-safe.
 */
#pragma once

#include "base/reporter.h"
#include "base/table.h"
#include "keeper/object_names.h"

enum listed_state {
    LISTED_UNKNOWN,    /* not yet matched to an entry */
    LISTED_PRESENT,    /* the name of a known entry; not fetched from this keeper */
    LISTED_VERIFIED,   /* fetched from this keeper, and correct */
    LISTED_WRONG,      /* fetched from this keeper, and wrong */
    LISTED_DEFERRED,   /* dropped by an earlier load: see flood_skipped.c */
    LISTED_UNREADABLE, /* unreadable, for example a bad sector; the keeper did not lie */
    LISTED_NAME_ONLY,  /* the name of an entry that was not read: see load_control.c */
};

#define LISTED_ENTRY_MAX 0xffffffu

struct listing_row { /* kept small, because there is one per keeper and entry */
    uint8_t name[SL_NAME_BYTES];
    unsigned state : 3; /* enum listed_state */
    unsigned wrong_size : 1;
    unsigned suspect : 1;       /* had wrong or unreadable bytes when last read */
    unsigned first_attempt : 1; /* known to be the name of an entry's first attempt */
    unsigned synthetic : 1;     /* substitutes for a removed row: see `compact_states` */
    /* Index + 1 of the entry with this name, or 0; valid until entries are dropped. For
     * LISTED_NAME_ONLY, it refers to tables->unread. */
    unsigned entry : 24;
    uint32_t row; /* the row that this was copied from */
};

struct entry_listing {
    struct sl_table rows;
    /* first row for each prefix of `prefix_bits` bits: see keeper/prefix_index.h */
    struct sl_table prefix_index;
    unsigned prefix_bits;
    size_t original_count; /* original number of rows */
    size_t unknown_count;  /* number of LISTED_UNKNOWN rows */
    size_t unknown_from;   /* no LISTED_UNKNOWN row precedes this one */
    /* Once the listing is compacted, a correct entry under its first name has no row, because that
     * name can be derived again. This table has one byte per entry: the state of such an entry, or
     * LISTED_UNKNOWN. */
    struct sl_table compact_states;
    bool compacted;
};

/* Reads a keeper's listing. It fails if sl_keeper_list() or the pager fails, or if `reporter`,
 * which may be NULL, cancels. The caller owns *ret. */
sl_rc sl_listing_read(struct sl_keeper *k, struct sl_pager *pager,
                      const struct sl_reporter *reporter, struct entry_listing **ret,
                      struct sl_err *err);
/* Builds the prefix index, which lookups require. It works row by row, so do not call it while
 * threads share the pager. */
sl_rc sl_listing_build_index(struct entry_listing *l, struct sl_err *err);
void sl_listing_free(struct entry_listing *l);

struct listing_row sl_listing_row_at(const struct entry_listing *l, size_t row);
/* Looks up a name. Returns false if it is not listed, or `l` is NULL. */
bool sl_listing_find(const struct entry_listing *l, const uint8_t name[SL_NAME_BYTES],
                     struct listing_row *ret);
/* Does the same for the name of an entry's first attempt, whose row may have been removed. */
bool sl_listing_find_first_attempt(struct entry_listing *l, size_t entry,
                                   const uint8_t name[SL_NAME_BYTES], struct listing_row *ret);
/* Writes a modified copy back over the original row. */
void sl_listing_update_row(struct entry_listing *l, const struct listing_row *listed);
/* Set and get only the current state of a row. */
void sl_listing_set_state(struct entry_listing *l, const struct listing_row *listed,
                          enum listed_state state);
enum listed_state sl_listing_get_state(const struct entry_listing *l,
                                       const struct listing_row *listed);

/* Removes the ordinary rows after keepers are compared. This invalidates all copies of rows. */
sl_rc sl_listing_compact_verified_rows(struct entry_listing *l, size_t entries, struct sl_err *err);

/* Sets `entry`, if the index fits. */
void sl_listing_row_set_entry(struct listing_row *listed, size_t index);
bool sl_listing_row_may_be_valid(const struct listing_row *listed);
