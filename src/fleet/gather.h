/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Packs at their keepers. Any k right shards give one back, from whoever answers soonest, and
 * nobody waits for the rest; and each keeper can be made to prove its own. Which keepers are asked
 * moves on with every pack, so that a liar is met. Tags name it before anything is decoded.
 *
 * Each keeper has a lane of three hands, each with a handle of its own, so that its line is never
 * idle between two answers, however far away it is (gather_lanes.c). With `one_thread` everything
 * is done in the caller's, one after another, in a fixed order.
 */
#pragma once

#include "crypto/keyring.h"
#include "fleet/handles.h"
#include "fleet/held.h"
#include "format/session.h"
#include "shard/shard.h"

#define SL_GATHER_HANDS 3u /* for each keeper; with --low-memory there may be fewer */

/* Which shard of every pack of a session this keeper has: its seat's, or, of one that was added
 * later and filled by care, its own number. *given: it has a seat. False: another keeper has that
 * number in this session. */
bool sl_shard_of(const struct sl_session_brief *s, const struct sl_keeper_info *keeper,
                 uint8_t *ret, bool *given);

/* The first line of a failure, where nothing was noted yet. */
void sl_first_line(char *ret, size_t room, const char *text);

/* Does the keeper hold these bytes under that name, past every cache? It is read back where this
 * kind has no proof, or this credential may not ask for one. *ret is PROVED or MEMORY. */
sl_rc sl_prove_held(struct sl_keeper *k, const struct sl_object *name, struct sl_view bytes,
                    struct sl_pages scratch, enum sl_held *ret, struct sl_err *err);
/* What a failure to read or to prove says of the keeper. */
enum sl_held sl_held_of(sl_rc rc);

struct sl_gather;
struct sl_gather_in {
    struct sl_hands *hands; /* outlive it */
    const struct sl_voice *voice;
    size_t rooms;   /* of SL_FULL_BYTES: k for each pack at a time, and one more at least; ... */
    size_t kept;    /* ... or less, where so many (k) are kept for the pack whose turn it is */
    uint32_t away;  /* keepers (bit i: by place) that were away a moment ago */
    uint32_t last;  /* that are asked for a shard after the others, */
    uint32_t never; /* and never */
    bool one_thread;
    bool lean;   /* rooms that nobody has take no memory; whoever has one may drop pages of it */
    bool eager;  /* shards will be wanted: every keeper is reached for at once */
    bool seldom; /* one thread asks, if any: memory and hands are there from its first pack on */
};
/* The caller owns *ret. */
sl_rc sl_gather_new(const struct sl_gather_in *in, struct sl_gather **ret, struct sl_err *err);
/* Whatever is under way is broken off. */
void sl_gather_free(struct sl_gather *g);
SL_OWNED(gather)

struct sl_pack_at { /* a pack, to whoever fetches it; seats and keyring outlive the gathering */
    struct sl_session_brief session; /* how many shards suffice, and who has which */
    struct sl_wrapped_key names, tags;
    uint64_t number;
    size_t turn; /* see sl_gather_turn() */
};

struct sl_said {      /* by one keeper, of one pack */
    bool asked, over; /* not over: nobody waited for it */
    enum sl_held held;
    bool unfilled;     /* it lacks what nobody promised: it was added later */
    bool unread;       /* it has the shard, and its disk does not give it */
    char trouble[160]; /* the first, in one line; "" */
};

/* It has the shard, whether or not that was proved. */
static inline bool sl_said_right(const struct sl_said *s)
{
    return s->over && s->held <= SL_HELD_MEMORY;
}

struct sl_gathered { /* shards with right tags */
    unsigned count;
    uint8_t number[SL_KEEPERS_MAX];
    unsigned place[SL_KEEPERS_MAX]; /* keeper, in the vault */
    uint8_t *object[SL_KEEPERS_MAX];
    unsigned more;                       /* of them, by sl_gather_rest() */
    struct sl_said said[SL_KEEPERS_MAX]; /* by place in the vault */
};

/* Gather k right shards of a pack, or as many as there are. Fails only by our own trouble, and when
 * somebody asks to stop. *ret is the caller's until sl_gather_done(), after a failure too. */
sl_rc sl_gather_pack(struct sl_gather *g, const struct sl_pack_at *p, struct sl_gathered *ret,
                     struct sl_err *err);
/* Of the k slices themselves only these leaves (bit n of leaves[i]: leaf n of shard i), each at its
 * place in the object; what else stands there is anything. *ret has fewer than were wanted where
 * one was not to be had so: then the pack is gathered whole. Fails, and is the caller's, as
 * above. */
sl_rc sl_gather_leaves(struct sl_gather *g, const struct sl_pack_at *p,
                       const uint64_t leaves[SL_NEED_MAX], struct sl_gathered *ret,
                       struct sl_err *err);
/* Every other shard that can be had, one after another. */
void sl_gather_rest(struct sl_gather *g, const struct sl_pack_at *p, struct sl_gathered *ret);
void sl_gather_done(struct sl_gather *g, struct sl_gathered *done);
/* The others wait for this pack, each with what it has: it finds room in any case. */
void sl_gather_turn(struct sl_gather *g, size_t turn);

/* Have keepers prove their shards of a pack: bytes[i] is keeper i's, whole; NULL: it is not asked.
 * All of them are waited for, and `said` tells what each did. Fails as above. */
sl_rc sl_gather_prove(struct sl_gather *g, const struct sl_pack_at *p,
                      const uint8_t *const bytes[SL_KEEPERS_MAX], struct sl_said *said,
                      struct sl_err *err);

/* Something was wrong with what this keeper gave: it is asked after the others. */
void sl_gather_doubt(struct sl_gather *g, unsigned place);
