/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Describes the keepers, for `safelight keeper list` and `safelight status`.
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
/* Copy an error message without the advice on its later lines. */
void sl_keepers_copy_first_line(char *ret, size_t room, const char *text);
