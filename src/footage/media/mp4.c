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

/* These flags say which optional fields a `tfhd` or `trun` box contains. */
enum {
    TFHD_BASE = 0x1,
    TFHD_DESCRIPTION = 0x2,
    TFHD_DURATION = 0x8,
    TFHD_SIZE = 0x10,
    TFHD_FLAGS = 0x20,
    TRUN_OFFSET = 0x1,
    TRUN_FIRST_FLAGS = 0x4,
    TRUN_DURATION = 0x100,
    TRUN_SIZE = 0x200,
    TRUN_FLAGS = 0x400,
    TRUN_TIME_OFFSET = 0x800,
    NOT_KEY_FRAME = 0x10000,
};

sl_rc mp4_fail_invalid(struct sl_err *err)
{
    return sl_fail(err, SL_E_BROKEN,
                   _("converting the video failed: ffmpeg's output is not a valid MP4 file"));
}

/* ---- reading MP4 boxes ---- */

uint32_t mp4_read_u32(struct sl_cur *c)
{
    return __builtin_bswap32(sl_cur_u32(c));
}

bool mp4_next_box(struct sl_cur *c, struct mp4_box *ret)
{
    if (c->left == 0 || c->failed)
        return false;
    uint32_t bytes = mp4_read_u32(c);
    ret->type = mp4_read_u32(c);
    ret->body = sl_cur_take(c, bytes >= 8 ? bytes - 8 : SIZE_MAX);
    return !c->failed;
}

struct mp4_track *mp4_find_track(struct sl_mp4 *m, uint32_t id)
{
    for (size_t i = 0; i < m->track_count; i++)
        if (m->tracks[i].id == id)
            return &m->tracks[i];
    return NULL;
}

uint32_t mp4_read_track_id(struct sl_view trak)
{
    struct sl_cur c = sl_cur_over(trak);
    struct mp4_box b;

    while (mp4_next_box(&c, &b)) {
        struct sl_cur in = sl_cur_over(b.body);
        if (b.type != BOX('t', 'k', 'h', 'd'))
            continue;
        (void)sl_cur_take(&in, 12);
        return mp4_read_u32(&in);
    }
    return 0;
}

/* ---- parsing the tracks ---- */

static void read_media_box(struct sl_view mdia, struct mp4_track *t)
{
    struct sl_cur c = sl_cur_over(mdia);
    struct mp4_box b;

    while (mp4_next_box(&c, &b)) {
        struct sl_cur in = sl_cur_over(b.body);
        if (b.type == BOX('m', 'd', 'h', 'd')) {
            (void)sl_cur_take(&in, 12);
            t->timescale = mp4_read_u32(&in);
        } else if (b.type == BOX('h', 'd', 'l', 'r')) {
            (void)sl_cur_take(&in, 8);
            const uint32_t handler = mp4_read_u32(&in);
            t->is_video = handler == BOX('v', 'i', 'd', 'e');
            t->is_sound = handler == BOX('s', 'o', 'u', 'n');
        }
    }
}

static sl_rc add_track(struct sl_mp4 *m, struct sl_view trak, struct sl_err *err)
{
    struct sl_cur c = sl_cur_over(trak);
    struct mp4_track t = { .id = mp4_read_track_id(trak) };
    struct mp4_box b;

    while (mp4_next_box(&c, &b))
        if (b.type == BOX('m', 'd', 'i', 'a'))
            read_media_box(b.body, &t);
    if (c.failed || t.id == 0 || t.timescale == 0 || m->track_count == SL_MP4_TRACKS_MAX ||
        mp4_find_track(m, t.id) != NULL)
        return mp4_fail_invalid(err);
    m->tracks[m->track_count++] = t;
    return SL_OK;
}

/* Reads each track's default sample duration, size and flags from the `trex` boxes. */
static void read_sample_defaults(struct sl_mp4 *m, struct sl_view mvex)
{
    struct sl_cur c = sl_cur_over(mvex);
    struct mp4_box b;

    while (mp4_next_box(&c, &b)) {
        struct sl_cur in = sl_cur_over(b.body);
        (void)sl_cur_take(&in, 4);
        struct mp4_track *t = mp4_find_track(m, mp4_read_u32(&in));
        if (b.type != BOX('t', 'r', 'e', 'x') || t == NULL)
            continue;
        (void)sl_cur_take(&in, 4);
        t->duration = mp4_read_u32(&in);
        t->size = mp4_read_u32(&in);
        t->flags = mp4_read_u32(&in);
    }
}

static sl_rc parse_moov_box(struct sl_mp4 *m, struct sl_err *err)
{
    struct sl_cur c = sl_cur_over(sl_buf_view(&m->moov)), second_pass = c;
    struct mp4_box b;

    while (mp4_next_box(&c, &b))
        if (b.type == BOX('t', 'r', 'a', 'k'))
            SL_TRY(add_track(m, b.body, err));
    while (mp4_next_box(&second_pass, &b))
        if (b.type == BOX('m', 'v', 'e', 'x'))
            read_sample_defaults(m, b.body);
    return c.failed || m->track_count == 0 ? mp4_fail_invalid(err) : SL_OK;
}

