/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The state of one run of `send --parcels`, and its steps. sl_parcels_send() in send.c calls them
 * in order. This header is internal to the module.
 */
#pragma once

#include "base/amount.h"
#include "packing/roll_state.h"
#include "packing/source.h"

#define SL_PACKING_NO_PACK UINT32_MAX

struct sl_number_list {
    uint32_t *at;
    size_t count, capacity;
};
sl_rc sl_number_list_add(struct sl_number_list *list, uint32_t number, struct sl_err *err);
void sl_number_list_clear(struct sl_number_list *list);

struct sl_packing_roll {           /* what the run knows about one roll of the source */
    uint32_t recorded;             /* its index in the record */
    size_t first_pack;             /* its first index in `packs` */
    bool is_named;                 /* the user asked for this roll */
    bool is_left_out;              /* it could not be read completely, and the user was warned */
    struct sl_number_list waiting; /* its packs that need a parcel */
};

struct sl_packing_pack {
    uint32_t same_as;  /* rolls can share a pack; only this index in `packs` has its state */
    uint32_t recorded; /* its index in the record, or SL_PACKING_NO_PACK */
    uint32_t written;  /* the latest written parcel that holds it, or 0 */
    uint32_t planned;  /* the latest unwritten parcel that will hold it, or 0 */
    bool is_carried;   /* it is on one of the current courier's disks */
    bool has_failed;   /* an earlier run could not read it */
    bool is_waiting;   /* it is in some roll's `waiting` */
};

struct sl_packing_earlier { /* what the run knows about a parcel that an earlier run planned */
    bool is_in_folder, is_queued;
};

struct sl_packing {
    struct sl *sl;
    const struct sl_os *os;
    const struct sl_parcels_send *job;
    struct sl_parcels_sent *result;
    struct sl_production prod;
    struct sl_source *source;
    struct sl_parcel_record record;
    struct sl_fd lock, folder;
    bool folder_exists; /* if not, `folder` is its parent */

    struct sl_packing_roll *rolls;        /* by index in the source */
    struct sl_packing_pack *packs;        /* of all rolls */
    struct sl_number_list pack_of_record; /* for each recorded pack, its index in `packs` */
    struct sl_packing_earlier *earlier;   /* by number */
    struct sl_number_list order;          /* the rolls to send, most urgent first */
    uint32_t first;                       /* the first new number */
    uint32_t trip_first;                  /* the first number of this courier's disks, or 0 */

    uint64_t parcel_bytes;       /* the most content in a new parcel */
    uint64_t available;          /* the bytes that the plan may still use */
    bool is_limited_by_disk;     /* the free space is less than the budget */
    uint64_t refused_bytes;      /* the first thing that did not fit, and ended the plan; or 0 */
    struct sl_number_list queue; /* the parcels to write, in order */
    struct sl_number_list absent_entries; /* recorded, but on no connected disk */
    uint32_t packed_keepers;      /* bit i: all the entries of keeper i are in parcels, or queued */
    struct sl_err left_out_cause; /* why something was left out */
    struct sl_progress progress;
    uint8_t *entry_buffer; /* SL_STORED_ENTRY_BYTES */
};

/* ---- run.c ---- */

/* Opens the production, the record and the source. Clear *run even after a failure. */
sl_rc sl_packing_open(struct sl *sl, const struct sl_parcels_send *job,
                      struct sl_parcels_sent *result, struct sl_packing *run, struct sl_err *err);
void sl_packing_clear(struct sl_packing *run);
sl_rc sl_packing_save_parcel_record(const struct sl_packing *run, struct sl_err *err);
/* Return the size of a recorded parcel's file, and that of a parcel with so many packs. */
uint64_t sl_packing_parcel_bytes(const struct sl_packing *run, uint32_t number);
uint64_t sl_packing_parcel_bytes_for_packs(const struct sl_packing *run, size_t pack_count);
/* Takes `bytes` from what is available. After one refusal it refuses everything, so that nothing
 * overtakes what is more urgent. */
