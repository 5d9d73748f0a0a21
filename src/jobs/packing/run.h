/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The state of one run of `send --parcels`, and its steps. sl_write_parcels() in send.c calls them
 * in order. This header is internal to the module.
 *
 * ---- What a run packs ----
 *
 * - **PSEND-1** A run MUST spend its budget, and number its packs, in this order:
 *   1. entries about keys, people and consent;
 *   2. the named rolls;
 *   3. other entries that belong to no known roll. For a kit, these include all that other keys
 *      wrote. They take at most 64 MiB here, and the rest follows step 4. If they exceed 8 MiB or a
 *      quarter of the remaining budget, they get only what step 4 leaves, or that quarter if step 4
 *      does not fit anyway;
 *   4. the "early rolls", smallest first: testimony's recordings, proxy clips and sound;
 *   5. if nothing was named, the entries of the remaining rolls; then the manifests, and then the
 *      other packs, of the editor's request (docs/format/cut-request.md); and then the remaining
 *      packs, oldest first.
 * - **PSEND-2** A roll's entries MUST precede its packs, in two parcels ("twins"). The second twin
 *   takes another keeper's copies if it can. Every run with packs of the roll repeats its entries.
 *   Only the run's first roll may go without, if they would take over half of the budget or the
 *   place of its first pack.
 * - **PSEND-3** Parcels for a courier MUST NOT count as uploaded, except as in PSEND-5. Nor may
 *   uploads count as given to a courier. Parcels for a courier have their own series, from number
 *   500001.
 * - **PSEND-4** A number MUST NOT get other content. If something more urgent comes before the
 *   unwritten parcels of an interrupted upload, these are "cancelled": they are written empty, and
 *   their content gets new numbers.
 * - **PSEND-5** A cut takes several couriers, and only whole rolls get codes. So a run for a cut
 *   MUST NOT pack what any courier was given, or what belongs to a roll whose code was verified.
 *   This applies to the clips of `--used-in`, and, once a request is stored, to all originals that
 *   were not named. Lost parcels are made again by their numbers.
 * - **PSEND-6** Copies of a key folder continue one series. So after the first run of a series, a
 *   key folder MUST end each name with a "mark" (`3fa9c01e-000012-7be204.bin`), unless it is
 *   certainly the one that began the series. The mark is the start of a hash of the parcel's
 *   content in the record. `parcels/origin`, encrypted like the record over
 *   "safelight/1 parcel origin", has a hash of the lock file's inode number and time of change.
 *   FAT, FUSE, Windows and a browser do not keep these, so there a key folder is never certain.
 *
 * These points also hold:
 *
 * - Unknown entries. A kit cannot tell which entries of other keys are copies of each other, so it
 *   sends those of every connected keeper. If a roll's packing list does not name all its entries,
 *   these go before its packs.
 * - The entries of steps 1 and 3 are repeated until a later roll has arrived, if each kind fits
 *   into 8 MiB and displaces no early roll. On a courier's further disks they may take half of the
 *   space.
 * - Once every roll has its code, a run packs only the entries that are in no parcel which the
 *   receiver has reported. A message does not vouch for entries, such as written testimony, that
 *   went on carried disks.
 * - A roll that was given up is packed only if it is named, unless it is unfinished and no whole
 *   roll has its name.
 * - A courier's last disk raises `since` if the courier has all that earlier parcels hold, apart
 *   from rolls that have arrived. It then also gets a "notice": a parcel of the uploads' series
 *   with one entry, whose `since` is its own number. The next upload cancels that number.
 * - An original on absent disks makes an upload fail only if it was named, or if budget is left.
 *   Otherwise it counts as left for later.
 * - An unreadable pack or entry is left out of its parcel, and goes under a new number once it can
 *   be read.
 */
#pragma once

#include "base/amount.h"
#include "format/cut_request.h"
#include "format/whole_message.h"
#include "packing/compared_rolls.h"
#include "packing/entry_listing.h"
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
    bool *wanted_packs;            /* for each pack, if only clips were named; otherwise NULL */
    bool is_left_out;              /* it could not be read completely, and the user was warned */
    struct sl_number_list waiting; /* its packs that need a parcel */
    size_t chosen_packs;           /* how many of these the run takes */
    uint32_t unreachable_packs;    /* about so many more are on disks that are not connected */
    bool is_unreachable_requested; /* the editor has asked for some of those */
    struct sl_err read_error;      /* says which disks */
    struct sl_number_list entries; /* its own entries, as indexes in the listing */
};

