/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * A key folder keeps the signed entries about people, lockers and keepers that it has seen, in
 * seen/remembered.age (docs/format/bundle.md). Every load with a key folder evaluates them again
 * with all other entries, so a revocation still counts when the keepers that hold it are
 * unreachable. An entry that no reachable keeper holds has `held_by` == 0.
 */
#pragma once

#include "format/entry_set.h"
#include "journal/load.h"

/* Loads a journal from the remembered entries alone, of which there may be none. No keeper is
 * contacted, all count as unreachable, and there are no rolls. The caller owns *ret. */
sl_rc sl_remembered_load_journal(struct sl_home *home, const struct sl_vault *v,
                                 struct sl_journal **ret, struct sl_err *err);

/* Returns whether the entry can be read and stored again without any keeper's own copy. */
bool sl_remembered_has_entry(const struct sl_journal *j, const struct sl_journal_entry *e);
/* Counts the trusted entries that no reachable keeper holds. `missing` does not include them. */
uint64_t sl_remembered_count_held_by_no_keeper(const struct sl_journal *j);

/* Remembers the entries of a journal, as every load from keepers does. A failure is a warning. */
void sl_remembered_save_control_entries(struct sl_journal *j, struct sl_home *home,
                                        const struct sl_reporter *reporter);
/* Does the same for entries that this key folder has just stored. */
void sl_remembered_save_own_entries(struct sl_home *home, const struct sl_vault *v,
                                    const struct sl_entry_set *entries,
                                    const struct sl_reporter *reporter);
/* Remembers the entries in the content of an invitation's bundle, which may be empty. */
sl_rc sl_remembered_save_bundle(struct sl_home *home, const struct sl_vault *v,
                                struct sl_view content, struct sl_err *err);
/* Gives a new copy of a key folder what the original remembers. */
sl_rc sl_remembered_copy_to_home(struct sl_home *from, struct sl_home *to, const struct sl_vault *v,
                                 const struct sl_reporter *reporter, struct sl_err *err);
/* Adds a stored entry that this key folder has written to *to, if such entries are remembered. */
sl_rc sl_remembered_decrypt_into_set(const struct sl_vault *v,
                                     const uint8_t stored[SL_STORED_ENTRY_BYTES],
                                     struct sl_entry_set *to, struct sl_err *err);
