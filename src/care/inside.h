/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * What check and fill share: packs looked at one by one, by several workers (packs.c).
 * Shards that are read and made bound the memory.
 */
#pragma once

#include "care/care.h"
#include "crypto/aead.h"
#include "fleet/gather.h"
#include "fleet/ledger_proved.h"
#include "keeper/disks.h"

#define CARE_WORKERS_MAX 5u
#define MEMORY_BYTES     (104u << 20) /* of 128 MiB: hands and journal; with --low-memory: */
#define MEMORY_LOW_BYTES (38u << 20)
#define THREADS_BYTES    (256u << 10) /* of one keeper */

struct look { /* one pack */
    size_t session;
    struct sl_pack_at pack;
    struct sl_gathered got; /* what keepers said stays until it is told */
    bool unbuilt;           /* too few shards are right to make the others */
    bool sent;              /* fill: it was put by this run */
};

struct hands { /* what one worker has of its own */
    struct sl_keeper *keepers[SL_KEEPERS_MAX];
    struct sl_aead *tags;
    struct sl_tag_key tag_key;   /* of the pack at hand */
    struct sl_name_key name_key; /* of what is put */
    uint8_t *other;              /* shards that it makes */
    struct look look;
};

struct care { /* one run */
    const struct sl_care_in *in;
    struct sl_hands *ready;
    struct sl_gather *gather; /* once packs are looked at */

    size_t made, workers, rooms;      /* shards that each worker has room for; of the gathering */
    uint8_t *scratch[SL_KEEPERS_MAX]; /* for proofs of slips */

    bool down[SL_KEEPERS_MAX];
    struct sl_keeper_place where[SL_KEEPERS_MAX];
    char trouble[SL_KEEPERS_MAX][256]; /* the first of each */
    struct sl_pack_runs packs;         /* that are looked at */
    size_t next_run;
    uint64_t next_pack, done; /* within the run; of all packs */
    uint64_t all;             /* packs that are done by several calls; 0: by one */
    uint32_t on_card;         /* keepers (by place) that are lost with the card: they never count */
    uint32_t in_cards;        /* of these: by their folders */
    bool cards_looked;
    const char *task;
    sl_rc (*work)(struct care *c, struct hands *h, struct look *l, struct sl_err *err);
    void (*tell)(struct care *c, const struct look *l); /* one at a time, or NULL */
    struct sl_gate *turn;                               /* for what is above */
    sl_rc rc;                                           /* the first failure */
    struct sl_err why;
    struct hands hands[CARE_WORKERS_MAX];
    struct sl_checked *checked; /* check.c */
    struct sl_table there;      /* of each entry that is looked at: some keeper gives it */
    bool recalls;               /* packs are not read: recall.c */
    bool by_word;               /* ... and some proofs are the word of who offloaded them */
    bool glances;               /* nor are entries: glance.c; what was known of a roll: */
    size_t known_of;            /* its index, and 1 */
    struct sl_proved_roll known;
    struct {
        bool looked, any, unknown, begun;
    } waits; /* later.c: what does in this home: anything; an entry that nobody who answers has; an
                offload of which the journal knows nothing */
    struct sl_filled *filled; /* fill.c */
    size_t fill_place;
    bool dry_run;
    struct sl_inventory *listed; /* fill.c: what the new keeper lists */
};

/* All packs that a roll needs, also those whose part is gone. */
static inline uint64_t sl_care_wanted(const struct care *c)
{
    return c->packs.packs + c->packs.lost;
}

/* What keepers have proved of the roll's packs before: counts them in c->checked. */
void sl_care_recall_packs(struct care *c, const struct sl_roll *roll);

/* Who is lost with the roll's card: by what the offload noted here; or by its folder, where the
 * machine that offloaded does not count it either. Asked once all have proved: a keeper that came
 * meanwhile lies somewhere, too. */
uint32_t sl_care_on_card(struct care *c, const struct sl_roll *roll);

/* Reach every keeper once, learn what it counts as. Never fails for a keeper that is away. */
sl_rc sl_care_begin(struct care *c, const struct sl_care_in *in, struct sl_err *err);
void sl_care_end(struct care *c);
/* check.c: fill *ret for one roll, as sl_care_check() does; c->packs is cleared by the caller. */
sl_rc sl_care_judge_roll(struct care *c, const struct sl_roll *roll, struct sl_checked *ret,
                         struct sl_err *err);
/* Run the work over every pack of c->packs. */
sl_rc sl_care_packs(struct care *c, struct sl_err *err);

/* Read any k shards of a pack, or as many as are right. */
sl_rc sl_care_gather(struct care *c, struct look *l, struct sl_err *err);
/* Head and slice of shard `number`, made of what was gathered. */
sl_rc sl_care_rebuild(struct hands *h, const struct look *l, uint8_t number, uint8_t *to,
                      struct sl_err *err);
/* Gather, and have every keeper prove its shard. */
sl_rc sl_care_prove_pack(struct care *c, struct hands *h, struct look *l, struct sl_err *err);
/* slips.c: read the slips of these entries (a table of their indices) at every keeper, and past its
 * cache. What keeper `place` has of `e`, number i of them, is told from several threads, each with
 * a place of its own. */
typedef void slip_told(struct care *c, size_t i, const struct sl_journal_entry *e, size_t place,
                       enum sl_held held);
sl_rc sl_care_prove_slips(struct care *c, const struct sl_table *entries, slip_told *tell,
                          struct sl_err *err);
/* glance.c: the same by what keepers list, from this thread. */
void sl_care_list_slips(struct care *c, const struct sl_table *entries, slip_told *tell);
/* Does the keeper hold this slip under that name? For one keeper from one thread at a time. */
enum sl_held sl_care_prove_one(struct care *c, struct hands *h, size_t place,
                               const struct sl_object *name, struct sl_view bytes,
                               struct sl_err *why);
sl_rc sl_care_reach(struct care *c, struct hands *h, size_t place, struct sl_err *err);
