/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Checks a scrubbed copy before it gets its final name: its structure (scrub_allowlist.c), its tags
 * (ffprobe), and that its video has no SEI messages, in which cameras store times and places.
 */
#include <string.h>

#include "base/message.h"
#include "base/own.h"
#include "media/internal.h"
#include "media/mp4_internal.h"
#include "media/scrub.h"
#include "media/scrub_allowlist.h"
#include "media/scrub_internal.h"

/* NOLINTBEGIN(bugprone-suspicious-missing-comma): long arguments span several literals. */

#define INDEX_MAX ((size_t)1 << 30)

static sl_rc fail_unexpected_data(struct sl_err *err)
{
    return sl_fail(err, SL_E_BROKEN,
                   _("the file's copy was deleted, because it still contained data other than "
                     "picture and sound, which could be metadata"));
}

/* ---- verifying the file's structure ---- */

static sl_rc read_exact_range(const struct sl_os *os, int copy, uint64_t at, uint64_t bytes,
                              struct sl_buf *ret, struct sl_err *err)
{
    uint8_t piece[65536];

    while (bytes > 0) {
        size_t want = bytes < sizeof piece ? (size_t)bytes : sizeof piece;
        ssize_t got = sl_os_pread_all(os, copy, piece, want, (off_t)at);
        if (got < 0)
            return sl_fail_errno(err, _("the file's copy cannot be read"));
        if ((size_t)got < want)
            return fail_unexpected_data(err);
        SL_TRY(sl_buf_put(ret, (struct sl_view){ piece, want }, err));
        at += want;
        bytes -= want;
    }
    return SL_OK;
}

/* The file must consist of exactly three boxes: file type, media data and index. Nothing may be
 * between or after them. */
static sl_rc verify_mp4_structure(const struct sl_os *os, int copy, uint64_t bytes,
                                  struct sl_err *err)
{
    static const uint32_t expected_boxes[] = { BOX('f', 't', 'y', 'p'), BOX('m', 'd', 'a', 't'),
                                               BOX('m', 'o', 'o', 'v') };
    SL_AUTO_CLEAR(buf) index = sl_buf_upto(INDEX_MAX);
    uint64_t at = 0;

    for (size_t i = 0; i < sizeof expected_boxes / sizeof *expected_boxes; i++) {
        SL_AUTO_CLEAR(buf) header = sl_buf_upto(8);
        if (bytes - at < 8)
            return fail_unexpected_data(err);
        SL_TRY(read_exact_range(os, copy, at, 8, &header, err));
        struct sl_cur c = sl_cur_over(sl_buf_view(&header));
        uint32_t size = mp4_read_u32(&c), type = mp4_read_u32(&c);
        if (type != expected_boxes[i] || size < 8 || size > bytes - at)
            return fail_unexpected_data(err);
        if (type == BOX('m', 'o', 'o', 'v'))
            SL_TRY(read_exact_range(os, copy, at, size, &index, err));
        at += size;
    }
    return at == bytes && scrub_allowlist_accepts_mp4_index(sl_buf_view(&index))
               ? SL_OK
               : fail_unexpected_data(err);
}

static sl_rc check_copy_has_no_extra_data(const struct sl_os *os, int copy, enum sl_media_kind kind,
                                          struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) picture = sl_buf_upto(SCRUB_PICTURE_MAX);
    struct stat st;

    if (os->fstat(os->self, copy, &st) != 0)
        return sl_fail_errno(err, _("the file's copy cannot be read"));
    if (kind == SL_MEDIA_VIDEO || kind == SL_MEDIA_AUDIO)
        return verify_mp4_structure(os, copy, (uint64_t)st.st_size, err);
    SL_TRY(read_exact_range(os, copy, 0, (uint64_t)st.st_size, &picture, err));
    const struct sl_view content = sl_buf_view(&picture);
    return (kind == SL_MEDIA_PHOTO ? scrub_allowlist_accepts_jpeg(content)
                                   : scrub_allowlist_accepts_png(content))
               ? SL_OK
               : fail_unexpected_data(err);
}

