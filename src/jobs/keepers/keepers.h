/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Operations on individual keepers, shared by `safelight status` and `safelight keeper`.
 */
#pragma once

#include "context/production.h"
#include "keeper/keeper.h"

/* sl_keepers_describe() fills in what this home knows about keeper `place`. sl_keepers_place() adds
 * what an open handle to the keeper reports. */
void sl_keepers_describe(const struct sl_vault_open *o, size_t place, struct sl_keeper_line *ret);
void sl_keepers_place(struct sl_keeper *k, struct sl_keeper_line *l, struct sl_keeper_place *ret);
/* Describe every keeper and its location and, with `lists`, count its contents. All keepers are
 * asked in parallel, and problems are recorded in their lines. */
void sl_keepers_look(struct sl *sl, const struct sl_vault_open *o, bool lists,
                     struct sl_keeper_line ret[SL_KEEPERS_MAX],
                     struct sl_keeper_place where[SL_KEEPERS_MAX]);
/* Work out which keepers are lost in a raid on each device, operator and country, and on this
 * machine. `lines` and `where` have one element for each of the production's keepers. */
void sl_keepers_raids(const struct sl_vault *v, const struct sl_keeper_line *lines,
                      const struct sl_keeper_place *where, struct sl_status_raid ret[SL_RAIDS_MAX],
                      unsigned *count);
/* Count the keepers that remain now and after each raid, from the keepers' results in *s. `sets`
 * has a bit mask for each set of keepers that lists all of some roll. A keeper that is unreachable,
 * lies or lacks data does not count, whatever it once held. */
void sl_keepers_left(struct sl_status *s, const struct sl_table *sets);
/* Change the credentials of keeper `place` in three steps.
 *   - sl_keeper_words_take() reads them from `file` into the production's settings. If `url` (a
 *     buffer of `room` bytes) is not NULL, the file starts with the keeper's address, which is
 *     stored there. *whose says whom the change affects (members/stale_credentials.h).
 *   - sl_keeper_words_try() checks that the keeper accepts them.
 *   - sl_keeper_words_keep() saves them, in this home only. */
sl_rc sl_keeper_words_take(struct sl *sl, struct sl_vault *v, size_t place, const char *file,
                           char *url, size_t room, unsigned *whose, struct sl_err *err);
sl_rc sl_keeper_words_try(struct sl *sl, const struct sl_vault *v, size_t place,
                          struct sl_err *err);
sl_rc sl_keeper_words_keep(struct sl *sl, const struct sl_vault_open *o, size_t place,
                           unsigned whose, struct sl_err *err);
/* Fill keeper `place` from the other keepers. `j` must have been loaded after that keeper was added
 * to the production's settings. */
sl_rc sl_keepers_fill(struct sl *sl, struct sl_vault_open *o, struct sl_journal *j, size_t place,
                      bool dry_run, struct sl_filled *ret, struct sl_err *err);
