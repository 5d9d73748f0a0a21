/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Makes a proxy clip with FFmpeg: 540 lines at 1 Mbit/s or less, with every frame and sound channel
 * of the original, its timecode and its reel name. The proxy of a sound file has only its channels.
 * The app has page/app/engine/converter.c instead.
 */
#include <stdio.h>
#include <string.h>

#include "base/message.h"
#include "media/internal.h"
#include "media/preview.h"
#include "media/take.h"

#define ARGS_PER_TRACK 6u

static const char *const COMMON_ARGS[] = {
    "-nostdin", "-v", "quiet", "-protocol_whitelist", "file,pipe", "-format_whitelist",
    SL_MEDIA_ALL_FORMATS, "-i", SL_MEDIA_SANDBOX_CLIP, "-map_metadata", "-1", "-c:a", "aac", "-ar",
    "48000",
    /* At these bit rates, the default AAC encoder changes the level of a reference tone by 0.7
     * dB. */
    "-aac_coder", "fast",
    /* A pair of channels is often two microphones, and joint stereo leaks one into the other. */
    "-aac_is", "0", "-aac_ms", "0",
    /* The flag delay_moov postpones the index until it can mark the audio encoder's start-up
     * samples as hidden. Otherwise every frame is shown late by their duration, and the frame rate
     * differs from the clip's. */
    "-movflags", "+frag_keyframe+delay_moov"
};

/* Each clip may exceed the rate by one buffer, which adds up over a day of short clips. */
static const char *const VIDEO_ARGS[] = {
    "-map", "0:v:0", "-vf", "scale=-2:'2*trunc(min(540,ih)/2)':flags=bilinear,format=yuv420p",
    "-fps_mode", "passthrough", "-c:v", "libx264", "-preset", "veryfast", "-crf", "28", "-g", "50",
    "-bf", "0",
    /* This is SL_MEDIA_PROXY_VIDEO_BITS_S. */
    "-maxrate", "900k", "-bufsize", "900k"
};

struct command {
    const char
        *args[sizeof COMMON_ARGS / sizeof *COMMON_ARGS + sizeof VIDEO_ARGS / sizeof *VIDEO_ARGS +
              (size_t)ARGS_PER_TRACK * SL_MEDIA_AUDIO_TRACKS_MAX + 3];
    size_t count;
    struct track_args {
        char source[24], filter_option[24], filter[32], rate_option[24];
    } tracks[SL_MEDIA_AUDIO_TRACKS_MAX];
    unsigned track_count;
    char time_reference[40];
};

static void add_ffmpeg_option(struct command *c, const char *name, const char *value)
{
    c->args[c->count++] = name;
    c->args[c->count++] = value;
}

/* Channels are picked by number, so the layout that the source declares causes no mixing. */
static void add_audio_track_args(struct command *c, unsigned source, unsigned channel, bool stereo)
{
    const unsigned number = c->track_count++;
    struct track_args *t = &c->tracks[number];

    (void)snprintf(t->source, sizeof t->source, "0:a:%u", source);
    (void)snprintf(t->filter_option, sizeof t->filter_option, "-filter:a:%u", number);
    (void)snprintf(t->filter, sizeof t->filter, "channelmap=%u:mono", channel);
    (void)snprintf(t->rate_option, sizeof t->rate_option, "-b:a:%u", number);
    add_ffmpeg_option(c, "-map", t->source);
    add_ffmpeg_option(c, t->filter_option, stereo ? "channelmap=0|1:stereo" : t->filter);
    add_ffmpeg_option(c, t->rate_option, stereo ? "96k" : "48k");
}

/* AAC treats more than two channels as surround sound: it reorders them, and keeps only the bass of
 * one. So such a track becomes one mono track for each channel. Returns false if there are too many
 * tracks. */
static bool add_all_audio_args(struct command *c, const struct sl_media_info *info)
{
    if (info->audio_tracks > SL_MEDIA_AUDIO_TRACKS_MAX)
        return false;
    for (unsigned source = 0; source < info->audio_tracks; source++) {
        const bool stereo = info->channels[source] == 2;
        const unsigned tracks = stereo ? 1 : info->channels[source];
        if (c->track_count + tracks > SL_MEDIA_AUDIO_TRACKS_MAX)
            return false;
        for (unsigned channel = 0; channel < tracks; channel++)
            add_audio_track_args(c, source, channel, stereo);
    }
    return true;
}

static void add_video_args(struct command *c, const struct sl_media_info *info)
{
    memcpy(c->args + c->count, VIDEO_ARGS, sizeof VIDEO_ARGS);
    c->count += sizeof VIDEO_ARGS / sizeof *VIDEO_ARGS;
    const char *timecode = sl_media_proxy_timecode(info);
    if (timecode[0] != '\0')
        add_ffmpeg_option(c, "-timecode", timecode);
}