/* ---- verifying the metadata tags ---- */

/* These are the tags that ffmpeg writes into every copy. A NULL value allows any value. */
static const struct tag {
    const char *name, *value;
} ALLOWED_TAGS[] = {
    { "codec_type", "video" },
    { "codec_type", "audio" },
    { "TAG:language", "und" },
    { "TAG:handler_name", "VideoHandler" },
    { "TAG:handler_name", "SoundHandler" },
    { "TAG:vendor_id", "[0][0][0][0]" },
    { "TAG:encoder", "Lavc libx264" },
    { "TAG:major_brand", NULL },
    { "TAG:minor_version", NULL },
    { "TAG:compatible_brands", NULL },
};

static bool is_allowed_tag(struct sl_view name, struct sl_view value)
{
    for (size_t i = 0; i < sizeof ALLOWED_TAGS / sizeof *ALLOWED_TAGS; i++)
        if (sl_view_is(name, ALLOWED_TAGS[i].name) &&
            (ALLOWED_TAGS[i].value == NULL || sl_view_is(value, ALLOWED_TAGS[i].value)))
            return true;
    return false;
}

static sl_rc check_only_allowed_metadata(const struct sl_os *os, const struct sl_reporter *reporter,
                                         int copy, struct sl_err *err)
{
    static const char *const args[] = {
        "-v",
        "quiet",
        "-protocol_whitelist",
        "file",
        SCRUB_FORMATS,
        "-show_entries",
        "stream=codec_type:stream_tags:stream_side_data:format_tags:chapter:chapter_tags:program",
        "-of",
        "default=nw=1",
        SL_MEDIA_SANDBOX_CLIP,
        NULL
    };
    SL_AUTO_CLEAR(buf) output = sl_buf_upto(SL_MEDIA_OUTPUT_MAX);

    SL_TRY(sl_media_run_sandboxed(os, reporter, "ffprobe", copy, args, &output, err));
    struct sl_view left = sl_buf_view(&output);
    while (left.len > 0) {
        struct sl_view line = sl_view_until(&left, '\n'), name = sl_view_until(&line, '=');
        if (!is_allowed_tag(name, line))
            return fail_unexpected_data(err);
    }
    return output.len > 0 ? SL_OK : fail_unexpected_data(err);
}

/* Has ffmpeg extract only the video's SEI messages (H.264 metadata), and requires that the output
 * is empty. */
static sl_rc verify_no_sei_messages(const struct sl_os *os, const struct sl_reporter *reporter,
                                    int copy, struct sl_err *err)
{
    static const char *const args[] = { "-nostdin",  "-v",
                                        "quiet",     "-protocol_whitelist",
                                        "file,pipe", SCRUB_FORMATS,
                                        "-i",        SL_MEDIA_SANDBOX_CLIP,
                                        "-map",      "0:v:0",
                                        "-c",        "copy",
                                        "-bsf:v",    "filter_units=pass_types=6",
                                        "-f",        "h264",
                                        "pipe:1",    NULL };
    SL_AUTO_CLEAR(buf) messages = sl_buf_upto(SL_MEDIA_OUTPUT_MAX);

    SL_TRY(sl_media_run_sandboxed(os, reporter, "ffmpeg", copy, args, &messages, err));
    return messages.len == 0 ? SL_OK : fail_unexpected_data(err);
}

sl_rc sl_media_scrub_verify_no_metadata(const struct sl_os *os, const struct sl_reporter *reporter,
                                        int copy, enum sl_media_kind kind, struct sl_err *err)
{
    SL_TRY(check_copy_has_no_extra_data(os, copy, kind, err));
    SL_TRY(check_only_allowed_metadata(os, reporter, copy, err));
    return kind == SL_MEDIA_VIDEO ? verify_no_sei_messages(os, reporter, copy, err) : SL_OK;
}

/* NOLINTEND(bugprone-suspicious-missing-comma) */
