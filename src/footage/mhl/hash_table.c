/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Stores each key after its length and before its value, and finds it through a hash index.
 */
#include "mhl/hash_table.h"

#include <string.h>

struct sl_mhl_hash_table sl_mhl_hash_table_new(struct sl_pager *pager,
                                               const uint8_t key[SL_SIPHASH_KEY_BYTES])
{
    struct sl_mhl_hash_table table = { .bytes.pager = pager, .offsets = sl_hash_index_new(pager) };

    memcpy(table.key, key, sizeof table.key);
    return table;
}

void sl_mhl_hash_table_clear(struct sl_mhl_hash_table *table)
{
    sl_paged_clear(&table->bytes);
    sl_hash_index_clear(&table->offsets);
}

static bool key_equals_at(const struct sl_mhl_hash_table *table, uint32_t at, struct sl_view key)
{
    uint32_t len = 0;

    sl_paged_read(&table->bytes, at - sizeof len, &len, sizeof len);
    return len == key.len && sl_paged_compare(&table->bytes, at, key) == 0;
}

static struct sl_hash_index_key hash_key(const struct sl_mhl_hash_table *table, struct sl_view key)
{
    return (struct sl_hash_index_key){ .first = sl_digest_siphash64(table->key, key) };
}

uint32_t sl_mhl_hash_table_get(struct sl_mhl_hash_table *table, struct sl_view key, void *value,
                               size_t bytes)
{
    if (table->offsets.count == 0)
        return 0;
    struct sl_hash_index_lookup lookup =
        sl_hash_index_begin_lookup(&table->offsets, hash_key(table, key));
    table->probes++;
    for (size_t at = 0; sl_hash_index_next_candidate(&lookup, &at); table->probes++) {
        if (!key_equals_at(table, (uint32_t)at, key))
            continue;
        if (value != NULL)
            sl_paged_read(&table->bytes, at + key.len, value, bytes);
        return (uint32_t)at;
    }
    return 0;
}

sl_rc sl_mhl_hash_table_set(struct sl_mhl_hash_table *table, struct sl_view key, const void *value,
                            size_t bytes, uint32_t *at, struct sl_err *err)
{
    const uint32_t len = (uint32_t)key.len;
    size_t offset = sl_mhl_hash_table_get(table, key, NULL, 0);

    if (offset == 0) {
        SL_TRY(sl_paged_append(&table->bytes, &len, sizeof len, err));
        offset = table->bytes.len;
        SL_TRY(sl_paged_append(&table->bytes, key.at, key.len, err));
        SL_TRY(sl_paged_append_zeros(&table->bytes, bytes, err));
        SL_TRY(sl_hash_index_add(&table->offsets, hash_key(table, key), offset, err));
    }
    sl_paged_write(&table->bytes, offset + key.len, value, bytes);
    if (at != NULL)
        *at = (uint32_t)offset;
    return sl_pager_status(table->bytes.pager, err);
}
