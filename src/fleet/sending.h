/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Objects on their way to the keepers of a production. Each keeper has a lane, with a thread and a
 * handle of its own, so that one that is slow or away delays nobody: what it should hold waits in
 * the spool, and the same lane sends it when it has nothing else to do.
 *
 * Whoever gives something shares a gate with the lanes, and is told under it what came of each
 * object. With one_thread there is no crew: whoever gives does it all, in the order of the lanes.
 */
#pragma once

#include "base/voice.h"
#include "fleet/spool.h"
#include "flow/crew.h"
#include "keeper/disks.h"

#define SL_SHOW_MS      200u   /* between two looks at how far it is */
#define SL_STALL_MAX_MS 50000u /* more for a stalled keeper that is needed: a minute in all */

enum sl_lane_state {
    SL_LANE_KEEPS_UP, /* it is given what comes */
    SL_LANE_BEHIND,   /* that goes to the spool, until it has caught up */
    SL_LANE_AWAY,     /* likewise, until it is seen again */
};

struct sl_lane {    /* what is known of the way to one keeper */
    unsigned place; /* in the vault */
    enum sl_lane_state state;
    enum sl_held given; /* the worst that came of what it was given */
    bool weak;          /* what had waited for it was read back from memory only */
    uint64_t due_bytes; /* it should hold them, and has not taken them yet */
    uint64_t waiting;   /* objects in the spool for it, when they were counted; ... */
    bool unproved;      /* ... none, but some that it took and did not prove */
    struct sl_keeper_place where;
    char trouble[256]; /* the first, in one line */
    bool said;         /* that was */
    bool refuses;      /* the keeper was present at its last failure, and took nothing since */
};

/* Does this failure come from a keeper that is present, rather than from one that is absent? */
static inline bool sl_lane_is_refusal(sl_rc rc)
{
    return rc == SL_E_SYSTEM || rc == SL_E_REFUSED || rc == SL_E_USAGE;
}

struct sl_load { /* one object for each keeper: the shards of a pack, or the slips of an entry */
    enum sl_object_kind kind;
    uint64_t number;                 /* of the pack or entry, in its session */
    const struct sl_name_key *names; /* of that */
    void *memory;                    /* where the pieces lie; the sender's, as is: */
    void *of;
    struct {
        uint8_t shard;
        struct sl_view pieces[2]; /* none: it is made when it is due */
    } to[SL_KEEPERS_MAX];         /* by lane */
};

struct sl_sending_in { /* outlives the sending */
    const struct sl_os *os;
    const struct sl_voice *voice;
    struct sl_home *home;
    const struct sl_vault *vault;
    struct sl_gate *gate;
    const struct sl_disk_card *cards; /* that are going to be formatted */
    size_t card_count;
    struct sl_lane lanes[SL_KEEPERS_MAX]; /* as they are known before */
    size_t lane_count;
    int64_t begun_s; /* when the roll was begun whose objects are given; 0: none is */
    size_t rooms;    /* objects that lanes may make, or copy to free the memory of their load */
    size_t packs; /* whose memory can be under way: whoever waits for room then waits for a lane */
    bool one_thread, low_memory;
    bool stays; /* sl_sending_finish() waits for who is away, too */
    /* Told with the gate held: object `name` of a load is with its keeper (*_PROVED, _MEMORY,
     * _TAKEN), in the spool (_WAITS), or neither (_LACKS); nobody reads that memory any more. */
    void *who;
    void (*told)(void *who, const struct sl_load *l, size_t lane, const struct sl_object *name,
                 enum sl_held held);
    void (*freed)(void *who, const struct sl_load *l);
    /* Asked without the gate, by several threads: the SL_FULL_BYTES of a shard that has no pieces,
     * out of its load's memory. A failure is everybody's. NULL: all have pieces. */
    sl_rc (*make)(void *who, const struct sl_load *l, size_t lane, uint8_t *to, struct sl_err *err);
    /* Asked without the gate, by sl_sending_finish(): are the keepers that have finished too few?
     * NULL: stalled and unreachable keepers are waited for only after a sleep. */
    bool (*needs_more)(void *who);
};

struct sl_sending;

/* What waits in the spool is sent from the beginning on; with one_thread, before this returns. The
 * caller owns *ret. */
sl_rc sl_sending_new(const struct sl_sending_in *in, struct sl_sending **ret, struct sl_err *err);
/* Stop every lane at once: what is in hand is given up. */
void sl_sending_stop(struct sl_sending *s);
void sl_sending_free(struct sl_sending *s);
SL_OWNED(sending)

/* Hand each lane its object; the gate is not held. */
sl_rc sl_sending_give(struct sl_sending *s, const struct sl_load *l, struct sl_err *err);
/* Wait until every slip that was given is at its keeper, in the spool, or lost. SL_E_CANCELLED
 * where that does not come about. */
sl_rc sl_sending_settle(struct sl_sending *s, struct sl_err *err);
/* All was given: wait while lanes still bring keepers up, and tell how it goes. Keepers that are
 * needed are tried again for a limited time. SL_E_CANCELLED when stopped. */
sl_rc sl_sending_finish(struct sl_sending *s, struct sl_err *err);

/* With the gate held: */
const struct sl_lane *sl_sending_lane(const struct sl_sending *s, size_t lane);
const char *sl_sending_spool_trouble(const struct sl_sending *s); /* why it last took nothing */
/* Wait a moment for room, or for the end of all that was given. Who holds that up is sent past the
 * spool. Fails as soon as something has failed, or when stopped. */
enum sl_wanted { SL_WANTED_ROOM = 1, SL_WANTED_SLIPS = 2, SL_WANTED_END = 4 };
sl_rc sl_sending_wait(struct sl_sending *s, enum sl_wanted wanted, struct sl_err *err);
/* The first failure is everybody's. */
void sl_sending_fail(struct sl_sending *s, const struct sl_err *why);
sl_rc sl_sending_failed(const struct sl_sending *s, struct sl_err *err);

/* Count what waits in the spool, into the lanes. */
void sl_sending_count(struct sl_sending *s);
/* What there is to say of keepers, once each. */
bool sl_sending_has_news(const struct sl_sending *s); /* with the gate held */
void sl_sending_say(struct sl_sending *s);
struct sl_progress_keeper sl_lane_progress(const struct sl_lane *l, const char *alias,
                                           uint64_t done, uint64_t all);

/* Send what waits in the spool of a production, each object proved. Trouble with a keeper is said
 * and leaves its things waiting. `in` has no gate and no lanes yet. */
sl_rc sl_send_waiting(const struct sl_sending_in *in, struct sl_sent *ret, struct sl_err *err);
