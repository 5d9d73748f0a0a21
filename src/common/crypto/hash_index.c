/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * A paged hash index with open addressing, at most two thirds full. Each slot stores its hash,
 * whose top bits determine its position. Growing therefore reads no rows, and visits the pages in
 * order.
 */
#include "crypto/hash_index.h"

#include <string.h>

#include "base/message.h"
#include "base/own.h"
#include "crypto/secret.h"

#define INITIAL_SLOTS 512u /* These slots fill exactly one page. */

struct slot {
    uint32_t hash;
    uint32_t row; /* row number + 1; 0: the slot is free */
};

struct sl_hash_index sl_hash_index_new(struct sl_pager *pager)
{
    struct sl_hash_index index = { .slots = sl_table_new(pager, sizeof(struct slot)) };

    sl_random_bytes(index.factors, sizeof index.factors);
    index.factors[0] |= 1; /* The multipliers must be odd: an even one loses bits of the key. */
    index.factors[1] |= 1;
    return index;
}

void sl_hash_index_clear(struct sl_hash_index *index)
{
    sl_table_clear(&index->slots);
    index->count = 0;
}

struct sl_hash_index_key
sl_hash_index_make_key(const uint8_t bytes[static sizeof(struct sl_hash_index_key)])
{
    struct sl_hash_index_key key;

    memcpy(&key, bytes, sizeof key);
    return key;
}

/* The hash is mixed a second time. After one multiplication, consecutive keys are evenly spaced,
 * and some multipliers would make them cluster. */
static uint32_t hash_key(const struct sl_hash_index *index, struct sl_hash_index_key key)
{
    const uint64_t sum = key.first * index->factors[0] + key.second * index->factors[1];

    return (uint32_t)((sum ^ sum >> 32) * index->factors[0] >> 32);
}

static size_t first_slot_for_hash(const struct sl_table *slots, uint32_t hash)
{
    return (size_t)((uint64_t)hash * slots->count >> 32);
}

static void insert_slot(struct sl_table *slots, struct slot new)
{
    size_t at = first_slot_for_hash(slots, new.hash);
    struct slot occupant;

    for (sl_table_get(slots, at, &occupant); occupant.row != 0; sl_table_get(slots, at, &occupant))
        at = (at + 1) & (slots->count - 1);
    sl_table_set(slots, at, &new);
}

static sl_rc grow_index(struct sl_hash_index *index, struct sl_err *err)
{
    SL_AUTO_CLEAR(table) other = sl_table_new(index->slots.bytes.pager, sizeof(struct slot));
    const struct sl_table old = index->slots;

    SL_TRY(sl_table_grow_to_row_count(&other, old.count > 0 ? 2 * old.count : INITIAL_SLOTS, err));
    for (size_t i = 0; i < old.count; i++) {
        struct slot s;
        sl_table_get(&old, i, &s);
        if (s.row != 0)
            insert_slot(&other, s);
    }
    index->slots = other;
    other = old;
    return SL_OK;
}

sl_rc sl_hash_index_add(struct sl_hash_index *index, struct sl_hash_index_key key, size_t row,
                        struct sl_err *err)
{
    if (row > INT32_MAX)
        return sl_fail_memory(err);
    if (index->count >= index->slots.count / 3 * 2)
        SL_TRY(grow_index(index, err));
    insert_slot(&index->slots, (struct slot){ hash_key(index, key), (uint32_t)row + 1 });
    index->count++;
    return sl_pager_status(index->slots.bytes.pager, err);
}

struct sl_hash_index_lookup sl_hash_index_begin_lookup(const struct sl_hash_index *index,
                                                       struct sl_hash_index_key key)
{
    const uint32_t hash = hash_key(index, key);

    return (struct sl_hash_index_lookup){ index, hash, first_slot_for_hash(&index->slots, hash) };
}

bool sl_hash_index_next_candidate(struct sl_hash_index_lookup *lookup, size_t *row)
{
    const struct sl_table *slots = &lookup->index->slots;
    struct slot s;

    while (slots->count > 0) {
        sl_table_get(slots, lookup->next, &s);
        if (s.row == 0)
            break;
        lookup->next = (lookup->next + 1) & (slots->count - 1);
        if (s.hash == lookup->hash) {
            *row = s.row - 1;
            return true;
        }
    }
    return false;
}
