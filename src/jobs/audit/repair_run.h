/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The state of one run of repair, and the steps that share it. In each set of keepers, bit i is
 * keeper i of the vault.
 */
#pragma once

#include "audit/internal.h"
#include "transfer/findings.h"

enum pack_state {
    PACK_FINE,
    PACK_UNBUILT,  /* the reachable keepers have fewer than k good shards */
    PACK_WAITING,  /* a shard is needed, but the others cannot be confirmed (REPAIR-4) */
    PACK_DISPUTED, /* shards with valid tags contradict each other */
};

struct pack_row {
    uint32_t listed; /* keepers that list a shard of the right length */
    uint32_t needed; /* keepers whose shard is missing, or was found damaged earlier */
    uint32_t heard;  /* keepers that answered when this run read the pack */
    uint32_t proved; /* keepers whose shard this run has verified or rebuilt */
    uint8_t good;    /* number of listed shards that are not known to be damaged */
    uint8_t need;    /* k */
    uint8_t state;   /* enum pack_state; predicted from the listings until the pack is read */
    bool read;       /* by this run */
};

/* All packs of trusted rolls, by session key and number. That order is the same in every load of
 * the journal, so a cursor stays valid between runs. */
struct pack_map {
    struct sl_table spans; /* consecutive packs of one session */
    struct sl_table rows;  /* one struct pack_row for each pack */
    uint64_t lost;         /* further packs, whose part no keeper returned */
};

enum round_phase { PHASE_ENTRIES, PHASE_PACKS }; /* stored: see docs/format/findings.md */

struct cursor { /* one keeper's place in its round */
    struct sl_round round;
    size_t next, left; /* in PHASE_PACKS: the next row of the map, and how many rows remain */
};

struct repair {
    struct care care; /* first, so that callbacks can find the rest */
    struct sl_repaired *ret;
    struct sl_findings *findings;
    bool dry_run;
    uint64_t budget; /* bytes that verifying may still read */
    uint32_t wanted; /* keepers that are not marked lost */
    /* Atomic: keepers that did not answer, and keepers that store nothing more in this run. */
    uint32_t away, blocked;
    uint32_t names_used, cached; /* atomic: see struct sl_repaired_keeper */
    struct pack_map map;
    struct sl_table entry_read;   /* for each entry: whether this run has read its copies */
    struct sl_table entry_needed; /* for each entry: keepers known beforehand to need a copy */
    uint64_t entries;             /* by known authors */
    struct cursor cursors[SL_KEEPERS_MAX];
    uint32_t in_round;    /* keepers whose round is not complete */
    uint32_t began_packs; /* keepers whose round reached its first pack in this run */
    uint64_t saved_ns;
};

static inline bool sl_has_keeper(uint32_t set, size_t place)
{
    return (set >> place & 1) != 0;
}

static inline uint32_t sl_repair_reachable(const struct repair *r)
{
    return r->wanted & ~__atomic_load_n(&r->away, __ATOMIC_RELAXED);
}

static inline uint32_t sl_repair_writable(const struct repair *r)
{
    return sl_repair_reachable(r) & ~__atomic_load_n(&r->blocked, __ATOMIC_RELAXED);
}

static inline void sl_repair_count(uint64_t *counter, uint64_t more)
{
    __atomic_fetch_add(counter, more, __ATOMIC_RELAXED);
}

/* ---- repair_map.c ---- */

/* Lists the shards of every reachable keeper, once, and fills r->map. */
sl_rc sl_repair_survey(struct repair *r, struct sl_err *err);
/* Returns the row of the first pack that does not sort before `pack`, or 0 if there is none. */
size_t sl_pack_map_find(const struct pack_map *m, struct sl_item pack);
struct sl_item sl_pack_map_item(const struct pack_map *m, size_t row);
struct pack_row sl_pack_map_row(const struct pack_map *m, size_t row);
/* Appends a pack to `queue`. Packs are processed in this order. */
sl_rc sl_pack_map_queue(const struct pack_map *m, size_t row, struct sl_pack_runs *queue,
                        struct sl_err *err);

/* ---- repair_store.c ---- */

struct repair_object { /* its bytes are in the worker's buffer `other` */
    const struct sl_wrapped_key *names;
    enum sl_object_kind kind;
    uint64_t number;
    uint8_t shard;
    uint32_t first_attempt;
    bool untrusted; /* its author may have occupied its names, which is no fault of the keeper */
};
/* Stores an object under a free name, and verifies it. If the keeper is at fault, the reason is
 * recorded in `r`, and *ret is worse than SL_HELD_MEMORY. Fails only if it is cancelled. */
sl_rc sl_repair_store(struct repair *r, struct hands *h, size_t place,
                      const struct repair_object *o, enum sl_held *ret, struct sl_err *err);

/* ---- repair_entries.c and repair_packs.c ---- */

/* Replace what the listings show to be missing, and what was found damaged earlier. */
sl_rc sl_repair_copy_entries(struct repair *r, struct sl_err *err);
sl_rc sl_repair_rebuild_packs(struct repair *r, struct sl_err *err);
/* Continue the keepers' rounds within the budget, and replace what turns out to be damaged. */
sl_rc sl_repair_verify_entries(struct repair *r, struct sl_err *err);
sl_rc sl_repair_verify_packs(struct repair *r, struct sl_err *err);

/* ---- repair_coverage.c ---- */

/* Fills r->care.packs with the unverified rolls that no current round covers, as far as whole rolls
 * fit into the budget. */
sl_rc sl_repair_queue_unverified(struct repair *r, struct sl_err *err);
sl_rc sl_repair_note_coverage(const struct repair *r, struct sl_err *err);

/* ---- repair_rounds.c ---- */

/* Loads the cursors, and begins a round at each reachable keeper that is not in one. */
void sl_rounds_resume(struct repair *r);
/* Returns the reachable keepers whose round is in this phase. */
uint32_t sl_rounds_in(const struct repair *r, enum round_phase phase);
/* Records that all entries before `position` were read at the keepers that are still reachable. */
void sl_rounds_pass_entries(struct repair *r, uint64_t position, uint64_t done);
void sl_rounds_begin_packs(struct repair *r);
/* Moves each cursor past the packs that this run has read at its keeper. */
void sl_rounds_pass_packs(struct repair *r);
/* Returns the one of `keepers` whose cursor the run should follow. The set must not be empty. */
size_t sl_rounds_leader(const struct repair *r, uint32_t keepers);
/* Stores the cursors and the findings. sl_rounds_save_often() does so every half minute. */
void sl_rounds_save(struct repair *r);
void sl_rounds_save_often(struct repair *r);
