/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * A hash index over the rows of a table; the error rule of base/table.h applies. It finds sessions
 * by key, entries by session and number, and parts by hash. A lookup yields a few candidate rows,
 * which the caller compares. An attacker may choose the keys, so secret random multipliers prevent
 * deliberate collisions.
 */
#pragma once

#include "base/table.h"

struct sl_places { /* may be moved in memory */
    struct sl_table slots;
    size_t count;
    uint64_t factors[2];
};
struct sl_places sl_places_new(struct sl_pager *pager);
void sl_places_clear(struct sl_places *p); /* leaves an empty index */

struct sl_places_key { /* 16 bytes that distinguish rows */
    uint64_t one, other;
};
struct sl_places_key sl_places_key_of(const uint8_t bytes[static sizeof(struct sl_places_key)]);

/* Adds a row. Returns SL_E_SYSTEM if the pager has failed, or `row` is 2^31 or more. */
sl_rc sl_places_add(struct sl_places *p, struct sl_places_key key, size_t row, struct sl_err *err);

struct sl_places_look {
    const struct sl_places *in;
    uint32_t hash;
    size_t next;
};
struct sl_places_look sl_places_look(const struct sl_places *p, struct sl_places_key key);
bool sl_places_next(struct sl_places_look *l, size_t *row); /* false: there are no more */
