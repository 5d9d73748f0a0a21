/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Internal declarations of this module: what one command knows about its keepers, the spool handle,
 * and the import of keeper records in the format of release 0.1.
 */
#pragma once

#include "pipeline/threads.h"
#include "transfer/connector.h"
#include "transfer/ledger.h"
#include "transfer/received_reads.h"

struct keeper_outage { /* a keeper that did not respond */
    bool unreachable, timed_out;
    enum sl_timeout_policy policy; /* the longest timeout that it was given */
    struct sl_err cause;
};

struct received_state { /* of one keeper (received_reads.c) */
    bool replaced, supplemented;
    char tried_url[SL_KEEPER_URL_MAX + 1]; /* the address that `replaced` refers to */
};

struct sl_keeper_tracker {
    struct sl_samples *samples; /* see samples.h; may be NULL */
    struct sl_mutex *mutex;
    struct keeper_outage outages[SL_KEEPERS_MAX];
    struct sl_ledger *ledger; /* NULL until first opened */
    struct sl_received_settings received;
    struct received_state received_states[SL_KEEPERS_MAX];
};

/* Opens the keeper itself, and never a received copy. */
sl_rc sl_connector_open_ignoring_received(const struct sl_connector *connector, size_t keeper_index,
                                          struct sl_keeper **ret, struct sl_err *err);

/* The batches of entries that one spool handle stored (spool_batch.c). Their rows are known once
 * the handle has locked the batch. All rows for one keeper belong to one thread. */
struct sl_spool_batch;
void sl_spool_batch_free(struct sl_spool_batch *batch); /* unsent rows wait for the next command */
SL_OWNED(spool_batch)
struct sl_spool_batch_row {
    struct sl_id keeper, group;
    struct sl_object name;
    size_t file;
    uint64_t offset;
    bool removed;             /* sent to its keeper, or moved elsewhere in the spool */
    enum sl_copy_state state; /* state to record in the ledger; SL_COPY_SPOOLED: none */
};
/* Returns the matching row that has not left the batch, or NULL. */
struct sl_spool_batch_row *sl_spool_batch_find_row(struct sl_spool_batch *batch,
                                                   const struct sl_id *keeper,
                                                   const struct sl_object *name);
sl_rc sl_spool_batch_read_row(const struct sl_spool_batch *batch,
                              const struct sl_spool_batch_row *row, uint8_t *to,
                              struct sl_err *err);

struct sl_filestore;
struct sl_spool { /* spool.h */
    const struct sl_os *os;
    struct sl_filestore *store;
    struct sl_home *home; /* borrowed, like `vault` */
    const struct sl_vault *vault;
    struct sl_ledger *ledger;
    struct sl_spool_batch *batch; /* NULL: no batch */
    bool borrows_batch;           /* `batch` belongs to another handle */
    int64_t roll_start_s;         /* timestamp for stored objects; see sl_spool_set_roll_time() */
};

/* spool.c: calls `visit` for each object that waits for a keeper, with its path in the spool's
 * folder. */
typedef sl_rc sl_spool_visit_fn(void *ctx, const struct sl_object *name, const char *path,
                                struct sl_err *err);
sl_rc sl_spool_for_each_object(struct sl_spool *s, const struct sl_id *keeper,
                               sl_spool_visit_fn *visit, void *ctx, struct sl_err *err);

/* ledger_import.c: converts the files of release 0.1 to ledger rows, once. */
sl_rc sl_ledger_import_legacy_files(struct sl_ledger *l, struct sl_home *h,
                                    const struct sl_vault *v, struct sl_err *err);
/* Imported facts, which all belong to one section of the ledger and count as older than any other.
 * A fact without a keeper has its tag in `id`. If the facts cannot be written, they still apply in
 * memory and *saved is false. */
struct sl_legacy_fact {
    struct sl_ledger_fact fact;
    int64_t when; /* Unix time; 0: unknown */
};
sl_rc sl_ledger_add_legacy_facts(struct sl_ledger *l, const struct sl_legacy_fact *facts,
                                 size_t count, bool *saved, struct sl_err *err);
/* Parses a time: eight bytes, little-endian, below 2^63. Anything else is SL_E_BROKEN. */
sl_rc sl_legacy_time_parse(struct sl_view in, int64_t *ret, struct sl_err *err);
/* A roll's file in release 0.1: for each keeper, a status byte and its id. Parsing any other input
 * returns SL_E_BROKEN and leaves *ret unchanged. */
enum {
    SL_LEGACY_VERIFIED = 1,
    SL_LEGACY_FAILED = 2,
    SL_LEGACY_PENDING = 3,
    SL_LEGACY_ON_CARD = 4,
    SL_LEGACY_STATUS_COUNT
};
struct sl_legacy_roll {
    size_t count;
    struct {
        uint8_t status;
        struct sl_id keeper;
    } keepers[SL_KEEPERS_MAX];
};
sl_rc sl_legacy_roll_parse_keeper_states(struct sl_view in, struct sl_legacy_roll *ret,
                                         struct sl_err *err);
