/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * What the four files of the reader share. See look.h.
 */
#pragma once

#include "base/roster.h"
#include "crypto/aead.h"

#include "fleet/gather.h"
#include "flow/crew.h"
#include "format/manifest.h"
#include "pack/pack.h"
#include "restore/look.h"
#include "shard/shard.h"

#define LOOK_PACKS     64u /* open at a time; with low memory */
#define LOOK_PACKS_LOW 16u
#define LOOK_PARTS     16u          /* likewise */
#define LOOK_TREES     1024u        /* rolls whose names stay: others are read again */
#define LOOK_RUN       8u           /* leaves that are asked for together at most */
#define LOOK_AHEAD_MAX (2u << 20)   /* bytes */
#define LOOK_SLACK     (512u << 10) /* who reads so near to the last place goes on in order */
#define LOOK_SPARE     16u
#define LOOK_HANDS     3u      /* for each keeper */
#define LOOK_WAYS      16u     /* places that a leaf may have in the cache */
#define LOOK_TICK_MS   50u     /* whether somebody is late */
#define LOOK_LATE_MS   250u    /* nobody is late before that */
#define LOOK_AWAY_MS   20000u  /* then whoever was away or late is asked first again */
#define LOOK_LOST_MS   2000u   /* then what could not be had is asked for again */
#define LOOK_SAID_MS   600000u /* then a keeper that lies is named again */

/* ---- names ---- */

struct look_piece { /* of a file: bytes that lie end to end in one pack */
    uint64_t at;    /* in the file */
    uint64_t offset, bytes, pack;
    uint32_t part; /* in its tree's parts */
};

struct look_node {
    uint32_t number; /* of a folder: the group of what lies in it. The roll's own is 0 */
    uint32_t mode, mtime_ns;
    bool folder;
    int64_t mtime_s;
    uint64_t size;
    size_t first_piece, piece_count;
};

struct look_files {         /* of a roll. What is paged is asked with the gate `names` held */
    struct look_node top;   /* node 0; */
    struct sl_roster nodes; /* each row is the next, by its name in its folder */
    struct sl_paged pieces;
    uint8_t (*parts)[SL_SHA256_BYTES]; /* entries */
    size_t part_count, part_room;
};

struct look_tree { /* a roll that somebody has looked into */
    struct sl_roll roll;
    struct look_files *files;
    unsigned users;          /* atomic; more only with the gate `names` held */
    struct look_tree *older; /* that was used before it; the same gate's */
};

/* The caller owns *ret. */
sl_rc sl_look_files_read(struct sl_looking *l, const struct sl_roll *roll, struct look_files **ret,
                         struct sl_err *err);
void sl_look_files_free(struct sl_looking *l, struct look_files *f);

/* ---- packs ---- */

struct look_part { /* an entry's part, opened */
    struct sl_buf body;
    struct sl_part part; /* points into it */
    uint8_t entry[SL_SHA256_BYTES];
    struct sl_journal_session session;
    uint64_t used; /* 0: nobody ever */
};

struct look_head { /* what a keeper's shard of a pack begins with, and which attempt that was */
    struct sl_shard_head head;
    uint32_t attempt;
};

struct look_pack {
    struct sl_looking *l;
    size_t session; /* index in the journal, and 1; 0: nothing is here */
    struct sl_pack_at at;
    struct sl_part part; /* of the one that names it: locker, epoch, and this pack first */
    struct sl_buf header;
    uint64_t room; /* of its content, for files */
    unsigned users;
    uint64_t used;
    uint32_t avoided; /* keepers whose shard has right tags, and is no part of it */
    uint32_t lacked;  /* that have none: they are asked after the others */
    struct look_head *heads[SL_KEEPERS_MAX]; /* none changes once it is there */
    struct sl_gate *mine;                    /* who holds it has all that follows: */
    struct sl_pack_opener *opener;
    bool known;    /* atomic: chunk 0 was right */
    bool starved;  /* bytes of the payload could not be had */
    bool hopeless; /* no choice of its shards opens */
};

sl_rc sl_look_packs_start(struct sl_looking *l, struct sl_err *err);
void sl_look_packs_end(struct sl_looking *l);
/* The pack that a piece lies in, held for the caller until sl_look_pack_leave(). Asks the journal
 * where its part is not open. */
sl_rc sl_look_pack(struct sl_looking *l, const struct look_tree *t, const struct look_piece *p,
                   struct look_pack **ret, struct sl_err *err);
void sl_look_pack_leave(struct sl_looking *l, struct look_pack *p);
/* Have what is needed for this stretch of its content brought. Does not wait. */
void sl_look_pack_want(struct sl_looking *l, struct look_pack *p, uint64_t from, uint64_t until);
/* Open `bytes` of its content. The caller has the pack. */
sl_rc sl_look_pack_read(struct sl_looking *l, struct look_pack *p, uint64_t offset, size_t bytes,
                        uint8_t *to, struct sl_err *err);

