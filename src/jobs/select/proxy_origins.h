/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Finds the original of each proxy roll, where several cards have one name. The suffixes alone can
 * mislead: if A001 got no proxies, then A001-proxies belongs to A001~2.
 */
#pragma once

#include "production/production.h"

#define SL_PROXY_ORIGINS_NONE SIZE_MAX

/* Sets *ret to the index of a trusted proxy roll's original, or to SL_PROXY_ORIGINS_NONE if the
 * journal does not have it yet. The journal's rolls must have their own names. */
sl_rc sl_proxy_origins_find(struct sl *sl, const struct sl_production *prod, struct sl_journal *j,
                            const struct sl_roll *proxies, size_t *ret, struct sl_err *err);

/* Gives each trusted proxy roll of the loaded journal its original's suffix, or else one that no
 * original has. Call it before sl_proxies_rename_rolls_as_originals(). */
sl_rc sl_proxy_origins_match_suffixes(struct sl *sl, const struct sl_production *prod,
                                      struct sl_journal *j, struct sl_err *err);
