/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Parses a fragmented MP4 as a stream. Of the top-level boxes, `moov` describes the tracks, and
 * each `moof` describes the samples in the fragment after it (ISO/IEC 14496-12, section 8.8).
 */
#include "media/mp4.h"

#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "media/mp4_internal.h"

#define MOOV BOX('m', 'o', 'o', 'v')
#define MOOF BOX('m', 'o', 'o', 'f')

enum { /* what a `tfhd` or a `trun` has */
       TFHD_BASE = 0x1,
       TFHD_KIND = 0x2,
       TFHD_DURATION = 0x8,
       TFHD_SIZE = 0x10,
       TFHD_FLAGS = 0x20,
       TRUN_OFFSET = 0x1,
       TRUN_FIRST = 0x4,
       TRUN_DURATION = 0x100,
       TRUN_SIZE = 0x200,
       TRUN_FLAGS = 0x400,
       TRUN_SHIFT = 0x800,
       NO_KEY = 0x10000,
};

sl_rc mp4_broken(struct sl_err *err)
{
    return sl_fail(err, SL_E_BROKEN,
                   _("converting the video failed: ffmpeg's output is not a valid MP4 file"));
}

/* ---- boxes ---- */

uint32_t mp4_u32(struct sl_cur *c)
{
    return __builtin_bswap32(sl_cur_u32(c));
}

bool mp4_next(struct sl_cur *c, struct mp4_box *ret)
{
    if (c->left == 0 || c->spoilt)
        return false;
    uint32_t bytes = mp4_u32(c);
    ret->type = mp4_u32(c);
    ret->body = sl_cur_take(c, bytes >= 8 ? bytes - 8 : SIZE_MAX);
    return !c->spoilt;
}

struct mp4_track *mp4_track_of(struct sl_mp4 *m, uint32_t id)
{
    for (size_t i = 0; i < m->track_count; i++)
        if (m->tracks[i].id == id)
            return &m->tracks[i];
    return NULL;
}

uint32_t mp4_track_id(struct sl_view trak)
{
    struct sl_cur c = sl_cur_over(trak);
    struct mp4_box b;

    while (mp4_next(&c, &b)) {
        struct sl_cur in = sl_cur_over(b.body);
        if (b.type != BOX('t', 'k', 'h', 'd'))
            continue;
        (void)sl_cur_take(&in, 12);
        return mp4_u32(&in);
    }
    return 0;
}

/* ---- the tracks ---- */

static void read_media(struct sl_view mdia, struct mp4_track *t)
{
    struct sl_cur c = sl_cur_over(mdia);
    struct mp4_box b;

    while (mp4_next(&c, &b)) {
        struct sl_cur in = sl_cur_over(b.body);
        if (b.type == BOX('m', 'd', 'h', 'd')) {
            (void)sl_cur_take(&in, 12);
            t->scale = mp4_u32(&in);
        } else if (b.type == BOX('h', 'd', 'l', 'r')) {
            (void)sl_cur_take(&in, 8);
            t->film = mp4_u32(&in) == BOX('v', 'i', 'd', 'e');
        }
    }
}

static sl_rc read_track(struct sl_mp4 *m, struct sl_view trak, struct sl_err *err)
{
    struct sl_cur c = sl_cur_over(trak);
    struct mp4_track t = { .id = mp4_track_id(trak) };
    struct mp4_box b;

    while (mp4_next(&c, &b))
        if (b.type == BOX('m', 'd', 'i', 'a'))
            read_media(b.body, &t);
    if (c.spoilt || t.id == 0 || t.scale == 0 || m->track_count == SL_MP4_TRACKS_MAX ||
        mp4_track_of(m, t.id) != NULL)
        return mp4_broken(err);
    m->tracks[m->track_count++] = t;
    return SL_OK;
}

/* What samples are like that say nothing of their own. */
static void read_defaults(struct sl_mp4 *m, struct sl_view mvex)
{
    struct sl_cur c = sl_cur_over(mvex);
    struct mp4_box b;

    while (mp4_next(&c, &b)) {
        struct sl_cur in = sl_cur_over(b.body);
        (void)sl_cur_take(&in, 4);
        struct mp4_track *t = mp4_track_of(m, mp4_u32(&in));
        if (b.type != BOX('t', 'r', 'e', 'x') || t == NULL)
            continue;
        (void)sl_cur_take(&in, 4);
        t->duration = mp4_u32(&in);
        t->size = mp4_u32(&in);
        t->flags = mp4_u32(&in);
    }
}

