/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The sender's record of parcels: what each number holds, whether it was written, and which rolls
 * were reported as arrived. A plan is saved before its first parcel is written, so a number never
 * gets other content.
 *
 * Uploads and couriers each have a series. Within this module, a parcel's "number" counts through
 * both of them, and its "label" is the number that people see.
 *
 * The record is `parcels/record`, and a run locks the empty file `parcels/lock`. The plaintext
 * below is encrypted under the state key (home/state_cipher.h), with the label
 * "safelight/1 parcel record". If the file is missing or cannot be decrypted, a new series begins
 * and everything is packed again. run.h has the rules for what a run packs.
 *
 * A "list" is a count of 4 bytes, followed by that many rows. A "run" is identified by the position
 * of its first parcel in the list, from 1.
 *
 *   bytes  field
 *   8, 4   magic, "SLPARCS" and a newline; version, 1
 *   4      the uploads' series; the couriers' series has every bit inverted
 *   4, 1   the first run on the latest courier's disks, or 0; 1 if that courier needs another disk
 *   list   rolls: number as text (11), the run that first saw it (4), packed (1), arrived (1: 1 if
 *          the user said so, 2 by a typed code, 3 by a whole message (docs/format/arrival-code.md))
 *   list   stored entries: keeper's id (16), name (16), the run that first recorded it (4), to be
 *          packed again (1: bit 0 for uploads, bit 1 for a courier)
 *   list   packs: an id (16)
 *   list   parcels of both series, each numbered consecutively; a `first` above 500000 means the
 *          couriers' series
 *
 *   bytes   field of a parcel
 *   4       index of its roll; ffffffff if it holds entries
 *   4 each  `first`, `count`, `since` and `twin`, as on its label
 *   1       0: planned; 1: none of it could be read; 2: written; 3: written for a courier;
 *           4: cancelled
 *   32      bit i, from the lowest bit of the first byte: it was written without its pack i
 *   list    its content, as ranges in the list of packs or entries: first index (4), length (4)
 */
#pragma once

#include "format/parcel.h"
#include "format/session.h"
#include "home/standing_messages.h"

#define SL_PARCEL_RECORD_BYTES_MAX (256u << 20)
#define SL_PARCEL_RECORD_PACKS_MAX 256u       /* in one parcel: 1 GiB at k = 1 */
#define SL_PARCEL_RECORD_NO_ROLL   UINT32_MAX /* the parcel holds entries */

enum sl_recorded_route { SL_RECORDED_UPLOAD = 1, SL_RECORDED_COURIER = 2 };

struct sl_recorded_roll {
    char number[SL_ROLL_NUMBER_TEXT];
    uint32_t first_run; /* the first number of the run that first saw the roll */
    bool is_packed, has_arrived;
    bool is_confirmed; /* with `has_arrived`: its code was verified */
    bool is_reported;  /* with `has_arrived`: that lasts only while a standing message has it */
};

struct sl_recorded_entry {
    struct sl_id keeper;
    uint8_t name[SL_NAME_BYTES];
    uint32_t first_run;  /* the first number of the run that first recorded it */
    uint8_t owed_routes; /* it must be packed again for these routes */
};

struct sl_recorded_span { /* consecutive packs or entries of the record */
    uint32_t start, count;
};

enum sl_recorded_state {
    SL_RECORDED_PLANNED,
    SL_RECORDED_UNREADABLE, /* not written, because none of its content could be read */
    SL_RECORDED_WRITTEN,
    SL_RECORDED_CARRIED,   /* written for a courier */
    SL_RECORDED_CANCELLED, /* written empty, because something more urgent came first */
};

struct sl_recorded_parcel {
    uint32_t label, first, count, since, twin; /* as in struct sl_parcel_head */
    uint32_t roll; /* an index into `rolls`, or SL_PARCEL_RECORD_NO_ROLL */
    uint32_t first_span, span_count;
    uint32_t items; /* the packs or entries in all its spans */
    enum sl_recorded_state state;
    uint8_t omitted[SL_PARCEL_RECORD_PACKS_MAX / 8]; /* bit i: it was written without pack i */
};

