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
 *
 * ---- The files ----
 *
 * A row's subject is called its item here, and its state is called its status. Each run that has
 * something to record writes its own file. Rows have 32 bytes, and numbers are little-endian:
 *
 *   bytes  field
 *   16     HKDF-SHA-256 of the state key over a label, a zero byte, the keeper's id and the item
 *   4      the row's number: one more than the highest that its writer knew
 *   4      seconds since 1970. Zero on a write-only machine, and in all rows that are removed with
 *          their roll
 *   8      the first bytes of HMAC-SHA-256 over the preceding bytes. Its key is HKDF-SHA-256 of the
 *          state key over "safelight/1 ledger" and a zero byte
 *
 * The label is `safelight/1 ` followed by a status:
 *
 *   status  meaning
 *   `sent`  the keeper's copy was verified
 *   `read`  the keeper read it back only from memory. The keeper has it, but does not count until a
 *           check verifies it
 *   `took`  the keeper accepted it, and this machine cannot verify it
 *   `owed`  the keeper is to receive it: it is, or was, waiting in the spool
 *   `mute`  the keeper did not answer
 *   `lack`  the keeper does not have it
 *   `lies`  the keeper holds different bytes
 *
 * There are three kinds of file:
 *
 *   file        what a row is about, and its item
 *   `roll-HEX`  An object. The item is its name.
 *   `roll-HEX`  The checksum of an object, with the status `took`. The item is the first 16 bytes
 *               of SHA-256 over its name for attempt 0 and the XXH128 of its content.
 *   `roll-HEX`  A session whose objects all have such rows, with the status `took` and a keeper's
 *               id of zeros. The item is the name of its entry 0 for that id.
 *   `roll-HEX`  A keeper whose copy a guided offload found damaged, with the status `took`
 *               (SHOOT-14). The item is the roll's id.
 *   `roll-HEX`  A group. The item is its id in the spool, then a byte 1.
 *   `stay-HEX`  A keeper as a whole. The item is 16 zero bytes, then 2.
 *   `stay-HEX`  A finished roll. The item is the first 16 bytes of the hash of its last part, then
 *               3.
 *   `stay-HEX`  What is left of that roll once its card is formatted. The item is the same 16
 *               bytes, then 4.
 *   `list-HEX`  A roll as last seen: `took` if whole, `lies` if partial, `lack` if absent.
 *               Likewise, by its key, a session with a recovery record or a grant (ARREST-10). The
 *               item is the same 16 bytes, then 5.
 *   `list-HEX`  A keeper that was seen, at most hourly: `lies` if it shared its disk with another,
 *               otherwise `took`. The item is 16 zero bytes, then 5.
 *
 * `roll-HEX` files are removed when no roll is unfinished and the spool is empty. `stay-HEX` and
 * `list-HEX` files are written only on a machine that has the journal key. `status ROLL` and
 * `check --recall` read `stay-HEX`, and `status` reads `list-HEX`.
 *
 * An older key folder has `sent/`, `spool/tally/` and `.owed` files in `state/`, and in `seen/` it
 * has `proved-*`, `roll-*` and `doubt-*`. The next command converts them to rows and removes them.
 * A `.owed` file stays until its card is offloaded again.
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
