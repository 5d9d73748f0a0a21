/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Parcels: one object each, on its way to one keeper; and the lanes that take them there. What
 * stands here is guarded by the gate, except what a thread has in its hands. See sending.h.
 */
#pragma once

#include "fleet/patience.h"
#include "fleet/put.h"
#include "fleet/sending.h"
#include "fleet/turns.h"

#define TICK_MS 50u
#define SOON_MS 2000u /* between probes for a keeper that somebody waits for */

enum parcel_state {
    PARCEL_DUE,      /* neither at its keeper nor in the spool */
    PARCEL_SPILLING, /* in the hand of its lane, while the spiller writes it to the spool, ... */
    PARCEL_SPOOLED,  /* ... where it is; its lane goes on with it all the same */
    PARCEL_SETTLED,  /* its lane sees to the rest: no spilling any more */
};

struct parcel {
    struct parcel *next;
    struct lane *lane;
    struct load *load; /* NULL: it comes out of the spool, and no other name of it is known */
    enum parcel_state state;
    enum sl_held held;     /* what came of it at its keeper; first SL_HELD_WAITS */
    struct sl_object name; /* attempt 0, or the first that nothing wrong stands under */
    struct sl_id group;    /* in the spool */
    struct sl_view pieces[2];
    size_t count;       /* of these; 0: it has yet to be made */
    bool lent;          /* its pieces lie in the memory of its load */
    bool came;          /* by somebody's hand: it was there already */
    uint64_t roll_left; /* of its roll, objects that wait for this keeper, itself included */
};

struct queue {
    struct parcel *head, **tail;
};

struct load { /* what was given at once */
    struct load *next;
    struct sl_load in;
    unsigned left, lent;                /* parcels: under way; that need its memory */
    uint32_t proved, spooled, answered; /* lanes */
    struct parcel parcels[SL_KEEPERS_MAX];
};

struct lane {
    struct sl_lane now;
    const struct sl_keeper_info *info;
    unsigned number;
    struct queue queue;
    struct parcel *at; /* in hand */
    /* What waits in the spool is sent in passes, each from what has waited longest on; another one
     * where something came meanwhile. The first is followed by one over what the keeper took
     * earlier, and can prove by now: in the order of names, from behind `after` on. */
    enum { NOTHING_WAITS, SOMETHING_WAITS, MORE_WAITS } waits;
    enum { FIRST_PASS, PASS_OF_TAKEN, LATER_PASS } pass;
    struct sl_spool_line line;
    struct sl_object after;
    bool said_weak;         /* see sl_lane.weak */
    uint64_t spilled;       /* by this run, and not yet sent */
    uint64_t due_before;    /* due_bytes when all was given */
    uint64_t away_ns;       /* when that was seen last */
    unsigned looked;        /* for it, in vain */
    struct sl_way way;      /* of its own: by it the lane learns what moves */
    uint64_t busy_ns;       /* atomic: since when an object is under way; 0: none is */
    uint64_t moved_ns;      /* atomic: when bytes last got through */
    uint64_t through_bytes; /* atomic: so many did */
    uint64_t stuck_ns;      /* when `stuck` was set */
    struct sl_turn turn;
    bool stuck;  /* none do: only retry.c waits for it, until it has taken something */
    bool placed; /* where it is was seen when it had taken something, or was back */
    /* Of its own thread: */
    struct sl_keeper *keeper;
    struct sl_spool *spool;
    struct sl_pages scratch;
};

struct minding {                   /* minding.c: of whoever waits for days */
    uint64_t at_ns, moved_ns;      /* the last look; when a byte last got through */
    uint64_t through, bytes, ns;   /* counted until then; the pace, outages included */
    uint64_t look_ns, say_ns;      /* when it is time again */
    bool told, had_copies, abroad; /* that the line is dead; there were; they can be read */
};