enum sl_pack_urgency { /* what the editor has asked for; the highest goes first */
                       SL_PACK_ORDINARY,
                       SL_PACK_OF_CUT,
                       SL_PACK_OF_MANIFEST,
};

struct sl_packing_pack {
    uint32_t same_as;  /* rolls can share a pack; only this index in `packs` has its state */
    uint32_t recorded; /* its index in the record, or SL_PACKING_NO_PACK */
    uint32_t written;  /* the latest written parcel with it, by this route if possible; or 0 */
    uint32_t planned;  /* the latest unwritten parcel that will hold it, or 0 */
    bool is_sent;      /* an upload holds it; for a courier, one of the current trip's disks */
    bool is_carried;   /* any courier was given it */
    bool has_failed;   /* an earlier run could not read it */
    bool is_waiting;   /* it is in some roll's `waiting` */
    uint8_t urgency;   /* enum sl_pack_urgency */
};

struct sl_packing_earlier { /* what the run knows about a parcel that an earlier run planned */
    bool is_in_folder, is_queued, is_cancelled;
};

struct sl_packing_section { /* entries and packs that were chosen, but have no parcels yet */
    struct sl_number_list entries;
    struct sl_number_list rolls, packs; /* for each pack, its roll and its index there */
};

struct sl_packing {
    struct sl *sl;
    const struct sl_os *os;
    const struct sl_parcels_send *job;
    struct sl_parcels_sent *result;
    struct sl_production prod;
    struct sl_source *source;
    struct sl_err no_keeper; /* why a member's source has only the packing lists; SL_OK otherwise */
    struct sl_parcel_record record;
    struct sl_fd lock, folder;
    bool folder_exists;   /* if not, `folder` is its parent */
    bool is_original;     /* this key folder began the series, and is certainly no copy */
    bool has_later_label; /* the folder has a parcel that the record does not know */

    struct sl_packing_roll *rolls;        /* by index in the source */
    struct sl_packing_pack *packs;        /* of all rolls */
    struct sl_number_list pack_of_record; /* for each recorded pack, its index in `packs` */
    struct sl_packing_earlier *earlier;   /* by number */
    struct sl_number_list named;          /* the rolls that the user asked for */
    struct sl_number_list order;          /* the rolls to send, most urgent first */
    size_t named_end, early_end;          /* where the named and the early rolls end in `order` */
    struct sl_number_list labelled[2];    /* the earlier parcels of uploads, and of couriers */
    struct sl_entry_listing listing;
    struct sl_number_list urgent_entries, other_entries; /* indexes in the listing */
    uint32_t first;                                      /* the first new number */
    uint32_t carried_from, carried_to; /* the labels of other couriers that this run relies on */
    uint32_t trip_first;               /* the first number of this courier's disks, or 0 */

    uint64_t parcel_bytes;       /* the most content in a new parcel */
    uint64_t available;          /* the bytes that the plan may still use */
    bool is_limited_by_disk;     /* the free space is less than the budget */
    uint64_t refused_bytes;      /* the first thing that did not fit, and ended the plan; or 0 */
    struct sl_number_list queue; /* the parcels to write, in order */
    size_t early_parcels;        /* so many of them come before the originals */
    struct sl_packing_section section;
    enum sl_pack_urgency min_urgency; /* of the packs that the current section takes */
    bool is_request_cut_short;        /* the budget ended before the ordinary originals */
    bool is_resuming;          /* the unwritten parcels of an interrupted run may still be used */
    bool has_footage;          /* the plan has a pack */
    uint64_t cancelling_bytes; /* the empty parcels that must precede the first new one */
    struct sl_err left_out_cause; /* why something was left out */
    struct sl_progress progress;
    uint8_t *entry_buffer; /* SL_STORED_ENTRY_BYTES */
};

static inline uint8_t sl_packing_route(const struct sl_packing *run)
{
    return run->job->courier ? SL_RECORDED_COURIER : SL_RECORDED_UPLOAD;
}