/* ---- parsing the samples ---- */

static sl_rc append_to_list(struct mp4_list *l, uint32_t value, struct sl_err *err)
{
    void *at = l->at;

    SL_TRY(sl_array_grow(&at, l->count, &l->capacity, sizeof *l->at, err));
    l->at = at;
    l->at[l->count++] = value;
    return SL_OK;
}

static sl_rc append_run_length_encoded(struct mp4_runs *r, uint32_t value, struct sl_err *err)
{
    void *at = r->at;

    if (r->count > 0 && r->at[r->count - 1].value == value) {
        r->at[r->count - 1].count++;
        return SL_OK;
    }
    SL_TRY(sl_array_grow(&at, r->count, &r->capacity, sizeof *r->at, err));
    r->at = at;
    r->at[r->count++] = (struct mp4_run){ 1, value };
    return SL_OK;
}

struct track_fragment {
    struct mp4_track *track;
    uint64_t base;
    uint32_t duration, size, flags;
};

static sl_rc read_fragment_header(struct sl_mp4 *m, struct sl_view tfhd, struct track_fragment *ret,
                                  struct sl_err *err)
{
    struct sl_cur c = sl_cur_over(tfhd);
    uint32_t present = mp4_read_u32(&c);

    ret->track = mp4_find_track(m, mp4_read_u32(&c));
    if (ret->track == NULL)
        return mp4_fail_invalid(err);
    ret->base = m->box_offset;
    if ((present & TFHD_BASE) != 0) {
        uint64_t high = mp4_read_u32(&c);
        ret->base = high << 32 | mp4_read_u32(&c);
    }
    if ((present & TFHD_DESCRIPTION) != 0)
        (void)mp4_read_u32(&c);
    ret->duration = (present & TFHD_DURATION) != 0 ? mp4_read_u32(&c) : ret->track->duration;
    ret->size = (present & TFHD_SIZE) != 0 ? mp4_read_u32(&c) : ret->track->size;
    ret->flags = (present & TFHD_FLAGS) != 0 ? mp4_read_u32(&c) : ret->track->flags;
    return c.failed ? mp4_fail_invalid(err) : SL_OK;
}

/* Parses a `trun` box. Its samples are contiguous in the file, so they become one chunk in the
 * index. */
static sl_rc add_trun_samples_to_index(struct sl_mp4 *m, struct sl_view trun,
                                       const struct track_fragment *f, struct sl_err *err)
{
    struct sl_cur c = sl_cur_over(trun);
    struct mp4_track *t = f->track;
    uint32_t present = mp4_read_u32(&c), count = mp4_read_u32(&c);
    uint64_t at = f->base;

    if ((present & TRUN_OFFSET) != 0)
        at += (uint64_t)(int64_t)(int32_t)mp4_read_u32(&c);
    uint32_t first_flags = (present & TRUN_FIRST_FLAGS) != 0 ? mp4_read_u32(&c) : f->flags;
    if (c.failed || count == 0 || count > SL_MP4_SAMPLES_MAX - m->samples || at > UINT32_MAX)
        return mp4_fail_invalid(err);
    m->samples += count;
    SL_TRY(append_to_list(&t->chunk_offsets, (uint32_t)at, err));
    SL_TRY(append_run_length_encoded(&t->samples_per_chunk, count, err));
    for (uint32_t i = 0; i < count; i++) {
        uint32_t duration = (present & TRUN_DURATION) != 0 ? mp4_read_u32(&c) : f->duration;
        uint32_t size = (present & TRUN_SIZE) != 0 ? mp4_read_u32(&c) : f->size;
        uint32_t flags = (present & TRUN_FLAGS) != 0 ? mp4_read_u32(&c)
                         : i == 0                    ? first_flags
                                                     : f->flags;
        uint32_t time_offset = (present & TRUN_TIME_OFFSET) != 0 ? mp4_read_u32(&c) : 0;
        if (c.failed)
            return mp4_fail_invalid(err);
        SL_TRY(append_to_list(&t->sizes, size, err));
        SL_TRY(append_run_length_encoded(&t->durations, duration, err));
        SL_TRY(append_run_length_encoded(&t->time_offsets, time_offset, err));
        if ((flags & NOT_KEY_FRAME) == 0)
            SL_TRY(append_to_list(&t->key_frames, (uint32_t)t->sizes.count, err));
        t->has_time_offsets |= time_offset != 0;
        t->ticks += duration;
        at += size;
    }
    m->samples_end = at > m->samples_end ? at : m->samples_end;
    return SL_OK;
}

static sl_rc read_track_fragment(struct sl_mp4 *m, struct sl_view traf, struct sl_err *err)
{
    struct sl_cur c = sl_cur_over(traf);
    struct track_fragment f = { 0 };
    struct mp4_box b;

    while (mp4_next_box(&c, &b)) {
        if (b.type == BOX('t', 'f', 'h', 'd'))
            SL_TRY(read_fragment_header(m, b.body, &f, err));
        if (b.type == BOX('t', 'r', 'u', 'n') && f.track == NULL)
            return mp4_fail_invalid(err);
        if (b.type == BOX('t', 'r', 'u', 'n'))
            SL_TRY(add_trun_samples_to_index(m, b.body, &f, err));
    }
    return c.failed ? mp4_fail_invalid(err) : SL_OK;
}

