/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Internal types for uploading (see upload.h). A "parcel" is one object on its way to one keeper,
 * a "load" is one parcel for each keeper, and a "lane" is a keeper's upload queue. The mutex
 * (`gate`) protects everything here, except what a thread is currently working on.
 */
#pragma once

#include "transfer/put.h"
#include "transfer/timeouts.h"
#include "transfer/upload.h"
#include "transfer/upload_scheduler.h"

#define TICK_MS 50u
#define SOON_MS 2000u /* between probes of a keeper that is being waited for */

enum parcel_state {
    PARCEL_DUE,      /* neither at its keeper nor in the spool */
    PARCEL_SPILLING, /* its lane is sending it while the spill thread writes it to the spool */
    PARCEL_SPOOLED,  /* in the spool; its lane continues to send it */
    PARCEL_SETTLED,  /* its lane handles the rest; it must not be spilled */
};

struct parcel {
    struct parcel *next;
    struct lane *lane;
    struct load *load; /* NULL: it comes from the spool, and its alternative names are unknown */
    enum parcel_state state;
    enum sl_held held;     /* result at its keeper; initially SL_HELD_WAITS */
    struct sl_object name; /* of attempt 0, or of the first attempt not occupied by wrong data */
    struct sl_id group;    /* its group in the spool */
    struct sl_view pieces[2];
    size_t count;       /* number of pieces; 0: not yet generated */
    bool lent;          /* its pieces point into its load's memory */
    bool came;          /* already at the keeper, delivered on a disk */
    uint64_t roll_left; /* objects of its roll that wait for this keeper, including this one */
};

struct queue {
    struct parcel *head, **tail;
};

struct load { /* the objects of one call to sl_sending_give() */
    struct load *next;
    struct sl_load in;
    unsigned left, lent;                /* parcels in progress; parcels that need its memory */
    uint32_t proved, spooled, answered; /* bit sets of lanes */
    struct parcel parcels[SL_KEEPERS_MAX];
};

struct lane {
    struct sl_lane now;
    const struct sl_keeper_info *info;
    unsigned number;
    struct queue queue;
    struct parcel *at; /* the parcel being sent */
    /* The spool is sent in passes, oldest object first, with another pass if more arrived
     * meanwhile. The first pass is followed by one that tries to verify what the keeper accepted
     * earlier, in name order, starting after `after`. */
    enum { NOTHING_WAITS, SOMETHING_WAITS, MORE_WAITS } waits;
    enum { FIRST_PASS, PASS_OF_TAKEN, LATER_PASS } pass;
    struct sl_spool_line line;
    struct sl_object after;
    bool said_weak;         /* see sl_lane.weak */
    bool had_entries;       /* the keeper had its own copy of a spooled entry */
    bool reported_entries;  /* the user was told that */
    uint64_t spilled;       /* objects spooled by this run and not yet sent */
    uint64_t due_before;    /* due_bytes when the last load was submitted */
    uint64_t away_ns;       /* when it was last found unreachable */
    unsigned looked;        /* unsuccessful probes */
    struct sl_way way;      /* its own, so that the lane can measure its traffic */
    uint64_t busy_ns;       /* atomic: when the current upload began; 0: idle */
    uint64_t moved_ns;      /* atomic: when bytes were last transferred */
    uint64_t through_bytes; /* atomic: bytes transferred */
    uint64_t stuck_ns;      /* when `stuck` was set */
    struct sl_turn turn;
    bool stuck;  /* stalled: until it accepts an object, only upload_retry.c waits for it */
    bool placed; /* its location was determined after an upload or a reconnection */
    /* Used only by the lane's own thread: */
    struct sl_keeper *keeper;
    struct sl_spool *spool;
    struct sl_pages scratch;
};

struct minding {                 /* upload_progress.c: progress of a long upload */
    uint64_t at_ns, moved_ns;    /* the last measurement; when a byte was last transferred */
    uint64_t through, bytes, ns; /* bytes counted so far; the rate, including outages */
    uint64_t look_ns, say_ns;    /* when to next estimate and report */
    /* outage reported; proxy clips were waiting; they are restorable remotely */
    bool told, had_copies, abroad;
};

