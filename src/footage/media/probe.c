/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Gets a clip's properties from ffprobe, whose output is "name=value" lines for each stream and
 * then for the file.
 */
#include <stdio.h>
#include <string.h>

#include "base/message.h"
#include "base/own.h"
#include "media/internal.h"
#include "media/media.h"
#include "media/preview.h"
#include "media/sandbox.h"

#define LOOK_MS 200u
#define WAIT_MS 3600000u /* without a word: whoever counts pictures reads all of the file */
#define END_MS  10000u

struct stream { /* the one whose lines are read */
    bool film, sound, cover, fields;
    bool again; /* a transport stream tells of each in its programme, too */
    struct sl_view codec, rate, base;
    uint64_t width, height, frames, ticks;
    uint64_t samples_a_second, channels;
};

/* ---- what it wrote ---- */

static void copy_word(struct sl_view from, char ret[SL_MEDIA_WORD])
{
    size_t len = from.len < SL_MEDIA_WORD ? from.len : 0;

    for (size_t i = 0; i < len; i++) /* words of the clip's own are no commands to a terminal */
        if (from.at[i] < ' ' || from.at[i] > '~')
            len = 0;
    if (len > 0)
        memcpy(ret, from.at, len);
    ret[len] = '\0';
}

/* It is handed to ffmpeg again: "hh:mm:ss:ff", the last ':' may be a ';'. The frame number has one
 * digit up to 10 frames per second, and three above 100. */
static void copy_timecode(struct sl_view from, char ret[SL_MEDIA_WORD])
{
    static const char form[] = "00:00:00:0000";
    bool right = from.len >= strlen("00:00:00:0") && from.len < sizeof form;

    for (size_t i = 0; right && i < from.len; i++)
        right = form[i] == '0' ? from.at[i] >= '0' && from.at[i] <= '9'
                               : from.at[i] == ':' || (i == 8 && from.at[i] == ';');
    if (right && ret[0] == '\0')
        copy_word(from, ret);
}

/* The first name counts: a track's comes before the file's. */
static void copy_reel(struct sl_view from, char ret[SL_MEDIA_REEL])
{
    if (ret[0] != '\0' || from.len == 0 || from.len >= SL_MEDIA_REEL)
        return;
    memcpy(ret, from.at, from.len);
    ret[from.len] = '\0';
}

static uint64_t number(struct sl_view in)
{
    uint64_t n = sl_view_number(in);

    return n == UINT64_MAX ? 0 : n;
}

/* "12.480000" */
static uint64_t milliseconds(struct sl_view in)
{
    struct sl_view whole = sl_view_until(&in, '.');
    uint64_t ms = number(whole);

    if (ms > UINT32_MAX)
        return 0;
    ms *= 1000;
    for (uint64_t i = 0, worth = 100; i < 3 && i < in.len; i++, worth /= 10)
        ms += in.at[i] >= '0' && in.at[i] <= '9' ? worth * (uint64_t)(in.at[i] - '0') : 0;
    return ms;
}

/* "1001/30000" and "30000/1001": a tick is a picture. */
static bool is_one_over(struct sl_view base, struct sl_view rate)
{
    struct sl_view over = sl_view_until(&base, '/'), by = sl_view_until(&rate, '/');

    return number(over) > 0 && number(over) == number(rate) && number(base) == number(by);
}

/* "30000/1001" gives 30. */
static uint32_t rounded_rate(struct sl_view rate)
{
    const uint64_t frames = number(sl_view_until(&rate, '/')), seconds = number(rate);

    return seconds > 0 && frames <= UINT32_MAX ? (uint32_t)((frames + seconds / 2) / seconds) : 0;
}

/* A recorder counts samples since midnight. How many frames a second has it does not say there. */
static void copy_sound_begins(uint64_t samples, uint64_t a_second, char ret[SL_MEDIA_WORD])
{
    if (samples == UINT64_MAX || a_second == 0)
        return;
    unsigned s = (unsigned)(samples / a_second % 86400);
    (void)snprintf(ret, SL_MEDIA_WORD, "%02u:%02u:%02u", s / 3600, s / 60 % 60, s % 60);
}

