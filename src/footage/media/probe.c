/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Gets a clip's properties from ffprobe, whose output is "name=value" lines for each stream and
 * then for the file.
 */
#include <string.h>

#include "base/message.h"
#include "base/own.h"
#include "media/internal.h"
#include "media/media.h"
#include "media/preview.h"
#include "media/sandbox.h"
#include "media/wave.h"

#define POLL_MS           200u
/* The longest wait for output. ffprobe prints nothing while it reads a whole file to count
 * frames. */
#define OUTPUT_TIMEOUT_MS 3600000u
#define EXIT_TIMEOUT_MS   10000u

/* Holds the fields of the stream whose ffprobe lines are being parsed. */
struct stream {
    bool is_video, is_audio, is_cover_art, interlaced;
    bool is_duplicate; /* ffprobe lists the streams of a transport stream twice */
    struct sl_view codec, rate, time_base;
    uint64_t width, height, frames, ticks;
    uint64_t channels, sample_rate;
};

/* ---- parsing ffprobe's output ---- */

static void copy_if_printable(struct sl_view from, char ret[SL_MEDIA_NAME_BYTES])
{
    size_t len = from.len < SL_MEDIA_NAME_BYTES ? from.len : 0;

    /* The text comes from the clip, and must not send control codes to a terminal. */
    for (size_t i = 0; i < len; i++)
        if (from.at[i] < ' ' || from.at[i] > '~')
            len = 0;
    if (len > 0)
        memcpy(ret, from.at, len);
    ret[len] = '\0';
}

/* Copies a timecode only if it is valid, because it is passed back to ffmpeg. The format is
 * "hh:mm:ss:ff", and the last ':' may be a ';'. The frame number has one digit up to 10 frames per
 * second, and three above 100. */
static void keep_first_valid_timecode(struct sl_view from, char ret[SL_MEDIA_NAME_BYTES])
{
    static const char pattern[] = "00:00:00:0000";
    bool valid = from.len >= strlen("00:00:00:0") && from.len < sizeof pattern;

    for (size_t i = 0; valid && i < from.len; i++)
        valid = pattern[i] == '0' ? from.at[i] >= '0' && from.at[i] <= '9'
                                  : from.at[i] == ':' || (i == 8 && from.at[i] == ';');
    if (valid && ret[0] == '\0')
        copy_if_printable(from, ret);
}

/* Keeps the first reel name. ffprobe prints a track's reel name before the file's, so the track's
 * has priority. */
static void keep_first_reel_name(struct sl_view from, char ret[SL_MEDIA_REEL_BYTES])
{
    if (ret[0] != '\0' || from.len == 0 || from.len >= SL_MEDIA_REEL_BYTES)
        return;
    memcpy(ret, from.at, from.len);
    ret[from.len] = '\0';
}

static uint64_t parse_number_or_zero(struct sl_view in)
{
    uint64_t n = sl_view_number(in);

    return n == UINT64_MAX ? 0 : n;
}

/* Converts seconds, such as "12.480000", to milliseconds. */
static uint64_t parse_duration_ms(struct sl_view in)
{
    struct sl_view seconds = sl_view_until(&in, '.');
    uint64_t ms = parse_number_or_zero(seconds);

    if (ms > UINT32_MAX)
        return 0;
    ms *= 1000;
    for (uint64_t i = 0, digit_ms = 100; i < 3 && i < in.len; i++, digit_ms /= 10)
        ms += in.at[i] >= '0' && in.at[i] <= '9' ? digit_ms * (uint64_t)(in.at[i] - '0') : 0;
    return ms;
}

/* Returns whether two fractions are reciprocal, such as "1001/30000" and "30000/1001". One tick of
 * the time base is then one frame. */
static bool is_reciprocal(struct sl_view time_base, struct sl_view rate)
{
    struct sl_view base_top = sl_view_until(&time_base, '/'), rate_top = sl_view_until(&rate, '/');

    return parse_number_or_zero(base_top) > 0 &&
           parse_number_or_zero(base_top) == parse_number_or_zero(rate) &&
           parse_number_or_zero(time_base) == parse_number_or_zero(rate_top);
}

