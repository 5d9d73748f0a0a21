/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Writes the index of an ordinary MP4: a copy of the initial `moov`, plus the tables of all samples
 * and the durations that were unknown at the start (ISO/IEC 14496-12, sections 8.2 to 8.7).
 */
#include <string.h>

#include "base/message.h"
#include "media/mp4_internal.h"

#define DEPTH_MAX   8u
#define TMCD_FIELDS 26u /* bytes of a timecode description before its `name` box */

struct pen { /* after a failure it writes nothing more */
    struct sl_buf *to;
    sl_rc rc;
    struct sl_err *err;
};

static void put(struct pen *p, struct sl_view in)
{
    if (p->rc == SL_OK && in.len > 0)
        p->rc = sl_buf_put(p->to, in, p->err);
}

static void put_u32(struct pen *p, uint32_t value)
{
    const uint32_t high_first = __builtin_bswap32(value);

    put(p, (struct sl_view){ (const uint8_t *)&high_first, sizeof high_first });
}

/* Its length is known when it ends. */
static size_t begin(struct pen *p, uint32_t type)
{
    size_t at = p->to->len;

    put_u32(p, 0);
    put_u32(p, type);
    return at;
}

static void end(struct pen *p, size_t at)
{
    uint32_t bytes = __builtin_bswap32((uint32_t)(p->to->len - at));

    if (p->rc == SL_OK)
        memcpy(p->to->at + at, &bytes, sizeof bytes);
}

static void change(struct pen *p, size_t at, uint32_t value)
{
    uint32_t high_first = __builtin_bswap32(value);

    if (p->rc == SL_OK)
        memcpy(p->to->at + at, &high_first, sizeof high_first);
}

/* ---- tables ---- */

static void put_runs(struct pen *p, uint32_t type, uint32_t version, const struct mp4_runs *r)
{
    size_t box = begin(p, type);

    put_u32(p, version << 24);
    put_u32(p, (uint32_t)r->count);
    for (size_t i = 0; i < r->count; i++) {
        put_u32(p, r->at[i].count);
        put_u32(p, r->at[i].value);
    }
    end(p, box);
}

static void put_list(struct pen *p, uint32_t type, const struct mp4_list *l, bool sizes)
{
    size_t box = begin(p, type);

    put_u32(p, 0);
    if (sizes) /* no size that all have */
        put_u32(p, 0);
    put_u32(p, (uint32_t)l->count);
    for (size_t i = 0; i < l->count; i++)
        put_u32(p, l->at[i]);
    end(p, box);
}

/* Which chunk is the first that has so many samples. */
static void put_in_chunks(struct pen *p, const struct mp4_runs *r)
{
    size_t box = begin(p, BOX('s', 't', 's', 'c'));
    uint32_t first = 1;

    put_u32(p, 0);
    put_u32(p, (uint32_t)r->count);
    for (size_t i = 0; i < r->count; i++) {
        put_u32(p, first);
        put_u32(p, r->at[i].value);
        put_u32(p, 1);
        first += r->at[i].count;
    }
    end(p, box);
}

/* Copy the body of a `stsd` box. If it describes timecode, add the reel name as QuickTime does. */
static void put_description(struct pen *p, struct sl_view stsd, struct sl_view reel)
{
    struct sl_cur c = sl_cur_over(stsd);
    const struct sl_view head = sl_cur_take(&c, 8);
    struct mp4_box b;

    if (reel.len == 0 || !mp4_next(&c, &b) || b.type != BOX('t', 'm', 'c', 'd') ||
        b.body.len < TMCD_FIELDS) {
        put(p, stsd);
        return;
    }
    put(p, head);
    size_t entry = begin(p, b.type);
    put(p, (struct sl_view){ b.body.at, TMCD_FIELDS });
    size_t name = begin(p, BOX('n', 'a', 'm', 'e'));
    put_u32(p, (uint32_t)reel.len << 16); /* 16 bits of length, then language 0 */
    put(p, reel);
    end(p, name);
    end(p, entry);
}

static void put_tables(struct pen *p, struct sl_view stbl, const struct mp4_track *t,
                       struct sl_view reel)
{
    size_t box = begin(p, BOX('s', 't', 'b', 'l'));
    struct sl_cur c = sl_cur_over(stbl);
    struct mp4_box b;

    while (mp4_next(&c, &b)) {
        if (b.type != BOX('s', 't', 's', 'd'))
            continue;
        size_t kinds = begin(p, b.type);
        put_description(p, b.body, reel);
        end(p, kinds);
    }
    put_runs(p, BOX('s', 't', 't', 's'), 0, &t->durations);
    if (t->shifts)
        put_runs(p, BOX('c', 't', 't', 's'), 1, &t->offsets);
    if (t->keys.count < t->sizes.count)
        put_list(p, BOX('s', 't', 's', 's'), &t->keys, false);
    put_in_chunks(p, &t->in_chunks);
    put_list(p, BOX('s', 't', 's', 'z'), &t->sizes, true);
    put_list(p, BOX('s', 't', 'c', 'o'), &t->chunks, false);
    end(p, box);
}

/* ---- lengths ---- */

/* In the film's ticks; UINT32_MAX where it is longer than such a file can say. */
static uint32_t length_from(const struct mp4_track *t, uint64_t from, uint32_t scale)
{
    uint64_t ticks = 0;

    if (__builtin_mul_overflow(t->ticks > from ? t->ticks - from : 0, (uint64_t)scale, &ticks))
        return UINT32_MAX;
    ticks = ticks / t->scale + (ticks % t->scale != 0); /* or an edit would cut the last sample */
    return ticks < UINT32_MAX ? (uint32_t)ticks : UINT32_MAX;
}