/* Its first film is the clip's. */
static void end_stream(const struct stream *s, struct sl_media_look *ret)
{
    if (s->again)
        return;
    if (s->sound && s->codec.len > 0 && ret->sounds < SL_MEDIA_SOUNDS_MAX)
        ret->channels[ret->sounds] = (uint8_t)(s->channels < UINT8_MAX ? s->channels : UINT8_MAX);
    if (s->sound && ret->sounds++ == 0)
        copy_word(s->codec, ret->sound_codec);
    ret->unknown_film |= s->film && !s->cover && s->codec.len == 0;
    if (!s->film || s->cover || ret->film || s->codec.len == 0 || s->width == 0 || s->height == 0 ||
        s->width > UINT16_MAX || s->height > UINT16_MAX)
        return;
    ret->film = true;
    copy_word(s->codec, ret->codec);
    ret->width = (uint32_t)s->width;
    ret->height = (uint32_t)s->height;
    ret->rate = rounded_rate(s->rate);
    ret->frames = s->frames;
    if (ret->frames == 0 && is_one_over(s->base, s->rate))
        ret->frames = s->ticks;
    ret->fields = s->fields;
}

static void read_line(struct sl_view name, struct sl_view value, struct stream *s,
                      struct sl_media_look *ret)
{
    if (sl_view_is(name, "codec_name") && !sl_view_is(value, "unknown"))
        s->codec = value;
    else if (sl_view_is(name, "codec_type"))
        s->film = sl_view_is(value, "video"), s->sound = sl_view_is(value, "audio");
    else if (sl_view_is(name, "DISPOSITION:attached_pic"))
        s->cover = !sl_view_is(value, "0");
    else if (sl_view_is(name, "field_order"))
        s->fields = !sl_view_is(value, "progressive") && !sl_view_is(value, "unknown");
    else if (sl_view_is(name, "width"))
        s->width = number(value);
    else if (sl_view_is(name, "height"))
        s->height = number(value);
    else if (sl_view_is(name, "r_frame_rate"))
        s->rate = value;
    else if (sl_view_is(name, "time_base"))
        s->base = value;
    else if (sl_view_is(name, "duration_ts"))
        s->ticks = number(value);
    else if (sl_view_is(name, "nb_frames") || sl_view_is(name, "nb_read_packets"))
        s->frames = number(value) > s->frames ? number(value) : s->frames;
    else if (sl_view_is(name, "TAG:timecode"))
        copy_timecode(value, ret->timecode);
    else if (sl_view_is(name, "TAG:reel_name") || sl_view_is(name, "TAG:com.apple.proapps.reel"))
        copy_reel(value, ret->reel);
    else if (sl_view_is(name, "channels"))
        s->channels = number(value);
    else if (sl_view_is(name, "sample_rate"))
        s->samples_a_second = number(value);
    else if (sl_view_is(name, "TAG:time_reference")) /* of the file: behind its last stream */
        copy_sound_begins(sl_view_number(value), s->samples_a_second, ret->sound_begins);
    else if (sl_view_is(name, "duration"))
        ret->duration_ms = milliseconds(value);
}

void sl_media_read(struct sl_view told, struct sl_media_look *ret)
{
    struct stream s = { 0 };
    uint64_t next = 0;

    *ret = (struct sl_media_look){ 0 };
    while (told.len > 0) {
        struct sl_view line = sl_view_until(&told, '\n'), name = sl_view_until(&line, '=');
        if (sl_view_is(name, "index")) {
            end_stream(&s, ret);
            s = (struct stream){ .again = number(line) < next };
            next = s.again ? next : number(line) + 1;
        }
        read_line(name, line, &s, ret);
    }
    end_stream(&s, ret);
}

/* ---- asking ---- */

sl_rc media_collect(const struct sl_os *os, const struct sl_reporter *voice, struct sl_child *child,
                    struct sl_buf *ret, struct sl_err *err)
{
    uint8_t piece[4096];
    ssize_t got = 1;
    unsigned quiet = 0;

