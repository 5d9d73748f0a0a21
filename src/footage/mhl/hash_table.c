/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * A hash table in paged memory, with open addressing and at most half full. Each slot holds its
 * key's hash, so a lookup pages in only the matching key, and growing the table pages in none.
 */
#include "mhl/hash_table.h"

#include <assert.h>
#include <string.h>

#define SLOTS_MIN 64u

struct slot {
    uint32_t hash;
    uint32_t key_offset; /* 0 for a free slot; the key's length is stored just before the key */
};

struct sl_mhl_hash_table sl_mhl_hash_table_new(struct sl_pager *pager,
                                               const uint8_t key[SL_SIPHASH_KEY_BYTES])
{
    struct sl_mhl_hash_table table = { .bytes.pager = pager, .slots.pager = pager };

    memcpy(table.key, key, sizeof table.key);
    return table;
}

void sl_mhl_hash_table_clear(struct sl_mhl_hash_table *table)
{
    sl_paged_clear(&table->bytes);
    sl_paged_clear(&table->slots);
    table->count = 0;
}

static bool key_equals_at(const struct sl_mhl_hash_table *table, uint32_t at, struct sl_view key)
{
    uint32_t len = 0;

    sl_paged_read(&table->bytes, at - sizeof len, &len, sizeof len);
    return len == key.len && sl_paged_compare(&table->bytes, at, key) == 0;
}

/* Returns the offset of the slot that holds `key`, or of the free slot where it belongs;
 * s->key_offset is 0 for a free slot. If `key` is NULL, it returns the first free slot for
 * s->hash. */
static size_t find_slot(struct sl_mhl_hash_table *table, const struct sl_view *key, struct slot *s)
{
    const size_t mask = table->slots.len / sizeof *s - 1;

    for (size_t i = s->hash & mask;; i = (i + 1) & mask) {
        struct slot candidate;
        table->probes++;
        sl_paged_read(&table->slots, i * sizeof candidate, &candidate, sizeof candidate);
        if (candidate.key_offset == 0 || (key != NULL && candidate.hash == s->hash &&
                                          key_equals_at(table, candidate.key_offset, *key))) {
            s->key_offset = candidate.key_offset;
            return i * sizeof candidate;
        }
    }
}

/* Doubles the table. The old slots are copied in order, so the writes to each half of the new table
 * are nearly sequential. */
static sl_rc grow_if_half_full(struct sl_mhl_hash_table *table, struct sl_err *err)
{
    struct sl_paged old = table->slots, larger = { .pager = old.pager };

    if (table->count * 2 * sizeof(struct slot) < old.len)
        return SL_OK;
    sl_rc rc = sl_paged_append_zeros(
        &larger, old.len > 0 ? 2 * old.len : SLOTS_MIN * sizeof(struct slot), err);
    if (rc != SL_OK) {
        sl_paged_clear(&larger);
        return rc;
    }
    table->slots = larger;
    for (size_t at = 0; at < old.len; at += sizeof(struct slot)) {
        struct slot s;
        sl_paged_read(&old, at, &s, sizeof s);
        if (s.key_offset != 0)
            sl_paged_write(&table->slots, find_slot(table, NULL, &(struct slot){ .hash = s.hash }),
                           &s, sizeof s);
    }
    sl_paged_clear(&old);
    return SL_OK;
}

uint32_t sl_mhl_hash_table_get(struct sl_mhl_hash_table *table, struct sl_view key, void *value,
                               size_t bytes)
{
    if (table->count == 0)
        return 0;
    struct slot s = { .hash = (uint32_t)sl_digest_siphash64(table->key, key) };
    (void)find_slot(table, &key, &s);
    if (s.key_offset != 0 && value != NULL)
        sl_paged_read(&table->bytes, s.key_offset + key.len, value, bytes);
    return s.key_offset;
}

sl_rc sl_mhl_hash_table_set(struct sl_mhl_hash_table *table, struct sl_view key, const void *value,
                            size_t bytes, uint32_t *at, struct sl_err *err)
{
    struct slot s = { .hash = (uint32_t)sl_digest_siphash64(table->key, key) };
    const uint32_t len = (uint32_t)key.len;

    SL_TRY(grow_if_half_full(table, err));
    const size_t slot_offset = find_slot(table, &key, &s);
    if (s.key_offset == 0) {
        assert(table->bytes.len + sizeof len + key.len + bytes <= UINT32_MAX);
        SL_TRY(sl_paged_append(&table->bytes, &len, sizeof len, err));
        s.key_offset = (uint32_t)table->bytes.len;
        SL_TRY(sl_paged_append(&table->bytes, key.at, key.len, err));
        SL_TRY(sl_paged_append_zeros(&table->bytes, bytes, err));
        sl_paged_write(&table->slots, slot_offset, &s, sizeof s);
        table->count++;
    }
    sl_paged_write(&table->bytes, s.key_offset + key.len, value, bytes);
    if (at != NULL)
        *at = s.key_offset;
    return sl_pager_status(table->bytes.pager, err);
}
