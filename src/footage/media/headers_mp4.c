/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Reads the track headers of an MP4 or MOV file (ISO/IEC 14496-12). See headers.h.
 */
#include "base/own.h"
#include "media/headers.h"
#include "media/mp4_internal.h"

#define MOOV_MAX           ((size_t)1 << 30)
#define VISUAL_ENTRY_BYTES 78u /* fixed fields before the boxes of a sample entry */

/* Returns the body of the first child box of this type, or an empty view if there is none. */
static struct sl_view find_child_box(struct sl_view parent, uint32_t type)
{
    struct sl_cur c = sl_cur_over(parent);
    struct mp4_box box;

    while (mp4_next_box(&c, &box))
        if (box.type == type)
            return box.body;
    return (struct sl_view){ parent.at, 0 };
}

static uint16_t read_u16(struct sl_cur *c)
{
    return __builtin_bswap16(sl_cur_u16(c));
}

/* Reads a time or a duration, whose size depends on the version of its box. */
static uint64_t read_time(struct sl_cur *c, bool is_64_bit)
{
    return is_64_bit ? __builtin_bswap64(sl_cur_u64(c)) : mp4_read_u32(c);
}

static double read_fraction(struct sl_cur *c)
{
    int32_t numerator = (int32_t)mp4_read_u32(c);
    uint32_t denominator = mp4_read_u32(c);

    return denominator > 0 ? (double)numerator / denominator : 0;
}

/* Returns the ticks per second from an `mvhd` or `mdhd` box. The result is never 0. */
static uint32_t read_timescale(struct sl_view header)
{
    struct sl_cur c = sl_cur_over(header);

    (void)sl_cur_take(&c, mp4_read_u32(&c) >> 24 == 1 ? 16 : 8);
    uint32_t scale = mp4_read_u32(&c);
    return scale > 0 ? scale : 1;
}

static void read_track_header(struct sl_view tkhd, struct media_track_header *t)
{
    struct sl_cur c = sl_cur_over(tkhd);
    uint32_t flags = mp4_read_u32(&c);
    bool is_64_bit = flags >> 24 == 1;

    (void)sl_cur_take(&c, is_64_bit ? 16 : 8);
    t->id = mp4_read_u32(&c);
    (void)sl_cur_take(&c, is_64_bit ? 24 : 20);
    uint16_t volume = read_u16(&c);
    t->disabled = (flags & 1) == 0 || (t->is_audio && volume == 0);
}

static void read_edit_list(struct sl_view elst, uint32_t movie_scale, uint32_t track_scale,
                           struct media_track_header *t)
{
    struct sl_cur c = sl_cur_over(elst);
    bool is_64_bit = mp4_read_u32(&c) >> 24 == 1;

    for (uint32_t left = mp4_read_u32(&c); left > 0 && !c.failed; left--) {
        uint64_t duration = read_time(&c, is_64_bit), start = read_time(&c, is_64_bit);
        (void)mp4_read_u32(&c);
        /* A start time of -1 marks an empty edit: a pause that shows nothing. */
        if (start == (is_64_bit ? UINT64_MAX : UINT32_MAX))
            continue;
        t->edit_count++;
        t->edit_start_ms = start * 1000 / track_scale;
        t->edit_ms = duration * 1000 / movie_scale;
    }
}

/* HEVC stores transparency as a second layer, whose parameter sets are in `hvcC`. */
static bool hevc_has_alpha_layer(struct sl_view hvcc)
{
    struct sl_cur c = sl_cur_over(hvcc);

    (void)sl_cur_take(&c, 22);
    for (unsigned arrays = sl_cur_u8(&c); arrays > 0; arrays--) {
        (void)sl_cur_u8(&c);
        for (unsigned units = read_u16(&c); units > 0 && !c.failed; units--) {
            struct sl_cur unit = sl_cur_part(&c, read_u16(&c));
            if ((read_u16(&unit) >> 3 & 0x3f) != 0)
                return true;
        }
    }
    return false;
}

