/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Writes the index of an ordinary MP4: a copy of the initial `moov`, plus the tables of all samples
 * and the durations that were unknown at the start (ISO/IEC 14496-12, sections 8.2 to 8.7).
 */
#include <string.h>

#include "base/message.h"
#include "media/mp4_internal.h"

#define DEPTH_MAX          8u
#define TMCD_FIELDS        26u /* bytes of a timecode description before its `name` box */
#define TMCD_SAMPLE_BYTES  4u
#define UNDEFINED_LANGUAGE 0x55c40000u
#define ENABLED_IN_MOVIE   3u /* flags of a track */

enum { TMCD_DROP_FRAME = 1, TMCD_WRAPS_AT_24_HOURS = 2 };

#define PUT_BOX(out, type, ...)                                                                    \
    put_box_of_numbers(out, type, (const uint32_t[]){ __VA_ARGS__ },                               \
                       sizeof((const uint32_t[]){ __VA_ARGS__ }) / sizeof(uint32_t))

/* After the first failure, further writes do nothing. */
struct box_writer {
    struct sl_buf *buf;
    sl_rc rc;
    struct sl_err *err;
};

static void put_bytes(struct box_writer *out, struct sl_view in)
{
    if (out->rc == SL_OK && in.len > 0)
        out->rc = sl_buf_put(out->buf, in, out->err);
}

static void put_u32(struct box_writer *out, uint32_t value)
{
    const uint32_t big_endian = __builtin_bswap32(value);

    put_bytes(out, (struct sl_view){ (const uint8_t *)&big_endian, sizeof big_endian });
}

/* Writes a box header with a size of 0, and returns its offset so that end_box() can fill in the
 * size. */
static size_t begin_box(struct box_writer *out, uint32_t type)
{
    size_t at = out->buf->len;

    put_u32(out, 0);
    put_u32(out, type);
    return at;
}

static void end_box(struct box_writer *out, size_t at)
{
    uint32_t bytes = __builtin_bswap32((uint32_t)(out->buf->len - at));

    if (out->rc == SL_OK)
        memcpy(out->buf->at + at, &bytes, sizeof bytes);
}

static void patch_u32(struct box_writer *out, size_t at, uint32_t value)
{
    uint32_t big_endian = __builtin_bswap32(value);

    if (out->rc == SL_OK)
        memcpy(out->buf->at + at, &big_endian, sizeof big_endian);
}

static void put_box_of_numbers(struct box_writer *out, uint32_t type, const uint32_t *numbers,
                               size_t count)
{
    size_t box = begin_box(out, type);

    for (size_t i = 0; i < count; i++)
        put_u32(out, numbers[i]);
    end_box(out, box);
}

/* ---- writing a track's sample tables ---- */

static void put_run_length_box(struct box_writer *out, uint32_t type, uint32_t version,
                               const struct mp4_runs *r)
{
    size_t box = begin_box(out, type);

    put_u32(out, version << 24);
    put_u32(out, (uint32_t)r->count);
    for (size_t i = 0; i < r->count; i++) {
        put_u32(out, r->at[i].count);
        put_u32(out, r->at[i].value);
    }
    end_box(out, box);
}

static void put_list_box(struct box_writer *out, uint32_t type, const struct mp4_list *l,
                         bool is_size_table)
{
    size_t box = begin_box(out, type);

    put_u32(out, 0);
    if (is_size_table) /* A common sample size of 0 means that each sample's size is listed. */
        put_u32(out, 0);
    put_u32(out, (uint32_t)l->count);
    for (size_t i = 0; i < l->count; i++)
        put_u32(out, l->at[i]);
    end_box(out, box);
}

/* Writes the `stsc` box: for each run of chunks with the same number of samples, its first chunk
 * and that number. */
static void put_samples_per_chunk(struct box_writer *out, const struct mp4_runs *r)
{
    size_t box = begin_box(out, BOX('s', 't', 's', 'c'));
    uint32_t first = 1;

    put_u32(out, 0);
    put_u32(out, (uint32_t)r->count);
    for (size_t i = 0; i < r->count; i++) {
        put_u32(out, first);
        put_u32(out, r->at[i].value);
        put_u32(out, 1);
        first += r->at[i].count;
    }
    end_box(out, box);
}

/* Copies the body of a `stsd` box. If it describes timecode, the reel name is added as QuickTime
 * does. */
