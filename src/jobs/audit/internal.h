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

#define AUDIT_WORKERS_MAX 5u
/* The part of the 128 MiB memory limit that the workers and the journal may use. With --low-memory
 * it is MEMORY_LOW_BYTES. */
#define MEMORY_BYTES      (104u << 20)
#define MEMORY_LOW_BYTES  (38u << 20)
#define THREADS_BYTES     (256u << 10) /* for one keeper's threads */

struct pack_check { /* one pack being processed */
    size_t session;
    struct sl_pack_ref pack;
    struct sl_fetched_shards fetched; /* the keepers' results are kept until they are reported */
    bool too_few_shards;              /* too few shards are valid to compute the others */
    bool disputed;                    /* shards with valid tags contradict each other */
    bool sent;                        /* fill: this run stored it */
};

struct audit_worker { /* one worker's private state */
    struct sl_keeper *keepers[SL_KEEPERS_MAX];
    struct sl_aead *aead;
    struct sl_tag_key tag_key;   /* of the current pack */
    struct sl_name_key name_key; /* of the object being stored */
    uint8_t *shard_buffer;       /* buffer for computed shards */
    struct pack_check check;
};

struct audit { /* one run */
    const struct sl_audit_args *args;
    struct sl_handle_pool *pool;
    struct sl_fetcher *fetcher; /* created when packs are first processed */

    /* Shard buffers of each worker, the number of workers, and shard buffers of the fetcher. */
    size_t buffers_per_worker, worker_count, fetch_buffer_count;
    uint8_t *scratch[SL_KEEPERS_MAX]; /* for verifying stored entries */

    bool uncached; /* see struct sl_fetcher_args */

    bool unreachable[SL_KEEPERS_MAX];
    struct sl_keeper_location locations[SL_KEEPERS_MAX];
    struct sl_err first_error[SL_KEEPERS_MAX]; /* each keeper's first error */
    struct sl_pack_runs packs;                 /* the packs to process */
    size_t next_run;
    uint64_t next_pack, packs_done; /* position within the run; packs done in total */
    uint64_t packs_total;           /* total packs if they span several calls; 0: one call */
    uint32_t on_card; /* keepers (bit i: keeper i) that are lost with the card, and never count */
    uint32_t in_card_folders; /* keepers found inside a card's folder */
    uint32_t unlocated;       /* keepers that were unreachable during that search */
    bool cards_searched;
    const char *task;
    sl_rc (*process_pack)(struct audit *audit, struct audit_worker *worker,
                          struct pack_check *check, struct sl_err *err);
    /* called by one thread at a time; may be NULL */
    void (*on_pack_done)(struct audit *audit, const struct pack_check *check);
    struct sl_mutex *mutex; /* protects the members above */
    sl_rc rc;               /* the first failure */
    struct sl_err cause;
    struct audit_worker workers[AUDIT_WORKERS_MAX];
    struct sl_checked *checked;  /* check.c */
    struct sl_table entry_found; /* for each examined entry: whether any keeper returns it */
    bool uses_past_results;      /* packs are not read (past_results.c) */
    bool relies_on_offload; /* some verifications are only reported by the machine that offloaded */
    bool uses_listings;     /* entries are not read either (overview.c) */
    size_t cached_roll;     /* index + 1 of the roll that `cached_record` describes */
    struct sl_ledger_roll_record cached_record;
    struct {
        bool scanned, has_objects, has_unsent_entries, has_unknown_offload;
        /* What waits in this home (other_offloads.c). An unsent entry is one that no reachable
         * keeper has; an unknown offload is one that the journal does not have. */
    } pending;
    struct sl_pack_runs not_rebuilt; /* fill.c: packs that the keeper still lacks */
    struct sl_pack_runs given_up;    /* fill.c: packs that need not be rebuilt */
    uint64_t given_up_unbuilt;       /* fill.c: how many of these could not be rebuilt */

    struct sl_filled *filled; /* fill.c */
    size_t fill_index;
    bool dry_run;
    bool worn_out;                  /* fill.c: all names of some object hold damaged files */
    uint64_t unconfirmed;           /* fill.c: shards computed from just k others */
    struct sl_table entry_missing;  /* fill.c: for each entry, whether the new keeper lacks it */
    struct sl_inventory *inventory; /* fill.c: what the keeper lists; NULL: ask it */
};