/* ---- run.c ---- */

/* Opens the production, the record and the source. Clear *run even after a failure. */
sl_rc sl_packing_open(struct sl *sl, const struct sl_parcels_send *job,
                      struct sl_parcels_sent *result, struct sl_packing *run, struct sl_err *err);
void sl_packing_clear(struct sl_packing *run);
sl_rc sl_packing_save_parcel_record(struct sl_packing *run, struct sl_err *err);
/* As sl_compared_rolls_of_journal(), for any key. */
sl_rc sl_packing_list_compared_rolls(const struct sl_packing *run, bool recall,
                                     struct sl_compared_rolls *ret, struct sl_err *err);
/* Return the size of a recorded parcel's file, and that of a parcel with so many packs. */
uint64_t sl_packing_parcel_bytes(const struct sl_packing *run, uint32_t number);
uint64_t sl_packing_parcel_bytes_for_packs(const struct sl_packing *run, size_t pack_count);
/* Takes `bytes` from what is available. After one refusal it refuses everything, so that nothing
 * overtakes what is more urgent. */
bool sl_packing_reserve_from_budget(struct sl_packing *run, uint64_t bytes);
/* Does the same for content that gets a new number. */
bool sl_packing_reserve_for_new_parcel(struct sl_packing *run, uint64_t bytes);
/* Returns whether an earlier parcel is an upload; for a courier, whether it is of this trip. */
bool sl_packing_is_on_route(const struct sl_packing *run, uint32_t number);
/* Returns the earlier parcel with this label, or 0. */
uint32_t sl_packing_find_label(const struct sl_packing *run, uint64_t label);
/* Adds an empty parcel to the record and to the queue. */
sl_rc sl_packing_queue_new_parcel(struct sl_packing *run, uint32_t recorded_roll,
                                  struct sl_err *err);
/* Queues a parcel that an earlier run planned, if it fits and is not queued yet. */
sl_rc sl_packing_queue_old_parcel_if_fits(struct sl_packing *run, uint32_t number,
                                          struct sl_err *err);
/* Warn that something cannot be packed, and make the run fail at its end. */
void sl_packing_report_omission(struct sl_packing *run, const struct sl_err *cause);
void sl_packing_report_roll_omission_once(struct sl_packing *run, size_t roll,
                                          const struct sl_err *cause);

/* ---- named.c ---- */

/* Fills `named`, and each roll's `is_named` and `wanted_packs`. If the user named anything, it
 * fails rather than leave `named` empty. */
sl_rc sl_packing_resolve_names(struct sl_packing *run, struct sl_err *err);

/* ---- enter_message.c, compare_abroad.c and lost_parcels.c ---- */

/* Makes `m`, which is one of `text`, a standing message, and adds to *entered_slots. A refusal may
 * change the record too. */
sl_rc sl_packing_enter_message(struct sl_packing *run, const struct sl_whole_message *m,
                               const struct sl_whole_messages *text,
                               const struct sl_compared_rolls *rolls, int64_t now_ms,
                               uint32_t *entered_slots, struct sl_err *err);
/* Fills the result's `abroad`. `is_report` is about the message that was entered. */
sl_rc sl_packing_answer_if_abroad(struct sl_packing *run, struct sl_compared_rolls *rolls,
                                  bool is_report, int64_t now, struct sl_err *err);
/* Takes the result's `lost_parcels`, and leaves the rest of them in `lost_by_hand`. A message that
 * is entered again does not concern the parcels that were written meanwhile. */
sl_rc sl_packing_forget_lost_parcels(struct sl_packing *run, bool is_new_message,
                                     struct sl_err *err);

/* ---- cut_request.c ---- */

/* Finds the editor's request in a message; *ret has no rows if there is none. SL_E_MISSING says why
 * it cannot be used. The caller clears *ret, even after a failure. */
sl_rc sl_packing_find_request(struct sl_packing *run, struct sl_view message,
                              struct sl_cut_request *ret, struct sl_err *err);
/* Replaces the stored request, and describes the new one in the result. */
sl_rc sl_packing_adopt_request(struct sl_packing *run, const struct sl_cut_request *request,
                               struct sl_err *err);