    while (got > 0) {
        SL_TRY(sl_reporter_go_on(voice, err));
        int ready = os->ready(os->self, child->is.out, false, LOOK_MS);
        quiet += LOOK_MS;
        if (ready < 0 || quiet > WAIT_MS)
            return sl_fail(err, SL_E_BROKEN, _("reading this media file takes too long"));
        if (ready == 0)
            continue;
        got = os->read(os->self, child->is.out, piece, sizeof piece);
        if (got > 0)
            SL_TRY(sl_buf_put(ret, (struct sl_view){ piece, (size_t)got }, err));
    }
    return sl_child_wait(child, END_MS) == 0
               ? SL_OK
               : sl_fail(err, SL_E_BROKEN, _("ffmpeg cannot read this file"));
}

sl_rc media_ask(const struct sl_os *os, const struct sl_reporter *voice, const char *program,
                int clip, const char *const *args, struct sl_buf *ret, struct sl_err *err)
{
    SL_AUTO_CHILD c = { 0 };

    SL_TRY(sl_cage_start(os, program, args, clip, &c, err));
    return media_collect(os, voice, &c, ret, err);
}

static sl_rc ask_what(const struct sl_os *os, const struct sl_reporter *voice, int clip,
                      const char *formats, const char *stream, struct sl_media_look *ret,
                      struct sl_err *err)
{
    static const char entries[] =
        "stream=index,codec_name,codec_type,width,height,r_frame_rate,time_base,duration_ts,"
        "nb_frames,sample_rate,channels:stream_tags=timecode,reel_name:"
        "stream_disposition=attached_pic:"
        "format=duration:format_tags=timecode,time_reference,reel_name,com.apple.proapps.reel";
    const char *const what[] = { "-v",
                                 "quiet",
                                 "-protocol_whitelist",
                                 "file",
                                 "-format_whitelist",
                                 formats,
                                 "-show_entries",
                                 entries,
                                 "-of",
                                 "default=nw=1",
                                 SL_CAGE_CLIP,
                                 stream != NULL ? "-select_streams" : NULL,
                                 stream,
                                 NULL };
    SL_AUTO_CLEAR(buf) told = sl_buf_upto(SL_MEDIA_TOLD_MAX);

    SL_TRY(media_ask(os, voice, "ffprobe", clip, what, &told, err));
    sl_media_read(sl_buf_view(&told), ret);
    return SL_OK;
}

sl_rc sl_media_glance(const struct sl_os *os, const struct sl_reporter *voice, int clip,
                      struct sl_media_look *ret, struct sl_err *err)
{
    return ask_what(os, voice, clip, SL_MEDIA_CAMERAS ",wav", NULL, ret, err);
}

sl_rc media_look_at(const struct sl_os *os, const struct sl_reporter *voice, int clip,
                    const char *stream, struct sl_media_look *ret, struct sl_err *err)
{
    const char *const count[] = {
        "-v",
        "quiet",
        "-protocol_whitelist",
        "file",
        SL_MEDIA_FORMATS,
        "-count_packets",
        "-select_streams",
        stream != NULL ? stream : "v:0",
        "-show_entries",
        "stream=index,codec_name,codec_type,field_order,width,height,nb_read_packets",
        "-of",
        "default=nw=1",
        SL_CAGE_CLIP,
        NULL
    };
    SL_AUTO_CLEAR(buf) counted = sl_buf_upto(4096);
    struct sl_media_look look, pictures;

    SL_TRY(ask_what(os, voice, clip, SL_MEDIA_CAMERAS, stream, &look, err));
    if (look.film && look.frames == 0) {
        SL_TRY(media_ask(os, voice, "ffprobe", clip, count, &counted, err));
        sl_media_read(sl_buf_view(&counted), &pictures);
        look.frames = pictures.frames;
        look.fields = pictures.fields;
    }
    *ret = look;
    return SL_OK;
}

sl_rc sl_media_look(const struct sl_os *os, const struct sl_reporter *voice, int clip,
                    struct sl_media_look *ret, struct sl_err *err)
{
    return media_look_at(os, voice, clip, NULL, ret, err);
}