/* Counts all packs that a roll needs, including those whose part is lost. */
static inline uint64_t sl_audit_pack_count(const struct audit *audit)
{
    return audit->packs.packs + audit->packs.lost;
}

/* Counts earlier verifications of the roll's packs in audit->checked. */
void sl_audit_apply_past_verifications(struct audit *audit, const struct sl_roll *roll);

/* Returns the keepers that are lost with the roll's card: those that the offload recorded here, and
 * those inside a card's folder that the offloading machine did not count either. Call it after all
 * verifications, so that it covers keepers that appeared meanwhile. */
uint32_t sl_audit_keepers_located_on_card(struct audit *audit, const struct sl_roll *roll);

/* Connects to every keeper once and determines its location. An unreachable keeper is not an
 * error. */
sl_rc sl_audit_start(struct audit *audit, const struct sl_audit_args *args, struct sl_err *err);
void sl_audit_finish(struct audit *audit);
/* check.c: fills *ret for one roll, like sl_audit_check_roll(). The caller clears audit->packs. */
sl_rc sl_audit_assess_roll(struct audit *audit, const struct sl_roll *roll, struct sl_checked *ret,
                           struct sl_err *err);
/* Fills audit->packs with the packs of every trusted part, and those that it refers to. */
sl_rc sl_audit_queue_all_trusted_packs(struct audit *audit, struct sl_err *err);
/* Runs audit->process_pack on every pack of audit->packs. */
sl_rc sl_audit_run_workers_on_packs(struct audit *audit, struct sl_err *err);

/* Reads any k shards of a pack, or as many as are valid. */
sl_rc sl_audit_fetch_shards(struct audit *audit, struct pack_check *check, struct sl_err *err);
/* Computes the header and slice of shard `number` from the fetched shards. */
sl_rc sl_audit_rebuild_shard(struct audit_worker *worker, const struct pack_check *check,
                             uint8_t number, uint8_t *to, struct sl_err *err);
/* Fetches a pack and verifies the shard of every keeper that is not in check->pack.skip. If the
 * pack is disputed, a keeper with a valid shard has no result, because nobody knows which side is
 * true. */
sl_rc sl_audit_verify_pack(struct audit *audit, struct audit_worker *worker,
                           struct pack_check *check, struct sl_err *err);
/* Records a dispute about a verified pack, and cancels the results of its valid shards. */
void sl_audit_mark_pack_disputed(struct audit *audit, struct pack_check *check);
/* Returns whether every keeper that is neither marked lost nor skipped has a result for a pack. */
bool sl_audit_all_keepers_answered(const struct audit *audit, const struct pack_check *check);
/* Returns how many different shards of a verified pack agree with each other. */
unsigned sl_audit_count_agreeing_shards(const struct audit *audit, const struct pack_check *check);
/* check_entries.c: reads these entries (a table of their indices) at every keeper, bypassing
 * caches. `on_result` receives the state of `e`, entry number i of the table, at one keeper. It is
 * called from several threads, each with its own `keeper_index`. */
typedef void entry_result_fn(struct audit *audit, size_t i, const struct sl_journal_entry *e,
                             size_t keeper_index, enum sl_copy_state state);
sl_rc sl_audit_verify_entry_copies(struct audit *audit, const struct sl_table *entries,
                                   entry_result_fn *on_result, struct sl_err *err);
/* overview.c: like sl_audit_verify_entry_copies(), but from the keepers' lists and in this
 * thread. */
void sl_audit_visit_listed_copies(struct audit *audit, const struct sl_table *entries,
                                  entry_result_fn *on_result);
/* Verifies that the keeper holds these bytes under this name. Only one thread at a time may call it
 * for a keeper. */
enum sl_copy_state sl_audit_verify_object(struct audit *audit, struct audit_worker *worker,
                                          size_t keeper_index, const struct sl_object *name,
                                          struct sl_view bytes, struct sl_err *cause);
sl_rc sl_audit_connect_worker_to_keeper(struct audit *audit, struct audit_worker *worker,
                                        size_t keeper_index, struct sl_err *err);