/* Returns the frame rate, rounded: "30000/1001" gives 30. */
static uint32_t parse_frame_rate(struct sl_view rate)
{
    const uint64_t frames = parse_number_or_zero(sl_view_until(&rate, '/')),
                   seconds = parse_number_or_zero(rate);

    return seconds > 0 && frames <= UINT32_MAX ? (uint32_t)((frames + seconds / 2) / seconds) : 0;
}

/* Adds a parsed stream to the clip's properties. Only the first usable video stream is recorded. */
static void add_stream_to_info(const struct stream *s, struct sl_media_info *ret)
{
    if (s->is_duplicate)
        return;
    if (s->is_audio && s->codec.len > 0 && ret->audio_tracks < SL_MEDIA_AUDIO_TRACKS_MAX)
        ret->channels[ret->audio_tracks] =
            (uint8_t)(s->channels < UINT8_MAX ? s->channels : UINT8_MAX);
    if (s->is_audio && ret->audio_tracks++ == 0) {
        copy_if_printable(s->codec, ret->audio_codec);
        ret->sample_rate = s->sample_rate <= INT32_MAX ? (uint32_t)s->sample_rate : 0;
    }
    ret->video_tracks += s->is_video && !s->is_cover_art && s->frames != 1;
    ret->has_unknown_video |= s->is_video && !s->is_cover_art && s->codec.len == 0;
    if (!s->is_video || s->is_cover_art || ret->has_video || s->codec.len == 0 || s->width == 0 ||
        s->height == 0 || s->width > UINT16_MAX || s->height > UINT16_MAX)
        return;
    ret->has_video = true;
    copy_if_printable(s->codec, ret->codec);
    ret->width = (uint32_t)s->width;
    ret->height = (uint32_t)s->height;
    ret->frame_rate = parse_frame_rate(s->rate);
    ret->frames = s->frames;
    if (ret->frames == 0 && is_reciprocal(s->time_base, s->rate))
        ret->frames = s->ticks;
    ret->interlaced = s->interlaced;
}

/* An AVCHD camera ("HDMV") puts its timecode into private data, which FFmpeg does not read. */
static bool carries_timecode(struct sl_view codec, struct sl_view tag)
{
    return sl_view_is(tag, "tmcd") || sl_view_is(tag, "rtmd") ||
           (sl_view_is(tag, "HDMV") && sl_view_is(codec, "h264"));
}

static void parse_probe_field(struct sl_view name, struct sl_view value, struct stream *s,
                              struct sl_media_info *ret)
{
    ret->declares_timecode |=
        sl_view_is(name, "TAG:timecode") ||
        (sl_view_is(name, "codec_tag_string") && carries_timecode(s->codec, value));
    if (sl_view_is(name, "codec_name") && !sl_view_is(value, "unknown"))
        s->codec = value;
    else if (sl_view_is(name, "codec_type"))
        s->is_video = sl_view_is(value, "video"), s->is_audio = sl_view_is(value, "audio");
    else if (sl_view_is(name, "DISPOSITION:attached_pic"))
        s->is_cover_art = !sl_view_is(value, "0");
    else if (sl_view_is(name, "field_order"))
        s->interlaced = !sl_view_is(value, "progressive") && !sl_view_is(value, "unknown");
    else if (sl_view_is(name, "width"))
        s->width = parse_number_or_zero(value);
    else if (sl_view_is(name, "height"))
        s->height = parse_number_or_zero(value);
    else if (sl_view_is(name, "r_frame_rate"))
        s->rate = value;
    else if (sl_view_is(name, "time_base"))
        s->time_base = value;
    else if (sl_view_is(name, "duration_ts"))
        s->ticks = parse_number_or_zero(value);
    else if (sl_view_is(name, "nb_frames") || sl_view_is(name, "nb_read_packets"))
        s->frames =
            parse_number_or_zero(value) > s->frames ? parse_number_or_zero(value) : s->frames;
    else if (sl_view_is(name, "TAG:timecode"))
        keep_first_valid_timecode(value, ret->timecode);
    else if (sl_view_is(name, "TAG:reel_name") || sl_view_is(name, "TAG:com.apple.proapps.reel"))
        keep_first_reel_name(value, ret->reel);
    else if (sl_view_is(name, "channels"))
        s->channels = parse_number_or_zero(value);
    else if (sl_view_is(name, "sample_rate"))
        s->sample_rate = parse_number_or_zero(value);
    else if (sl_view_is(name, "proxy_sound_rate")) /* Only the app's converter gives it. */
        ret->proxy_sound_bits_s = parse_number_or_zero(value);
    else if (sl_view_is(name, "duration"))
        ret->duration_ms = parse_duration_ms(value);
}

