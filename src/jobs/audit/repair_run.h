/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The state of one run of repair, and the steps that share it. In each set of keepers, bit i is
 * keeper i of the vault.
 */
#pragma once

#include "audit/internal.h"
#include "transfer/findings.h"

enum pack_state {
    PACK_OK,
    PACK_TOO_FEW_SHARDS, /* the reachable keepers have fewer than k good shards */
    PACK_UNCONFIRMED,    /* a shard is needed, but the others cannot be confirmed (REPAIR-4) */
    PACK_DISPUTED,       /* shards with valid tags contradict each other */
};

struct pack_row {
    uint32_t listed;   /* keepers that list a shard of the right length */
    uint32_t needed;   /* keepers whose shard is missing, or was found damaged earlier */
    uint32_t answered; /* keepers that answered when this run read the pack */
    uint32_t verified; /* keepers whose shard this run has verified or rebuilt */
    uint8_t good;      /* number of listed shards that are not known to be damaged */
    uint8_t need;      /* k */
    uint8_t state;     /* enum pack_state; predicted from the listings until the pack is read */
    bool read;         /* by this run */
    bool readable;     /* this key folder can decrypt it */
    bool put_away; /* no disk of its set is connected, so it is no fault that shards are lacking */
    uint32_t members; /* the keepers of its set that are not lost */
};

/* All packs of trusted rolls, by session key and number. That order is the same in every load of
 * the journal, so a cursor stays valid between runs. */
struct pack_map {
    struct sl_table spans; /* consecutive packs of one session */
    struct sl_table rows;  /* one struct pack_row for each pack */
    uint64_t lost;         /* further packs, whose part no keeper returned */
};

enum round_phase { PHASE_ENTRIES, PHASE_PACKS }; /* stored: see transfer/findings_format.h */

/* One keeper's position in its round. */
struct round_cursor {
    struct sl_verify_round round;
    size_t next, left; /* in PHASE_PACKS: the next row of the map, and how many rows remain */
};

struct repair {
    struct audit audit; /* first, so that callbacks can find the rest */
    struct sl_repaired *ret;
    struct sl_findings *findings;
    bool dry_run;
    uint64_t budget; /* bytes that verifying may still read */
    uint32_t active; /* keepers that are not marked lost */
    /* Atomic: keepers that did not answer, and keepers that store nothing more in this run. */
    uint32_t unreachable, blocked;
    uint32_t out_of_names, cached; /* atomic: see struct sl_repaired_keeper */
    uint32_t waiting;              /* keepers that need an entry which cannot be confirmed */
    struct pack_map map;
    struct sl_table entry_read;   /* for each entry: whether this run has read its copies */
    struct sl_table entry_needed; /* for each entry: keepers known beforehand to need a copy */
    uint64_t entries;             /* number of trusted and accepted entries */
    struct round_cursor cursors[SL_KEEPERS_MAX];
    uint32_t in_round;    /* keepers whose round is not complete */
    uint32_t began_packs; /* keepers whose round reached its first pack in this run */
    uint64_t saved_ns;
};

static inline bool sl_keeper_in_set(uint32_t set, size_t keeper_index)
{
    return (set >> keeper_index & 1) != 0;
}

static inline uint32_t sl_repair_reachable_mask(const struct repair *r)
{
    return r->active & ~__atomic_load_n(&r->unreachable, __ATOMIC_RELAXED);
}

static inline uint32_t sl_repair_writable_mask(const struct repair *r)
{
    return sl_repair_reachable_mask(r) & ~__atomic_load_n(&r->blocked, __ATOMIC_RELAXED);
}

static inline void sl_repair_atomic_add(uint64_t *counter, uint64_t amount)
{
    __atomic_fetch_add(counter, amount, __ATOMIC_RELAXED);
}

/* Returns how many agreeing shards a pack needs before a shard may be written (REPAIR-4). */
static inline int sl_repair_sources_needed(const struct repair *r, const struct pack_row *row)
{
    const bool awaits_keeper = (row->members & ~sl_repair_reachable_mask(r)) != 0;

    return row->need + (awaits_keeper && !row->readable ? 1 : 0);
}

