/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Fetches one keeper's copy of an entry, for comparing it with the other keepers' copies
 * (fetch_entry.c).
 */
#pragma once

#include "journal/load.h"

struct sl_entry_copy {
    struct sl_object name; /* its name at this keeper */
    struct sl_view bytes;  /* as received; points into the caller's buffers */
    /* Hash of the encrypted body. The signature covers only the plaintext, so without the locker's
     * key the copies of a body can only be compared with each other (SESSION-10). */
    uint8_t body_hash[SL_SHA256_BYTES];
};

/* Records that the caller has stored a good copy at this keeper. The keeper's listing stays as it
 * was, so the new copy cannot be fetched until the journal is loaded again. */
void sl_entry_copy_mark_stored(struct sl_journal *j, size_t entry, size_t keeper_index);

/* Counts the files of a reachable keeper that do not have an entry's first name. All that were
 * copied there with an entry token are among them. */
uint64_t sl_entry_copy_count_later_names(const struct sl_journal *j, size_t keeper_index);

/* A keeper in `held_by` may have the entry only in a misplaced file (keeper/other_copies.h), which
 * does not count as a copy. The second function returns one bit for each such keeper. */
bool sl_entry_copy_is_misplaced(const struct sl_journal *j, const struct sl_journal_entry *e,
                                size_t keeper_index);
uint32_t sl_entry_copy_misplaced_at(const struct sl_journal *j, const struct sl_journal_entry *e);

/* Gets the name of the keeper's best copy, without reading it. Returns false if it has none. */
bool sl_entry_copy_find_name(struct sl_journal *j, size_t keeper_index,
                             const struct sl_journal_entry *e, uint8_t ret[SL_NAME_BYTES]);

/* Works like sl_journal_fetch_from_keeper(). Neither reads a misplaced file. */
sl_rc sl_entry_copy_fetch(struct sl_journal *j, size_t keeper_index,
                          const struct sl_journal_entry *e, struct sl_journal_buffers *buffers,
                          struct sl_entry_copy *ret, struct sl_err *err);
