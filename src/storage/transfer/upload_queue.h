/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Internal types for uploading (see upload.h). An item is one object on its way to one keeper, and
 * a submission has one item for each keeper. The mutex protects everything here, except what a
 * thread is currently working on.
 */
#pragma once

#include "transfer/connector.h"
#include "transfer/put.h"
#include "transfer/upload.h"
#include "transfer/upload_scheduler.h"

#define TICK_MS      50u
#define PROBE_MIN_MS 2000u /* between probes of a keeper that is being waited for */

enum upload_item_state {
    ITEM_PENDING,   /* neither at its keeper nor in the spool */
    ITEM_SPILLING,  /* its queue is sending it while the spill thread writes it to the spool */
    ITEM_SPOOLED,   /* in the spool; its queue continues to send it */
    ITEM_FINISHING, /* its queue handles the rest; it must not be spilled */
};

struct upload_item {
    struct upload_item *next;
    struct upload_queue *queue;
    /* NULL: it comes from the spool, and its alternative names are unknown */
    struct submission *submission;
    enum upload_item_state state;
    enum sl_copy_state result; /* result at its keeper; initially SL_COPY_SPOOLED */
    struct sl_object name; /* of attempt 0, or of the first attempt not occupied by wrong data */
    struct sl_id group;    /* its group in the spool */
    struct sl_view pieces[2];
    size_t piece_count;    /* number of pieces; 0: not yet generated */
    uint8_t *buffer;       /* holds its bytes, if the queue has copied or generated them */
    bool batched;          /* its name is synced with its queue's batch (upload_batch.c) */
    bool borrows_memory;   /* its pieces point into its request's memory */
    bool arrived_on_disk;  /* already at the keeper, delivered on a disk */
    uint64_t left_in_roll; /* objects of its roll that wait for this keeper, including this one */
};

struct item_list {
    struct upload_item *head, **tail;
};

struct submission { /* the objects of one call to sl_uploader_submit() */
    struct submission *next;
    struct sl_upload_request request;
    unsigned unfinished, borrowers; /* items in progress; items that need the request's memory */
    uint32_t verified, spooled, unverified; /* bit sets of queues */
    struct upload_item items[SL_KEEPERS_MAX];
};

struct upload_queue {
    struct sl_upload_status status;
    const struct sl_keeper_info *info;
    unsigned index;
    struct item_list items;
    struct upload_item *current; /* the item being sent */
    struct item_list batch;      /* stored and verified, but not durable yet */
    size_t batch_count;
    /* The spool is sent in passes, oldest object first, with another pass if more arrived
     * meanwhile. The first pass is followed by one that tries to verify what the keeper accepted
     * earlier, in name order, starting after `verify_after`. */
    enum { BACKLOG_NONE, BACKLOG_IN_PROGRESS, BACKLOG_NEW } backlog;
    enum { FIRST_PASS, VERIFY_PASS, LATER_PASS } pass;
    struct sl_spool_iter iter;
    struct sl_object verify_after;
    bool reported_cached;          /* the user was warned of status.read_from_cache */
    bool had_entries;              /* the keeper had its own copy of a spooled entry */
    bool reported_entries;         /* the user was informed of `had_entries` */
    uint64_t spilled;              /* objects spooled by this run and not yet sent */
    uint64_t pending_at_finish;    /* pending_bytes when the last request was submitted */
    uint64_t unreachable_ns;       /* when it was last found unreachable */
    unsigned failed_probes;        /* unsuccessful probes */
    struct sl_connector connector; /* its own, so that the queue can measure its traffic */
    uint64_t busy_since_ns;        /* atomic: when the current upload began; 0: idle */
    uint64_t last_transfer_ns;     /* atomic: when bytes were last transferred */
    uint64_t transferred_bytes;    /* atomic: bytes transferred */
    uint64_t stalled_ns;           /* when `stalled` was set */
    struct sl_scheduler_turn turn;
    bool stalled; /* until the keeper accepts an object, only upload_retry.c waits for it */
    bool located; /* its location was determined after an upload or a reconnection */
    /* Used only by the queue's own thread: */
    struct sl_keeper *keeper;
    bool can_batch;      /* its last upload succeeded, and the keeper can defer its syncs */
    bool batch_in_doubt; /* an upload has failed since the batch began */
    struct sl_spool *spool;
    struct sl_aligned_memory scratch;
};

struct upload_monitor { /* upload_progress.c: progress of a long upload */
    /* the last measurement; when a byte was last transferred */
    uint64_t measured_ns, last_transfer_ns;
    /* bytes counted so far; the rate, including outages */
    uint64_t counted_bytes, window_bytes, window_ns;
    uint64_t next_estimate_ns, next_report_ns; /* when to next estimate and report */
    /* outage reported; proxy clips were waiting; they are restorable remotely */
    bool outage_reported, had_proxies, proxies_restorable;
};

struct sl_uploader {
    struct sl_uploader_args args;
    struct sl_connector probe_connector; /* for probing unreachable keepers */
    struct upload_queue queues[SL_KEEPERS_MAX];
    struct sl_threads *threads;
    /* for the submitting thread and the spill thread; a handle serves one thread */
    struct sl_spool *spool, *spill_spool;
    uint8_t *buffers[SL_KEEPERS_MAX]; /* free buffers of SL_SPOOL_BUFFER_BYTES bytes each */
    size_t free_buffers;
    /* The spill thread's buffer for generating shards. The queues may hold all others for a long
     * time. */
    uint8_t *spill_buffer;
    unsigned connections; /* current connections to servers */
    struct submission *submissions;
    struct item_list to_spool;
    bool spilling;
    bool spool_full;           /* the spool is full: nothing more is spilled in this run */
    struct sl_err spool_error; /* the last error from writing to the spool */
    unsigned waiting_for; /* bits of SL_WAIT_FOR_MEMORY, SL_WAIT_FOR_ENTRIES and SL_WAIT_FOR_END */
    /* packs whose memory is in use; stored entries neither at a keeper nor in the spool */
    size_t packs, entries;
    uint64_t start_ns, delay_ns, total_delay_ns;
    uint64_t measured_ns;                /* when the connection was last measured */
    struct sl_scheduler_limiter limiter; /* how many objects to send at a time */
    uint64_t last_turn_sent;             /* `sent` of the queue that had the last turn */
    uint64_t retry_ns;                   /* when all other queues had first finished; 0: not yet */
    bool retrying; /* sl_uploader_wait_for_uploads() waits for keepers to come back */
    struct upload_monitor monitor;
    bool quit, failed;
    struct sl_err first_error;
    struct sl_sent sent;
};

