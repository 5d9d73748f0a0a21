/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Copies of a home, which matter where no trustee can open the film: the last home that is lost
 * takes it along. A home and its copies have a mark of one name in their drawer "begun", which
 * nobody makes or understands without the person's key. So a home knows whether it was copied, two
 * homes are known to be one without a passphrase, and one that was taken tells of no other.
 */
#pragma once

#include "desk/sl.h"
#include "home/home.h"

/* A copy is about to be made of it, or was (`made`): say so in this home. */
sl_rc sl_copies_note(struct sl_home *h, const struct sl_vault *v, bool made, struct sl_err *err);
/* Whether one was made, as far as this home knows. */
bool sl_copies_made(struct sl_home *h, const struct sl_vault *v);
/* A way back was left; this person's words stand on paper. Both together do as much as a copy. */
sl_rc sl_copies_way_back(struct sl_home *h, const struct sl_vault *v, struct sl_err *err);
sl_rc sl_copies_paper(struct sl_home *h, const struct sl_age_identity *person, struct sl_err *err);
/* This home was just restored from the recovery phrase and a recovery record. */
sl_rc sl_copies_restored(struct sl_home *h, const struct sl_vault *v, struct sl_err *err);
/* Whether the film is lost with this home, as far as it knows. */
enum sl_only_key sl_copies_key(struct sl_home *h, const struct sl_vault *v);
/* Whether this home is the only key, or may be, and is in memory (SAFE-23). */
bool sl_copies_key_in_memory(struct sl_home *h, const struct sl_vault *v);
/* Print a warning if it is. */
void sl_copies_warn(const struct sl *sl, struct sl_home *h, const struct sl_vault *v);
/* Whether the new home `copy` counts as a copy of the key. One in memory does not, and a warning
 * says so. */
bool sl_copies_counts(const struct sl *sl, struct sl_home *copy, const struct sl_vault *v);

/* All that the file of a home holds, but a state key of its own. The caller owns *ret. */
sl_rc sl_copies_draw(const struct sl_vault *from, struct sl_vault **ret, struct sl_err *err);
/* What a copy knows besides, before it is stored in its home. `from_memory`: the original is the
 * only key and is in memory, so the copy cannot count on it. */
sl_rc sl_copies_tell(struct sl_home *home, struct sl_vault *copy, bool from_memory,
                     struct sl_err *err);

/* Do the homes at these paths know production `alias` as copies of each other? */
bool sl_copies_are_one(const struct sl_os *os, const char *a, const char *b, const char *alias);