/* ---- repair_map.c ---- */

/* Lists the shards of every reachable keeper, once, and fills r->map. */
sl_rc sl_repair_build_pack_map(struct repair *r, struct sl_err *err);
/* Returns the row of the first pack that does not sort before `pack`, or 0 if there is none. */
size_t sl_repair_map_find_row(const struct pack_map *m, struct sl_item_id pack);
struct sl_item_id sl_repair_map_pack_id(const struct pack_map *m, size_t row);
struct pack_row sl_repair_map_row(const struct pack_map *m, size_t row);
/* Appends a pack to `queue`. Packs are processed in this order. */
sl_rc sl_repair_map_queue_pack(const struct pack_map *m, size_t row, struct sl_pack_runs *queue,
                               struct sl_err *err);

/* ---- repair_store.c ---- */

/* A shard or entry to store. Its bytes are in the worker's `shard_buffer`. */
struct repair_object {
    const struct sl_wrapped_key *name_key;
    enum sl_object_kind kind;
    uint64_t number;
    uint8_t shard;
    uint32_t first_attempt;
    bool untrusted; /* its author may have occupied its names, which is no fault of the keeper */
};
/* Stores an object under a free name, and verifies it. If the keeper is at fault, the reason is
 * recorded in `r`, and *ret is worse than SL_COPY_CACHED. Fails only if it is cancelled. */
sl_rc sl_repair_store_object(struct repair *r, struct audit_worker *worker, size_t keeper_index,
                             const struct repair_object *o, enum sl_copy_state *ret,
                             struct sl_err *err);

/* ---- repair_entries.c and repair_packs.c ---- */

/* Replace what the listings show to be missing, and what was found damaged earlier. */
sl_rc sl_repair_copy_missing_entries(struct repair *r, struct sl_err *err);
sl_rc sl_repair_rebuild_known_faulty_shards(struct repair *r, struct sl_err *err);
/* Continue the keepers' rounds within the budget, and replace what turns out to be damaged. */
sl_rc sl_repair_run_entry_phase(struct repair *r, struct sl_err *err);
sl_rc sl_repair_run_pack_phase(struct repair *r, struct sl_err *err);

/* ---- repair_coverage.c ---- */

/* Fills r->audit.packs with the unverified rolls that no current round covers, as far as whole
 * rolls fit into the budget. */
sl_rc sl_repair_queue_packs_of_unread_rolls(struct repair *r, struct sl_err *err);
sl_rc sl_repair_record_rolls_read_back(const struct repair *r, struct sl_err *err);

/* ---- repair_rounds.c ---- */

/* Loads the cursors, and begins a round at each reachable keeper that is not in one. */
void sl_repair_ensure_rounds(struct repair *r);
/* Returns the reachable keepers whose round is in this phase. */
uint32_t sl_repair_keepers_in_phase(const struct repair *r, enum round_phase phase);
/* Records that all entries before `position` were read at the keepers that are still reachable. */
void sl_repair_advance_entry_cursors(struct repair *r, uint64_t position, uint64_t done);
void sl_repair_begin_pack_phase(struct repair *r);
/* Moves each cursor past the packs that this run has read at its keeper. */
void sl_repair_advance_pack_cursors(struct repair *r);
/* Returns the one of `keepers` whose cursor the run should follow. The set must not be empty. */
size_t sl_repair_keeper_furthest_behind(const struct repair *r, uint32_t keepers);
/* Stores the cursors and the findings. sl_repair_save_progress_if_due() does so every half
 * minute. */
void sl_repair_save_progress(struct repair *r);
void sl_repair_save_progress_if_due(struct repair *r);
/* Stores and verifies the object in worker->shard_buffer, passing over names that hold wrong or
 * unreadable data. SL_E_BROKEN: all of its names do (repair_store.c). */
sl_rc sl_repair_store_under_free_name(struct audit *audit, struct audit_worker *worker,
                                      size_t keeper_index, const struct repair_object *o,
                                      enum sl_copy_state *ret, struct sl_err *err);