static sl_rc read_moov(struct sl_mp4 *m, struct sl_err *err)
{
    struct sl_cur c = sl_cur_over(sl_buf_view(&m->moov)), again = c;
    struct mp4_box b;

    while (mp4_next(&c, &b))
        if (b.type == BOX('t', 'r', 'a', 'k'))
            SL_TRY(read_track(m, b.body, err));
    while (mp4_next(&again, &b))
        if (b.type == BOX('m', 'v', 'e', 'x'))
            read_defaults(m, b.body);
    return c.spoilt || m->track_count == 0 ? mp4_broken(err) : SL_OK;
}

/* ---- the samples ---- */

static sl_rc add(struct mp4_list *l, uint32_t value, struct sl_err *err)
{
    void *at = l->at;

    SL_TRY(sl_grow(&at, l->count, &l->room, sizeof *l->at, err));
    l->at = at;
    l->at[l->count++] = value;
    return SL_OK;
}

static sl_rc add_run(struct mp4_runs *r, uint32_t value, struct sl_err *err)
{
    void *at = r->at;

    if (r->count > 0 && r->at[r->count - 1].value == value) {
        r->at[r->count - 1].count++;
        return SL_OK;
    }
    SL_TRY(sl_grow(&at, r->count, &r->room, sizeof *r->at, err));
    r->at = at;
    r->at[r->count++] = (struct mp4_run){ 1, value };
    return SL_OK;
}

struct fragment { /* of one track */
    struct mp4_track *track;
    uint64_t base;
    uint32_t duration, size, flags;
};

static sl_rc read_head(struct sl_mp4 *m, struct sl_view tfhd, struct fragment *ret,
                       struct sl_err *err)
{
    struct sl_cur c = sl_cur_over(tfhd);
    uint32_t has = mp4_u32(&c);

    ret->track = mp4_track_of(m, mp4_u32(&c));
    if (ret->track == NULL)
        return mp4_broken(err);
    ret->base = m->box_at;
    if ((has & TFHD_BASE) != 0) {
        uint64_t high = mp4_u32(&c);
        ret->base = high << 32 | mp4_u32(&c);
    }
    if ((has & TFHD_KIND) != 0)
        (void)mp4_u32(&c);
    ret->duration = (has & TFHD_DURATION) != 0 ? mp4_u32(&c) : ret->track->duration;
    ret->size = (has & TFHD_SIZE) != 0 ? mp4_u32(&c) : ret->track->size;
    ret->flags = (has & TFHD_FLAGS) != 0 ? mp4_u32(&c) : ret->track->flags;
    return c.spoilt ? mp4_broken(err) : SL_OK;
}

/* One after the other in a chunk of the file. */
static sl_rc read_run(struct sl_mp4 *m, struct sl_view trun, const struct fragment *f,
                      struct sl_err *err)
{
    struct sl_cur c = sl_cur_over(trun);
    struct mp4_track *t = f->track;
    uint32_t has = mp4_u32(&c), count = mp4_u32(&c);
    uint64_t at = f->base;

    if ((has & TRUN_OFFSET) != 0)
        at += (uint64_t)(int64_t)(int32_t)mp4_u32(&c);
    uint32_t first = (has & TRUN_FIRST) != 0 ? mp4_u32(&c) : f->flags;
    if (c.spoilt || count == 0 || count > SL_MP4_SAMPLES_MAX - m->samples || at > UINT32_MAX)
        return mp4_broken(err);
    m->samples += count;
    SL_TRY(add(&t->chunks, (uint32_t)at, err));
    SL_TRY(add_run(&t->in_chunks, count, err));
    for (uint32_t i = 0; i < count; i++) {
        uint32_t duration = (has & TRUN_DURATION) != 0 ? mp4_u32(&c) : f->duration;
        uint32_t size = (has & TRUN_SIZE) != 0 ? mp4_u32(&c) : f->size;
        uint32_t flags = (has & TRUN_FLAGS) != 0 ? mp4_u32(&c) : i == 0 ? first : f->flags;
        uint32_t shift = (has & TRUN_SHIFT) != 0 ? mp4_u32(&c) : 0;
        if (c.spoilt)
            return mp4_broken(err);
        SL_TRY(add(&t->sizes, size, err));
        SL_TRY(add_run(&t->durations, duration, err));
        SL_TRY(add_run(&t->offsets, shift, err));
        if ((flags & NO_KEY) == 0)
            SL_TRY(add(&t->keys, (uint32_t)t->sizes.count, err));
        t->shifts |= shift != 0;
        t->ticks += duration;
        at += size;
    }
    m->reach = at > m->reach ? at : m->reach;
    return SL_OK;
}