void sl_media_parse_probe_output(struct sl_view output, struct sl_media_info *ret)
{
    struct stream s = { 0 };
    uint64_t next = 0;

    *ret = (struct sl_media_info){ 0 };
    while (output.len > 0) {
        struct sl_view line = sl_view_until(&output, '\n'), name = sl_view_until(&line, '=');
        if (sl_view_is(name, "index")) {
            add_stream_to_info(&s, ret);
            s = (struct stream){ .is_duplicate = parse_number_or_zero(line) < next };
            next = s.is_duplicate ? next : parse_number_or_zero(line) + 1;
        }
        parse_probe_field(name, line, &s, ret);
    }
    add_stream_to_info(&s, ret);
}

/* ---- running ffprobe ---- */

sl_rc sl_media_collect_output(const struct sl_os *os, const struct sl_reporter *reporter,
                              struct sl_child *child, struct sl_buf *ret, struct sl_err *err)
{
    uint8_t piece[4096];
    ssize_t got = 1;
    const uint64_t started_ns = os->monotonic_ns(os->self);

    while (got > 0) {
        SL_TRY(sl_reporter_check_cancelled(reporter, err));
        int ready = os->wait_ready(os->self, child->process.stdout_fd, false, POLL_MS);
        uint64_t waited_ms = (os->monotonic_ns(os->self) - started_ns) / 1000000;
        if (ready < 0 || waited_ms > OUTPUT_TIMEOUT_MS)
            return sl_fail(err, SL_E_BROKEN, _("reading this media file takes too long"));
        if (ready == 0)
            continue;
        got = os->read(os->self, child->process.stdout_fd, piece, sizeof piece);
        if (got > 0)
            SL_TRY(sl_buf_put(ret, (struct sl_view){ piece, (size_t)got }, err));
    }
    return sl_child_wait(child, EXIT_TIMEOUT_MS) == 0
               ? SL_OK
               : sl_fail(err, SL_E_BROKEN, _("ffmpeg cannot read this file"));
}

sl_rc sl_media_run_sandboxed(const struct sl_os *os, const struct sl_reporter *reporter,
                             const char *program, int clip, const char *const *args,
                             struct sl_buf *ret, struct sl_err *err)
{
    SL_AUTO_CHILD c = { 0 };

    SL_TRY(sl_media_sandbox_start(os, program, args, clip, &c, err));
    return sl_media_collect_output(os, reporter, &c, ret, err);
}

static sl_rc run_ffprobe(const struct sl_os *os, const struct sl_reporter *reporter, int clip,
                         const char *formats, const char *stream, struct sl_media_info *ret,
                         struct sl_err *err)
{
    static const char entries[] =
        "stream=index,codec_name,codec_type,width,height,r_frame_rate,time_base,duration_ts,"
        "nb_frames,codec_tag_string,channels,sample_rate:stream_tags=timecode,reel_name:"
        "stream_disposition=attached_pic:"
        "format=duration:format_tags=timecode,reel_name,com.apple.proapps.reel";
    const char *const args[] = { "-v",
                                 "quiet",
                                 "-protocol_whitelist",
                                 "file",
                                 "-format_whitelist",
                                 formats,
                                 "-show_entries",
                                 entries,
                                 "-of",
                                 "default=nw=1",
                                 SL_MEDIA_SANDBOX_CLIP,
                                 stream != NULL ? "-select_streams" : NULL,
                                 stream,
                                 NULL };
    SL_AUTO_CLEAR(buf) output = sl_buf_upto(SL_MEDIA_OUTPUT_MAX);

