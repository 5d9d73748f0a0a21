/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Uploads objects to a production's keepers. Each keeper has an upload queue with its own thread
 * and handle, so that a slow or unreachable keeper does not delay the others. Its objects wait in
 * the spool, and its queue sends them when it is otherwise idle.
 *
 * The submitter shares a mutex with the queues, and receives each object's result while that mutex
 * is held. With one_thread there are no workers: the submitter does everything, one queue after
 * another.
 */
#pragma once

#include "base/meter.h"
#include "base/reporter.h"
#include "keeper/failure_domains.h"
#include "pipeline/threads.h"
#include "transfer/spool.h"

#define SL_PROGRESS_INTERVAL_MS 200u /* between progress updates */
/* extra wait for a stalled keeper that is needed: one minute in total */
#define SL_STALL_MAX_MS         50000u

enum sl_upload_state {
    SL_UPLOAD_DIRECT,      /* new objects go straight to the keeper */
    SL_UPLOAD_BEHIND,      /* new objects go to the spool until the keeper has caught up */
    SL_UPLOAD_UNREACHABLE, /* new objects go to the spool until the keeper is reachable */
};

struct sl_upload_status {  /* status of one keeper's upload queue */
    unsigned keeper_index; /* index of the keeper in the vault */
    enum sl_upload_state state;
    enum sl_copy_state worst_result; /* the worst result of the objects submitted, except: */
    bool lost_shard;                 /* a shard is neither at the keeper nor in the spool */
    bool read_from_cache;            /* a spooled object was read back only from memory */
    uint64_t pending_bytes;          /* bytes that the keeper has yet to accept */
    uint64_t waiting;                /* its objects in the spool at the last count */
    bool has_unverified;             /* none wait, but some were accepted and not verified */
    struct sl_keeper_location location;
    struct sl_err first_error; /* first line of the first error */
    bool error_reported;       /* `first_error` has been reported */
    bool refuses; /* the keeper was reachable at its last failure, and has accepted nothing since */
};

/* Returns whether this failure comes from a keeper that is reachable. */
static inline bool sl_upload_error_is_refusal(sl_rc rc)
{
    return rc == SL_E_SYSTEM || rc == SL_E_REFUSED || rc == SL_E_USAGE;
}

/* One object for each keeper: the shards of a pack, or the stored copies of an entry. */
struct sl_upload_request {
    enum sl_object_kind kind;
    uint64_t number;                    /* of the pack or entry, in its session */
    const struct sl_name_key *name_key; /* name key of that session */
    void *memory; /* holds the pieces; this and `user_data` belong to the submitter */
    void *user_data;
    struct {
        uint8_t shard;
        struct sl_view pieces[2]; /* empty: generated when needed */
    } objects[SL_KEEPERS_MAX];    /* indexed by queue */
};

struct sl_uploader_args { /* must outlive the upload */
    const struct sl_os *os;
    const struct sl_reporter *reporter;
    struct sl_home *home;
    const struct sl_vault *vault;
    struct sl_mutex *mutex;
    const struct sl_domain_card *cards; /* cards that will be formatted */
    size_t card_count;
    struct sl_upload_status queues[SL_KEEPERS_MAX]; /* initial status */
    size_t queue_count;
    int64_t roll_start_s; /* when the roll being uploaded was begun; 0: no roll */
    /* Buffers in which the queues generate objects, or copy them to free a request's memory. */
    size_t buffer_count;
    /* most packs in memory at once; beyond that, the submitter waits for a queue */
    size_t max_packs;
    /* most shards that a folder's queue may hold in buffers, to sync them at once; 0: none */
    size_t batch_max;
    /* A guided offload reads everything back later. New shards are then not read, and the submitter
     * syncs them (sl_keeper_sync_deferred()). Nothing is spooled for a keeper that is only slow. */
    bool reads_back_later;
    bool expects_cached_reads; /* no warning of them, because unplugging will prove the copies */
    bool one_thread, low_memory;
    bool wait_for_all; /* sl_uploader_wait_for_uploads() also waits for unreachable keepers */
    uint32_t skipped;  /* sl_upload_spooled_objects() leaves out these keepers (bit i: keeper i) */
    struct sl_meter *write_meters; /* one for each queue (sl_keeper_set_write_meter()), or NULL */
    /* Callbacks, made with the mutex held. `on_result`: object `name` of a request is at its keeper
     * (sl_copy_is_delivered()), in the spool (SL_COPY_SPOOLED), or in neither (SL_COPY_MISSING).
     * `on_memory_released`: the request's memory will not be read again. */
    void *ctx;
    void (*on_result)(void *ctx, const struct sl_upload_request *request, size_t queue_index,
                      const struct sl_object *name, enum sl_copy_state state);
    void (*on_memory_released)(void *ctx, const struct sl_upload_request *request);
    /* Generates the SL_SHARD_BYTES of a shard that has no pieces, from its request's memory.
     * Several threads call it, without the mutex. A failure fails the whole upload. NULL if all
     * shards have pieces. */
    sl_rc (*generate_shard)(void *ctx, const struct sl_upload_request *request, size_t queue_index,
                            uint8_t *to, struct sl_err *err);
    /* Called by sl_uploader_wait_for_uploads() without the mutex: returns true if too few keepers
     * have finished. If NULL, stalled and unreachable keepers are waited for only after the
     * computer wakes from sleep. */
    bool (*needs_more_keepers)(void *ctx);
    /* Called by the same function with each report of progress, without the mutex. May be NULL. */
    void (*on_waiting)(void *ctx);
};

