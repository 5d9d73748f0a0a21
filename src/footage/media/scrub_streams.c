/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Lists the picture and sound streams of a file: what ffprobe reports, joined with the track
 * headers that it ignores. See scrub_internal.h.
 */
#include <stdio.h>
#include <string.h>

#include "base/message.h"
#include "base/own.h"
#include "media/internal.h"
#include "media/scrub_internal.h"

/* These values come from the file and are printed: anything but a plain name is dropped. */
static void copy_if_plain_name(struct sl_view from, char ret[SL_MEDIA_NAME_BYTES])
{
    (void)snprintf(ret, SL_MEDIA_NAME_BYTES, "%.*s", (int)from.len, (const char *)from.at);
    if (ret[strspn(ret, "abcdefghijklmnopqrstuvwxyz0123456789_")] != '\0')
        ret[0] = '\0';
}

/* Returns the integer part of a decimal number, or 0 for ffprobe's "N/A". */
static uint32_t parse_integer_part_or_zero(struct sl_view in)
{
    uint64_t number = sl_view_number(sl_view_until(&in, '.'));

    return number <= UINT32_MAX ? (uint32_t)number : 0;
}

/* Parses a number such as "0x1f". Returns 0 for ffprobe's "N/A". */
static uint32_t parse_hex(struct sl_view in)
{
    uint32_t number = 0;

    (void)sl_view_until(&in, 'x');
    for (size_t i = 0; i < in.len; i++)
        number = number << 4 | ((in.at[i] & 0xfu) + (in.at[i] > '9' ? 9 : 0));
    return number;
}

/* Returns the sign of the next number in a row of the display matrix, which says how to rotate the
 * video. */
static int parse_sign_of_next_number(struct sl_view *row)
{
    struct sl_view number = { row->at, 0 };

    while (number.len == 0 && row->len > 0)
        number = sl_view_until(row, ' ');
    return number.len > 0 && number.at[0] == '-' ? -1 : parse_integer_part_or_zero(number) > 0;
}

static void parse_stream_field(struct sl_view name, struct sl_view value, struct scrub_stream *s)
{
    if (sl_view_is(name, "codec_type"))
        s->is_video = sl_view_is(value, "video"), s->is_audio = sl_view_is(value, "audio");
    else if (sl_view_is(name, "codec_name"))
        copy_if_plain_name(value, s->codec);
    else if (sl_view_is(name, "pix_fmt"))
        copy_if_plain_name(value, s->pixel_format);
    else if (sl_view_is(name, "TAG:language") && !sl_view_is(value, "und"))
        copy_if_plain_name(value, s->language);
    else if (sl_view_is(name, "id"))
        s->id = parse_hex(value);
    else if (sl_view_is(name, "width"))
        s->width = parse_integer_part_or_zero(value);
    else if (sl_view_is(name, "height"))
        s->height = parse_integer_part_or_zero(value);
    else if (sl_view_is(name, "channels"))
        s->channels = parse_integer_part_or_zero(value);
    else if (sl_view_is(name, "duration"))
        s->seconds = parse_integer_part_or_zero(value);
    else if (sl_view_is(name, "DISPOSITION:default"))
        s->is_default = sl_view_is(value, "1");
    else if (sl_view_is(name, "DISPOSITION:attached_pic"))
        s->is_cover_art = sl_view_is(value, "1");
    else if (sl_view_is(name, "crop_top"))
        s->cropped_by_ffmpeg = true;
    else if (sl_view_is(name, "00000000") || sl_view_is(name, "00000001")) {
        int *row = s->matrix[name.at[7] - '0'];
        row[0] = parse_sign_of_next_number(&value);
        row[1] = parse_sign_of_next_number(&value);
    }
}

/* Parses ffprobe's output, which has the streams first and then the file's format. It lists each
 * stream of a transport stream twice. */
