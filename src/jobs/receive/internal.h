/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The state of one run of `receive`, and its steps. sl_parcels_receive() calls them in order. The
 * source is the folder FROM, and the destination is the folder TO.
 */
#pragma once

#include <safelight/parcels_receive.h>

#include "context/production.h"
#include "durable/store.h"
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

    struct sl_parcel_head *zipped; /* the series and numbers in the names that archives list */
    size_t zipped_count, zipped_capacity;

    size_t missing_rolls;    /* rolls of which more is expected */
    size_t absent_rolls;     /* rolls that the sender may have chosen not to send */
    bool has_unread_parcels; /* of a series that nothing else identifies */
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
sl_rc sl_receive_save_receipt(struct sl_receive_run *run, struct sl_err *err);

/* ---- find_parcels.c ---- */

/* Adds the labels in the source and its subfolders to the catalogue. */
sl_rc sl_receive_find_parcels(struct sl_receive_run *run, struct sl_err *err);
/* Decides which parcels belong to this production, and reports the others. */
void sl_receive_mark_own_parcels(struct sl_receive_run *run);
/* Returns whether an archive lists a parcel that no run has seen outside an archive. */
bool sl_receive_has_parcels_only_in_zip_files(const struct sl_receive_run *run);

/* ---- unpack.c ---- */

/* Verifies and stores the objects of this kind that the destination lacks. */
sl_rc sl_receive_unpack_objects(struct sl_receive_run *run, enum sl_object_kind kind,
                                struct sl_err *err);

/* ---- arrival.c ---- */

/* Decides for each roll whether it has arrived, and marks the objects that are covered. */
sl_rc sl_receive_find_which_rolls_arrived(struct sl_receive_run *run, struct sl_err *err);