/* upload.c */
void sl_upload_list_append(struct item_list *list, struct upload_item *item);
struct upload_item *sl_upload_list_pop(struct item_list *list);
/* sl_upload_item_notify_submitter() reports an item's result. sl_upload_item_release() releases the
 * item, and lets the spool drop copies that are not needed. Call both with the mutex held; the last
 * item of a submission releases it temporarily. */
void sl_upload_item_notify_submitter(struct sl_uploader *up, struct upload_item *item,
                                     enum sl_copy_state state);
void sl_upload_item_release(struct sl_uploader *up, struct sl_spool *spool,
                            struct upload_item *item);
/* Does both for an item that its queue has finished, and frees its buffer for reuse. */
void sl_upload_item_retire(struct sl_uploader *up, struct upload_item *item);
/* Returns whether a buffer is free for work that can wait. Call it with the mutex held. */
bool sl_uploader_has_spare_buffer(const struct sl_uploader *up);
/* Generates the shard in `buffer` if the item has no pieces. Call it with the mutex held, which it
 * releases temporarily. Returns false if the whole upload has failed. */
bool sl_upload_item_generate_shard(struct sl_uploader *up, struct upload_item *item,
                                   uint8_t *buffer);
bool sl_uploader_is_stopped(const struct sl_uploader *up); /* by the submitter or by the user */
/* Returns true if the submitter is waiting for memory and the queues hold all of it. Call it with
 * the mutex held. */
bool sl_uploader_submitter_waits_for_memory(const struct sl_uploader *up);
bool sl_upload_queue_has_work(const struct upload_queue *queue);
/* Waiting does not help such a queue, because only a new command gets new credentials. */
bool sl_upload_queue_is_login_rejected(const struct upload_queue *queue);
void sl_upload_queue_set_error(struct upload_queue *queue, const struct sl_err *cause);

/* upload_object.c: call these without the mutex */
/* Stores and verifies an item, then updates the spool and its submission. If `batched` is still set
 * afterwards, the item is stored, but that update must wait for the sync. */
void sl_upload_item_send_or_spool(struct sl_uploader *up, struct upload_item *item);
/* Updates the spool and the submission for an item that is durable at its keeper, or is not. */
void sl_upload_item_settle(struct sl_uploader *up, struct upload_item *item, bool durable);
/* Writes an item to the spool and reports this. Returns false if the spool cannot store it. */
bool sl_upload_item_write_to_spool(struct sl_uploader *up, struct sl_spool *spool,
                                   struct upload_item *item);
/* Connects, stores and verifies, retrying where that may help. SL_E_REFUSED: the keeper has
 * different data under that name. */
sl_rc sl_upload_item_send_with_retries(struct sl_uploader *up, struct upload_item *item,
                                       struct sl_err *err);
/* Removes an accepted object from the spool or, if it is unverified, keeps it there until k+1 other
 * keepers' copies are verified. */
void sl_upload_item_record_delivery(struct sl_uploader *up, struct upload_item *item);
/* Subtracts an accepted object from the pending bytes. */
void sl_upload_queue_count_sent_clear_stall(struct sl_uploader *up, struct upload_queue *queue,
                                            enum sl_object_kind kind);
sl_rc sl_upload_queue_connect(struct upload_queue *queue, struct sl_err *err);
/* Probes once, with a separate handle, whether the keeper responds, and returns its location. */
bool sl_upload_queue_probe_if_keeper_answers(struct sl_uploader *up,
                                             const struct upload_queue *queue,
                                             struct sl_keeper_location *ret);
void sl_upload_queue_record_failure(struct sl_uploader *up, struct upload_queue *queue, sl_rc rc,
                                    const struct sl_err *cause);

/* upload_batch.c: call these with the mutex held. The last releases it temporarily. */
bool sl_upload_batch_wants_item(const struct sl_uploader *up, const struct upload_item *item);
void sl_upload_batch_add_item(struct upload_item *item);
bool sl_upload_batch_is_due(const struct sl_uploader *up, const struct upload_queue *queue);
void sl_upload_batch_commit(struct sl_uploader *up, struct upload_queue *queue);

/* spool_send.c: sends some spooled objects. Call it with the mutex held, which it releases
 * temporarily. */
void sl_upload_queue_work_on_spool(struct sl_uploader *up, struct upload_queue *queue,
                                   uint8_t *buffer);

/* upload_progress.c: call this without the mutex */
void sl_uploader_report_connection(struct sl_uploader *up);
/* Returns true if no data reaches any keeper, in which case no single keeper is at fault. */
bool sl_uploader_is_network_down(const struct sl_uploader *up);

/* upload_retry.c: returns the queues that are still worth waiting for, one bit each. Call it with
 * the mutex held. */
uint32_t sl_upload_queues_to_retry(const struct sl_uploader *up);

/* upload_spill.c */
void sl_uploader_run_spill_thread(struct sl_uploader *up);
