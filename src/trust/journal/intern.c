/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * String interning, in an open-addressing hash table that is at most half full.
 */
#include "journal/intern.h"

#include <stdlib.h>
#include <string.h>

#include "crypto/secret.h"

#define INITIAL_CAPACITY 64u

struct sl_interned_string {
    size_t len;
    char bytes[];
};

/* Returns the slot that holds these bytes, or the empty slot in which they belong. */
static struct sl_interned_string **find_slot(const struct sl_intern_table *table,
                                             struct sl_view bytes)
{
    size_t i = (size_t)sl_digest_siphash64(table->key, bytes) & (table->capacity - 1);

    while (table->slots[i] != NULL && (table->slots[i]->len != bytes.len ||
                                       memcmp(table->slots[i]->bytes, bytes.at, bytes.len) != 0))
        i = (i + 1) & (table->capacity - 1);
    return &table->slots[i];
}

static sl_rc grow_table(struct sl_intern_table *table, struct sl_err *err)
{
    struct sl_intern_table larger = { .count = table->count,
                                      .capacity = table->capacity > 0 ? 2 * table->capacity
                                                                      : INITIAL_CAPACITY };

    larger.slots = calloc(larger.capacity, sizeof(struct sl_interned_string *));
    SL_TRY(sl_check_alloc(larger.slots, err));
    sl_random_bytes(larger.key, sizeof larger.key);
    for (size_t i = 0; i < table->capacity; i++) {
        struct sl_interned_string *string = table->slots[i];
        if (string != NULL)
            *find_slot(&larger, (struct sl_view){ (const uint8_t *)string->bytes, string->len }) =
                string;
    }
    free(table->slots);
    *table = larger;
    return SL_OK;
}

sl_rc sl_intern_string(struct sl_intern_table *table, struct sl_view bytes, const char **ret,
                       struct sl_err *err)
{
    if (table->count >= table->capacity / 2)
        SL_TRY(grow_table(table, err));
    struct sl_interned_string **slot = find_slot(table, bytes);
    if (*slot == NULL) {
        *slot = calloc(1, sizeof **slot + bytes.len + 1);
        SL_TRY(sl_check_alloc(*slot, err));
        (*slot)->len = bytes.len;
        memcpy((*slot)->bytes, bytes.at, bytes.len);
        table->count++;
    }
    *ret = (*slot)->bytes;
    return SL_OK;
}

void sl_intern_table_clear(struct sl_intern_table *table)
{
    for (size_t i = 0; i < table->capacity; i++)
        free(table->slots[i]);
    free(table->slots);
    *table = (struct sl_intern_table){ 0 };
}