struct sl_sending {
    struct sl_sending_in in;
    struct sl_way looks; /* for probing unreachable keepers */
    struct lane lanes[SL_KEEPERS_MAX];
    struct sl_crew *crew;
    /* for the submitting thread and the spill thread; a handle serves one thread */
    struct sl_spool *spool, *spillers;
    uint8_t *rooms[SL_KEEPERS_MAX]; /* free buffers of SL_SPOOL_ROOM bytes each */
    size_t room_count;
    /* the spill thread's buffer for generating shards; lanes may hold all others for long */
    uint8_t *spillers_room;
    unsigned connected; /* current connections to servers */
    struct load *loads;
    struct queue to_spool;
    bool spilling;
    bool no_room;            /* the spool is full: nothing more is spilled in this run */
    char spool_trouble[160]; /* the last error from writing to the spool */
    unsigned wanted;         /* enum sl_wanted */
    /* packs whose memory is in use; stored entries neither at a keeper nor in the spool */
    size_t packs, slips;
    uint64_t start_ns, held_up_ns, held_up_all_ns;
    uint64_t looked_ns;    /* when the connection was last measured */
    struct sl_width width; /* how many objects to send at a time */
    uint64_t shared;       /* `sent` of the lane that had the last turn */
    uint64_t retry_ns;     /* when all other lanes had first finished; 0: not yet */
    bool retries;          /* sl_sending_finish() waits for keepers to come back */
    struct minding minding;
    bool quit, failed;
    struct sl_err first;
    struct sl_sent sent;
};

/* upload.c */
void sl_parcel_queue(struct queue *q, struct parcel *p);
struct parcel *sl_parcel_next(struct queue *q);
/* sl_parcel_tell() reports a parcel's result. sl_parcel_over() releases the parcel, and lets the
 * spool drop copies that are not needed. Call both with the mutex held; the last parcel of a load
 * releases it temporarily. */
void sl_parcel_tell(struct sl_sending *s, struct parcel *p, enum sl_held held);
void sl_parcel_over(struct sl_sending *s, struct sl_spool *spool, struct parcel *p);
/* Generates the shard in `room` if the parcel has no pieces. Call it with the mutex held, which it
 * releases temporarily. Returns false if the whole upload has failed. */
bool sl_parcel_make(struct sl_sending *s, struct parcel *p, uint8_t *room);
bool sl_sending_stopped(const struct sl_sending *s); /* by the submitter or by the user */
/* Returns true if the submitter is waiting for memory and the lanes hold all of it. Call it with
 * the mutex held. */
bool sl_sending_lacks_room(const struct sl_sending *s);
bool sl_lane_has_work(const struct lane *l);
void sl_lane_trouble(struct lane *l, const struct sl_err *why);

/* upload_object.c: call these without the mutex */
/* Stores and verifies a parcel, then updates the spool and its load. */
void sl_parcel_deliver(struct sl_sending *s, struct parcel *p);
/* Writes a parcel to the spool and reports this. Returns false if the spool cannot store it. */
bool sl_parcel_spool(struct sl_sending *s, struct sl_spool *spool, struct parcel *p);
/* Connects, stores and verifies, retrying where that may help. SL_E_REFUSED: the keeper has
 * different data under that name. */
sl_rc sl_parcel_try(struct sl_sending *s, struct parcel *p, struct sl_err *err);
/* Removes an accepted object from the spool or, if it is unverified, keeps it there until k+1 other
 * keepers' copies are verified. */
void sl_parcel_settle(struct sl_sending *s, struct parcel *p);
/* Subtracts an accepted object from the bytes that are due. */
void sl_lane_took(struct sl_sending *s, struct lane *l, enum sl_object_kind kind);
sl_rc sl_lane_reach(struct lane *l, struct sl_err *err);
/* Probes once, with a separate handle, whether the keeper responds, and returns its location. */
bool sl_lane_glance(struct sl_sending *s, const struct lane *l, struct sl_keeper_place *ret);
void sl_lane_gave_up(struct sl_sending *s, struct lane *l, sl_rc rc, const struct sl_err *why);

/* spool_send.c: sends some spooled objects. Call it with the mutex held, which it releases
 * temporarily. */
void sl_lane_push(struct sl_sending *s, struct lane *l, uint8_t *room);

/* upload_progress.c: call this without the mutex */
void sl_sending_mind(struct sl_sending *s);
/* Returns true if no data reaches any keeper, in which case no single keeper is at fault. */
bool sl_line_is_silent(const struct sl_sending *s);

/* upload_retry.c: returns the lanes that are still worth waiting for, one bit each. Call it with
 * the mutex held. */
uint32_t sl_lanes_to_retry(const struct sl_sending *s);

/* upload_spill.c */
void sl_sending_spill(struct sl_sending *s);
