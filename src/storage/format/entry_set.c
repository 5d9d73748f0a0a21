/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Keeps, encodes and decodes a set of signed entries. See docs/format/bundle.md.
 */
#include "format/entry_set.h"

#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "format/field_writer.h"

#define MAGIC       "SLBUNDL\n"
#define FIELDS      4u
#define SHARED      2u /* the session block and the heads, which a session's entries repeat */
#define REPEATED    UINT32_MAX
#define FIXED_BYTES (SL_ENTRY_RECORD_BYTES + SL_SIGNATURE_BYTES + 4u * FIELDS)

static struct sl_view *field(struct sl_slip *s, size_t number)
{
    struct sl_view *const fields[FIELDS] = { &s->session, &s->heads, &s->body, &s->care_body };

    return fields[number];
}

static bool repeats(struct sl_slip *s, struct sl_set_entry *neighbour, size_t number)
{
    if (neighbour == NULL || number >= SHARED)
        return false;
    const struct sl_view a = *field(s, number), b = *field(&neighbour->slip, number);
    return a.len > 0 && a.len == b.len && memcmp(a.at, b.at, a.len) == 0;
}

/* ---- entries ---- */

void sl_entry_set_clear(struct sl_entry_set *s)
{
    for (size_t i = 0; i < s->count; i++) {
        sl_wipe(s->at[i] + 1, s->at[i]->bytes - FIXED_BYTES); /* a session block has keys */
        free(s->at[i]);
    }
    free(s->at);
    sl_buf_clear(&s->bundles);
    *s = (struct sl_entry_set){ 0 };
}

/* Returns whether the set has the entry. *ret is its position, or the one that it would get. */
static bool seek(const struct sl_entry_set *s, const uint8_t *block, uint64_t number,
                 const uint8_t *hash, size_t *ret)
{
    size_t from = 0, to = s->count;

    while (from < to) {
        *ret = from + (to - from) / 2;
        const struct sl_set_entry *e = s->at[*ret];
        int order = memcmp(e->block, block, sizeof e->block);
        if (order == 0)
            order = (e->record.number > number) - (e->record.number < number);
        if (order == 0)
            order = memcmp(e->hash, hash, sizeof e->hash);
        if (order == 0)
            return true;
        if (order < 0)
            from = *ret + 1;
        else
            to = *ret;
    }
    *ret = from;
    return false;
}

struct sl_set_entry *sl_entry_set_find(const struct sl_entry_set *s,
                                       const uint8_t block[SL_SHA256_BYTES], uint64_t number,
                                       const uint8_t hash[SL_SHA256_BYTES])
{
    size_t place = 0;

    return seek(s, block, number, hash, &place) ? s->at[place] : NULL;
}

/* The fields follow the struct in one allocation, unless they are shared with `neighbour`. */
static struct sl_set_entry *duplicate(struct sl_set_entry e, struct sl_set_entry *neighbour)
{
    size_t own = 0;

    for (size_t i = 0; i < FIELDS; i++)
        own += repeats(&e.slip, neighbour, i) ? 0 : field(&e.slip, i)->len;
    struct sl_set_entry *copy = malloc(sizeof e + own);
    if (copy == NULL)
        return NULL;
    uint8_t *next = (uint8_t *)(copy + 1);
    for (size_t i = 0; i < FIELDS; i++) {
        struct sl_view *f = field(&e.slip, i);
        if (repeats(&e.slip, neighbour, i)) {
            *f = *field(&neighbour->slip, i);
        } else if (f->len > 0) {
            f->at = memcpy(next, f->at, f->len);
            next += f->len;
        }
    }
    e.bytes = FIXED_BYTES + own;
    *copy = e;
    return copy;
}

sl_rc sl_entry_set_add(struct sl_entry_set *s, const struct sl_slip *slip, struct sl_err *err)
{
    const struct sl_view record = { slip->record_bytes, sizeof slip->record_bytes };
    struct sl_set_entry e = { .slip = *slip }, *neighbour = NULL;
    void *at = s->at;
    size_t place = 0;

    SL_TRY(sl_entry_record_read(record, &e.record, err));
    sl_entry_record_hash(slip->record_bytes, slip->signature, e.hash);
    sl_sha256_of(slip->session, e.block);
    if (seek(s, e.block, e.record.number, e.hash, &place))
        return SL_OK;
    SL_TRY(sl_grow(&at, s->count, &s->room, sizeof(void *), err));
    s->at = at;
    for (size_t i = place > 0 ? place - 1 : 0; i <= place && i < s->count; i++)
        if (memcmp(s->at[i]->block, e.block, sizeof e.block) == 0)
            neighbour = s->at[i];
    struct sl_set_entry *copy = duplicate(e, neighbour);
    SL_TRY(sl_have(copy, err));
    memmove(&s->at[place + 1], &s->at[place], (s->count - place) * sizeof(void *));
    s->at[place] = copy;
    s->count++;
    s->bytes += copy->bytes;
    return SL_OK;
}

