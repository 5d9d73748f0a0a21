/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * A hash table in paged memory, with open addressing and at most half full. Each slot holds its
 * key's hash, so a lookup pages in only the matching key, and growing the table pages in none.
 */
#include "mhl/hash_table.h"

#include <assert.h>
#include <string.h>

#define SLOTS_LEAST 64u

struct slot {
    uint32_t hash;
    uint32_t at; /* of the key, which stands behind its length; 0: the slot is free */
};

struct sl_mhl_map sl_mhl_map_new(struct sl_pager *pager, const uint8_t key[SL_SHORT_KEY_BYTES])
{
    struct sl_mhl_map m = { .bytes.pager = pager, .slots.pager = pager };

    memcpy(m.key, key, sizeof m.key);
    return m;
}

void sl_mhl_map_clear(struct sl_mhl_map *m)
{
    sl_paged_clear(&m->bytes);
    sl_paged_clear(&m->slots);
    m->count = 0;
}

static bool stands_at(const struct sl_mhl_map *m, uint32_t at, struct sl_view key)
{
    uint32_t len = 0;

    sl_paged_read(&m->bytes, at - sizeof len, &len, sizeof len);
    return len == key.len && sl_paged_compare(&m->bytes, at, key) == 0;
}

/* Where the slot of `key` lies, or the free one that it would get; s->at tells which. Without `key`
 * it is the free one for s->hash. */
static size_t seek(struct sl_mhl_map *m, const struct sl_view *key, struct slot *s)
{
    const size_t mask = m->slots.len / sizeof *s - 1;

    for (size_t i = s->hash & mask;; i = (i + 1) & mask) {
        struct slot there;
        m->steps++;
        sl_paged_read(&m->slots, i * sizeof there, &there, sizeof there);
        if (there.at == 0 ||
            (key != NULL && there.hash == s->hash && stands_at(m, there.at, *key))) {
            s->at = there.at;
            return i * sizeof there;
        }
    }
}

/* Old slots are taken in their order, which is nearly that of the new ones in each half. */
static sl_rc make_room(struct sl_mhl_map *m, struct sl_err *err)
{
    struct sl_paged old = m->slots, wider = { .pager = old.pager };

    if (m->count * 2 * sizeof(struct slot) < old.len)
        return SL_OK;
    sl_rc rc =
        sl_paged_grow(&wider, old.len > 0 ? 2 * old.len : SLOTS_LEAST * sizeof(struct slot), err);
    if (rc != SL_OK) {
        sl_paged_clear(&wider);
        return rc;
    }
    m->slots = wider;
    for (size_t at = 0; at < old.len; at += sizeof(struct slot)) {
        struct slot s;
        sl_paged_read(&old, at, &s, sizeof s);
        if (s.at != 0)
            sl_paged_write(&m->slots, seek(m, NULL, &(struct slot){ .hash = s.hash }), &s,
                           sizeof s);
    }
    sl_paged_clear(&old);
    return SL_OK;
}

uint32_t sl_mhl_map_get(struct sl_mhl_map *m, struct sl_view key, void *value, size_t bytes)
{
    if (m->count == 0)
        return 0;
    struct slot s = { .hash = (uint32_t)sl_short_hash(m->key, key) };
    (void)seek(m, &key, &s);
    if (s.at != 0 && value != NULL)
        sl_paged_read(&m->bytes, s.at + key.len, value, bytes);
    return s.at;
}

sl_rc sl_mhl_map_set(struct sl_mhl_map *m, struct sl_view key, const void *value, size_t bytes,
                     uint32_t *at, struct sl_err *err)
{
    struct slot s = { .hash = (uint32_t)sl_short_hash(m->key, key) };
    const uint32_t len = (uint32_t)key.len;

    SL_TRY(make_room(m, err));
    const size_t place = seek(m, &key, &s);
    if (s.at == 0) {
        assert(m->bytes.len + sizeof len + key.len + bytes <= UINT32_MAX);
        SL_TRY(sl_paged_put(&m->bytes, &len, sizeof len, err));
        s.at = (uint32_t)m->bytes.len;
        SL_TRY(sl_paged_put(&m->bytes, key.at, key.len, err));
        SL_TRY(sl_paged_grow(&m->bytes, bytes, err));
        sl_paged_write(&m->slots, place, &s, sizeof s);
        m->count++;
    }
    sl_paged_write(&m->bytes, s.at + key.len, value, bytes);
    if (at != NULL)
        *at = s.at;
    return sl_pager_sound(m->bytes.pager, err);
}