static void put_sample_description(struct box_writer *out, struct sl_view stsd, struct sl_view reel)
{
    struct sl_cur c = sl_cur_over(stsd);
    const struct sl_view header = sl_cur_take(&c, 8);
    struct mp4_box b;

    if (reel.len == 0 || !mp4_next_box(&c, &b) || b.type != BOX('t', 'm', 'c', 'd') ||
        b.body.len < TMCD_FIELDS) {
        put_bytes(out, stsd);
        return;
    }
    put_bytes(out, header);
    size_t entry = begin_box(out, b.type);
    put_bytes(out, (struct sl_view){ b.body.at, TMCD_FIELDS });
    size_t name = begin_box(out, BOX('n', 'a', 'm', 'e'));
    /* The name follows a 16-bit length and a 16-bit language code of 0. */
    put_u32(out, (uint32_t)reel.len << 16);
    put_bytes(out, reel);
    end_box(out, name);
    end_box(out, entry);
}

static void put_sample_tables(struct box_writer *out, struct sl_view stbl,
                              const struct mp4_track *t, struct sl_view reel)
{
    size_t box = begin_box(out, BOX('s', 't', 'b', 'l'));
    struct sl_cur c = sl_cur_over(stbl);
    struct mp4_box b;

    while (mp4_next_box(&c, &b)) {
        if (b.type != BOX('s', 't', 's', 'd'))
            continue;
        size_t description_box = begin_box(out, b.type);
        put_sample_description(out, b.body, reel);
        end_box(out, description_box);
    }
    put_run_length_box(out, BOX('s', 't', 't', 's'), 0, &t->durations);
    if (t->has_time_offsets)
        put_run_length_box(out, BOX('c', 't', 't', 's'), 1, &t->time_offsets);
    if (t->key_frames.count < t->sizes.count)
        put_list_box(out, BOX('s', 't', 's', 's'), &t->key_frames, false);
    put_samples_per_chunk(out, &t->samples_per_chunk);
    put_list_box(out, BOX('s', 't', 's', 'z'), &t->sizes, true);
    put_list_box(out, BOX('s', 't', 'c', 'o'), &t->chunk_offsets, false);
    end_box(out, box);
}

/* ---- copying the `moov` box with the real track durations ---- */

/* Returns the track's duration after time `from`, in the movie's timescale, or UINT32_MAX if it
 * does not fit in 32 bits. */
static uint32_t track_duration_from(const struct mp4_track *t, uint64_t from, uint32_t timescale)
{
    uint64_t ticks = 0;

    if (__builtin_mul_overflow(t->ticks > from ? t->ticks - from : 0, (uint64_t)timescale, &ticks))
        return UINT32_MAX;
    /* The duration is rounded up, or the edit list would cut off the last sample. */
    ticks = ticks / t->timescale + (ticks % t->timescale != 0);
    return ticks < UINT32_MAX ? (uint32_t)ticks : UINT32_MAX;
}

static uint32_t track_duration(const struct mp4_track *t, uint32_t timescale)
{
    return track_duration_from(t, 0, timescale);
}

struct index_writer {
    struct box_writer out;
    struct sl_mp4 *mp4;
    uint32_t timescale, max_duration;
    uint32_t timecode_id; /* of the timecode track to add; 0: none */
};

/* The track's one sample, the number of the first frame, follows the converter's last byte. */
static void put_timecode_tables(struct index_writer *w, uint32_t timescale, uint32_t ticks)
{
    const struct sl_media_timecode *timecode = &w->mp4->timecode;
    struct box_writer *out = &w->out;
    size_t tables = begin_box(out, BOX('s', 't', 'b', 'l'));
    size_t descriptions = begin_box(out, BOX('s', 't', 's', 'd'));

    put_u32(out, 0);
    put_u32(out, 1);
    PUT_BOX(out, BOX('t', 'm', 'c', 'd'), 0, 1, 0,
            TMCD_WRAPS_AT_24_HOURS | (timecode->drops ? TMCD_DROP_FRAME : 0), timescale,
            timecode->is_slow ? 1001 : 1000, (uint32_t)timecode->rate << 24);
    end_box(out, descriptions);
    PUT_BOX(out, BOX('s', 't', 't', 's'), 0, 1, 1, ticks);
    PUT_BOX(out, BOX('s', 't', 's', 'c'), 0, 1, 1, 1, 1);
    PUT_BOX(out, BOX('s', 't', 's', 'z'), 0, TMCD_SAMPLE_BYTES, 1);
    PUT_BOX(out, BOX('s', 't', 'c', 'o'), 0, 1, (uint32_t)w->mp4->position);
    end_box(out, tables);
}

