/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Internal declarations of the random-access reader (reader.h).
 */
#pragma once

#include "base/name_index.h"
#include "crypto/aead.h"

#include "format/manifest.h"
#include "pack/pack.h"
#include "pipeline/threads.h"
#include "restore/reader.h"
#include "shard/shard.h"
#include "transfer/fetch.h"

#define LOOK_PACKS     64u /* packs open at a time; LOOK_PACKS_LOW with low memory */
#define LOOK_PACKS_LOW 16u
#define LOOK_PARTS     16u          /* parts open at a time */
#define LOOK_TREES     1024u        /* rolls whose names are cached; others are read again */
#define LOOK_RUN       8u           /* most leaves per request */
#define LOOK_AHEAD_MAX (2u << 20)   /* most bytes of read-ahead */
#define LOOK_SLACK     (512u << 10) /* a read this close to the previous one counts as sequential */
#define LOOK_SPARE     16u
#define LOOK_HANDS     3u      /* workers per keeper */
#define LOOK_WAYS      16u     /* cache associativity: possible slots for a leaf */
#define LOOK_TICK_MS   50u     /* between checks for late responses */
#define LOOK_LATE_MS   250u    /* no response is late before this time */
#define LOOK_AWAY_MS   20000u  /* until an unreachable or late keeper is preferred again */
#define LOOK_LOST_MS   2000u   /* until an unavailable leaf is requested again */
#define LOOK_SAID_MS   600000u /* until a lying keeper is reported again */

/* ---- names ---- */

struct look_piece { /* a contiguous range of a file within one pack */
    uint64_t at;    /* offset in the file */
    uint64_t offset, bytes, pack;
    uint32_t part; /* index in its tree's parts */
};

struct look_node {
    uint32_t number; /* for a folder, the roster group of its children; 0 for the roll itself */
    uint32_t mode, mtime_ns;
    bool folder;
    int64_t mtime_s;
    uint64_t size;
    size_t first_piece, piece_count;
};

struct look_files {         /* a roll's files; hold the mutex `names` to access paged members */
    struct look_node top;   /* node 0 */
    struct sl_roster nodes; /* row i is node i + 1; sorted by folder and name */
    struct sl_paged pieces;
    uint8_t (*parts)[SL_SHA256_BYTES]; /* hashes of the parts' entries */
    size_t part_count, part_room;
};

struct look_tree { /* a roll whose content has been accessed */
    struct sl_roll roll;
    struct look_files *files;
    unsigned users;          /* atomic; incremented only with the mutex `names` held */
    struct look_tree *older; /* next in least-recently-used order; protected by the same mutex */
};

/* The caller owns *ret. */
sl_rc sl_look_files_read(struct sl_looking *l, const struct sl_roll *roll, struct look_files **ret,
                         struct sl_err *err);
void sl_look_files_free(struct sl_looking *l, struct look_files *f);

/* ---- packs ---- */

struct look_part { /* a decrypted part entry */
    struct sl_buf body;
    struct sl_part part; /* points into `body` */
    uint8_t entry[SL_SHA256_BYTES];
    struct sl_journal_session session;
    uint64_t used; /* time of last use; 0: never */
};

struct look_head { /* the header of a keeper's shard, and the attempt under which it is stored */
    struct sl_shard_head head;
    uint32_t attempt;
};

struct look_pack {
    struct sl_looking *l;
    size_t session; /* index in the journal + 1; 0: this slot is empty */
    struct sl_pack_at at;
    /* from the part that names it: locker, epoch, and this pack as the first */
    struct sl_part part;
    struct sl_buf header;
    uint64_t room; /* bytes of its content that are available for files */
    unsigned users;
    uint64_t used;
    uint32_t avoided; /* keepers whose shard has valid tags but does not belong to the pack */
    uint32_t lacked;  /* keepers without a shard; they are asked last */
    struct look_head *heads[SL_KEEPERS_MAX]; /* immutable once set */
    struct sl_gate *mine;                    /* protects the following members */
    struct sl_pack_opener *opener;
    bool known;    /* atomic: chunk 0 was valid */
    bool starved;  /* some payload bytes were unavailable */
    bool hopeless; /* no combination of its shards decrypts */
};

sl_rc sl_look_packs_start(struct sl_looking *l, struct sl_err *err);
void sl_look_packs_end(struct sl_looking *l);
/* Returns the pack that holds a piece, reserved for the caller until sl_look_pack_leave(). Uses the
 * journal if the pack's part is not cached. */
sl_rc sl_look_pack(struct sl_looking *l, const struct look_tree *t, const struct look_piece *p,
                   struct look_pack **ret, struct sl_err *err);
void sl_look_pack_leave(struct sl_looking *l, struct look_pack *p);
/* Starts fetching the data for this range of the pack's content. Does not wait. */
void sl_look_pack_want(struct sl_looking *l, struct look_pack *p, uint64_t from, uint64_t until);
/* Decrypts `bytes` of the pack's content. The caller must hold the pack. */
sl_rc sl_look_pack_read(struct sl_looking *l, struct look_pack *p, uint64_t offset, size_t bytes,
                        uint8_t *to, struct sl_err *err);