    SL_TRY(sl_media_run_sandboxed(os, reporter, "ffprobe", clip, args, &output, err));
    sl_media_parse_probe_output(sl_buf_view(&output), ret);
    return SL_OK;
}

/* An MPEG stream, which states no number of frames, has its timecode in the video. An encoder that
 * has none counts from zero. */
static sl_rc find_timecode_in_video(const struct sl_os *os, const struct sl_reporter *reporter,
                                    int clip, struct sl_media_info *info, struct sl_err *err)
{
    static const char *const args[] = { "-v",
                                        "quiet",
                                        "-protocol_whitelist",
                                        "file",
                                        SL_MEDIA_FORMAT_ARGS,
                                        "-select_streams",
                                        "v:0",
                                        "-read_intervals",
                                        "%+#2",
                                        "-show_entries",
                                        "frame_tags=timecode",
                                        "-of",
                                        "default=nw=1",
                                        SL_MEDIA_SANDBOX_CLIP,
                                        NULL };
    SL_AUTO_CLEAR(buf) output = sl_buf_upto(SL_MEDIA_OUTPUT_MAX);
    struct sl_media_info found;

    if (!info->has_video || info->frames > 0 || info->declares_timecode)
        return SL_OK;
    SL_TRY(sl_media_run_sandboxed(os, reporter, "ffprobe", clip, args, &output, err));
    sl_media_parse_probe_output(sl_buf_view(&output), &found);
    if (strpbrk(found.timecode, "123456789") != NULL)
        memcpy(info->timecode, found.timecode, sizeof info->timecode);
    return SL_OK;
}

sl_rc sl_preview_probe_clip_info(const struct sl_os *os, const struct sl_reporter *reporter,
                                 int clip, struct sl_media_info *ret, struct sl_err *err)
{
    struct sl_media_info info;

    SL_TRY(run_ffprobe(os, reporter, clip, SL_MEDIA_CAMERA_FORMATS ",wav", NULL, &info, err));
    SL_TRY(find_timecode_in_video(os, reporter, clip, &info, err));
    if (!info.has_video)
        SL_TRY(sl_wave_read_start(os, clip, &info, err));
    *ret = info;
    return SL_OK;
}

sl_rc sl_media_probe_formats(const struct sl_os *os, const struct sl_reporter *reporter, int clip,
                             const char *formats, const char *stream, struct sl_media_info *ret,
                             struct sl_err *err)
{
    const char *const count_args[] = {
        "-v",
        "quiet",
        "-protocol_whitelist",
        "file",
        SL_MEDIA_FORMAT_ARGS,
        "-count_packets",
        "-select_streams",
        stream != NULL ? stream : "v:0",
        "-show_entries",
        "stream=index,codec_name,codec_type,field_order,width,height,nb_read_packets",
        "-of",
        "default=nw=1",
        SL_MEDIA_SANDBOX_CLIP,
        NULL
    };
    SL_AUTO_CLEAR(buf) output = sl_buf_upto(4096);
    struct sl_media_info info, counted;

    SL_TRY(run_ffprobe(os, reporter, clip, formats, stream, &info, err));
    if (stream == NULL)
        SL_TRY(find_timecode_in_video(os, reporter, clip, &info, err));
    if (info.has_video && info.frames == 0) {
        SL_TRY(sl_media_run_sandboxed(os, reporter, "ffprobe", clip, count_args, &output, err));
        sl_media_parse_probe_output(sl_buf_view(&output), &counted);
        info.frames = counted.frames;
        info.interlaced = counted.interlaced;
    }
    *ret = info;
    return SL_OK;
}

sl_rc sl_media_probe_stream(const struct sl_os *os, const struct sl_reporter *reporter, int clip,
                            const char *stream, struct sl_media_info *ret, struct sl_err *err)
{
    return sl_media_probe_formats(os, reporter, clip, SL_MEDIA_CAMERA_FORMATS, stream, ret, err);
}
