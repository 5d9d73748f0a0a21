/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Describes the keepers, for `safelight keeper list` and `safelight status`.
 */
#pragma once

#include "keeper/keeper.h"
#include "production/production.h"

/* sl_keepers_describe() fills in what this home knows about a keeper.
 * sl_keepers_describe_location() adds what an open handle to the keeper reports. */
void sl_keepers_describe(const struct sl_production *prod, size_t keeper_index,
                         struct sl_keeper_line *ret);
void sl_keepers_describe_location(struct sl_keeper *k, struct sl_keeper_line *line,
                                  struct sl_keeper_location *ret);
/* Describes every keeper and its location and, with `with_counts`, counts its entries. All keepers
 * are asked in parallel, and problems are recorded in their lines. */
void sl_keepers_inspect_all(struct sl *sl, const struct sl_production *prod, bool with_counts,
                            struct sl_keeper_line ret[SL_KEEPERS_MAX],
                            struct sl_keeper_location locations[SL_KEEPERS_MAX]);
/* Warns of the renamed folder of each keeper that `lines` shows as absent. */
void sl_keepers_warn_of_renamed(struct sl *sl, const struct sl_vault *v,
                                const struct sl_keeper_line lines[SL_KEEPERS_MAX]);
