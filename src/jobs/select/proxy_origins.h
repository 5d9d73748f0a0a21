/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Finds the original of each proxy roll, where several cards have one name. The suffixes alone can
 * mislead: if A001 got no proxies, then A001-proxies belongs to A001~2.
 */
#pragma once

#include "context/production.h"

/* Gives each proxy roll of the loaded journal its original's suffix. A roll whose original cannot
 * be identified keeps its name. Call it before sl_proxies_rename_rolls_as_originals(). */
sl_rc sl_proxy_origins_match_suffixes(struct sl *sl, const struct sl_production *prod,
                                      struct sl_journal *j, struct sl_err *err);
