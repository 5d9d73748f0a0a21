/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Lists the stored entries of the connected keepers and the spool, groups the copies of each entry,
 * and reads whichever copy can be read.
 */
#pragma once

#include "crypto/hash_index.h"
#include "packing/source.h"

#define SL_ENTRY_LISTING_NONE UINT32_MAX

struct sl_packing;

struct sl_listed_copy {
    struct sl_id keeper;
    struct sl_object name;
    uint32_t entry;       /* its index in `entries`, or SL_ENTRY_LISTING_NONE */
    uint32_t next;        /* the copies of one entry form a ring */
    uint32_t recorded;    /* its index in the record, or SL_ENTRY_LISTING_NONE */
    uint8_t keeper_index; /* in the vault, if it is connected */
    bool is_connected;    /* its disk or the spool has it */
};

struct sl_listed_entry {
    struct sl_id id;
    enum sl_source_entry_use use; /* the most urgent one */
    uint32_t copy;                /* the copy by which parcels record it */
    uint32_t last_roll;           /* the roll to which it was last added */
    bool is_connected;            /* any of its copies is */
    bool is_chosen;               /* this run packs it */
    /* The rest comes from sl_packing_map_entries_to_parcels(). A parcel of 0 means none. */
    bool is_on_this_disk; /* the courier's folder has it */
    bool has_come;        /* the receiver has reported a parcel with it */
    uint32_t written;     /* the latest written parcel with it, by this route if possible */
    uint32_t first_sent;  /* the first written parcel of this route with it */
    uint32_t planned[2];  /* the unwritten twins of this route that will hold it */
};

struct sl_entry_listing {
    struct sl_listed_copy *copies;
    struct sl_listed_entry *entries;
    size_t copy_count, entry_count, copy_capacity, entry_capacity;
    struct sl_pager pager;
    struct sl_hash_index copies_by_name, entries_by_id;
    uint32_t keepers; /* bit i: keeper i was listed completely */
    bool has_source;  /* a keeper or the spool can be read */
};
void sl_entry_listing_clear(struct sl_entry_listing *listing);

/* Fills the run's `listing`, `urgent_entries` and `other_entries`, and each roll's `entries`. */
sl_rc sl_entry_listing_scan_keepers(struct sl_packing *run, struct sl_err *err);
/* Returns the entry of which a row of the record is a copy. */
struct sl_listed_entry *sl_entry_listing_find_recorded(const struct sl_packing *run,
                                                       uint32_t recorded);
/* Returns an entry's row in the record, which is added if necessary. */
sl_rc sl_entry_listing_record(struct sl_packing *run, const struct sl_listed_entry *entry,
                              uint32_t *ret, struct sl_err *err);
/* Returns an entry's `owed_routes` in the record, or NULL if it has no row. */
uint8_t *sl_entry_listing_owed_routes(const struct sl_packing *run,
                                      const struct sl_listed_entry *entry);
/* Reads a recorded entry into the run's `entry_buffer`, and returns the copy that was used. With
 * `prefers_other`, the usual copy is tried last. */
sl_rc sl_entry_listing_read(struct sl_packing *run, uint32_t recorded, bool prefers_other,
                            const struct sl_listed_copy **ret, struct sl_err *err);