static bool parse_stream_list(struct sl_view in, struct scrub_streams *ret)
{
    struct scrub_stream *s = NULL;

    while (in.len > 0) {
        struct sl_view line = sl_view_until(&in, '\n');
        bool matrix_row = line.len > 0 && line.at[0] == '0';
        struct sl_view name = sl_view_until(&line, matrix_row ? ':' : '=');
        if (sl_view_is(name, "index")) {
            uint64_t index = sl_view_number(line);
            if (index >= MEDIA_TRACKS_MAX)
                return false;
            s = &ret->at[index];
            *s =
                (struct scrub_stream){ .index = (unsigned)index, .matrix = { { 1, 0 }, { 0, 1 } } };
            ret->count = index < ret->count ? ret->count : (size_t)index + 1;
        } else if (sl_view_is(name, "format_name")) {
            copy_if_plain_name(sl_view_until(&line, ','), ret->format);
        } else if (s != NULL) {
            parse_stream_field(name, line, s);
        }
    }
    return true;
}

/* Matches each stream with its track header: by id for MP4, where ffprobe reports the id, and by
 * position for Matroska. */
static bool attach_track_headers(const struct media_headers *h, bool by_id,
                                 struct scrub_streams *streams)
{
    size_t next = 0;

    for (size_t i = 0; i < streams->count; i++) {
        struct scrub_stream *s = &streams->at[i];
        if (s->is_cover_art || (!s->is_video && !s->is_audio))
            continue;
        size_t k = by_id ? 0 : next;
        while (k < h->count && (by_id ? h->tracks[k].id != s->id
                                      : !h->tracks[k].is_video && !h->tracks[k].is_audio))
            k++;
        if (k == h->count || (!by_id && h->tracks[k].is_audio != s->is_audio))
            return false;
        s->header = h->tracks[k];
        next = k + 1;
    }
    /* A sound track that FFmpeg skips would go missing without a message. */
    for (; !by_id && next < h->count; next++)
        if (h->tracks[next].is_audio)
            return false;
    streams->fragmented = h->fragmented;
    streams->ordered_chapters = h->ordered_chapters;
    return true;
}

static sl_rc fail_unreadable_file(struct sl_err *err)
{
    return sl_fail(err, SL_E_BROKEN,
                   _("this is not a picture, video or sound file that Safelight can read "
                     "completely; try saving it as JPEG, PNG, MP4 or WAV"));
}

sl_rc scrub_list_streams(const struct sl_os *os, const struct sl_reporter *reporter, int file,
                         struct scrub_streams *ret, struct sl_err *err)
{
    static const char entries[] =
        "stream=index,id,codec_type,codec_name,pix_fmt,width,height,channels,duration:"
        "stream_disposition=default,attached_pic:stream_tags=language:"
        "stream_side_data=displaymatrix,crop_top:format=format_name";
    /* NOLINTBEGIN(bugprone-suspicious-missing-comma): the list of formats is long */
    static const char *const args[] = { "-v",
                                        "quiet",
                                        "-protocol_whitelist",
                                        "file",
                                        SCRUB_FORMATS,
                                        "-show_entries",
                                        entries,
                                        "-of",
                                        "default=nw=1",
                                        SL_MEDIA_SANDBOX_CLIP,
                                        NULL };
    /* NOLINTEND(bugprone-suspicious-missing-comma) */
    SL_AUTO_CLEAR(buf) output = sl_buf_upto(SL_MEDIA_OUTPUT_MAX);
    struct media_headers headers = { 0 };

    sl_rc rc = sl_media_run_sandboxed(os, reporter, "ffprobe", file, args, &output, err);
    SL_TRY(rc == SL_E_BROKEN ? fail_unreadable_file(err) : rc);
    if (!parse_stream_list(sl_buf_view(&output), ret))
        return fail_unreadable_file(err);
    ret->mp4 = strcmp(ret->format, "mov") == 0;
    ret->matroska = strcmp(ret->format, "matroska") == 0;
    if (!ret->mp4 && !ret->matroska)
        return SL_OK;
    SL_TRY(ret->mp4 ? media_headers_read_mp4(os, file, &headers, err)
                    : media_headers_read_matroska(os, file, &headers, err));
    return attach_track_headers(&headers, ret->mp4, ret) ? SL_OK : fail_unreadable_file(err);
}
