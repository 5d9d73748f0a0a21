/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Tracks copies of a home. They matter in a production without trustees, where losing the last home
 * loses the film. A home and its copies have a marker file of the same name in their folder
 * "begun", which nobody can create or interpret without the person's key. So a home knows whether
 * it was copied, two homes can be recognised as copies without a passphrase, and a seized home does
 * not reveal that another exists.
 */
#pragma once

#include "context/library_state.h"
#include "home/home.h"

/* Notes in this home that a copy is about to be made or, with `finished`, has been made. */
sl_rc sl_copies_note_home_copy(struct sl_home *h, const struct sl_vault *v, bool finished,
                               struct sl_err *err);
/* Returns true if a copy was made, as far as this home knows. */
bool sl_copies_was_home_copied(struct sl_home *h, const struct sl_vault *v);
/* These note that a recovery record was stored, and that this person's recovery phrase is written
 * down. The two together count as a copy. */
sl_rc sl_copies_note_recovery_record(struct sl_home *h, const struct sl_vault *v,
                                     struct sl_err *err);
sl_rc sl_copies_note_phrase_written(struct sl_home *h, const struct sl_age_identity *person,
                                    struct sl_err *err);
/* Returns true if the home has noted both a stored recovery record and a written recovery
 * phrase. */
bool sl_copies_can_recover_by_phrase(struct sl_home *h, const struct sl_vault *v);
/* Notes that this home was just restored from the recovery phrase and a recovery record. */
sl_rc sl_copies_set_recoverable_by_phrase(struct sl_home *h, const struct sl_vault *v,
                                          struct sl_err *err);
/* Finds whether losing this home would lose the film, as far as the home knows. */
sl_rc sl_copies_read_only_key_status(struct sl_home *h, const struct sl_vault *v,
                                     enum sl_only_key *ret, struct sl_err *err);
/* Returns true if this home is, or may be, the film's only key. It then calls no card safe
 * (SAFE-23). */
bool sl_copies_is_only_key(struct sl_home *h, const struct sl_vault *v);
/* Fails for such a home. A write-only key cannot know that the film has only one key, and would
 * call its cards safe, so call this before making one. */
sl_rc sl_copies_refuse_only_key(struct sl_home *h, const struct sl_vault *v, struct sl_err *err);
/* Returns true if sl_copies_is_only_key() is true, and the home is stored in memory. */
bool sl_copies_is_only_key_in_ram(struct sl_home *h, const struct sl_vault *v);
/* Prints a warning if sl_copies_is_only_key_in_ram() is true. */
void sl_copies_warn_if_key_in_ram(const struct sl *sl, struct sl_home *h, const struct sl_vault *v);
/* Returns true if the new home `copy` counts as a copy of the key. A home in memory does not count,
 * and causes a warning. */
bool sl_copies_check_durable(const struct sl *sl, struct sl_home *copy, const struct sl_vault *v);

/* Duplicates everything in the home's vault file, but generates a new state key. The caller owns
 * *ret. */
sl_rc sl_copies_clone_with_new_state_key(const struct sl_vault *from, struct sl_vault **ret,
                                         struct sl_err *err);
/* Writes a copy's other notes (lost keepers, and that another home exists) before the copy is
 * stored in its home. `original_in_ram` means that the original is the only key and is in memory,
 * so the copy cannot rely on it. */
sl_rc sl_copies_save_notes(struct sl_home *home, struct sl_vault *copy, bool original_in_ram,
                           struct sl_err *err);

/* Returns true if the homes at these paths are copies of each other for the production `alias`. */
bool sl_copies_have_same_origin(const struct sl_os *os, const char *a, const char *b,
                                const char *alias);