/* ---- leaves ---- */

enum look_state { LOOK_NOTHING, LOOK_COMING, LOOK_THERE, LOOK_LOST };

struct look_load;
struct look_leaf {  /* a place in the cache */
    size_t session; /* as its pack has it */
    uint64_t pack;
    uint64_t used; /* a count; of what is lost, when that was, in ns */
    uint8_t slice, leaf;
    enum look_state state;
    sl_rc why;              /* it is lost */
    struct look_load *load; /* it comes */
};

/* Leaves that lie side by side in one slice, on their way: from whoever has it, or decoded from the
 * same leaves of others. */
struct look_load {
    struct look_pack *pack;
    unsigned slice, first, count;
    uint64_t late_ns;               /* from then on it is late; 0: not asked for yet */
    uint32_t asked, failed;         /* keepers, by place */
    uint8_t number[SL_KEEPERS_MAX]; /* of the shard that each was asked for */
    unsigned open, others;          /* asks that are not over; of these for other shards */
    bool helped;                    /* others are asked for theirs */
    bool settled;                   /* nobody waits for what still comes */
    unsigned got;                   /* of others */
    struct look_ask *from[SL_NEED_MAX];
    sl_rc why; /* what kept it, if anything did: the worst */
};

sl_rc sl_look_leaves_start(struct sl_looking *l, struct sl_err *err);
void sl_look_leaves_end(struct sl_looking *l);
/* Have these leaves brought, unless they are there or on their way. Does not wait. With the gate
 * held. */
void sl_look_leaves_want(struct sl_looking *l, struct look_pack *p, unsigned slice, unsigned first,
                         unsigned last);
/* With the gate held: its leaves are at `bytes`, or cannot be had (NULL). */
void sl_look_leaves_came(struct sl_looking *l, struct look_load *load, const uint8_t *bytes);
/* Copy bytes of the payload, waiting for them. */
sl_rc sl_look_payload(struct sl_looking *l, struct look_pack *p, uint64_t at, size_t len,
                      uint8_t *to, struct sl_err *err);
/* Forget all that is here of a pack: it had right tags, and did not open. */
void sl_look_leaves_drop(struct sl_looking *l, const struct look_pack *p);

/* ---- asking ---- */

struct look_ask { /* one keeper, for the leaves of a load out of its own shard */
    struct look_ask *next;
    struct look_load *load;
    unsigned place;
    uint64_t began_ns;
    uint8_t *bytes; /* a head, and the leaves behind it */
};

struct look_lane {        /* to one keeper */
    struct sl_gate *gate; /* for the queue; taken after the common one, which has the rest */
    struct look_ask *head, **end;
    uint64_t took_ns; /* an answer, on the average of late */
    uint64_t away_ns; /* until then it is asked after the others */
    uint64_t said_ns; /* when it was named */
    bool there;       /* when this began; never changes */
};

sl_rc sl_look_lanes_start(struct sl_looking *l, struct sl_err *err);
void sl_look_lanes_end(struct sl_looking *l);
/* With the gate held: */
void sl_look_load_begin(struct sl_looking *l, struct look_load *load);
void sl_look_load_hurry(struct sl_looking *l, struct look_load *load); /* somebody waits for it */
void sl_look_misfit(struct sl_looking *l, unsigned place); /* its shard is no part of a pack */

/* ---- all of it ---- */

struct sl_looking {
    struct sl_looking_in in;
    int64_t newest[SL_LOCKERS_MAX]; /* when the last roll of each locker was begun */
    struct sl_gate *journal;        /* whose turn it is to ask it; taken before the other gate */
    struct sl_gate *names; /* whose turn it is to ask the pager; no other is taken with it held */
    struct sl_pager pager;
    struct look_tree *trees; /* the one that was used last; the same gate's */

    struct sl_gate *gate; /* for all that follows */
    struct look_part parts[LOOK_PARTS];
    uint64_t clock; /* what was used last */
    struct look_pack packs[LOOK_PACKS];
    size_t pack_count;
    struct look_leaf *leaves;
    size_t leaf_count;
    uint8_t *memory; /* of the leaves */
    struct sl_hands *hands;
    struct look_lane lanes[SL_KEEPERS_MAX];
    uint8_t *spare[LOOK_SPARE]; /* for a head and LOOK_RUN leaves each */
    size_t spare_count;
    struct sl_crew *crew;
    unsigned at_work;
    bool quit; /* atomic */
};

static inline uint64_t sl_look_now(const struct sl_looking *l)
{
    return l->in.os->monotonic_ns(l->in.os->self);
}
