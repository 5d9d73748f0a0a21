/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The catalogue of a run of `receive`: every parcel that it or an earlier run has seen, and every
 * object that a label names or the destination holds. It takes about 100 bytes for each object.
 */
#pragma once

#include "crypto/hash_index.h"
#include "format/parcel.h"

#define SL_CATALOGUE_ROWS_MAX (1u << 24) /* as many shards hold 70 TB */

enum sl_catalogue_state { /* of an object's file in the destination */
                          SL_CATALOGUE_ABSENT,
                          SL_CATALOGUE_UNCHECKED,
                          SL_CATALOGUE_DAMAGED,
                          SL_CATALOGUE_VERIFIED,
};

struct sl_catalogue_object {
    struct sl_id keeper;
    struct sl_object name;
    uint32_t session; /* if `identified`: an index into the journal */
    uint64_t number;  /* if `identified`: of the pack or the entry in that session */
    uint64_t stamp;   /* the file's times when it was verified, or 0 */
    uint8_t shard;    /* if `identified` */
    uint8_t state;    /* enum sl_catalogue_state */
    bool identified;  /* the journal accounts for its name */
    bool in_source;   /* an intact copy stays in its parcel: it waits, or this is a dry run */
    bool is_closing;  /* stored by this run, but a browser may still fail to close it */
    bool unusable;    /* an entry that came as it was packed, but does not verify */
    bool covered;     /* the destination has this entry, or k shards of this pack, under any name */
    bool in_whole_roll; /* on a pack's first row: a roll that has all its packs uses this one */
};

struct sl_catalogue_parcel {
    struct sl_parcel_head head; /* with `label_damaged`: at most the series and the number */
    uint32_t *objects;          /* owned; indices into the catalogue's objects */
    uint32_t object_count;
    char *path;          /* owned; NULL if only an earlier run saw this file */
    uint64_t position;   /* for sl_parcel_reader_open_at() */
    bool is_downloading; /* so damage is to be expected */
    bool label_damaged;
    bool was_complete; /* the destination once had all of its content */
    bool ours;         /* it belongs to this production */
    bool damaged;
    bool badly_packed; /* an object matches the label, but does not verify */
    bool waiting;      /* it has a shard whose entries have not come */
};

enum sl_unread_kind {
    SL_UNREAD_ARCHIVE,        /* the receiver must extract it */
    SL_UNREAD_DOWNLOAD,       /* the receiver must finish its download */
    SL_UNREAD_OTHER_DOWNLOAD, /* the same, but its name does not suggest parcels */
};

struct sl_catalogue_unread { /* parcels that the receiver can get without the sender */
    char *path;              /* owned */
    enum sl_unread_kind kind;
    struct sl_parcel_series series;
    uint32_t first, last; /* the numbers that the file may hold; 0 if even the series is unknown */
    bool is_superfluous;  /* the destination needs none of them */
};

struct sl_catalogue { /* must not be moved */
    struct sl_catalogue_object *objects;
    struct sl_catalogue_parcel *parcels;
    size_t object_count, object_capacity, parcel_count, parcel_capacity;
    struct sl_catalogue_unread *unread;
    size_t unread_count, unread_capacity;
    struct sl_pager pager;
    struct sl_hash_index by_name;
};
void sl_catalogue_init(struct sl_catalogue *ret);
void sl_catalogue_clear(struct sl_catalogue *c);

/* Returns NULL for an unknown object. A pointer to a row is valid until another row is added. */
struct sl_catalogue_object *sl_catalogue_find_object(const struct sl_catalogue *c,
                                                     const struct sl_id *keeper,
                                                     const struct sl_object *name);
/* Sets *ret to the index of the object, which is added as absent if it is unknown. */
sl_rc sl_catalogue_find_or_add_object(struct sl_catalogue *c, const struct sl_id *keeper,
                                      const struct sl_object *name, uint32_t *ret,
                                      struct sl_err *err);
/* Appends a parcel that has no objects yet, but space for `capacity` of them. */
sl_rc sl_catalogue_add_parcel(struct sl_catalogue *c, const struct sl_parcel_head *head,
                              size_t capacity, struct sl_err *err);
/* Appends `unread` with a copy of `path`. */
sl_rc sl_catalogue_add_unread(struct sl_catalogue *c, const char *path,
                              struct sl_catalogue_unread unread, struct sl_err *err);

/* Sorts by series and number. Among the copies of a parcel, the best label comes first. */
void sl_catalogue_sort_parcels(struct sl_catalogue *c);
/* After sorting, returns the index after the last parcel in the series of parcel `first`. */
size_t sl_catalogue_end_of_series(const struct sl_catalogue *c, size_t first);
