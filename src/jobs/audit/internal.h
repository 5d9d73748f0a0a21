/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Internal declarations shared by check, fill and repair, in which several workers process packs
 * one by one (process_packs.c). Memory use is bounded by the shards being read and computed.
 */
#pragma once

#include "audit/audit.h"
#include "crypto/aead.h"
#include "keeper/failure_domains.h"
#include "transfer/fetch.h"
#include "transfer/ledger_verified.h"

#define CARE_WORKERS_MAX 5u
/* out of 128 MiB, for workers and journal; MEMORY_LOW_BYTES with --low-memory */
#define MEMORY_BYTES     (104u << 20)
#define MEMORY_LOW_BYTES (38u << 20)
#define THREADS_BYTES    (256u << 10) /* per keeper */

struct look { /* one pack being processed */
    size_t session;
    struct sl_pack_at pack;
    struct sl_gathered got; /* the keepers' results are kept until they are reported */
    bool unbuilt;           /* too few shards are valid to compute the others */
    bool disputed;          /* shards with valid tags contradict each other */
    bool sent;              /* fill: this run stored it */
};

struct hands { /* one worker's private state */
    struct sl_keeper *keepers[SL_KEEPERS_MAX];
    struct sl_aead *tags;
    struct sl_tag_key tag_key;   /* of the current pack */
    struct sl_name_key name_key; /* of the object being stored */
    uint8_t *other;              /* buffer for computed shards */
    struct look look;
};

struct care { /* one run */
    const struct sl_care_in *in;
    struct sl_hands *ready;
    struct sl_gather *gather; /* created when packs are first processed */

    /* shard buffers per worker; workers; shard buffers of the gatherer */
    size_t made, workers, rooms;
    uint8_t *scratch[SL_KEEPERS_MAX]; /* for verifying stored entries */

    bool uncached; /* see struct sl_gather_in */

    bool down[SL_KEEPERS_MAX];
    struct sl_keeper_place where[SL_KEEPERS_MAX];
    char trouble[SL_KEEPERS_MAX][256]; /* each keeper's first error */
    struct sl_pack_runs packs;         /* the packs to process */
    size_t next_run;
    uint64_t next_pack, done; /* position within the run; packs done in total */
    uint64_t all;             /* total packs if they span several calls; 0: one call */
    uint32_t on_card;  /* keepers (bit i: keeper i) that are lost with the card, and never count */
    uint32_t in_cards; /* keepers found inside a card's folder */
    uint32_t unplaced; /* keepers that were unreachable during that search */
    bool cards_looked;
    const char *task;
    sl_rc (*work)(struct care *c, struct hands *h, struct look *l, struct sl_err *err);
    /* called by one thread at a time; may be NULL */
    void (*tell)(struct care *c, const struct look *l);
    struct sl_gate *turn; /* protects the members above */
    sl_rc rc;             /* the first failure */
    struct sl_err why;
    struct hands hands[CARE_WORKERS_MAX];
    struct sl_checked *checked; /* check.c */
    struct sl_table there;      /* for each examined entry: whether any keeper returns it */
    bool recalls;               /* packs are not read (past_results.c) */
    bool by_word;    /* some verifications are only reported by the machine that offloaded */
    bool glances;    /* entries are not read either (overview.c) */
    size_t known_of; /* index + 1 of the roll cached in `known` */
    struct sl_proved_roll known;
    struct {
        bool looked, any, unknown, begun;
        /* other_offloads.c: what waits in this home: anything; an entry that no reachable keeper
         * has; an offload
     * unknown to the journal */
    } waits;
    struct sl_pack_runs given_up; /* fill.c: packs that need not be rebuilt */
    uint64_t left_out;            /* fill.c: how many of these could not be */

    struct sl_filled *filled; /* fill.c */
    size_t fill_place;
    bool dry_run;
    uint64_t unconfirmed;        /* fill.c: shards computed from just k others */
    struct sl_table lacking;     /* fill.c: for each entry, whether the new keeper lacks it */
    struct sl_inventory *listed; /* fill.c: what the new keeper lists */
};

/* Counts all packs that a roll needs, including those whose part is lost. */
static inline uint64_t sl_care_wanted(const struct care *c)
{
    return c->packs.packs + c->packs.lost;
}

/* Counts earlier verifications of the roll's packs in c->checked. */
void sl_care_recall_packs(struct care *c, const struct sl_roll *roll);

/* Returns the keepers that are lost with the roll's card: those that the offload recorded here, and
 * those inside a card's folder that the offloading machine did not count either. Call it after all
 * verifications, so that it covers keepers that appeared meanwhile. */
uint32_t sl_care_on_card(struct care *c, const struct sl_roll *roll);

/* Connects to every keeper once and determines its location. An unreachable keeper is not an
 * error. */
sl_rc sl_care_begin(struct care *c, const struct sl_care_in *in, struct sl_err *err);
void sl_care_end(struct care *c);
/* check.c: fills *ret for one roll, like sl_care_check(). The caller clears c->packs. */
sl_rc sl_care_judge_roll(struct care *c, const struct sl_roll *roll, struct sl_checked *ret,
                         struct sl_err *err);
/* Fills c->packs with the packs of every trusted part, and those that it refers to. */
sl_rc sl_care_trusted_packs(struct care *c, struct sl_err *err);
/* Runs c->work on every pack of c->packs. */
sl_rc sl_care_packs(struct care *c, struct sl_err *err);

/* Reads any k shards of a pack, or as many as are valid. */
sl_rc sl_care_gather(struct care *c, struct look *l, struct sl_err *err);
/* Computes the header and slice of shard `number` from the fetched shards. */
sl_rc sl_care_rebuild(struct hands *h, const struct look *l, uint8_t number, uint8_t *to,
                      struct sl_err *err);
/* Fetches a pack and verifies the shard of every keeper that is not in l->pack.skip. If the pack is
 * disputed, a keeper with a valid shard has no result, because nobody knows which side is true. */
sl_rc sl_care_prove_pack(struct care *c, struct hands *h, struct look *l, struct sl_err *err);
/* Returns whether every keeper that is neither marked lost nor skipped has a result for a pack. */
bool sl_care_all_answered(const struct care *c, const struct look *l);
/* Returns how many different shards of a verified pack agree with each other. */
unsigned sl_care_agreeing(const struct care *c, const struct look *l);
/* check_entries.c: reads these entries (a table of their indices) at every keeper, bypassing
 * caches. `tell` receives the state of `e`, entry number i of the table, at keeper `place`. It is
 * called from several threads, each with its own `place`. */
typedef void slip_told(struct care *c, size_t i, const struct sl_journal_entry *e, size_t place,
                       enum sl_held held);
sl_rc sl_care_prove_slips(struct care *c, const struct sl_table *entries, slip_told *tell,
                          struct sl_err *err);
/* overview.c: like sl_care_prove_slips(), but from the keepers' lists and in this thread. */
void sl_care_list_slips(struct care *c, const struct sl_table *entries, slip_told *tell);
/* Verifies that the keeper holds this stored entry under this name. Only one thread at a time may
 * call it for a keeper. */
enum sl_held sl_care_prove_one(struct care *c, struct hands *h, size_t place,
                               const struct sl_object *name, struct sl_view bytes,
                               struct sl_err *why);
sl_rc sl_care_reach(struct care *c, struct hands *h, size_t place, struct sl_err *err);