static sl_rc parse_moof_box(struct sl_mp4 *m, struct sl_err *err)
{
    struct sl_cur c = sl_cur_over(sl_buf_view(&m->box));
    struct mp4_box b;

    while (mp4_next_box(&c, &b))
        if (b.type == BOX('t', 'r', 'a', 'f'))
            SL_TRY(read_track_fragment(m, b.body, err));
    return c.failed ? mp4_fail_invalid(err) : SL_OK;
}

/* ---- parsing the top-level boxes ---- */

sl_rc sl_mp4_indexer_new(struct sl_mp4 **ret, struct sl_err *err)
{
    SL_AUTO_FREE(mp4) *m = calloc(1, sizeof *m);

    SL_TRY(sl_check_alloc(m, err));
    m->box = sl_buf_upto(SL_MP4_INDEX_BOX_MAX);
    m->moov = sl_buf_upto(SL_MP4_INDEX_BOX_MAX);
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
        free(t->time_offsets.at);
        free(t->samples_per_chunk.at);
        free(t->sizes.at);
        free(t->key_frames.at);
        free(t->chunk_offsets.at);
    }
    sl_buf_clear(&m->box);
    sl_buf_clear(&m->moov);
    free(m);
}

static bool is_in_metadata_box(const struct sl_mp4 *m)
{
    return m->type == MOOV || m->type == MOOF;
}

/* Parses the 8-byte header of a box. 64-bit sizes are not supported, because no converted clip is
 * large enough to need them. */
static sl_rc parse_box_header(struct sl_mp4 *m, struct sl_err *err)
{
    struct sl_cur c = sl_cur_over((struct sl_view){ m->header, sizeof m->header });
    uint32_t bytes = mp4_read_u32(&c);

    m->type = mp4_read_u32(&c);
    m->header_len = 0;
    /* The `moov` box describes the tracks. It must appear once, before any fragment. */
    bool seen_moov = m->patch_end > 0;
    if (bytes < 8 || (is_in_metadata_box(m) && bytes > SL_MP4_INDEX_BOX_MAX) ||
        (m->type == MOOV && seen_moov) || (m->type == MOOF && !seen_moov))
        return mp4_fail_invalid(err);
    m->left = bytes - 8;
    m->box.len = 0;
    if (m->type == MOOV)
        m->patch_end = m->box_offset + 8;
    return SL_OK;
}

static sl_rc parse_completed_box(struct sl_mp4 *m, struct sl_err *err)
{
    if (m->type == MOOV) {
        SL_TRY(sl_buf_put(&m->moov, sl_buf_view(&m->box), err));
        return parse_moov_box(m, err);
    }
    return m->type == MOOF ? parse_moof_box(m, err) : SL_OK;
}

sl_rc sl_mp4_index_fragments(struct sl_mp4 *m, struct sl_view in, struct sl_err *err)
{
    while (in.len > 0) {
        size_t step = sizeof m->header - m->header_len;
        bool in_box = m->left > 0;
        if (in_box)
            step = m->left < in.len ? (size_t)m->left : in.len;
        step = step < in.len ? step : in.len;
        const struct sl_view piece = { in.at, step };
        if (!in_box && m->header_len == 0)
            m->box_offset = m->position;
        m->position += step;
        in.at += step;
        in.len -= step;
        if (in_box) {
            if (is_in_metadata_box(m))
                SL_TRY(sl_buf_put(&m->box, piece, err));
            m->left -= step;
        } else {
            memcpy(m->header + m->header_len, piece.at, step);
            m->header_len += step;
            if (m->header_len < sizeof m->header)
                return SL_OK;
            SL_TRY(parse_box_header(m, err));
        }
        if (m->left == 0)
            SL_TRY(parse_completed_box(m, err));
    }
    return SL_OK;
}

uint64_t sl_mp4_duration_ms(const struct sl_mp4 *m)
{
    const struct mp4_track *t = m->tracks;

    return m->track_count > 0 && t->timescale > 0 ? t->ticks * 1000 / t->timescale : 0;
}

uint64_t sl_mp4_frame_count(const struct sl_mp4 *m)
{
    for (size_t i = 0; i < m->track_count; i++)
        if (m->tracks[i].is_video)
            return m->tracks[i].sizes.count;
    return 0;
}

void sl_mp4_set_reel(struct sl_mp4 *m, struct sl_view reel)
{
    m->reel = reel;
}

void sl_mp4_set_timecode(struct sl_mp4 *m, struct sl_media_timecode timecode)
{
    m->timecode = timecode;
}

uint64_t sl_mp4_patch_end_offset(const struct sl_mp4 *m)
{
    return m->patch_end;
}