static void add_sound_file_args(struct command *c, const struct sl_media_info *info)
{
    /* Without key frames, FFmpeg would hold the whole file in memory as one fragment. */
    add_ffmpeg_option(c, "-frag_duration", "2000000");
    if (info->time_reference == 0)
        return;
    (void)snprintf(c->time_reference, sizeof c->time_reference, "time_reference=%llu",
                   (unsigned long long)info->time_reference);
    add_ffmpeg_option(c, "-metadata", c->time_reference);
    add_ffmpeg_option(c, "-movflags", "+use_metadata_tags");
}

sl_rc sl_media_make_proxy(const struct sl_os *os, const struct sl_reporter *reporter, int clip,
                          const struct sl_media_info *info, const struct sl_media_sink *sink,
                          const struct sl_media_progress *progress, struct sl_err *err)
{
    struct command c = { .count = sizeof COMMON_ARGS / sizeof *COMMON_ARGS };

    if (!info->has_video && !info->is_sound_file)
        return sl_fail(err, SL_E_BROKEN,
                       _("ffmpeg finds no video in this file that it can decode"));
    memcpy(c.args, COMMON_ARGS, sizeof COMMON_ARGS);
    if (info->is_sound_file)
        add_sound_file_args(&c, info);
    else
        add_video_args(&c, info);
    if (!add_all_audio_args(&c, info))
        return sl_fail(err, SL_E_BROKEN, _("a proxy clip can have at most %u sound tracks"),
                       SL_MEDIA_AUDIO_TRACKS_MAX);

    const struct sl_media_convert_args job = { .os = os,
                                               .reporter = reporter,
                                               .clip = clip,
                                               .args = c.args,
                                               .info = info,
                                               .may_be_trimmed = true,
                                               .reel = sl_view_of(info->reel),
                                               .max_bytes = sl_media_proxy_max_bytes(info),
                                               .sink = sink,
                                               .progress = progress };
    return sl_media_convert_to_mp4(&job, err);
}

sl_rc sl_take_decode_proxy(const struct sl_os *os, const struct sl_reporter *reporter, int proxy,
                           const struct sl_take *take, const struct sl_media_sink *sink,
                           struct sl_err *err)
{
    char filter[64];
    const char *const args[] = { "-nostdin",
                                 "-v",
                                 "quiet",
                                 "-xerror",
                                 "-protocol_whitelist",
                                 "file,pipe",
                                 "-format_whitelist",
                                 "mov",
                                 "-i",
                                 SL_MEDIA_SANDBOX_CLIP,
                                 "-filter_complex",
                                 filter,
                                 "-f",
                                 "f32le",
                                 "pipe:1",
                                 NULL };
    SL_AUTO_CHILD ffmpeg = { 0 };

    /* More than two channels are mono tracks, which amerge keeps in their order. */
    (void)snprintf(filter, sizeof filter, "amerge=inputs=%u,aresample=%u",
                   take->channels > 2 ? take->channels : 1u, (unsigned)take->sample_rate);
    SL_TRY(sl_media_sandbox_start(os, "ffmpeg", args, proxy, &ffmpeg, err));
    return sl_media_stream_output(os, reporter, &ffmpeg, sink, err);
}

sl_rc sl_media_probe(const struct sl_os *os, const struct sl_reporter *reporter, int clip,
                     struct sl_media_info *ret, struct sl_err *err)
{
    return sl_media_probe_formats(os, reporter, clip, SL_MEDIA_ALL_FORMATS, NULL, ret, err);
}

const char *sl_media_convertible_extensions(void)
{
    return "360|3g2|3gp|3gpp|asf|avi|dif|divx|dv|f4v|flv|insv|m2p|m2t|m2ts|m4v|mkv|mod|mov|mp4|mpe|"
           "mpeg|mpg|mqv|mts|mxf|osv|qt|tod|ts|vob|vro|webm|wmv";
}

sl_rc sl_media_check_format(const struct sl_os *os, const struct sl_reporter *reporter, int clip,
                            bool *is_supported, struct sl_err *err)
{
    struct sl_media_info info;

    SL_TRY(sl_preview_probe_clip_info(os, reporter, clip, &info, err));
    *is_supported = info.has_video;
    return SL_OK;
}

const char *sl_media_converter_problem_text(const struct sl_os *os)
{
    return sl_media_sandbox_problem_text(sl_media_sandbox_check_ffmpeg_runs(os));
}