static uint32_t length_of(const struct mp4_track *t, uint32_t scale)
{
    return length_from(t, 0, scale);
}

struct writing {
    struct pen pen;
    struct sl_mp4 *mp4;
    uint32_t scale, longest;
};

/* In fragments a length of 0 is "to the end". `at`: where the box's body was written. */
static void set_edits(struct writing *w, size_t at, struct sl_view body, const struct mp4_track *t)
{
    struct sl_cur c = sl_cur_over(body);
    uint32_t version = mp4_u32(&c), count = mp4_u32(&c);

    for (uint32_t i = 0; version == 0 && i < count && !c.spoilt; i++) {
        uint32_t own = mp4_u32(&c);
        uint32_t from = mp4_u32(&c);
        (void)sl_cur_take(&c, 4);
        if (own == 0 && !c.spoilt)
            change(&w->pen, at + 8 + 12 * (size_t)i, length_from(t, from, w->scale));
    }
}

/* A head of these kinds has its length there, where its version is 0. */
static void set_length(struct writing *w, const struct mp4_box *b, size_t at,
                       const struct mp4_track *t)
{
    bool film = b->type == BOX('m', 'v', 'h', 'd'), media = b->type == BOX('m', 'd', 'h', 'd');
    bool track = b->type == BOX('t', 'k', 'h', 'd');

    if (!film && !media && !track)
        return;
    if (b->body.len < 24 || b->body.at[0] != 0 || (!film && t == NULL)) {
        w->pen.rc = w->pen.rc == SL_OK ? mp4_broken(w->pen.err) : w->pen.rc;
        return;
    }
    if (film)
        change(&w->pen, at + 16, w->longest);
    else if (track)
        change(&w->pen, at + 20, length_of(t, w->scale));
    else
        change(&w->pen, at + 16, t->ticks < UINT32_MAX ? (uint32_t)t->ticks : UINT32_MAX);
}

static bool has_boxes(uint32_t type)
{
    return type == BOX('t', 'r', 'a', 'k') || type == BOX('m', 'd', 'i', 'a') ||
           type == BOX('m', 'i', 'n', 'f') || type == BOX('e', 'd', 't', 's');
}

static void write_boxes(struct writing *w, struct sl_view in, const struct mp4_track *t,
                        unsigned depth)
{
    struct sl_cur c = sl_cur_over(in);
    struct mp4_box b;

    while (mp4_next(&c, &b) && w->pen.rc == SL_OK) {
        if (b.type == BOX('m', 'v', 'e', 'x')) /* there are no fragments any more */
            continue;
        if (b.type == BOX('t', 'r', 'a', 'k'))
            t = mp4_track_of(w->mp4, mp4_track_id(b.body));
        if (b.type == BOX('s', 't', 'b', 'l') && t != NULL) {
            put_tables(&w->pen, b.body, t, w->mp4->reel);
            continue;
        }
        size_t box = begin(&w->pen, b.type), at = w->pen.to->len;
        if (has_boxes(b.type) && depth < DEPTH_MAX)
            write_boxes(w, b.body, t, depth + 1);
        else
            put(&w->pen, b.body);
        set_length(w, &b, at, t);
        if (b.type == BOX('e', 'l', 's', 't') && t != NULL)
            set_edits(w, at, b.body, t);
        end(&w->pen, box);
    }
}

static uint32_t scale_of(struct sl_view moov)
{
    struct sl_cur c = sl_cur_over(moov);
    struct mp4_box b;

    while (mp4_next(&c, &b)) {
        struct sl_cur in = sl_cur_over(b.body);
        if (b.type != BOX('m', 'v', 'h', 'd'))
            continue;
        (void)sl_cur_take(&in, 12);
        return mp4_u32(&in);
    }
    return 0;
}

sl_rc sl_mp4_end(struct sl_mp4 *m, uint8_t patch[SL_MP4_PATCH], struct sl_buf *ret,
                 struct sl_err *err)
{
    const struct sl_view moov = sl_buf_view(&m->moov);
    struct writing w = { .pen = { ret, SL_OK, err }, .mp4 = m, .scale = scale_of(moov) };
    const uint64_t all = m->at + 8 - m->front; /* from the front's index on */

    if (m->front == 0 || m->left > 0 || m->head_len > 0 || m->samples == 0 || w.scale == 0 ||
        m->reach > m->at)
        return mp4_broken(err);
    if (all > UINT32_MAX)
        return sl_fail(err, SL_E_BROKEN, _("the converted copy of this file is larger than 4 GB"));
    for (size_t i = 0; i < m->track_count; i++) {
        uint32_t length = length_of(&m->tracks[i], w.scale);
        w.longest = length > w.longest ? length : w.longest;
    }
    size_t box = begin(&w.pen, BOX('m', 'o', 'o', 'v'));
    write_boxes(&w, moov, NULL, 0);
    end(&w.pen, box);
    SL_TRY(w.pen.rc);
    const uint32_t head[] = { __builtin_bswap32((uint32_t)all),
                              __builtin_bswap32(BOX('m', 'd', 'a', 't')) };
    memcpy(patch, head, sizeof head);
    return SL_OK;
}
