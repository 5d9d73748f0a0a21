/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Keepers one by one, for status and for the verb `keeper`.
 */
#pragma once

#include "desk/vault.h"
#include "keeper/keeper.h"

/* What this home knows of keeper `place`; and what its handle tells besides. */
void sl_keepers_describe(const struct sl_vault_open *o, size_t place, struct sl_keeper_line *ret);
void sl_keepers_place(struct sl_keeper *k, struct sl_keeper_line *l, struct sl_keeper_place *ret);
/* What each keeper is, and where; with `lists` also what it holds. All are asked at once; trouble
 * stands in their lines. */
void sl_keepers_look(struct sl *sl, const struct sl_vault_open *o, bool lists,
                     struct sl_keeper_line ret[SL_KEEPERS_MAX],
                     struct sl_keeper_place where[SL_KEEPERS_MAX]);
/* Whoever takes a device, an operator, a country or this machine: what falls. One of `lines` and of
 * `where` for each keeper of the vault. */
void sl_keepers_raids(const struct sl_vault *v, const struct sl_keeper_line *lines,
                      const struct sl_keeper_place *where, struct sl_status_raid ret[SL_RAIDS_MAX],
                      unsigned *count);
/* What is left now, and after each of these raids, by what the keepers of *s say. `sets` has a
 * number for each set of them that lists all of some roll. A keeper that is away, lies or lacks
 * something is not left, whatever it once held. */
void sl_keepers_left(struct sl_status *s, const struct sl_table *sets);
/* New words for keeper `place`, in three steps. Take them from `file` into the open vault; where
 * `url` (of `room` bytes) is not NULL its address stands there first. *whose: whom they concern
 * (people/keeper_words_due.h). See that the keeper lets this home in with them. Keep them, here
 * alone. */
sl_rc sl_keeper_words_take(struct sl *sl, struct sl_vault *v, size_t place, const char *file,
                           char *url, size_t room, unsigned *whose, struct sl_err *err);
sl_rc sl_keeper_words_try(struct sl *sl, const struct sl_vault *v, size_t place,
                          struct sl_err *err);
sl_rc sl_keeper_words_keep(struct sl *sl, const struct sl_vault_open *o, size_t place,
                           unsigned whose, struct sl_err *err);
/* Give keeper `place` what the others have; `j` was loaded with it in the vault. */
sl_rc sl_keepers_fill(struct sl *sl, struct sl_vault_open *o, struct sl_journal *j, size_t place,
                      bool dry_run, struct sl_filled *ret, struct sl_err *err);