sl_rc sl_entry_set_merge(struct sl_entry_set *s, const struct sl_entry_set *from,
                         struct sl_err *err)
{
    for (size_t i = 0; i < from->count; i++)
        SL_TRY(sl_entry_set_add(s, &from->at[i]->slip, err));
    for (size_t at = 0; at < from->bundles.len; at += SL_SHA256_BYTES)
        SL_TRY(sl_entry_set_note_bundle(s, from->bundles.at + at, err));
    return SL_OK;
}

/* ---- ids of bundles ---- */

static int by_id(const void *a, const void *b)
{
    return memcmp(a, b, SL_SHA256_BYTES);
}

bool sl_entry_set_has_bundle(const struct sl_entry_set *s, const uint8_t id[SL_SHA256_BYTES])
{
    const size_t count = s->bundles.len / SL_SHA256_BYTES;

    return count > 0 && bsearch(id, s->bundles.at, count, SL_SHA256_BYTES, by_id) != NULL;
}

sl_rc sl_entry_set_note_bundle(struct sl_entry_set *s, const uint8_t id[SL_SHA256_BYTES],
                               struct sl_err *err)
{
    struct sl_buf *ids = &s->bundles;
    size_t at = ids->len;

    ids->limit = (size_t)SL_ENTRY_SET_BUNDLES_MAX * SL_SHA256_BYTES;
    if (ids->len == ids->limit || sl_entry_set_has_bundle(s, id))
        return SL_OK;
    SL_TRY(sl_buf_put(ids, (struct sl_view){ id, SL_SHA256_BYTES }, err));
    for (; at > 0 && by_id(ids->at + at - SL_SHA256_BYTES, id) > 0; at -= SL_SHA256_BYTES)
        memcpy(ids->at + at, ids->at + at - SL_SHA256_BYTES, SL_SHA256_BYTES);
    memcpy(ids->at + at, id, SL_SHA256_BYTES);
    return SL_OK;
}

/* ---- the stored form ---- */

sl_rc sl_entry_set_write(const struct sl_entry_set *s, struct sl_buf *out, struct sl_err *err)
{
    struct sl_pen p = sl_pen_to(out, err);

    sl_pen_stamp(&p, MAGIC);
    sl_pen_u32(&p, (uint32_t)s->bundles.len);
    sl_pen_view(&p, sl_buf_view(&s->bundles));
    for (size_t i = 0; i < s->count; i++) {
        struct sl_slip *slip = &s->at[i]->slip;
        sl_pen_bytes(&p, slip->record_bytes, sizeof slip->record_bytes);
        sl_pen_bytes(&p, slip->signature, sizeof slip->signature);
        for (size_t n = 0; n < FIELDS; n++) {
            const bool repeated = repeats(slip, i > 0 ? s->at[i - 1] : NULL, n);
            sl_pen_u32(&p, repeated ? REPEATED : (uint32_t)field(slip, n)->len);
            if (!repeated)
                sl_pen_view(&p, *field(slip, n));
        }
    }
    return sl_pen_done(&p);
}

/* *slip holds the previous entry, or zeros. BUNDLE-2 */
static bool read_entry(struct sl_cur *c, struct sl_slip *slip)
{
    sl_cur_copy(c, slip->record_bytes, sizeof slip->record_bytes);
    sl_cur_copy(c, slip->signature, sizeof slip->signature);
    for (size_t n = 0; n < FIELDS; n++) {
        const uint32_t len = sl_cur_u32(c);
        if (len != REPEATED || n >= SHARED)
            *field(slip, n) = sl_cur_take(c, len);
    }
    return !c->spoilt && slip->session.len > 0 && slip->session.len <= SL_SESSION_BLOCK_MAX &&
           slip->heads.len <= SL_HEADS_MAX * sizeof(struct sl_head) &&
           slip->body.len + slip->care_body.len <= sl_slip_room(slip->session.len, slip->heads.len);
}

sl_rc sl_entry_set_read(struct sl_view in, struct sl_entry_set *ret, struct sl_err *err)
{
    const char *what = _("a set of journal entries");
    SL_AUTO_CLEAR(entry_set) s = { 0 };
    struct sl_cur c = sl_cur_over(in);
    struct sl_slip slip = { 0 };

    SL_TRY(sl_stamp_read(&c, MAGIC, what, err)); /* BUNDLE-1 */
    const struct sl_view ids = sl_cur_take(&c, sl_cur_u32(&c));
    c.spoilt |= ids.len % SL_SHA256_BYTES != 0 || in.len > SL_ENTRY_SET_BYTES_MAX;
    for (size_t at = 0; !c.spoilt && at < ids.len; at += SL_SHA256_BYTES)
        SL_TRY(sl_entry_set_note_bundle(&s, ids.at + at, err));
    while (!c.spoilt && c.left > 0) {
        c.spoilt = !read_entry(&c, &slip);
        if (!c.spoilt)
            SL_TRY(sl_entry_set_add(&s, &slip, err));
    }
    SL_TRY(sl_cur_end(&c, what, err));
    *ret = s;
    s = (struct sl_entry_set){ 0 }; /* NOLINT: its cleanup function reads it */
    return SL_OK;
}