/* Sets each pack's `urgency`. */
sl_rc sl_packing_apply_stored_request(struct sl_packing *run, struct sl_err *err);
/* Notes in the result how much of the request is in parcels. */
void sl_packing_measure_request(struct sl_packing *run);

/* ---- folder.c ---- */

/* Opens the folder for the parcels, or its parent, and refuses an unsuitable place. */
sl_rc sl_packing_open_output_folder(struct sl_packing *run, struct sl_err *err);
/* Finds the earlier parcels in the folder, and sets `earlier` and `first`. */
sl_rc sl_packing_prepare_output_folder(struct sl_packing *run, struct sl_err *err);
sl_rc sl_packing_create_output_folder(struct sl_packing *run, struct sl_err *err);
/* Returns how many bytes of parcels the disk can take, or UINT64_MAX if that is unknown. */
uint64_t sl_packing_free_space(const struct sl_packing *run);

/* ---- parcel_names.c ---- */

/* Sets `is_original`. It may write to the key folder. */
sl_rc sl_packing_find_out_if_original(struct sl_packing *run, struct sl_err *err);
void sl_packing_name_parcel(const struct sl_packing *run, uint32_t number,
                            char ret[SL_PARCEL_NAME_TEXT]);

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

/* ---- plan.c, plan_order.c, plan_route.c and again.c ---- */

/* Fills `queue`, and adds the new parcels to the record in memory. */
sl_rc sl_packing_plan_parcels_to_write(struct sl_packing *run, struct sl_err *err);
sl_rc sl_packing_queue_parcels_to_remake(struct sl_packing *run, struct sl_err *err);
/* Spends the budget, and notes in the result what is left. */
sl_rc sl_packing_choose_by_urgency(struct sl_packing *run, struct sl_err *err);
/* Sets `trip_first`. */
void sl_packing_choose_courier_trip(struct sl_packing *run);
/* Tells how to replace the parcels of earlier couriers, if this run relies on any. */
void sl_packing_warn_of_earlier_couriers(struct sl_packing *run);
/* Sets `is_resuming` and `cancelling_bytes`. */
void sl_packing_find_interrupted_run(struct sl_packing *run);
/* Labels the new parcels, and queues those that tell the receiver what is no longer needed. */
sl_rc sl_packing_finish_route(struct sl_packing *run, struct sl_err *err);

/* ---- plan_packs.c ---- */

/* Fills `order`, and each roll's `waiting`. */
sl_rc sl_packing_list_unsent(struct sl_packing *run, struct sl_err *err);
/* Call this after the budget was spent. */
void sl_packing_report_rolls_on_absent_disks(struct sl_packing *run);
/* Returns whether the roll's next waiting pack belongs into the current section. */
bool sl_packing_has_packs_to_choose(const struct sl_packing *run, size_t roll);
/* Chooses as many of those as fit. */
sl_rc sl_packing_choose_packs(struct sl_packing *run, size_t roll, struct sl_err *err);
sl_rc sl_packing_assign_packs_to_parcels(struct sl_packing *run, struct sl_err *err);

/* ---- plan_entries.c ---- */

/* The next two functions concern the entries that this route lacks, and those that it first carried
 * in a parcel after number `repeat_after`. */
#define SL_PACKING_REPEAT_ALL  0u
#define SL_PACKING_REPEAT_NONE UINT32_MAX
/* Returns a budget that fits those of the entries that were not chosen yet. */
uint64_t sl_packing_measure_entries(const struct sl_packing *run,
                                    const struct sl_number_list *entries, uint32_t repeat_after);
/* Chooses as many as fit both the budget and `max_bytes`. */
sl_rc sl_packing_choose_entries(struct sl_packing *run, const struct sl_number_list *entries,
                                uint32_t repeat_after, uint64_t max_bytes, struct sl_err *err);
sl_rc sl_packing_assign_entries_to_parcels(struct sl_packing *run, struct sl_err *err);
/* Updates the state of each listed entry from the record. */
void sl_packing_map_entries_to_parcels(struct sl_packing *run);
bool sl_packing_are_roll_entries_packed(const struct sl_packing *run, size_t roll);

/* ---- write_parcels.c ---- */

sl_rc sl_packing_write_parcels(struct sl_packing *run, struct sl_err *err);
