/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Recognises media files by their first bytes, has ffmpeg make a thumbnail of a clip, and validates
 * that thumbnail.
 */
#include "media/preview.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "base/message.h"
#include "base/own.h"
#include "media/internal.h"

/* ---- by its first bytes ---- */

static bool has_at(struct sl_view front, size_t at, const char *mark, size_t len)
{
    return front.len >= at + len && memcmp(front.at + at, mark, len) == 0;
}

/* Three packets of a transport stream, each with its mark. */
static bool has_packets(struct sl_view front, size_t first, size_t each)
{
    return has_at(front, first, "G", 1) && has_at(front, first + each, "G", 1) &&
           has_at(front, first + 2 * each, "G", 1);
}

bool sl_media_may_open(struct sl_view front)
{
    static const struct {
        size_t at;
        char mark[5];
    } marks[] = {
        { 4, "ftyp" },
        { 4, "moov" },
        { 4, "mdat" },
        { 4, "wide" },
        { 4, "free" },
        { 4, "skip" },
        { 8, "AVI " },
        { 8, "WAVE" },
        { 0, "\x06\x0e\x2b\x34" }, /* MXF */
        { 0, "\x00\x00\x01\xba" }, /* a program stream */
        { 0, "\x1a\x45\xdf\xa3" }, /* Matroska */
    };

    for (size_t i = 0; i < sizeof marks / sizeof *marks; i++)
        if (has_at(front, marks[i].at, marks[i].mark, 4))
            return true;
    return has_packets(front, 0, 188) || has_packets(front, 4, 192);
}

/* ---- what comes out of the cage ---- */

enum marker {
    FRAME = 0xffc0,
    HUFFMAN = 0xffc4,
    BEGIN = 0xffd8,
    END = 0xffd9,
    SCAN = 0xffda,
    QUANTA = 0xffdb,
    NOTE_FIRST = 0xffe0,
    NOTE_LAST = 0xffef,
    COMMENT = 0xfffe,
};

static unsigned high_first(struct sl_cur *c)
{
    unsigned high = sl_cur_u8(c);

    return high << 8 | sl_cur_u8(c);
}

static bool is_small(struct sl_cur frame)
{
    unsigned bits = sl_cur_u8(&frame);
    unsigned height = high_first(&frame);
    unsigned width = high_first(&frame);

    return !frame.spoilt && bits == 8 && height > 0 && height <= SL_STILL_HEIGHT && width > 0 &&
           width <= SL_STILL_WIDTH;
}

/* No marker stands in it but the last. */
static bool is_one_scan(struct sl_cur c)
{
    while (c.left > 2) {
        const bool marks = sl_cur_u8(&c) == 0xff;
        if (marks && sl_cur_u8(&c) != 0)
            return false;
    }
    return high_first(&c) == END && sl_cur_done(&c);
}

static sl_rc no_picture(struct sl_err *err)
{
    return sl_fail(err, SL_E_BROKEN, _("ffmpeg did not produce a valid thumbnail of this clip"));
}

sl_rc sl_still_read(struct sl_view jpeg, struct sl_buf *ret, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) plain = sl_buf_upto(SL_STILL_BYTES_MAX);
    struct sl_cur c = sl_cur_over(jpeg);
    unsigned frames = 0, marker = high_first(&c);

    if (marker != BEGIN || jpeg.len > SL_STILL_BYTES_MAX)
        return no_picture(err);
    SL_TRY(sl_buf_put(&plain, (struct sl_view){ jpeg.at, 2 }, err));
    while (marker != SCAN) {
        const uint8_t *from = c.at;
        marker = high_first(&c);
        size_t len = high_first(&c);
        struct sl_cur body = sl_cur_part(&c, len >= 2 ? len - 2 : SIZE_MAX);
        if (c.spoilt)
            return no_picture(err);
        if (marker == COMMENT || (marker >= NOTE_FIRST && marker <= NOTE_LAST))
            continue;
        if (marker == FRAME ? ++frames > 1 || !is_small(body)
                            : marker != HUFFMAN && marker != QUANTA && marker != SCAN)
            return no_picture(err);
        SL_TRY(sl_buf_put(&plain, (struct sl_view){ from, 2 + len }, err));
    }
    if (frames == 0 || !is_one_scan(c))
        return no_picture(err);
    SL_TRY(sl_buf_put(&plain, sl_cur_take(&c, c.left), err));
    return sl_buf_put(ret, sl_buf_view(&plain), err);
}

/* ---- asking ---- */

/* The whole picture that stands at `at_ms` or last before it, so that no others are decoded. One
 * thread: each further one holds frames of its own, and the cores are the offload's. */
static sl_rc still_at(const struct sl_os *os, const struct sl_reporter *voice, int clip,
                      uint64_t at_ms, struct sl_buf *ret, struct sl_err *err)
{
    char when[32], fit[200];
    /* clang-format off */
    const char *const args[] = {
        "-ss", when, "-noaccurate_seek", /* left out at the beginning: not every clip finds it */
        "-nostdin", "-v", "quiet", "-protocol_whitelist", "file,pipe", SL_MEDIA_FORMATS,
        "-filter_threads", "1", "-threads", "1", "-i", SL_CAGE_CLIP,
        "-map", "0:V:0", "-map_metadata", "-1", "-vf", fit, "-fps_mode", "passthrough",
        "-frames:v", "1", "-threads", "1", "-c:v", "mjpeg", "-q:v", "6", "-f", "mjpeg", "pipe:1",
        NULL
    };
    /* clang-format on */
    SL_AUTO_CLEAR(buf) given = sl_buf_upto(SL_STILL_BYTES_MAX);

    (void)snprintf(when, sizeof when, "%" PRIu64 "ms", at_ms);
    (void)snprintf(fit, sizeof fit, /* by its shape on a screen: pixels need not be square */
                   "scale='clip(%u*dar,2,%u)':'clip(%u/dar,2,%u)':flags=area:"
                   "out_color_matrix=bt601,format=yuvj420p",
                   SL_STILL_HEIGHT, SL_STILL_WIDTH, SL_STILL_WIDTH, SL_STILL_HEIGHT);
    SL_TRY(media_ask(os, voice, "ffmpeg", clip, at_ms > 0 ? args : args + 3, &given, err));
    return sl_still_read(sl_buf_view(&given), ret, err);
}

sl_rc sl_media_still(const struct sl_os *os, const struct sl_reporter *voice, int clip,
                     const struct sl_media_look *look, struct sl_buf *ret, struct sl_err *err)
{
    const uint64_t middle_ms = look->duration_ms >= 2000 ? look->duration_ms / 2 : 0;

    if (middle_ms > 0 && still_at(os, voice, clip, middle_ms, ret, NULL) == SL_OK)
        return SL_OK;
    SL_TRY(sl_reporter_go_on(voice, err));
    return still_at(os, voice, clip, 0, ret, err);
}
