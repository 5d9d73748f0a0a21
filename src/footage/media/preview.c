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

/* ---- recognising a media file by its first bytes ---- */

static bool has_bytes_at(struct sl_view header, size_t at, const char *magic, size_t len)
{
    return header.len >= at + len && memcmp(header.at + at, magic, len) == 0;
}

/* Returns whether three consecutive packets begin with the sync byte of an MPEG transport
 * stream. */
static bool is_transport_stream(struct sl_view header, size_t first_offset, size_t packet_bytes)
{
    return has_bytes_at(header, first_offset, "G", 1) &&
           has_bytes_at(header, first_offset + packet_bytes, "G", 1) &&
           has_bytes_at(header, first_offset + 2 * packet_bytes, "G", 1);
}

bool sl_preview_is_media_file(struct sl_view header)
{
    static const struct {
        size_t at;
        char magic[5];
    } signatures[] = {
        { 4, "ftyp" },
        { 4, "moov" },
        { 4, "mdat" },
        { 4, "wide" },
        { 4, "free" },
        { 4, "skip" },
        { 8, "AVI " },
        { 8, "WAVE" },
        { 0, "\x06\x0e\x2b\x34" }, /* MXF */
        { 0, "\x00\x00\x01\xba" }, /* MPEG program stream */
        { 0, "\x1a\x45\xdf\xa3" }, /* Matroska */
    };

    for (size_t i = 0; i < sizeof signatures / sizeof *signatures; i++)
        if (has_bytes_at(header, signatures[i].at, signatures[i].magic, 4))
            return true;
    return is_transport_stream(header, 0, 188) || is_transport_stream(header, 4, 192);
}

/* ---- validating the JPEG from the sandbox ---- */

enum jpeg_marker {
    JPEG_FRAME = 0xffc0,
    JPEG_HUFFMAN = 0xffc4,
    JPEG_BEGIN = 0xffd8,
    JPEG_END = 0xffd9,
    JPEG_SCAN = 0xffda,
    JPEG_QUANTIZATION = 0xffdb,
    JPEG_APP_FIRST = 0xffe0,
    JPEG_APP_LAST = 0xffef,
    JPEG_COMMENT = 0xfffe,
};

static unsigned read_be16(struct sl_cur *c)
{
    unsigned high = sl_cur_u8(c);

    return high << 8 | sl_cur_u8(c);
}

static bool is_thumbnail_sized(struct sl_cur frame)
{
    unsigned bits = sl_cur_u8(&frame);
    unsigned height = read_be16(&frame);
    unsigned width = read_be16(&frame);

    return !frame.failed && bits == 8 && height > 0 && height <= SL_THUMBNAIL_HEIGHT && width > 0 &&
           width <= SL_THUMBNAIL_WIDTH;
}

/* Returns whether the remaining JPEG data contains no marker except the final end-of-image
 * marker. */
static bool is_single_jpeg_scan(struct sl_cur c)
{
    while (c.left > 2) {
        const bool is_marker = sl_cur_u8(&c) == 0xff;
        if (is_marker && sl_cur_u8(&c) != 0)
            return false;
    }
    return read_be16(&c) == JPEG_END && sl_cur_done(&c);
}

static sl_rc fail_invalid_thumbnail(struct sl_err *err)
{
    return sl_fail(err, SL_E_BROKEN, _("ffmpeg did not produce a valid thumbnail of this clip"));
}