struct sl_uploader;

/* Starts the upload. Spooled objects are sent straight away; with one_thread, before this returns.
 * The caller owns *ret. */
sl_rc sl_uploader_start(const struct sl_uploader_args *args, struct sl_uploader **ret,
                        struct sl_err *err);
/* Stops all queues immediately, abandoning transfers in progress. */
void sl_uploader_stop(struct sl_uploader *up);
void sl_uploader_free(struct sl_uploader *up);
SL_OWNED(uploader)

/* Submits one object to each queue. Call it without the mutex. */
sl_rc sl_uploader_submit(struct sl_uploader *up, const struct sl_upload_request *request,
                         struct sl_err *err);
/* Waits until every submitted stored entry is at its keeper, in the spool, or lost. Returns
 * SL_E_CANCELLED if stopped before then. */
sl_rc sl_uploader_wait_for_entries(struct sl_uploader *up, struct sl_err *err);
/* Call this after the last request. It waits while the queues are still uploading, and reports
 * progress. Keepers that are needed are retried for a limited time. Returns SL_E_CANCELLED when
 * stopped. */
sl_rc sl_uploader_wait_for_uploads(struct sl_uploader *up, struct sl_err *err);

/* Call these with the mutex held: */
const struct sl_upload_status *sl_uploader_queue_status(const struct sl_uploader *up,
                                                        size_t queue_index);
/* Returns the last error from writing to the spool. */
const struct sl_err *sl_uploader_spool_error(const struct sl_uploader *up);
/* Waits briefly for free memory, or for submitted objects to finish. The objects of a keeper that
 * causes the delay are diverted to the spool. Fails as soon as the upload has failed or is
 * stopped. */
enum sl_upload_wait { SL_WAIT_FOR_MEMORY = 1, SL_WAIT_FOR_ENTRIES = 2, SL_WAIT_FOR_END = 4 };
sl_rc sl_uploader_wait_one_tick(struct sl_uploader *up, enum sl_upload_wait waiting_for,
                                struct sl_err *err);
/* The first failure fails the whole upload. */
void sl_uploader_set_error(struct sl_uploader *up, const struct sl_err *cause);
sl_rc sl_uploader_get_error(const struct sl_uploader *up, struct sl_err *err);

/* Counts the spooled objects, and stores the counts in the queues' status. */
void sl_uploader_update_spooled_counts(struct sl_uploader *up);
/* Warnings about keepers, each reported once. */
bool sl_uploader_has_warnings(const struct sl_uploader *up); /* call with the mutex held */
void sl_uploader_report_warnings(struct sl_uploader *up);
struct sl_progress_keeper sl_upload_status_to_progress(const struct sl_upload_status *status,
                                                       const char *alias, uint64_t done,
                                                       uint64_t total);

/* Sends and verifies everything in a production's spool. A problem with a keeper is reported, and
 * its objects stay in the spool. The mutex and queues in the arguments must not be set yet. */
sl_rc sl_upload_spooled_objects(const struct sl_uploader_args *args, struct sl_sent *ret,
                                struct sl_err *err);
