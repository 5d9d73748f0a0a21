/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * A paged hash index with open addressing, at most two thirds full. Each slot stores its hash,
 * whose top bits determine its position. Growing therefore reads no rows, and visits the pages in
 * order.
 */
#include "journal/hash_index.h"

#include <string.h>

#include "base/message.h"
#include "base/own.h"
#include "crypto/secret.h"

#define SLOTS_FIRST 512u /* one page */

struct slot {
    uint32_t hash;
    uint32_t row; /* and 1; 0: it is free */
};

struct sl_places sl_places_new(struct sl_pager *pager)
{
    struct sl_places p = { .slots = sl_table_new(pager, sizeof(struct slot)) };

    sl_random(p.factors, sizeof p.factors);
    p.factors[0] |= 1; /* an even one would waste places */
    p.factors[1] |= 1;
    return p;
}

void sl_places_clear(struct sl_places *p)
{
    sl_table_clear(&p->slots);
    p->count = 0;
}

struct sl_places_key sl_places_key_of(const uint8_t bytes[static sizeof(struct sl_places_key)])
{
    struct sl_places_key key;

    memcpy(&key, bytes, sizeof key);
    return key;
}

/* Multiplied once, numbers that follow each other lie in rows, and some factors make these meet. */
static uint32_t hash_of(const struct sl_places *p, struct sl_places_key key)
{
    const uint64_t sum = key.one * p->factors[0] + key.other * p->factors[1];

    return (uint32_t)((sum ^ sum >> 32) * p->factors[0] >> 32);
}

static size_t first_slot(const struct sl_table *slots, uint32_t hash)
{
    return (size_t)((uint64_t)hash * slots->count >> 32);
}

static void put(struct sl_table *slots, struct slot new)
{
    size_t at = first_slot(slots, new.hash);
    struct slot there;

    for (sl_table_get(slots, at, &there); there.row != 0; sl_table_get(slots, at, &there))
        at = (at + 1) & (slots->count - 1);
    sl_table_set(slots, at, &new);
}

static sl_rc grow(struct sl_places *p, struct sl_err *err)
{
    SL_AUTO_CLEAR(table) other = sl_table_new(p->slots.bytes.pager, sizeof(struct slot));
    const struct sl_table old = p->slots;

    SL_TRY(sl_table_grow(&other, old.count > 0 ? 2 * old.count : SLOTS_FIRST, err));
    for (size_t i = 0; i < old.count; i++) {
        struct slot s;
        sl_table_get(&old, i, &s);
        if (s.row != 0)
            put(&other, s);
    }
    p->slots = other;
    other = old;
    return SL_OK;
}

sl_rc sl_places_add(struct sl_places *p, struct sl_places_key key, size_t row, struct sl_err *err)
{
    if (row > INT32_MAX)
        return sl_fail_memory(err);
    if (p->count >= p->slots.count / 3 * 2)
        SL_TRY(grow(p, err));
    put(&p->slots, (struct slot){ hash_of(p, key), (uint32_t)row + 1 });
    p->count++;
    return sl_pager_sound(p->slots.bytes.pager, err);
}

struct sl_places_look sl_places_look(const struct sl_places *p, struct sl_places_key key)
{
    const uint32_t hash = hash_of(p, key);

    return (struct sl_places_look){ p, hash, first_slot(&p->slots, hash) };
}

bool sl_places_next(struct sl_places_look *l, size_t *row)
{
    const struct sl_table *slots = &l->in->slots;
    struct slot s;

    while (slots->count > 0) {
        sl_table_get(slots, l->next, &s);
        if (s.row == 0)
            break;
        l->next = (l->next + 1) & (slots->count - 1);
        if (s.hash == l->hash) {
            *row = s.row - 1;
            return true;
        }
    }
    return false;
}
