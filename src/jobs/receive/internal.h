/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The state of one run of `receive`, and its steps. sl_parcels_receive() calls them in order. The
 * source is the folder FROM, and the destination is the folder TO.
 */
#pragma once

#include <safelight.h>

#include "audit/audit.h"
#include "durable/store.h"
#include "format/whole_message.h"
#include "production/production.h"
#include "receive/catalogue.h"

struct sl_receive_keeper { /* a keeper's folder in the destination, open for writing */
    struct sl_id id;
    struct sl_keeper *handle;
};

struct sl_receive_run {
    struct sl *sl;
    const struct sl_os *os;
    const struct sl_parcels_receive *job;
    struct sl_parcels_received *result;
    struct sl_production prod;
    struct sl_catalogue catalogue;
    struct sl_journal *journal; /* of the destination alone; NULL while that has no entries */
    struct sl_progress progress;

    struct sl_filestore *destination; /* NULL while the folder does not exist */
    struct sl_receive_keeper keepers[SL_KEEPERS_MAX];
    size_t keepers_opened;
    uint8_t receipt_hash[SL_SHA256_BYTES]; /* of the receipt in the destination */

    uint8_t *buffer; /* the object that is being verified; aligned, and SL_SHARD_BYTES long */
    struct sl_name_key name_key; /* of the object that was verified last */
    struct sl_tag_key tag_key;
    struct sl_secret *plaintext; /* of an entry */
    struct sl_aead *aead;

    uint32_t read_keepers; /* for a report: those that answered */
    uint32_t read_sets;    /* bit n: one of them is a disk of set n */
    size_t missing_rolls;  /* rolls of which more is expected */
    size_t absent_rolls;   /* rolls that the sender may have chosen not to send, or of other sets */
    bool is_source_gone;
    bool must_download, must_extract; /* a needed parcel is in the source, but not readable yet */
    bool has_unread_parcels;          /* of a series that nothing else identifies */
};

/* ---- verify.c ---- */

/* Verifies run->buffer as the content of `o`: an entry by its signatures, its production and its
 * name, and an identified shard by its tags. For a valid entry, it sets o->number. */
bool sl_receive_verify_object(struct sl_receive_run *run, struct sl_catalogue_object *o);
/* Finds out which entry, or which shard of which pack, each name in the catalogue belongs to. */
sl_rc sl_receive_match_objects_to_journal(struct sl_receive_run *run, struct sl_err *err);

/* ---- destination.c ---- */

/* Refuses an unsuitable folder. If it exists, reads its receipt and lists its files. */
sl_rc sl_receive_load_destination(struct sl_receive_run *run, struct sl_err *err);
/* Verifies the files of this kind that the receipt does not know in their present state. */
sl_rc sl_receive_verify_existing_objects(struct sl_receive_run *run, enum sl_object_kind kind,
                                         struct sl_err *err);
/* Durably stores the object that was verified last. It may add a row to the catalogue. */
sl_rc sl_receive_store_object(struct sl_receive_run *run, struct sl_catalogue_object object,
                              struct sl_err *err);
/* Call it after the shards are stored, also after a failure. In a browser they count only now. */
sl_rc sl_receive_wait_for_closes(struct sl_receive_run *run, struct sl_err *err);
sl_rc sl_receive_save_receipt(struct sl_receive_run *run, struct sl_err *err);

/* ---- find_parcels.c ---- */

/* Adds the labels in the source and its subfolders to the catalogue. */
sl_rc sl_receive_find_parcels(struct sl_receive_run *run, struct sl_err *err);
/* Decides which parcels belong to this production, and reports the others. */
void sl_receive_mark_own_parcels(struct sl_receive_run *run);

/* ---- unread_files.c ---- */

/* Returns whether the file's name or size shows that its download has not finished. If so, it sets
 * the kind of *ret, and the series and the number if the name has them. */
bool sl_receive_is_unfinished_download(const char *path, uint64_t bytes,
                                       struct sl_catalogue_unread *ret);
/* Adds the parcels that a compressed archive lists to the catalogue's unread files. */
struct sl_parcel_reader;
sl_rc sl_receive_note_archive(struct sl_receive_run *run, const char *path,
                              const struct sl_parcel_reader *archive, struct sl_err *err);
/* Names the unread files that matter. Call it once the numbers to send again are known. */
void sl_receive_warn_of_unread_files(struct sl_receive_run *run);

/* ---- unpack.c ---- */

/* Verifies and stores the objects of this kind that the destination lacks. */
sl_rc sl_receive_unpack_objects(struct sl_receive_run *run, enum sl_object_kind kind,
                                struct sl_err *err);

/* ---- arrival.c ---- */

/* Decides for each roll whether it has arrived, and how much of the awaited cut. It marks the
 * objects that are covered. */
sl_rc sl_receive_find_which_rolls_arrived(struct sl_receive_run *run, struct sl_err *err);
/* Returns the state of a roll whose known entries and packs are all here. */
enum sl_arrival sl_receive_classify_whole_roll(const struct sl_journal *j,
                                               const struct sl_roll *roll);

/* ---- read_keepers.c and unplug_disks.c ---- */

/* Fills the result's rolls and `keepers` from the keepers that answer, instead of from parcels. */
sl_rc sl_receive_read_keepers(struct sl_receive_run *run, struct sl_err *err);
/* Adds the tags of the keepers, the sets and the recovery records that were read. */
sl_rc sl_receive_name_what_was_read(struct sl_receive_run *run, struct sl_closing *closing,
                                    struct sl_err *err);
/* `disks` is a mask of keepers. SL_E_CANCELLED: the user gave up. */
sl_rc sl_receive_unplug_disks(const struct sl_receive_run *run, uint32_t disks,
                              struct sl_unplugged_disks *ret, struct sl_err *err);

/* ---- keys_abroad.c ---- */

/* Sets `opened_by` in the report of each arrived roll. */
sl_rc sl_receive_find_who_opens_rolls(struct sl_receive_run *run, struct sl_err *err);
/* Warns if no known key opens a roll of the message. */
void sl_receive_warn_of_rolls_without_key(struct sl_receive_run *run);

/* ---- codes.c ---- */

bool sl_receive_has_code(const struct sl_receive_run *run, size_t index);
/* Sets the code in each report, finds out which are new, and makes the closing line. */
sl_rc sl_receive_compute_codes(struct sl_receive_run *run, struct sl_err *err);
/* Returns a time after that of the previous message of this key folder, and records it. */
sl_rc sl_receive_date_message(struct sl_receive_run *run, int64_t *ret_ms, struct sl_err *err);