static void put_timecode_track(struct index_writer *w)
{
    struct box_writer *out = &w->out;
    const uint32_t timescale = w->mp4->timecode.rate * 1000u;
    const uint32_t ticks = track_duration(w->mp4->tracks, timescale);
    size_t track = begin_box(out, BOX('t', 'r', 'a', 'k'));

    /* The header ends with the identity matrix, and a width and height of 0. */
    PUT_BOX(out, BOX('t', 'k', 'h', 'd'), ENABLED_IN_MOVIE, 0, 0, w->timecode_id, 0,
            track_duration(w->mp4->tracks, w->timescale), 0, 0, 0, 0, 0x10000, 0, 0, 0, 0x10000, 0,
            0, 0, 0x40000000, 0, 0);
    size_t media = begin_box(out, BOX('m', 'd', 'i', 'a'));
    PUT_BOX(out, BOX('m', 'd', 'h', 'd'), 0, 0, 0, timescale, ticks, UNDEFINED_LANGUAGE);
    PUT_BOX(out, BOX('h', 'd', 'l', 'r'), 0, 0, BOX('t', 'm', 'c', 'd'), 0, 0, 0, 0);
    size_t information = begin_box(out, BOX('m', 'i', 'n', 'f'));
    PUT_BOX(out, BOX('n', 'm', 'h', 'd'), 0);
    size_t location = begin_box(out, BOX('d', 'i', 'n', 'f'));
    /* One entry of 12 bytes says that the sample is in this file. */
    PUT_BOX(out, BOX('d', 'r', 'e', 'f'), 0, 1, 12, BOX('u', 'r', 'l', ' '), 1);
    end_box(out, location);
    put_timecode_tables(w, timescale, ticks);
    end_box(out, information);
    end_box(out, media);
    end_box(out, track);
}

/* Converters put all sound tracks into one alternate group, of which a player plays one track, as
 * if they were languages. They are microphones, so each is enabled, and in no group. */
static void enable_sound_track(struct index_writer *w, size_t at, struct sl_view tkhd)
{
    if (tkhd.len < 36)
        return;
    patch_u32(&w->out, at, ENABLED_IN_MOVIE);
    patch_u32(&w->out, at + 32, 0);
}

static void link_timecode_track(struct index_writer *w, const struct mp4_box *b, size_t at,
                                const struct mp4_track *t)
{
    /* The movie's header ends with the next free track id. */
    if (b->type == BOX('m', 'v', 'h', 'd') && b->body.len >= 4)
        patch_u32(&w->out, at + b->body.len - 4, w->timecode_id + 1);
    if (b->type == BOX('t', 'r', 'a', 'k') && t != NULL && t->is_sound)
        PUT_BOX(&w->out, BOX('t', 'r', 'e', 'f'), 12, BOX('t', 'm', 'c', 'd'), w->timecode_id);
}

/* In a fragmented MP4, an edit with a duration of 0 lasts to the end. This function writes the real
 * duration instead. `at` is the output offset of the box's body. */
static void patch_edit_durations(struct index_writer *w, size_t at, struct sl_view body,
                                 const struct mp4_track *t)
{
    struct sl_cur c = sl_cur_over(body);
    uint32_t version = mp4_read_u32(&c), count = mp4_read_u32(&c);

    for (uint32_t i = 0; version == 0 && i < count && !c.failed; i++) {
        uint32_t duration = mp4_read_u32(&c);
        uint32_t from = mp4_read_u32(&c);
        (void)sl_cur_take(&c, 4);
        if (duration == 0 && !c.failed)
            patch_u32(&w->out, at + 8 + 12 * (size_t)i, track_duration_from(t, from, w->timescale));
    }
}

/* Writes the duration into a movie, track or media header box. The field offsets are those of
 * version 0, so other versions are refused. */
static void patch_header_duration(struct index_writer *w, const struct mp4_box *b, size_t at,
                                  const struct mp4_track *t)
{
    bool is_movie = b->type == BOX('m', 'v', 'h', 'd'),
         is_media = b->type == BOX('m', 'd', 'h', 'd');
    bool is_track = b->type == BOX('t', 'k', 'h', 'd');

    if (!is_movie && !is_media && !is_track)
        return;
    if (b->body.len < 24 || b->body.at[0] != 0 || (!is_movie && t == NULL)) {
        w->out.rc = w->out.rc == SL_OK ? mp4_fail_invalid(w->out.err) : w->out.rc;
        return;
    }
    if (is_movie)
        patch_u32(&w->out, at + 16, w->max_duration);
    else if (is_track)
        patch_u32(&w->out, at + 20, track_duration(t, w->timescale));
    else
        patch_u32(&w->out, at + 16, t->ticks < UINT32_MAX ? (uint32_t)t->ticks : UINT32_MAX);
}