static sl_rc read_fragment(struct sl_mp4 *m, struct sl_view traf, struct sl_err *err)
{
    struct sl_cur c = sl_cur_over(traf);
    struct fragment f = { 0 };
    struct mp4_box b;

    while (mp4_next(&c, &b)) {
        if (b.type == BOX('t', 'f', 'h', 'd'))
            SL_TRY(read_head(m, b.body, &f, err));
        if (b.type == BOX('t', 'r', 'u', 'n') && f.track == NULL)
            return mp4_broken(err);
        if (b.type == BOX('t', 'r', 'u', 'n'))
            SL_TRY(read_run(m, b.body, &f, err));
    }
    return c.spoilt ? mp4_broken(err) : SL_OK;
}

static sl_rc read_moof(struct sl_mp4 *m, struct sl_err *err)
{
    struct sl_cur c = sl_cur_over(sl_buf_view(&m->box));
    struct mp4_box b;

    while (mp4_next(&c, &b))
        if (b.type == BOX('t', 'r', 'a', 'f'))
            SL_TRY(read_fragment(m, b.body, err));
    return c.spoilt ? mp4_broken(err) : SL_OK;
}

/* ---- the file ---- */

sl_rc sl_mp4_new(struct sl_mp4 **ret, struct sl_err *err)
{
    SL_AUTO_FREE(mp4) *m = calloc(1, sizeof *m);

    SL_TRY(sl_have(m, err));
    m->box = sl_buf_upto(SL_MP4_FRONT_MAX);
    m->moov = sl_buf_upto(SL_MP4_FRONT_MAX);
    *ret = SL_TAKE(m);
    return SL_OK;
}

void sl_mp4_free(struct sl_mp4 *m)
{
    if (m == NULL)
        return;
    for (size_t i = 0; i < m->track_count; i++) {
        struct mp4_track *t = &m->tracks[i];
        free(t->durations.at);
        free(t->offsets.at);
        free(t->in_chunks.at);
        free(t->sizes.at);
        free(t->keys.at);
        free(t->chunks.at);
    }
    sl_buf_clear(&m->box);
    sl_buf_clear(&m->moov);
    free(m);
}

static bool is_kept(const struct sl_mp4 *m)
{
    return m->type == MOOV || m->type == MOOF;
}

/* Its eight bytes are there: only what is larger than any copy would have a longer length. */
static sl_rc begin_box(struct sl_mp4 *m, struct sl_err *err)
{
    struct sl_cur c = sl_cur_over((struct sl_view){ m->head, sizeof m->head });
    uint32_t bytes = mp4_u32(&c);

    m->type = mp4_u32(&c);
    m->head_len = 0;
    bool told = m->front > 0; /* of the tracks: once, and before there is a fragment */
    if (bytes < 8 || (is_kept(m) && bytes > SL_MP4_FRONT_MAX) || (m->type == MOOV && told) ||
        (m->type == MOOF && !told))
        return mp4_broken(err);
    m->left = bytes - 8;
    m->box.len = 0;
    if (m->type == MOOV)
        m->front = m->box_at + 8;
    return SL_OK;
}

static sl_rc end_box(struct sl_mp4 *m, struct sl_err *err)
{
    if (m->type == MOOV) {
        SL_TRY(sl_buf_put(&m->moov, sl_buf_view(&m->box), err));
        return read_moov(m, err);
    }
    return m->type == MOOF ? read_moof(m, err) : SL_OK;
}

sl_rc sl_mp4_put(struct sl_mp4 *m, struct sl_view in, struct sl_err *err)
{
    while (in.len > 0) {
        size_t now = sizeof m->head - m->head_len;
        bool in_box = m->left > 0;
        if (in_box)
            now = m->left < in.len ? (size_t)m->left : in.len;
        now = now < in.len ? now : in.len;
        const struct sl_view piece = { in.at, now };
        if (!in_box && m->head_len == 0)
            m->box_at = m->at;
        m->at += now;
        in.at += now;
        in.len -= now;
        if (in_box) {
            if (is_kept(m))
                SL_TRY(sl_buf_put(&m->box, piece, err));
            m->left -= now;
        } else {
            memcpy(m->head + m->head_len, piece.at, now);
            m->head_len += now;
            if (m->head_len < sizeof m->head)
                return SL_OK;
            SL_TRY(begin_box(m, err));
        }
        if (m->left == 0)
            SL_TRY(end_box(m, err));
    }
    return SL_OK;
}

uint64_t sl_mp4_frames(const struct sl_mp4 *m)
{
    for (size_t i = 0; i < m->track_count; i++)
        if (m->tracks[i].film)
            return m->tracks[i].sizes.count;
    return 0;
}

void sl_mp4_set_reel(struct sl_mp4 *m, struct sl_view reel)
{
    m->reel = reel;
}

uint64_t sl_mp4_front(const struct sl_mp4 *m)
{
    return m->front;
}