bool sl_packing_reserve_from_budget(struct sl_packing *run, uint64_t bytes);
/* Queues a parcel that an earlier run planned, if it fits and is not queued yet. */
sl_rc sl_packing_queue_old_parcel_if_fits(struct sl_packing *run, uint32_t number,
                                          struct sl_err *err);
/* Warn that something cannot be packed, and make the run fail at its end. */
void sl_packing_report_omission(struct sl_packing *run, const struct sl_err *cause);
void sl_packing_report_roll_omission_once(struct sl_packing *run, size_t roll,
                                          const struct sl_err *cause);

/* ---- folder.c ---- */

/* Opens the folder for the parcels, or its parent, and refuses an unsuitable place. */
sl_rc sl_packing_open_output_folder(struct sl_packing *run, struct sl_err *err);
/* Finds the earlier parcels in the folder, and sets `earlier` and `first`. */
sl_rc sl_packing_prepare_output_folder(struct sl_packing *run, struct sl_err *err);
sl_rc sl_packing_create_output_folder(struct sl_packing *run, struct sl_err *err);
/* Returns how many bytes of parcels the disk can take, or UINT64_MAX if that is unknown. */
uint64_t sl_packing_free_space(const struct sl_packing *run);

/* ---- pack_index.c ---- */

/* Creates `rolls` and `packs`. */
sl_rc sl_packing_index_packs(struct sl_packing *run, struct sl_err *err);
/* Updates the state of each pack from the record. */
void sl_packing_map_packs_to_parcels(struct sl_packing *run);
struct sl_packing_pack *sl_packing_get_pack_of_roll(const struct sl_packing *run, size_t roll,
                                                    uint32_t pack);
/* Returns the pack at `position` of a parcel, or NULL if the source does not know it today. */
struct sl_packing_pack *sl_packing_find_pack_in_parcel(const struct sl_packing *run,
                                                       const struct sl_recorded_parcel *parcel,
                                                       uint32_t position);
/* Returns a roll of the source that has this pack, and the pack's index in that roll. */
size_t sl_packing_roll_of_pack(const struct sl_packing *run, const struct sl_packing_pack *pack,
                               uint64_t *index);
/* Appends a pack to the last parcel of the record. */
sl_rc sl_packing_add_pack_to_last_parcel(struct sl_packing *run, size_t roll, uint32_t index,
                                         struct sl_err *err);
/* Counts the rolls of the source that have this recorded roll's number. */
size_t sl_packing_count_rolls_sharing_number(const struct sl_packing *run, uint32_t recorded_roll);
/* Appends a roll to the result, and notes in the record whether all of it is packed. */
void sl_packing_set_roll_packed_status(struct sl_packing *run, size_t roll);

/* ---- plan.c, plan_packs.c, plan_entries.c and again.c ---- */

/* Fills `queue`, and adds the new parcels to the record in memory. */
sl_rc sl_packing_plan_parcels_to_write(struct sl_packing *run, struct sl_err *err);
sl_rc sl_packing_queue_parcels_to_remake(struct sl_packing *run, struct sl_err *err);
/* Fills `order`, and each roll's `waiting`. */
sl_rc sl_packing_list_unsent(struct sl_packing *run, struct sl_err *err);
sl_rc sl_packing_assign_entries_to_parcels(struct sl_packing *run, struct sl_err *err);
sl_rc sl_packing_assign_packs_to_parcels(struct sl_packing *run, struct sl_err *err);

/* ---- write_parcels.c ---- */

sl_rc sl_packing_write_parcels(struct sl_packing *run, struct sl_err *err);
/* Reads an entry from its keeper into `entry_buffer`. */
sl_rc sl_packing_read_entry(struct sl_packing *run, const struct sl_recorded_entry *entry,
                            struct sl_err *err);
