/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Keeps, encodes and decodes a set of signed entries. See docs/format/bundle.md.
 */
#include "format/entry_set.h"

#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "format/field_writer.h"

#define MAGIC              "SLBUNDL\n"
#define FIELD_COUNT        4u
/* The first two fields, the session block and the heads, are often the same in a session's entries,
 * and are then stored once. */
#define SHARED_FIELD_COUNT 2u
#define LENGTH_REPEATED    UINT32_MAX
#define FIXED_BYTES        (SL_ENTRY_RECORD_BYTES + SL_SIGNATURE_BYTES + 4u * FIELD_COUNT)

static struct sl_view *field_at(struct sl_stored_entry *s, size_t number)
{
    struct sl_view *const fields[FIELD_COUNT] = { &s->session, &s->heads, &s->body,
                                                  &s->journal_body };

    return fields[number];
}

static bool is_field_shared(struct sl_stored_entry *s, struct sl_entry_set_item *neighbour,
                            size_t number)
{
    if (neighbour == NULL || number >= SHARED_FIELD_COUNT)
        return false;
    const struct sl_view a = *field_at(s, number), b = *field_at(&neighbour->stored, number);
    return a.len > 0 && a.len == b.len && memcmp(a.at, b.at, a.len) == 0;
}

/* ---- adding and finding entries ---- */

void sl_entry_set_clear(struct sl_entry_set *s)
{
    for (size_t i = 0; i < s->count; i++) {
        /* The fields are wiped because a session block contains keys. */
        sl_wipe(s->items[i] + 1, s->items[i]->bytes - FIXED_BYTES);
        free(s->items[i]);
    }
    free(s->items);
    sl_buf_clear(&s->bundle_ids);
    *s = (struct sl_entry_set){ 0 };
}

/* Returns whether the set has the entry. *ret is its position, or the one that it would get. */
static bool find_position(const struct sl_entry_set *s, const uint8_t *block, uint64_t number,
                          const uint8_t *hash, size_t *ret)
{
    size_t low = 0, high = s->count;

    while (low < high) {
        *ret = low + (high - low) / 2;
        const struct sl_entry_set_item *e = s->items[*ret];
        int cmp = memcmp(e->block, block, sizeof e->block);
        if (cmp == 0)
            cmp = (e->record.number > number) - (e->record.number < number);
        if (cmp == 0)
            cmp = memcmp(e->hash, hash, sizeof e->hash);
        if (cmp == 0)
            return true;
        if (cmp < 0)
            low = *ret + 1;
        else
            high = *ret;
    }
    *ret = low;
    return false;
}

struct sl_entry_set_item *sl_entry_set_find(const struct sl_entry_set *s,
                                            const uint8_t block[SL_SHA256_BYTES], uint64_t number,
                                            const uint8_t hash[SL_SHA256_BYTES])
{
    size_t position = 0;

    return find_position(s, block, number, hash, &position) ? s->items[position] : NULL;
}

/* Copies an item. Its fields follow the struct in the same allocation, except those that it shares
 * with `neighbour`. Returns NULL if memory runs out. */
static struct sl_entry_set_item *duplicate_item(struct sl_entry_set_item e,
                                                struct sl_entry_set_item *neighbour)
{
    size_t unshared_bytes = 0;

    for (size_t i = 0; i < FIELD_COUNT; i++)
        unshared_bytes +=
            is_field_shared(&e.stored, neighbour, i) ? 0 : field_at(&e.stored, i)->len;
    struct sl_entry_set_item *copy = malloc(sizeof e + unshared_bytes);
    if (copy == NULL)
        return NULL;
    uint8_t *next = (uint8_t *)(copy + 1);
    for (size_t i = 0; i < FIELD_COUNT; i++) {
        struct sl_view *f = field_at(&e.stored, i);
        if (is_field_shared(&e.stored, neighbour, i)) {
            *f = *field_at(&neighbour->stored, i);
        } else if (f->len > 0) {
            f->at = memcpy(next, f->at, f->len);
            next += f->len;
        }
    }
    e.bytes = FIXED_BYTES + unshared_bytes;
    *copy = e;
    return copy;
}

sl_rc sl_entry_set_add(struct sl_entry_set *s, const struct sl_stored_entry *stored,
                       struct sl_err *err)
{
    const struct sl_view record = { stored->record_bytes, sizeof stored->record_bytes };
    struct sl_entry_set_item e = { .stored = *stored }, *neighbour = NULL;
    void *at = s->items;
    size_t position = 0;

    SL_TRY(sl_entry_record_read(record, &e.record, err));
    sl_entry_record_hash(stored->record_bytes, stored->signature, e.hash);
    sl_sha256_of(stored->session, e.block);
    if (find_position(s, e.block, e.record.number, e.hash, &position))
        return SL_OK;
    SL_TRY(sl_array_grow(&at, s->count, &s->capacity, sizeof(void *), err));
    s->items = at;
    for (size_t i = position > 0 ? position - 1 : 0; i <= position && i < s->count; i++)
        if (memcmp(s->items[i]->block, e.block, sizeof e.block) == 0)
            neighbour = s->items[i];
    struct sl_entry_set_item *copy = duplicate_item(e, neighbour);
    SL_TRY(sl_check_alloc(copy, err));
    memmove(&s->items[position + 1], &s->items[position], (s->count - position) * sizeof(void *));
    s->items[position] = copy;
    s->count++;
    s->bytes += copy->bytes;
    return SL_OK;
}