struct sl_parcel_record {
    struct sl_parcel_series series; /* of the uploads */
    uint32_t courier_parcels;       /* how many parcels the couriers' series has */
    uint32_t trip_first; /* the first number of the latest courier's disks; 0: there was none */
    bool trip_is_open;   /* that courier needs another disk */
    bool was_damaged;    /* the file could not be decrypted, so the record is empty */
    struct sl_standing messages; /* they have a file of their own */
    struct sl_recorded_roll *rolls;
    struct sl_recorded_entry *entries;
    struct sl_id *packs; /* as sl_source_get_pack_id() returns them */
    struct sl_recorded_span *spans;
    struct sl_recorded_parcel *parcels; /* number n is at index n - 1 */
    size_t roll_count, entry_count, pack_count, span_count, parcel_count;
    size_t roll_capacity, entry_capacity, pack_capacity, span_capacity, parcel_capacity;
};
void sl_parcel_record_clear(struct sl_parcel_record *r);

/* Returns NULL if the record has no roll with this number. */
struct sl_recorded_roll *sl_parcel_record_find_roll(const struct sl_parcel_record *r,
                                                    const char *number);
/* Returns the index of a roll, and adds the roll if it is new. */
sl_rc sl_parcel_record_find_or_add_roll(struct sl_parcel_record *r, const char *number,
                                        uint32_t *ret, struct sl_err *err);
sl_rc sl_parcel_record_add_entry(struct sl_parcel_record *r, const struct sl_recorded_entry *entry,
                                 struct sl_err *err);
sl_rc sl_parcel_record_add_pack(struct sl_parcel_record *r, const struct sl_id *id,
                                struct sl_err *err);
/* Append an empty parcel, and append a pack or an entry to the last parcel. */
sl_rc sl_parcel_record_add_parcel(struct sl_parcel_record *r, uint32_t roll, bool courier,
                                  struct sl_err *err);
sl_rc sl_parcel_record_add_to_last_parcel(struct sl_parcel_record *r, uint32_t item,
                                          struct sl_err *err);
/* Returns the pack or entry at `position` of a parcel, which must be less than its `items`. */
uint32_t sl_parcel_record_item_at(const struct sl_parcel_record *r,
                                  const struct sl_recorded_parcel *parcel, uint32_t position);
struct sl_parcel_head sl_parcel_record_get_series_position(const struct sl_parcel_record *r,
                                                           uint32_t number);
struct sl_parcel_series sl_parcel_record_get_series(const struct sl_parcel_record *r, bool courier);
/* Returns the label before that of the route's next parcel. */
uint32_t sl_parcel_record_last_label(const struct sl_parcel_record *r, bool courier);
/* Starts a new series without parcels. The rolls that have arrived stay so. */
void sl_parcel_record_start_new_series(struct sl_parcel_record *r);
/* Forgets which numbers the receiver has, because they were of another series. */
void sl_parcel_record_forget_come_parcels(struct sl_parcel_record *r);

static inline bool sl_parcel_record_is_written(const struct sl_recorded_parcel *parcel)
{
    return parcel->state >= SL_RECORDED_WRITTEN;
}

static inline bool sl_parcel_record_is_for_courier(const struct sl_recorded_parcel *parcel)
{
    return parcel->label > SL_PARCEL_COURIER_BASE;
}

/* A notice belongs to the uploads' series, but a courier carries it. Its label says that the
 * earlier uploads are no longer needed. */
static inline bool sl_parcel_record_is_notice(const struct sl_recorded_parcel *parcel)
{
    return parcel->roll == SL_PARCEL_RECORD_NO_ROLL && parcel->twin == 0;
}

/* ---- record_format.c ---- */

sl_rc sl_parcel_record_encode(const struct sl_parcel_record *r, struct sl_buf *out,
                              struct sl_err *err);
sl_rc sl_parcel_record_decode(struct sl_view in, struct sl_parcel_record *ret, struct sl_err *err);

/* ---- record_file.c ---- */

/* Reads the record, and writes nothing. A missing or damaged file gives an empty record. The
 * caller clears *ret, even after a failure. */
sl_rc sl_parcel_record_load(struct sl_home *home, const struct sl_vault *v,
                            struct sl_parcel_record *ret, struct sl_err *err);
/* The caller holds sl_parcel_files_lock(). */
sl_rc sl_parcel_record_save(struct sl_home *home, const struct sl_vault *v,
                            struct sl_parcel_record *r, struct sl_err *err);
