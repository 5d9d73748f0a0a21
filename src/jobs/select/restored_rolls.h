/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The key folder's list of the rolls that it has restored completely, for `restore --new`. A roll
 * that the list has lost is merely restored again, so a failure here is only a warning.
 */
#pragma once

#include "production/production.h"

/* A roll's version is the beginning of the hash of its last part. */
#define SL_RESTORED_ROLLS_VERSION_BYTES 8u

/* Returns NULL for an empty list. The caller owns the result. */
struct sl_secret *sl_restored_rolls_load(struct sl *sl, const struct sl_production *prod);
bool sl_restored_rolls_has(const struct sl_secret *list, const struct sl_roll *roll);
void sl_restored_rolls_add(struct sl *sl, const struct sl_production *prod,
                           const struct sl_roll *roll);
