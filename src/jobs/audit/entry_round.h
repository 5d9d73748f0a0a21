/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Verifies journal entries of every kind at every keeper. Entries are visited in the order of their
 * hashes, which is the same in every load of the journal, so a later run can continue a round.
 * Nothing is written to any keeper.
 */
#pragma once

#include "audit/internal.h"
#include "journal/entry_copy.h"
#include "journal/untrusted_work.h"

/* The copies of one entry. In each set, bit i is keeper i. Only `good` can have a keeper that is
 * marked lost, and only if no other keeper has a good copy. */
struct sl_entry_copies {
    /* The entry's set of keepers with a copy is replaced by `good`, so that
     * sl_journal_reencrypt_entry() reads only a copy that was just verified. */
    struct sl_journal_entry entry;
    uint64_t position; /* in the round: the first eight bytes of its hash */
    uint32_t good;     /* signed and complete */
    uint32_t cached;   /* those of `good` that may have been read from memory */
    uint32_t damaged;  /* other bytes, under every name of the entry that the keeper lists */
    uint32_t missing;  /* absent or unreadable, although the keeper was given it */
    uint32_t unfilled; /* absent: the keeper was added later, or the author could not write there */
    uint32_t unreachable; /* the keeper did not answer */
    bool disputed;        /* the good copies have different bodies, so none may be copied */
    bool trusted;         /* false: for example, written after its author's key was revoked */
    /* keepers that have only a misplaced file; they are in `good` if there is no other source */
    uint32_t misplaced;
};

/* Called for every visited entry, in the caller's thread, while no keeper is being read. It may
 * write to keepers. A failure ends the run. */
typedef sl_rc sl_entry_round_visit_fn(struct audit *audit, void *ctx,
                                      const struct sl_entry_copies *copies, struct sl_err *err);

struct sl_entry_round {
    uint64_t from, to; /* the first and last position to visit; 0 and UINT64_MAX: all entries */
    /* Bytes to read; UINT64_MAX: no limit. Unless it is 0, at least one entry is visited. */
    uint64_t budget;
    /* One number for each session, not 0 if its entries are to be left out; or NULL. */
    const struct sl_table *skipped;
    bool of_untrusted; /* false: it has the trusted and accepted entries; true: the others */
    /* returns whether to visit the entry; NULL: visit all */
    bool (*filter)(void *ctx, const struct sl_journal_entry *e);
    sl_entry_round_visit_fn *on_entry;
    void *ctx;
    /* Results, also after a failure. To continue, call again with the `from` that a run leaves. */
    uint64_t bytes; /* read by this run */
    bool finished;  /* every entry up to `to` has been visited */
};

/* Verifies and visits the entries of a round. `audit` comes from
 * sl_audit_start(). A keeper that fails to answer is not asked again in this run. */
sl_rc sl_entry_round_verify(struct audit *audit, struct sl_entry_round *round, struct sl_err *err);

/* check_entries.c: reads and verifies one keeper's copy, and fills *copy if it is good. Only one
 * thread at a time may call it for a keeper. */
enum sl_copy_state sl_audit_verify_entry_copy(struct audit *audit, const struct sl_journal_entry *e,
                                              size_t keeper_index,
                                              struct sl_journal_buffers *buffers,
                                              struct sl_entry_copy *copy);