/* ---- leaves ---- */

enum look_state { LOOK_NOTHING, LOOK_COMING, LOOK_THERE, LOOK_LOST };

struct look_load;
struct look_leaf {  /* a slot in the cache */
    size_t session; /* as in struct look_pack */
    uint64_t pack;
    uint64_t used; /* a use counter; for LOOK_LOST, the time of failure in ns */
    uint8_t slice, leaf;
    enum look_state state;
    sl_rc why;              /* for LOOK_LOST: the reason */
    struct look_load *load; /* for LOOK_COMING: the fetch */
};

/* A fetch of consecutive leaves of one slice: from its keeper, or decoded from the same leaves of
 * other keepers. */
struct look_load {
    struct look_pack *pack;
    unsigned slice, first, count;
    uint64_t late_ns;               /* when it becomes late; 0: not requested yet */
    uint32_t asked, failed;         /* bit i: keeper i */
    uint8_t number[SL_KEEPERS_MAX]; /* the shard requested from each keeper */
    unsigned open, others;          /* pending requests; of those, requests for other shards */
    bool helped;                    /* other keepers have been asked for their shards */
    bool settled;                   /* remaining responses are not needed */
    unsigned got;                   /* responses from other keepers */
    struct look_ask *from[SL_NEED_MAX];
    sl_rc why; /* the worst error, if any */
};

sl_rc sl_look_leaves_start(struct sl_looking *l, struct sl_err *err);
void sl_look_leaves_end(struct sl_looking *l);
/* Starts fetching these leaves unless they are cached or in transit. Does not wait. Call it with
 * the mutex held. */
void sl_look_leaves_want(struct sl_looking *l, struct look_pack *p, unsigned slice, unsigned first,
                         unsigned last);
/* Completes a fetch: its leaves are at `bytes`, or are unavailable (NULL). Call it with the mutex
 * held. */
void sl_look_leaves_came(struct sl_looking *l, struct look_load *load, const uint8_t *bytes);
/* Copies bytes of the payload, waiting until they arrive. */
sl_rc sl_look_payload(struct sl_looking *l, struct look_pack *p, uint64_t at, size_t len,
                      uint8_t *to, struct sl_err *err);
/* Evicts all leaves of a pack that had valid tags but could not be decrypted. */
void sl_look_leaves_drop(struct sl_looking *l, const struct look_pack *p);

/* ---- fetching ---- */

struct look_ask { /* a request to one keeper for a load's leaves from its own shard */
    struct look_ask *next;
    struct look_load *load;
    unsigned place;
    uint64_t began_ns;
    uint8_t *bytes; /* a shard header followed by the leaves */
};

struct look_lane { /* one keeper's request queue */
    /* protects the queue; locked after the common mutex, which protects the rest */
    struct sl_gate *gate;
    struct look_ask *head, **end;
    uint64_t took_ns; /* moving average of the response time */
    uint64_t away_ns; /* until this time it is asked last */
    uint64_t said_ns; /* when it was last reported as lying */
    bool there;       /* reachable at the start; never changes */
};

sl_rc sl_look_lanes_start(struct sl_looking *l, struct sl_err *err);
void sl_look_lanes_end(struct sl_looking *l);
/* Call these with the mutex held: */
void sl_look_load_begin(struct sl_looking *l, struct look_load *load);
/* a reader is waiting for it */
void sl_look_load_hurry(struct sl_looking *l, struct look_load *load);
/* reports a shard that does not belong to its pack */
void sl_look_misfit(struct sl_looking *l, unsigned place);

/* ---- the reader ---- */

struct sl_looking {
    struct sl_looking_in in;
    int64_t newest[SL_LOCKERS_MAX]; /* when the last roll of each locker was begun */
    struct sl_gate *journal;        /* protects the journal; locked before `gate` */
    struct sl_gate *names; /* protects the pager; no other mutex is locked while it is held */
    struct sl_pager pager;
    struct look_tree *trees; /* most recently used first; protected by `names` */

    struct sl_gate *gate; /* protects all following members */
    struct look_part parts[LOOK_PARTS];
    uint64_t clock; /* counter for least-recently-used eviction */
    struct look_pack packs[LOOK_PACKS];
    size_t pack_count;
    struct look_leaf *leaves;
    size_t leaf_count;
    uint8_t *memory; /* the leaves' data */
    struct sl_hands *hands;
    struct look_lane lanes[SL_KEEPERS_MAX];
    uint8_t *spare[LOOK_SPARE]; /* free buffers, each for a header and LOOK_RUN leaves */
    size_t spare_count;
    struct sl_crew *crew;
    unsigned at_work;
    bool quit; /* atomic */
};

static inline uint64_t sl_look_now(const struct sl_looking *l)
{
    return l->in.os->monotonic_ns(l->in.os->self);
}
