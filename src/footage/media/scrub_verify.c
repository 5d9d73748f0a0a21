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

/* NOLINTBEGIN(bugprone-suspicious-missing-comma): ffmpeg's words are long */

#define INDEX_MAX ((size_t)1 << 30)

static sl_rc too_much(struct sl_err *err)
{
    return sl_fail(err, SL_E_BROKEN,
                   _("the file's copy was deleted, because it still contained data other than "
                     "picture and sound, which could be metadata"));
}

/* ---- its parts ---- */

static sl_rc read_part(const struct sl_os *os, int copy, uint64_t at, uint64_t bytes,
                       struct sl_buf *ret, struct sl_err *err)
{
    uint8_t piece[65536];

    while (bytes > 0) {
        size_t want = bytes < sizeof piece ? (size_t)bytes : sizeof piece;
        ssize_t got = sl_os_pread_all(os, copy, piece, want, (off_t)at);
        if (got < 0)
            return sl_fail_errno(err, _("the file's copy cannot be read"));
        if ((size_t)got < want)
            return too_much(err);
        SL_TRY(sl_buf_put(ret, (struct sl_view){ piece, want }, err));
        at += want;
        bytes -= want;
    }
    return SL_OK;
}

/* What it is, film and sound, index: nothing between them and nothing behind. */
static sl_rc judge_mp4(const struct sl_os *os, int copy, uint64_t bytes, struct sl_err *err)
{
    static const uint32_t order[] = { BOX('f', 't', 'y', 'p'), BOX('m', 'd', 'a', 't'),
                                      BOX('m', 'o', 'o', 'v') };
    SL_AUTO_CLEAR(buf) index = sl_buf_upto(INDEX_MAX);
    uint64_t at = 0;

    for (size_t i = 0; i < sizeof order / sizeof *order; i++) {
        SL_AUTO_CLEAR(buf) head = sl_buf_upto(8);
        if (bytes - at < 8)
            return too_much(err);
        SL_TRY(read_part(os, copy, at, 8, &head, err));
        struct sl_cur c = sl_cur_over(sl_buf_view(&head));
        uint32_t size = mp4_u32(&c), type = mp4_u32(&c);
        if (type != order[i] || size < 8 || size > bytes - at)
            return too_much(err);
        if (type == BOX('m', 'o', 'o', 'v'))
            SL_TRY(read_part(os, copy, at, size, &index, err));
        at += size;
    }
    return at == bytes && media_bare_mp4(sl_buf_view(&index)) ? SL_OK : too_much(err);
}

static sl_rc judge_parts(const struct sl_os *os, int copy, enum sl_media_kind kind,
                         struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) picture = sl_buf_upto(SCRUB_PICTURE_MAX);
    struct stat st;

    if (os->fstat(os->self, copy, &st) != 0)
        return sl_fail_errno(err, _("the file's copy cannot be read"));
    if (kind == SL_MEDIA_FILM || kind == SL_MEDIA_SOUND)
        return judge_mp4(os, copy, (uint64_t)st.st_size, err);
    SL_TRY(read_part(os, copy, 0, (uint64_t)st.st_size, &picture, err));
    const struct sl_view all = sl_buf_view(&picture);
    return (kind == SL_MEDIA_PHOTO ? media_bare_jpeg(all) : media_bare_png(all)) ? SL_OK
                                                                                 : too_much(err);
}

/* ---- its tags ---- */

/* What ffmpeg writes into every such file; NULL: any value of its own. */
static const struct tag {
    const char *name, *value;
} TAGS[] = {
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

static bool is_known(struct sl_view name, struct sl_view value)
{
    for (size_t i = 0; i < sizeof TAGS / sizeof *TAGS; i++)
        if (sl_view_is(name, TAGS[i].name) &&
            (TAGS[i].value == NULL || sl_view_is(value, TAGS[i].value)))
            return true;
    return false;
}

static sl_rc judge_tags(const struct sl_os *os, const struct sl_reporter *voice, int copy,
                        struct sl_err *err)
{
    static const char *const what[] = {
        "-v",
        "quiet",
        "-protocol_whitelist",
        "file",
        SCRUB_FORMATS,
        "-show_entries",
        "stream=codec_type:stream_tags:stream_side_data:format_tags:chapter:chapter_tags:program",
        "-of",
        "default=nw=1",
        SL_CAGE_CLIP,
        NULL
    };
    SL_AUTO_CLEAR(buf) told = sl_buf_upto(SL_MEDIA_TOLD_MAX);

    SL_TRY(media_ask(os, voice, "ffprobe", copy, what, &told, err));
    struct sl_view left = sl_buf_view(&told);
    while (left.len > 0) {
        struct sl_view line = sl_view_until(&left, '\n'), name = sl_view_until(&line, '=');
        if (!is_known(name, line))
            return too_much(err);
    }
    return told.len > 0 ? SL_OK : too_much(err);
}

/* Its messages alone, as a film of their own: there are none. */
static sl_rc judge_messages(const struct sl_os *os, const struct sl_reporter *voice, int copy,
                            struct sl_err *err)
{
    static const char *const what[] = { "-nostdin",  "-v",
                                        "quiet",     "-protocol_whitelist",
                                        "file,pipe", SCRUB_FORMATS,
                                        "-i",        SL_CAGE_CLIP,
                                        "-map",      "0:v:0",
                                        "-c",        "copy",
                                        "-bsf:v",    "filter_units=pass_types=6",
                                        "-f",        "h264",
                                        "pipe:1",    NULL };
    SL_AUTO_CLEAR(buf) messages = sl_buf_upto(SL_MEDIA_TOLD_MAX);

    SL_TRY(media_ask(os, voice, "ffmpeg", copy, what, &messages, err));
    return messages.len == 0 ? SL_OK : too_much(err);
}

sl_rc sl_media_scrub_judge(const struct sl_os *os, const struct sl_reporter *voice, int copy,
                           enum sl_media_kind kind, struct sl_err *err)
{
    SL_TRY(judge_parts(os, copy, kind, err));
    SL_TRY(judge_tags(os, voice, copy, err));
    return kind == SL_MEDIA_FILM ? judge_messages(os, voice, copy, err) : SL_OK;
}

/* NOLINTEND(bugprone-suspicious-missing-comma) */