sl_rc sl_preview_sanitize_jpeg(struct sl_view jpeg, struct sl_buf *ret, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) sanitized = sl_buf_upto(SL_THUMBNAIL_BYTES_MAX);
    struct sl_cur c = sl_cur_over(jpeg);
    unsigned frames = 0, marker = read_be16(&c);

    if (marker != JPEG_BEGIN || jpeg.len > SL_THUMBNAIL_BYTES_MAX)
        return fail_invalid_thumbnail(err);
    SL_TRY(sl_buf_put(&sanitized, (struct sl_view){ jpeg.at, 2 }, err));
    while (marker != JPEG_SCAN) {
        const uint8_t *from = c.at;
        marker = read_be16(&c);
        size_t len = read_be16(&c);
        struct sl_cur body = sl_cur_part(&c, len >= 2 ? len - 2 : SIZE_MAX);
        if (c.failed)
            return fail_invalid_thumbnail(err);
        if (marker == JPEG_COMMENT || (marker >= JPEG_APP_FIRST && marker <= JPEG_APP_LAST))
            continue;
        if (marker == JPEG_FRAME
                ? ++frames > 1 || !is_thumbnail_sized(body)
                : marker != JPEG_HUFFMAN && marker != JPEG_QUANTIZATION && marker != JPEG_SCAN)
            return fail_invalid_thumbnail(err);
        SL_TRY(sl_buf_put(&sanitized, (struct sl_view){ from, 2 + len }, err));
    }
    if (frames == 0 || !is_single_jpeg_scan(c))
        return fail_invalid_thumbnail(err);
    SL_TRY(sl_buf_put(&sanitized, sl_cur_take(&c, c.left), err));
    return sl_buf_put(ret, sl_buf_view(&sanitized), err);
}

/* ---- extracting a clip's thumbnail with ffmpeg ---- */

/* Extracts the last key frame at or before `at_ms`, so that no other frame has to be decoded.
 * ffmpeg gets one thread, because each extra thread buffers its own frames, and the offload needs
 * the cores. */
static sl_rc extract_thumbnail_at(const struct sl_os *os, const struct sl_reporter *reporter,
                                  int clip, uint64_t at_ms, struct sl_buf *ret, struct sl_err *err)
{
    char seek_time[32], scale_filter[200];
    /* clang-format off */
    const char *const args[] = {
        "-ss", seek_time, "-noaccurate_seek", /* Skipped at time 0: seeking there can fail. */
        "-nostdin", "-v", "quiet", "-protocol_whitelist", "file,pipe", SL_MEDIA_FORMAT_ARGS,
        "-filter_threads", "1", "-threads", "1", "-i", SL_MEDIA_SANDBOX_CLIP,
        "-map", "0:V:0", "-map_metadata", "-1", "-vf", scale_filter, "-fps_mode", "passthrough",
        "-frames:v", "1", "-threads", "1", "-c:v", "mjpeg", "-q:v", "6", "-f", "mjpeg", "pipe:1",
        NULL
    };
    /* clang-format on */
    SL_AUTO_CLEAR(buf) output = sl_buf_upto(SL_THUMBNAIL_BYTES_MAX);

    (void)snprintf(seek_time, sizeof seek_time, "%" PRIu64 "ms", at_ms);
    /* The filter uses the display aspect ratio, because pixels may not be square. */
    (void)snprintf(scale_filter, sizeof scale_filter,
                   "scale='clip(%u*dar,2,%u)':'clip(%u/dar,2,%u)':flags=area:"
                   "out_color_matrix=bt601,format=yuvj420p",
                   SL_THUMBNAIL_HEIGHT, SL_THUMBNAIL_WIDTH, SL_THUMBNAIL_WIDTH,
                   SL_THUMBNAIL_HEIGHT);
    SL_TRY(sl_media_run_sandboxed(os, reporter, "ffmpeg", clip, at_ms > 0 ? args : args + 3,
                                  &output, err));
    return sl_preview_sanitize_jpeg(sl_buf_view(&output), ret, err);
}

sl_rc sl_preview_make_thumbnail(const struct sl_os *os, const struct sl_reporter *reporter,
                                int clip, const struct sl_media_info *info, struct sl_buf *ret,
                                struct sl_err *err)
{
    const uint64_t middle_ms = info->duration_ms >= 2000 ? info->duration_ms / 2 : 0;

    if (middle_ms > 0 && extract_thumbnail_at(os, reporter, clip, middle_ms, ret, NULL) == SL_OK)
        return SL_OK;
    SL_TRY(sl_reporter_check_cancelled(reporter, err));
    return extract_thumbnail_at(os, reporter, clip, 0, ret, err);
}
