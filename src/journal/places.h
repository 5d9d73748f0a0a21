/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Where to look for something among the rows of a table (base/table.h, whose rule holds here too):
 * sessions by their bytes, entries by session and number, parts by their hash. It gives the few
 * rows that may be it, and whoever asks compares. Others choose what is looked for; factors that
 * they cannot know keep it from meeting in one place.
 */
#pragma once

#include "base/table.h"

struct sl_places { /* it may be moved */
    struct sl_table slots;
    size_t count;
    uint64_t factors[2];
};
struct sl_places sl_places_new(struct sl_pager *pager);
void sl_places_clear(struct sl_places *p); /* it has none then */

struct sl_places_key { /* 16 bytes by which things differ */
    uint64_t one, other;
};
struct sl_places_key sl_places_key_of(const uint8_t bytes[static sizeof(struct sl_places_key)]);

/* SL_E_SYSTEM: the pager is not sound, or `row` is beyond 2^31. */
sl_rc sl_places_add(struct sl_places *p, struct sl_places_key key, size_t row, struct sl_err *err);

struct sl_places_look {
    const struct sl_places *in;
    uint32_t hash;
    size_t next;
};
struct sl_places_look sl_places_look(const struct sl_places *p, struct sl_places_key key);
bool sl_places_next(struct sl_places_look *l, size_t *row); /* false: there are no more */
