/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The ledger records what keepers are known to hold, as (keeper, subject, state). A verdict depends
 * only on the ledger, on the keepers' current responses, and on the content of the spool.
 *
 * It can be queried but not listed: each row is a one-way tag of state, keeper and subject under
 * the home's state key. Someone who seizes a write-only machine and its kit learns from it neither
 * the name of an object nor when anything was sent.
 *
 * Rows are numbered as they are written. The newest row for a keeper and a subject applies; of two
 * written concurrently, the worse applies. A missing number means that a row was lost or altered,
 * and all older rows are then untrusted.
 */
#pragma once

#include "home/home.h"
#include "transfer/copy_state.h"

enum sl_ledger_subject {
    /* Kept only while rolls are unfinished: */
    SL_SUBJECT_OBJECT, /* identified by its name */
    /* all shards of a pack, or all stored copies of an entry; identified by its spool id */
    SL_SUBJECT_GROUP,
    /* Kept permanently; only a home that can read the journal writes them: */
    SL_SUBJECT_KEEPER, /* the keeper as a whole; `id` is NULL */
    SL_SUBJECT_ROLL,   /* identified by the hash of its last part */
    SL_SUBJECT_CARD,   /* what remains of that roll at the keeper once its card is formatted */
    /* what was last seen of that roll, or of the keeper if `id` is NULL (ledger_seen.h) */
    SL_SUBJECT_LISTED,
};

struct sl_ledger_fact {
    enum sl_copy_state state;
    const struct sl_id *keeper;
    enum sl_ledger_subject subject;
    const uint8_t *id; /* SL_ID_BYTES */
};

struct sl_ledger;

/* Opens a production's ledger. All callers in one command share it (through the vault's keeper
 * tracker, if it has one), from any thread. Any number of processes may use it concurrently. */
sl_rc sl_ledger_open(struct sl_home *h, const struct sl_vault *v, struct sl_ledger **ret,
                     struct sl_err *err);
void sl_ledger_free(struct sl_ledger *l);
SL_OWNED(ledger)

/* Records facts. They are durable when this returns SL_OK. After a failure, some may have been
 * recorded. */
sl_rc sl_ledger_record(struct sl_ledger *l, const struct sl_ledger_fact *facts, size_t count,
                       struct sl_err *err);

/* Looks up the newest of the states in `state_mask` (one bit each) for a keeper and a subject, as
 * of the last time the ledger was read (on opening, on writing, or by sl_ledger_refresh()). Returns
 * false if nothing is known. The result is SL_COPY_UNREACHABLE or worse if a newer row was lost.
 * *when (may be NULL) is the Unix time that the clock showed, or zero for facts that are kept only
 * while a roll is unfinished. */
#define SL_STATE_BIT(held) (1u << (held))
#define SL_ALL_STATE_BITS  UINT32_MAX
bool sl_ledger_find_state(struct sl_ledger *l, uint32_t state_mask, const struct sl_id *keeper,
                          enum sl_ledger_subject subject, const uint8_t *id,
                          enum sl_copy_state *ret, int64_t *when);

/* sl_ledger_refresh() reads rows that other processes wrote, and returns the highest row number in
 * the section for unfinished rolls. A roll records this number when it begins and with each saved
 * state. sl_ledger_has_all_rows() later checks that no row in that range is missing. */
struct sl_ledger_range {
    uint32_t from, to;
};
sl_rc sl_ledger_refresh(struct sl_ledger *l, uint32_t *last_unfinished_row, struct sl_err *err);
bool sl_ledger_has_all_rows(struct sl_ledger *l, const struct sl_ledger_range *range);

/* Merges many ledger files into one. `all_finished` means that no roll is unfinished and the spool
 * is empty, so the facts about unfinished rolls are deleted. Files that another process is writing
 * are kept. */
sl_rc sl_ledger_compact(struct sl_ledger *l, bool all_finished, struct sl_err *err);
