/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Sorting a keeper's names, and finding one among a million. Names are keyed hashes, so their first
 * bits, the front, say where one stands to within a few places. A keeper that makes up names with
 * one front costs what sorting and halving cost, and no more.
 */
#pragma once

#include "format/name.h"

struct sl_fronts {
    uint32_t *first; /* of each front, then how many there are; NULL: all is one front */
    unsigned bits;
};

/* Sort `count` rows of `bytes` each, a multiple of 4, which begin with a name. Without memory it
 * takes longer. The caller clears *f, which is zero or was used before. */
void sl_fronts_sort(struct sl_fronts *f, void *rows, size_t count, size_t bytes);
/* The same for rows that are in order already. */
void sl_fronts_of_sorted(struct sl_fronts *f, const void *rows, size_t count, size_t bytes);
/* The row of that name among those that were sorted, or NULL. */
void *sl_fronts_find(const struct sl_fronts *f, void *rows, size_t count, size_t bytes,
                     const uint8_t name[SL_NAME_BYTES]);
/* It will be looked for soon: meanwhile its row can come from memory, which takes as long as to
 * make the next name. */
void sl_fronts_foresee(const struct sl_fronts *f, const void *rows, size_t bytes,
                       const uint8_t name[SL_NAME_BYTES]);
void sl_fronts_clear(struct sl_fronts *f);