struct sl_sending {
    struct sl_sending_in in;
    struct sl_way looks; /* to see who is back */
    struct lane lanes[SL_KEEPERS_MAX];
    struct sl_crew *crew;
    struct sl_spool *spool, *spillers; /* of whoever gives; a handle serves one thread */
    uint8_t *rooms[SL_KEEPERS_MAX];    /* SL_SPOOL_ROOM bytes each, free ones */
    size_t room_count;
    uint8_t *spillers_room; /* where shards are made: lanes may hold all others for long */
    unsigned connected;     /* to servers, now */
    struct load *loads;
    struct queue to_spool;
    bool spilling;
    bool no_room;            /* in the spool: nothing more is spilled in this run */
    char spool_trouble[160]; /* why the spool last took nothing */
    unsigned wanted;         /* enum sl_wanted */
    size_t packs, slips; /* whose memory is needed; that are neither at a keeper nor safe here */
    uint64_t start_ns, held_up_ns, held_up_all_ns;
    uint64_t looked_ns;    /* at the line, ... */
    struct sl_width width; /* ... which takes so many objects at a time */
    uint64_t shared;       /* the `sent` of whoever had the last turn */
    uint64_t retry_ns;     /* when all other lanes had first finished; 0: not yet */
    bool retries;          /* sl_sending_finish() waits for keepers to come back */
    struct minding minding;
    bool quit, failed;
    struct sl_err first;
    struct sl_sent sent;
};

/* sending.c */
void sl_parcel_queue(struct queue *q, struct parcel *p);
struct parcel *sl_parcel_next(struct queue *q);
/* What came of it is told; nobody needs it any more, and the spool forgets what it may. With the
 * gate held, which the last of a load gives up meanwhile. */
void sl_parcel_tell(struct sl_sending *s, struct parcel *p, enum sl_held held);
void sl_parcel_over(struct sl_sending *s, struct sl_spool *spool, struct parcel *p);
/* Make it in `room`, where it has no pieces. With the gate held, which is given up meanwhile.
 * False: all has failed. */
bool sl_parcel_make(struct sl_sending *s, struct parcel *p, uint8_t *room);
bool sl_sending_stopped(const struct sl_sending *s); /* by whoever gives, or by the person */
/* Somebody waits for memory, and lanes have all of it. With the gate held. */
bool sl_sending_lacks_room(const struct sl_sending *s);
bool sl_lane_has_work(const struct lane *l);
void sl_lane_trouble(struct lane *l, const struct sl_err *why);

/* deliver.c: the gate is not held */
/* Put and prove; then the spool and its load know. */
void sl_parcel_deliver(struct sl_sending *s, struct parcel *p);
/* Write it to the spool, and tell. False: the spool does not take it. */
bool sl_parcel_spool(struct sl_sending *s, struct sl_spool *spool, struct parcel *p);
/* Reach, put and prove, and again where that may help. SL_E_REFUSED: other bytes stand there. */
sl_rc sl_parcel_try(struct sl_sending *s, struct parcel *p, struct sl_err *err);
/* What its keeper has taken leaves the spool, or is kept there until k+1 others have proved. */
void sl_parcel_settle(struct sl_sending *s, struct parcel *p);
/* It has what it should hold: so much less is due. */
void sl_lane_took(struct sl_sending *s, struct lane *l, enum sl_object_kind kind);
sl_rc sl_lane_reach(struct lane *l, struct sl_err *err);
/* Does it answer, and where is it? Asked once, by a handle of its own. */
bool sl_lane_glance(struct sl_sending *s, const struct lane *l, struct sl_keeper_place *ret);
void sl_lane_gave_up(struct sl_sending *s, struct lane *l, sl_rc rc, const struct sl_err *why);

/* spool_send.c: send some of what waits; with the gate held, which is given up meanwhile */
void sl_lane_push(struct sl_sending *s, struct lane *l, uint8_t *room);

/* minding.c: the gate is not held */
void sl_sending_mind(struct sl_sending *s);
/* Nothing gets through to anybody: then no keeper is to blame. */
bool sl_line_is_silent(const struct sl_sending *s);

/* retry.c: the lanes that are still worth waiting for, one bit each; with the gate held */
uint32_t sl_lanes_to_retry(const struct sl_sending *s);

/* spill.c */
void sl_sending_spill(struct sl_sending *s);
