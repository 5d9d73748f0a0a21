/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Uploads objects to a production's keepers. Each keeper has an upload queue (a "lane") with its
 * own thread and handle, so that a slow or unreachable keeper does not delay the others. Its
 * objects wait in the spool, and its lane sends them when it is otherwise idle.
 *
 * The submitter shares a mutex (`gate`) with the lanes, and receives each object's result while
 * that mutex is held. With one_thread there are no workers: the submitter does everything, in lane
 * order.
 */
#pragma once

#include "base/reporter.h"
#include "keeper/failure_domains.h"
#include "pipeline/threads.h"
#include "transfer/spool.h"

#define SL_SHOW_MS      200u /* between progress updates */
/* extra wait for a stalled keeper that is needed: one minute in total */
#define SL_STALL_MAX_MS 50000u

enum sl_lane_state {
    SL_LANE_KEEPS_UP, /* new objects go straight to the keeper */
    SL_LANE_BEHIND,   /* new objects go to the spool until the keeper has caught up */
    SL_LANE_AWAY,     /* new objects go to the spool until the keeper is reachable */
};

struct sl_lane {    /* status of one keeper's upload queue */
    unsigned place; /* index of the keeper in the vault */
    enum sl_lane_state state;
    enum sl_held given; /* the worst result of the objects submitted */
    bool weak;          /* a spooled object was read back only from memory */
    uint64_t due_bytes; /* bytes that the keeper has yet to accept */
    uint64_t waiting;   /* its objects in the spool at the last count */
    bool unproved;      /* none wait, but some were accepted and not verified */
    struct sl_keeper_place where;
    char trouble[256]; /* first line of the first error */
    bool said;         /* `trouble` has been reported */
    bool refuses; /* the keeper was reachable at its last failure, and has accepted nothing since */
};

/* Does this failure come from a keeper that is present, rather than from one that is absent? */
static inline bool sl_lane_is_refusal(sl_rc rc)
{
    return rc == SL_E_SYSTEM || rc == SL_E_REFUSED || rc == SL_E_USAGE;
}

/* one object for each keeper: the shards of a pack, or the stored copies of an entry */
struct sl_load {
    enum sl_object_kind kind;
    uint64_t number;                 /* of the pack or entry, in its session */
    const struct sl_name_key *names; /* name key of that session */
    void *memory;                    /* holds the pieces; this and `of` belong to the submitter */
    void *of;
    struct {
        uint8_t shard;
        struct sl_view pieces[2]; /* empty: generated when needed */
    } to[SL_KEEPERS_MAX];         /* indexed by lane */
};

struct sl_sending_in { /* must outlive the upload */
    const struct sl_os *os;
    const struct sl_reporter *voice;
    struct sl_home *home;
    const struct sl_vault *vault;
    struct sl_gate *gate;
    const struct sl_disk_card *cards; /* cards that will be formatted */
    size_t card_count;
    struct sl_lane lanes[SL_KEEPERS_MAX]; /* initial status */
    size_t lane_count;
    int64_t begun_s; /* when the roll being uploaded was begun; 0: no roll */
    /* buffers in which lanes generate objects, or copy them to free a load's memory */
    size_t rooms;
    size_t packs; /* most packs in memory at once; beyond that, the submitter waits for a lane */
    bool one_thread, low_memory;
    bool stays;       /* sl_sending_finish() also waits for unreachable keepers */
    uint32_t skipped; /* sl_send_waiting() leaves out these keepers (bit i: keeper i) */
    /* Callbacks, made with the mutex held. `told`: object `name` of a load is at its keeper
     * (*_PROVED, _MEMORY, _TAKEN), in the spool (_WAITS), or in neither (_LACKS). `freed`: the
     * load's memory will not be read again. */
    void *who;
    void (*told)(void *who, const struct sl_load *l, size_t lane, const struct sl_object *name,
                 enum sl_held held);
    void (*freed)(void *who, const struct sl_load *l);
    /* Generates the SL_FULL_BYTES of a shard that has no pieces, from its load's memory. Several
     * threads call it, without the mutex. A failure fails the whole upload. NULL if all shards have
     * pieces. */
    sl_rc (*make)(void *who, const struct sl_load *l, size_t lane, uint8_t *to, struct sl_err *err);
    /* Called by sl_sending_finish() without the mutex: returns true if too few keepers have
     * finished. If NULL, stalled and unreachable keepers are waited for only after the computer
     * wakes from sleep. */
    bool (*needs_more)(void *who);
};

struct sl_sending;

/* Starts the upload. Spooled objects are sent straight away; with one_thread, before this returns.
 * The caller owns *ret. */
sl_rc sl_sending_new(const struct sl_sending_in *in, struct sl_sending **ret, struct sl_err *err);
/* Stops all lanes immediately, abandoning transfers in progress. */
void sl_sending_stop(struct sl_sending *s);
void sl_sending_free(struct sl_sending *s);
SL_OWNED(sending)

/* Submits one object to each lane. Call it without the mutex. */
sl_rc sl_sending_give(struct sl_sending *s, const struct sl_load *l, struct sl_err *err);
/* Waits until every submitted stored entry is at its keeper, in the spool, or lost. Returns
 * SL_E_CANCELLED if stopped before then. */
sl_rc sl_sending_settle(struct sl_sending *s, struct sl_err *err);
/* Call this after the last load. It waits while the lanes are still uploading, and reports
 * progress. Keepers that are needed are retried for a limited time. Returns SL_E_CANCELLED when
 * stopped. */
sl_rc sl_sending_finish(struct sl_sending *s, struct sl_err *err);

/* Call these with the mutex held: */
const struct sl_lane *sl_sending_lane(const struct sl_sending *s, size_t lane);
/* the last error from writing to the spool */
const char *sl_sending_spool_trouble(const struct sl_sending *s);
/* Waits briefly for free memory, or for submitted objects to finish. The objects of a keeper that
 * causes the delay are diverted to the spool. Fails as soon as the upload has failed or is
 * stopped. */
enum sl_wanted { SL_WANTED_ROOM = 1, SL_WANTED_SLIPS = 2, SL_WANTED_END = 4 };
sl_rc sl_sending_wait(struct sl_sending *s, enum sl_wanted wanted, struct sl_err *err);
/* The first failure fails the whole upload. */
void sl_sending_fail(struct sl_sending *s, const struct sl_err *why);
sl_rc sl_sending_failed(const struct sl_sending *s, struct sl_err *err);

/* Counts the spooled objects, and stores the counts in the lanes. */
void sl_sending_count(struct sl_sending *s);
/* Warnings about keepers, each reported once. */
bool sl_sending_has_news(const struct sl_sending *s); /* call with the mutex held */
void sl_sending_say(struct sl_sending *s);
struct sl_progress_keeper sl_lane_progress(const struct sl_lane *l, const char *alias,
                                           uint64_t done, uint64_t all);

/* Sends and verifies everything in a production's spool. A problem with a keeper is reported, and
 * its objects stay in the spool. The mutex and lanes of `in` must not be set yet. */
sl_rc sl_send_waiting(const struct sl_sending_in *in, struct sl_sent *ret, struct sl_err *err);