sl_rc sl_entry_set_merge(struct sl_entry_set *s, const struct sl_entry_set *from,
                         struct sl_err *err)
{
    for (size_t i = 0; i < from->count; i++)
        SL_TRY(sl_entry_set_add(s, &from->items[i]->stored, err));
    for (size_t at = 0; at < from->bundle_ids.len; at += SL_SHA256_BYTES)
        SL_TRY(sl_entry_set_add_bundle_id(s, from->bundle_ids.at + at, err));
    return SL_OK;
}

/* ---- ids of bundles ---- */

static int compare_bundle_ids(const void *a, const void *b)
{
    return memcmp(a, b, SL_SHA256_BYTES);
}

bool sl_entry_set_has_bundle(const struct sl_entry_set *s, const uint8_t id[SL_SHA256_BYTES])
{
    const size_t count = s->bundle_ids.len / SL_SHA256_BYTES;

    return count > 0 &&
           bsearch(id, s->bundle_ids.at, count, SL_SHA256_BYTES, compare_bundle_ids) != NULL;
}

sl_rc sl_entry_set_add_bundle_id(struct sl_entry_set *s, const uint8_t id[SL_SHA256_BYTES],
                                 struct sl_err *err)
{
    struct sl_buf *ids = &s->bundle_ids;
    size_t at = ids->len;

    ids->limit = (size_t)SL_ENTRY_SET_BUNDLES_MAX * SL_SHA256_BYTES;
    if (ids->len == ids->limit || sl_entry_set_has_bundle(s, id))
        return SL_OK;
    SL_TRY(sl_buf_put(ids, (struct sl_view){ id, SL_SHA256_BYTES }, err));
    for (; at > 0 && compare_bundle_ids(ids->at + at - SL_SHA256_BYTES, id) > 0;
         at -= SL_SHA256_BYTES)
        memcpy(ids->at + at, ids->at + at - SL_SHA256_BYTES, SL_SHA256_BYTES);
    memcpy(ids->at + at, id, SL_SHA256_BYTES);
    return SL_OK;
}

/* ---- encoding and decoding ---- */

sl_rc sl_entry_set_write(const struct sl_entry_set *s, struct sl_buf *out, struct sl_err *err)
{
    struct sl_writer writer = sl_writer_to(out, err);

    sl_writer_magic(&writer, MAGIC);
    sl_writer_u32(&writer, (uint32_t)s->bundle_ids.len);
    sl_writer_view(&writer, sl_buf_view(&s->bundle_ids));
    for (size_t i = 0; i < s->count; i++) {
        struct sl_stored_entry *stored = &s->items[i]->stored;
        sl_writer_bytes(&writer, stored->record_bytes, sizeof stored->record_bytes);
        sl_writer_bytes(&writer, stored->signature, sizeof stored->signature);
        for (size_t n = 0; n < FIELD_COUNT; n++) {
            const bool repeated = is_field_shared(stored, i > 0 ? s->items[i - 1] : NULL, n);
            sl_writer_u32(&writer, repeated ? LENGTH_REPEATED : (uint32_t)field_at(stored, n)->len);
            if (!repeated)
                sl_writer_view(&writer, *field_at(stored, n));
        }
    }
    return sl_writer_finish(&writer);
}

/* At the call, *stored must hold the previous entry or zeros, and supplies the repeated fields.
 * Returns false unless the entry has a session block and fits into a stored entry (BUNDLE-2). */
static bool read_entry(struct sl_cur *c, struct sl_stored_entry *stored)
{
    sl_cur_copy(c, stored->record_bytes, sizeof stored->record_bytes);
    sl_cur_copy(c, stored->signature, sizeof stored->signature);
    for (size_t n = 0; n < FIELD_COUNT; n++) {
        const uint32_t len = sl_cur_u32(c);
        if (len != LENGTH_REPEATED || n >= SHARED_FIELD_COUNT)
            *field_at(stored, n) = sl_cur_take(c, len);
    }
    return !c->failed && stored->session.len > 0 && stored->session.len <= SL_SESSION_BLOCK_MAX &&
           stored->heads.len <= SL_HEADS_MAX * sizeof(struct sl_session_head) &&
           stored->body.len + stored->journal_body.len <=
               sl_stored_entry_body_capacity(stored->session.len, stored->heads.len);
}

sl_rc sl_entry_set_read(struct sl_view in, struct sl_entry_set *ret, struct sl_err *err)
{
    const char *what = _("a set of journal entries");
    SL_AUTO_CLEAR(entry_set) s = { 0 };
    struct sl_cur c = sl_cur_over(in);
    struct sl_stored_entry stored = { 0 };

    /* The set must begin with its magic and a known version (BUNDLE-1). */
    SL_TRY(sl_field_read_magic(&c, MAGIC, what, err));
    const struct sl_view ids = sl_cur_take(&c, sl_cur_u32(&c));
    c.failed |= ids.len % SL_SHA256_BYTES != 0 || in.len > SL_ENTRY_SET_BYTES_MAX;
    for (size_t at = 0; !c.failed && at < ids.len; at += SL_SHA256_BYTES)
        SL_TRY(sl_entry_set_add_bundle_id(&s, ids.at + at, err));
    while (!c.failed && c.left > 0) {
        c.failed = !read_entry(&c, &stored);
        if (!c.failed)
            SL_TRY(sl_entry_set_add(&s, &stored, err));
    }
    SL_TRY(sl_cur_end(&c, what, err));
    *ret = s;
    s = (struct sl_entry_set){ 0 }; /* NOLINT: its cleanup function reads it */
    return SL_OK;
}