static bool is_container_box(uint32_t type)
{
    return type == BOX('t', 'r', 'a', 'k') || type == BOX('m', 'd', 'i', 'a') ||
           type == BOX('m', 'i', 'n', 'f') || type == BOX('e', 'd', 't', 's');
}

static void rewrite_boxes(struct index_writer *w, struct sl_view in, const struct mp4_track *t,
                          unsigned depth)
{
    struct sl_cur c = sl_cur_over(in);
    struct mp4_box b;

    while (mp4_next_box(&c, &b) && w->out.rc == SL_OK) {
        /* The `mvex` box announces fragments, which the result does not have. */
        if (b.type == BOX('m', 'v', 'e', 'x'))
            continue;
        if (b.type == BOX('t', 'r', 'a', 'k'))
            t = mp4_find_track(w->mp4, mp4_read_track_id(b.body));
        if (b.type == BOX('s', 't', 'b', 'l') && t != NULL) {
            put_sample_tables(&w->out, b.body, t, w->mp4->reel);
            continue;
        }
        size_t box = begin_box(&w->out, b.type), at = w->out.buf->len;
        if (is_container_box(b.type) && depth < DEPTH_MAX)
            rewrite_boxes(w, b.body, t, depth + 1);
        else
            put_bytes(&w->out, b.body);
        patch_header_duration(w, &b, at, t);
        if (b.type == BOX('e', 'l', 's', 't') && t != NULL)
            patch_edit_durations(w, at, b.body, t);
        if (b.type == BOX('t', 'k', 'h', 'd') && t != NULL && t->is_sound)
            enable_sound_track(w, at, b.body);
        if (w->timecode_id != 0)
            link_timecode_track(w, &b, at, t);
        end_box(&w->out, box);
    }
}

static uint32_t read_movie_timescale(struct sl_view moov)
{
    struct sl_cur c = sl_cur_over(moov);
    struct mp4_box b;

    while (mp4_next_box(&c, &b)) {
        struct sl_cur in = sl_cur_over(b.body);
        if (b.type != BOX('m', 'v', 'h', 'd'))
            continue;
        (void)sl_cur_take(&in, 12);
        return mp4_read_u32(&in);
    }
    return 0;
}

sl_rc sl_mp4_write_index(struct sl_mp4 *m, uint8_t patch[SL_MP4_PATCH_BYTES], struct sl_buf *ret,
                         struct sl_err *err)
{
    const struct sl_view moov = sl_buf_view(&m->moov);
    struct index_writer w = { .out = { ret, SL_OK, err },
                              .mp4 = m,
                              .timescale = read_movie_timescale(moov) };
    const bool adds_timecode = m->timecode.rate > 0;
    /* Everything from the initial `moov` box onwards becomes one `mdat` box. */
    const uint64_t mdat_bytes =
        m->position + 8 - m->patch_end + (adds_timecode ? TMCD_SAMPLE_BYTES : 0);

    if (m->patch_end == 0 || m->left > 0 || m->header_len > 0 || m->samples == 0 ||
        w.timescale == 0 || m->samples_end > m->position)
        return mp4_fail_invalid(err);
    if (mdat_bytes > UINT32_MAX || (adds_timecode && m->position > UINT32_MAX))
        return sl_fail(err, SL_E_BROKEN, _("the converted copy of this file is larger than 4 GB"));
    for (size_t i = 0; i < m->track_count; i++) {
        uint32_t duration = track_duration(&m->tracks[i], w.timescale);
        w.max_duration = duration > w.max_duration ? duration : w.max_duration;
        if (adds_timecode && m->tracks[i].id >= w.timecode_id)
            w.timecode_id = m->tracks[i].id + 1;
    }
    if (adds_timecode)
        put_u32(&w.out, m->timecode.first_frame);
    size_t box = begin_box(&w.out, BOX('m', 'o', 'o', 'v'));
    rewrite_boxes(&w, moov, NULL, 0);
    if (adds_timecode)
        put_timecode_track(&w);
    end_box(&w.out, box);
    SL_TRY(w.out.rc);
    const uint32_t header[] = { __builtin_bswap32((uint32_t)mdat_bytes),
                                __builtin_bswap32(BOX('m', 'd', 'a', 't')) };
    memcpy(patch, header, sizeof header);
    return SL_OK;
}
