/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Internal declarations of this module: what one command knows about its keepers, the spool handle,
 * and the import of keeper records in the format of release 0.1.
 */
#pragma once

#include "pipeline/threads.h"
#include "transfer/ledger.h"
#include "transfer/timeouts.h"

struct away { /* a keeper that did not respond */
    bool is, silent;
    enum sl_patience patience; /* the longest timeout that it was given */
    struct sl_err why;
};

struct sl_fleet {
    struct sl_gate *gate;
    struct away away[SL_KEEPERS_MAX];
    struct sl_ledger *ledger; /* NULL until first opened */
};

/* The batches of entries that one spool handle stored (spool_batch.c). Their rows are known once
 * the handle has taken the batch. All rows for one keeper belong to one thread. */
struct sl_together;
void sl_together_free(struct sl_together *t); /* unsent rows wait for the next command */
SL_OWNED(together)
struct sl_together_row {
    struct sl_id keeper, group;
    struct sl_object name;
    size_t file;
    uint64_t at;
    bool left;         /* sent to its keeper, or moved elsewhere in the spool */
    enum sl_held held; /* state to record in the ledger; SL_HELD_WAITS: none */
};
/* Returns the matching row that has not left the batch, or NULL. */
struct sl_together_row *sl_together_find(struct sl_together *t, const struct sl_id *keeper,
                                         const struct sl_object *name);
sl_rc sl_together_read(const struct sl_together *t, const struct sl_together_row *row, uint8_t *to,
                       struct sl_err *err);

struct sl_shelf;
struct sl_spool { /* spool.h */
    const struct sl_os *os;
    struct sl_shelf *shelf;
    struct sl_home *home; /* borrowed, like `vault` */
    const struct sl_vault *vault;
    struct sl_ledger *ledger;
    struct sl_together *together; /* NULL: no batch */
    bool shares;                  /* `together` belongs to another handle */
    int64_t since_s;              /* timestamp for stored objects; see sl_spool_of_roll() */
};

/* spool.c: calls `see` for each object that waits for a keeper, with its path in the shelf. */
typedef sl_rc sl_spool_see(void *who, const struct sl_object *name, const char *path,
                           struct sl_err *err);
sl_rc sl_spool_each(struct sl_spool *s, const struct sl_id *keeper, sl_spool_see *see, void *who,
                    struct sl_err *err);

/* ledger_import.c: converts the files of release 0.1 to ledger rows, once. */
sl_rc sl_ledger_take_over(struct sl_ledger *l, struct sl_home *h, const struct sl_vault *v,
                          struct sl_err *err);
/* Imported facts, which all belong to one book and count as older than any other. A fact without a
 * keeper has its tag in `of`. If the facts cannot be written, they still apply in memory and *kept
 * is false. */
struct sl_old_fact {
    struct sl_fact fact;
    int64_t when; /* Unix time; 0: unknown */
};
sl_rc sl_ledger_adopt(struct sl_ledger *l, const struct sl_old_fact *facts, size_t count,
                      bool *kept, struct sl_err *err);
/* Parses a time: eight bytes, little-endian, below 2^63. Anything else is SL_E_BROKEN. */
sl_rc sl_old_time_read(struct sl_view in, int64_t *ret, struct sl_err *err);
/* A roll's file in release 0.1: for each keeper, a status byte and its id. Parsing any other input
 * returns SL_E_BROKEN and leaves *ret unchanged. */
enum { SL_OLD_ALL = 1, SL_OLD_NOT = 2, SL_OLD_BUT = 3, SL_OLD_ON_CARD = 4, SL_OLD_WORDS };
struct sl_old_roll {
    size_t count;
    struct {
        uint8_t word;
        struct sl_id keeper;
    } at[SL_KEEPERS_MAX];
};
sl_rc sl_old_roll_read(struct sl_view in, struct sl_old_roll *ret, struct sl_err *err);