static void read_video_extensions(struct sl_view stsd, struct media_track_header *t)
{
    struct sl_cur entries = sl_cur_over(stsd);
    struct mp4_box entry;

    (void)sl_cur_take(&entries, 8);
    while (mp4_next_box(&entries, &entry) && entry.body.len >= VISUAL_ENTRY_BYTES) {
        const struct sl_view boxes = { entry.body.at + VISUAL_ENTRY_BYTES,
                                       entry.body.len - VISUAL_ENTRY_BYTES };
        struct sl_cur clap = sl_cur_over(find_child_box(boxes, BOX('c', 'l', 'a', 'p')));
        t->alpha_layer |= hevc_has_alpha_layer(find_child_box(boxes, BOX('h', 'v', 'c', 'C'))) ||
                          find_child_box(boxes, BOX('a', 'l', 'm', 'o')).len > 0;
        if (clap.left == 0)
            continue;
        t->aperture.width = read_fraction(&clap);
        t->aperture.height = read_fraction(&clap);
        t->aperture.dx = read_fraction(&clap);
        t->aperture.dy = read_fraction(&clap);
    }
}

static struct media_track_header parse_mp4_track(struct sl_view trak, uint32_t movie_scale)
{
    const struct sl_view mdia = find_child_box(trak, BOX('m', 'd', 'i', 'a'));
    const struct sl_view stbl =
        find_child_box(find_child_box(mdia, BOX('m', 'i', 'n', 'f')), BOX('s', 't', 'b', 'l'));
    struct sl_cur hdlr = sl_cur_over(find_child_box(mdia, BOX('h', 'd', 'l', 'r')));

    (void)sl_cur_take(&hdlr, 8);
    uint32_t handler = mp4_read_u32(&hdlr);
    struct media_track_header t = { .is_video = handler == BOX('v', 'i', 'd', 'e'),
                                    .is_audio = handler == BOX('s', 'o', 'u', 'n') };
    read_track_header(find_child_box(trak, BOX('t', 'k', 'h', 'd')), &t);
    read_edit_list(
        find_child_box(find_child_box(trak, BOX('e', 'd', 't', 's')), BOX('e', 'l', 's', 't')),
        movie_scale, read_timescale(find_child_box(mdia, BOX('m', 'd', 'h', 'd'))), &t);
    if (t.is_video)
        read_video_extensions(find_child_box(stbl, BOX('s', 't', 's', 'd')), &t);
    return t;
}

void media_headers_parse_moov(struct sl_view moov, struct media_headers *ret)
{
    uint32_t movie_scale = read_timescale(find_child_box(moov, BOX('m', 'v', 'h', 'd')));
    struct sl_cur c = sl_cur_over(moov);
    struct mp4_box box;

    while (mp4_next_box(&c, &box)) {
        ret->fragmented |= box.type == BOX('m', 'v', 'e', 'x');
        if (box.type == BOX('t', 'r', 'a', 'k') && ret->count < MEDIA_TRACKS_MAX)
            ret->tracks[ret->count++] = parse_mp4_track(box.body, movie_scale);
    }
}

sl_rc media_headers_read_mp4(const struct sl_os *os, int file, struct media_headers *ret,
                             struct sl_err *err)
{
    for (uint64_t at = 0;;) {
        SL_AUTO_CLEAR(buf) part = sl_buf_upto(MOOV_MAX);
        SL_TRY(media_read_range(os, file, at, 16, &part, err));
        struct sl_cur c = sl_cur_over(sl_buf_view(&part));
        uint64_t size = mp4_read_u32(&c), header_bytes = size == 1 ? 16 : 8;
        uint32_t type = mp4_read_u32(&c);
        size = size == 1 ? read_time(&c, true) : size;
        /* A size of 0 means that the box extends to the end of the file. */
        size = size == 0 ? INT64_MAX - at : size;
        if (c.failed || size < header_bytes || size > INT64_MAX - at)
            return SL_OK;
        if (type == BOX('m', 'o', 'o', 'v')) {
            part.len = 0;
            SL_TRY(media_read_range(os, file, at + header_bytes, size - header_bytes, &part, err));
            media_headers_parse_moov(sl_buf_view(&part), ret);
            return SL_OK;
        }
        at += size;
    }
}
