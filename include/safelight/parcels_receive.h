/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Verifies parcels, and builds keepers' folders from them.
 */
#ifndef SAFELIGHT_PARCELS_RECEIVE_H
#define SAFELIGHT_PARCELS_RECEIVE_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include <safelight/abroad.h>
#include <safelight/context.h>
#include <safelight/err.h>
#include <safelight/key_location.h>
#include <safelight/unplug.h>

struct sl_parcels_receive {
    struct sl_key_location at; /* a key folder that reads the journal; it needs no locker */
    const char *from; /* a folder with parcels, or one; never changed. NULL: only report on `to` */
    /* The same folder for every batch; it is created if necessary. NULL, with `from`: read every
     * roll at the keepers that answer, and report on those. */
    const char *to;
    bool dry_run;          /* store nothing; the rolls are reported as they are in `to` now */
    bool read_all;         /* also read the files in `to` that seem unchanged since the last run */
    bool from_may_be_gone; /* if `from` does not exist, warn, and report what is in `to` */
    /* Without `to`: guides the user through unplugging each disk before it is read. May be NULL. */
    sl_unplug_ask *unplug;
    void *unplug_ctx;
};

enum sl_arrival {
    SL_ARRIVAL_ABSENT,     /* only entries have come, and packs that a complete roll shares */
    SL_ARRIVAL_PARTIAL,    /* packs or entries are missing */
    SL_ARRIVAL_UNFINISHED, /* all known packs are here, but the end of its offload is not */
    SL_ARRIVAL_UNTRUSTED,  /* complete, but written with a revoked or unknown key */
    SL_ARRIVAL_MISREAD,    /* complete, but its author found that it differs from the card */
    SL_ARRIVAL_ARRIVED,    /* finished, and every entry and k shards of every pack are verified */
};

struct sl_received_roll {
    char number[12]; /* "947-825-276" */
    enum sl_arrival state;
    uint64_t packs, arrived_packs; /* including the packs that it reuses from earlier rolls */
    bool lacks_entries;
};

enum sl_decrypted_by {                          /* the best key that is known to decrypt a roll */
                       SL_DECRYPTED_BY_UNKNOWN, /* a dry run, which adopts no grants, cannot tell */
                       SL_DECRYPTED_BY_THIS_KEY,
                       SL_DECRYPTED_BY_TRUSTEES,
                       /* another member has a locker that the roll may be in */
                       SL_DECRYPTED_BY_MEMBER,
                       SL_DECRYPTED_BY_NOBODY,
};

struct sl_arrival_report { /* all zeros for a roll that has no code */
    char code[12];         /* "48210-93758", which the sender's side verifies */
    bool is_new;           /* no earlier run has found the roll as it is now */
    bool in_message;       /* it is new, or the sender may not have had its code yet */
    enum sl_decrypted_by decrypted_by;
};

struct sl_parcel_range {
    uint32_t first, last;
};

struct sl_received_series { /* the parcels of one sender */
    char name[9];
    uint32_t count;                /* the highest number that the sender is known to have used */
    struct sl_parcel_range *again; /* the numbers to send again, in ascending order */
    size_t again_count;
};

struct sl_awaited_originals {      /* of the cut that sl_restore_files() last failed to restore */
    uint64_t bytes, missing_bytes; /* in whole packs; both are 0 if no cut is awaited */
    bool has_unknown_clips;        /* restoring the cut again may find that it needs more */
    char *request;                 /* lines for the message to the sender; or NULL */
};

struct sl_parcels_received {
    bool ran; /* the run reached its end, so the rolls and series are filled in */
    struct sl_received_roll *rolls;
    struct sl_received_series *series;
    size_t roll_count, series_count;
    uint64_t stored_objects, stored_bytes; /* in this run */
    uint64_t lost_objects; /* verified earlier, but now missing or damaged in `to` */
    /* Counts of the files in `from`. The damaged and the waiting ones are among `parcels`. */
    uint64_t parcels, damaged;
    uint64_t waiting; /* their entries have not come, so they must stay in `from` */
    uint64_t foreign; /* parcels of another production, or of unknown keepers */
    uint64_t newer;   /* parcels in a later version of the format */
    uint64_t archives, unreadable, ignored;
    uint64_t not_downloaded; /* placeholders and unfinished downloads that may be needed */
    bool has_unread_files;   /* a needed parcel must still be downloaded or extracted */
    struct sl_arrival_report *reports; /* one for each of `rolls` */
    struct sl_awaited_originals cut;
    /* With every code before it, this line makes a message whole. It is "" after a dry run. */
    char closing[1000];
    struct sl_wrap_reading keepers; /* only without `to` */
};

/* Stores what verifies, and makes the key folder read from `to`. Returns SL_E_RETRY if an announced
 * parcel or the rest of a roll is missing, and SL_E_MISSING if no parcel of this production was
 * found. With SL_OK, rolls can still be absent. Clear *ret afterwards, even after a failure. */
sl_rc sl_parcels_receive(struct sl *sl, const struct sl_parcels_receive *job,
                         struct sl_parcels_received *ret, struct sl_err *err);
void sl_parcels_received_clear(struct sl_parcels_received *received);

/* Writes a message for the sender to a new file. SL_E_USAGE: the file exists. */
sl_rc sl_parcels_write_message(struct sl *sl, const char *path, const char *message,
                               struct sl_err *err);

#endif
