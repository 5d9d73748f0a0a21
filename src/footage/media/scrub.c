/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Runs ffmpeg to make a copy of a file without its metadata. scrub_plan.c plans the copy, and
 * scrub_verify.c checks it afterwards.
 */
#include "media/scrub.h"

#include <assert.h>
#include <stdio.h>
#include <string.h>

#include "base/message.h"
#include "base/own.h"
#include "media/internal.h"
#include "media/scrub_internal.h"

/* NOLINTBEGIN(bugprone-suspicious-missing-comma): long arguments span several literals. */

#define CHANNELS_MAX   64u
#define VIDEO_KBPS_MAX 20000u /* This bit rate is enough for 4K video. */
/* The size limit for video and sound together, because the MP4 index has 32-bit offsets. */
#define FILE_BITS_MAX  28000000000u

const char *sl_media_scrub_output_extension(enum sl_media_kind kind)
{
    switch (kind) {
    case SL_MEDIA_PHOTO: return "jpg";
    case SL_MEDIA_DRAWING: return "png";
    case SL_MEDIA_VIDEO: return "mp4";
    case SL_MEDIA_AUDIO: break;
    }
    return "m4a";
}

/* These filters delete the data attached to each frame. A colour profile, for example, may contain
 * a monitor's serial number. */
#define STRIP_FILTERS "sidedata=mode=delete,metadata=mode=delete"
/* Transparent pixels keep their colour, so they are blended onto black. Nearly transparent ones
 * become black too: nobody sees them, but more contrast would bring them back. */
#define OPAQUE_FILTERS(format)                                                                     \
    "format=" format ",lut=a='if(lt(val,16),0,val)',premultiply=inplace=1,"

/* Filters that make a picture upright, by its Exif orientation. */
static const char *const UPRIGHT_FILTERS[] = { "",
                                               "",
                                               "hflip,",
                                               "hflip,vflip,",
                                               "vflip,",
                                               "transpose=cclock_flip,",
                                               "transpose=clock,",
                                               "transpose=clock_flip,",
                                               "transpose=cclock," };

static const char *const COMMON_ARGS[] = {
    "-nostdin", "-v", "quiet", "-protocol_whitelist", "file,pipe", SCRUB_FORMATS,
    /* Without this flag, ffmpeg rounds down a codec's crop at the
                                      * left edge. */
    "-flags", "+unaligned"
};
/* Without these arguments, ffmpeg accepts a truncated picture and fills the rest with grey. */
static const char *const STRICT_ARGS[] = { "-err_detect", "explode" };
static const char *const NO_METADATA_ARGS[] = {
    "-map_metadata", "-1",  "-map_metadata:s", "-1",        "-map_chapters", "-1",
    "-dn",           "-sn", "-fflags",         "+bitexact", "-flags",        "+bitexact"
};
static const char *const PHOTO_ARGS[] = { "-c:v", "mjpeg", "-q:v", "2" };
static const char *const DRAWING_ARGS[] = { "-c:v", "png" };
static const char *const VIDEO_ARGS[] = { "-fps_mode", "passthrough",
                                          "-c:v",      "libx264",
                                          "-preset",   "veryfast",
                                          "-crf",      "20",
                                          "-g",        "50",
                                          "-bf",       "0",
                                          "-bsf:v",    "filter_units=remove_types=6",
                                          "-movflags", "+frag_keyframe" };

struct arg_list {
    const char *at[SL_MEDIA_SANDBOX_ARGS_MAX];
    size_t count;
    char video_map[16], audio_map[16], decoder[24], filters[400];
    char rate[16], buffer[16], mix[CHANNELS_MAX * 4 + 16];
};

static void append_args(struct arg_list *args, const char *const *more, size_t count)
{
    assert(args->count + count < SL_MEDIA_SANDBOX_ARGS_MAX);
    memcpy(args->at + args->count, more, count * sizeof *more);
    args->count += count;
}
#define APPEND_ARRAY(w, list) append_args(w, list, sizeof(list) / sizeof *(list))
#define APPEND_ARGS(w, ...)   APPEND_ARRAY(w, ((const char *const[]){ __VA_ARGS__ }))

/* Mixes more than two channels down to mono. Each channel may be a separate microphone, and ffmpeg
 * would treat them as surround sound and drop one. */
static void add_mono_mix_args(struct arg_list *args, unsigned channels)
{
    const char *const mix[] = { "-af", args->mix };
    int len = snprintf(args->mix, sizeof args->mix, "pan=mono|c0<c0");

    if (channels <= 2)
        return;
    for (unsigned i = 1; i < channels && i < CHANNELS_MAX; i++)
        len += snprintf(args->mix + len, sizeof args->mix - (size_t)len, "+c%u", i);
    APPEND_ARRAY(args, mix);
}

/* Lowers the bit rate of a long video, so that the copy stays within FILE_BITS_MAX. */
static void add_bit_rate_args(struct arg_list *args, const struct sl_media_info *info)
{
    const char *const rate[] = { "-maxrate", args->rate, "-bufsize", args->buffer };
    uint64_t kbps = FILE_BITS_MAX / (info->duration_ms + 1);

    kbps = kbps > 400 ? kbps - 200 : 200; /* The sound needs up to 200 kbit/s. */
    kbps = kbps < VIDEO_KBPS_MAX ? kbps : VIDEO_KBPS_MAX;
    (void)snprintf(args->rate, sizeof args->rate, "%uk", (unsigned)kbps);
    (void)snprintf(args->buffer, sizeof args->buffer, "%uk", 2 * (unsigned)kbps);
    APPEND_ARRAY(args, rate);
}

static sl_rc reencode_picture(const struct sl_os *os, const struct sl_reporter *reporter, int file,
                              const struct sl_media_scrub_plan *plan,
                              const struct sl_media_sink *sink, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) copy = sl_buf_upto(SCRUB_PICTURE_MAX);
    bool heic = plan->decoded_path[0] != '\0', photo = plan->kind == SL_MEDIA_PHOTO;
    struct arg_list args = { .count = 0 };

    (void)snprintf(args.filters, sizeof args.filters,
                   OPAQUE_FILTERS("gbrap") "format=gbrp,%s" STRIP_FILTERS ",%s",
                   UPRIGHT_FILTERS[plan->orientation],
                   photo ? "scale=out_range=full,format=yuvj444p" : "format=rgb24");
    APPEND_ARRAY(&args, COMMON_ARGS);
    if (!plan->tiff) /* In strict mode, ffmpeg fails on every TIFF tag that it does not know. */
        APPEND_ARRAY(&args, STRICT_ARGS);
    /* Our filters rotate the picture, and some versions of ffmpeg would rotate it a second time. */
    if (!plan->jpeg)
        APPEND_ARGS(&args, "-noautorotate");
    APPEND_ARGS(&args, "-i", heic ? plan->decoded_path : SL_MEDIA_SANDBOX_CLIP);
    APPEND_ARRAY(&args, NO_METADATA_ARGS);
    if (photo)
        APPEND_ARRAY(&args, PHOTO_ARGS);
    else
        APPEND_ARRAY(&args, DRAWING_ARGS);
    APPEND_ARGS(&args, "-map", "0:V:0", "-frames:v", "1", "-vf", args.filters, "-f", "image2pipe",
                "pipe:1");
    SL_TRY(heic ? scrub_reencode_heic(os, reporter, file, args.at, &copy, err)
                : sl_media_run_sandboxed(os, reporter, "ffmpeg", file, args.at, &copy, err));
    if (copy.len == 0)
        return sl_fail(err, SL_E_BROKEN, _("ffmpeg cannot read this file"));
    return sink->put(sink->ctx, sl_buf_view(&copy), err);
}

static void add_video_args(struct arg_list *args, const struct sl_media_scrub_plan *plan)
{
    const struct media_crop *c = &plan->crop;

    (void)snprintf(args->video_map, sizeof args->video_map, "0:%u", plan->video_stream);
    (void)snprintf(args->filters, sizeof args->filters,
                   "%syadif=deint=interlaced,crop=iw-%u-%u:ih-%u-%u:%u:%u:exact=1," STRIP_FILTERS
                   ",scale='2*trunc(iw/2)':'2*trunc(ih/2)',format=yuv420p",
                   plan->has_alpha ? OPAQUE_FILTERS("yuva444p") : "", c->left, c->right, c->top,
                   c->bottom, c->left, c->top);
    APPEND_ARGS(args, "-map", args->video_map, "-vf", args->filters);
    APPEND_ARRAY(args, VIDEO_ARGS);
    add_bit_rate_args(args, &plan->info);
}

static void add_audio_args(struct arg_list *args, const struct sl_media_scrub_plan *plan)
{
    (void)snprintf(args->audio_map, sizeof args->audio_map, "0:%u", plan->audio_stream);
    APPEND_ARGS(args, "-map", args->audio_map, "-c:a", "aac");
    if (plan->kind == SL_MEDIA_VIDEO)
        APPEND_ARGS(args, "-b:a", "160k");
    else
        APPEND_ARGS(args, "-b:a", "192k", "-frag_duration", "10000000");
    add_mono_mix_args(args, plan->channels);
}

sl_rc sl_media_scrub_reencode_file(const struct sl_os *os, const struct sl_reporter *reporter,
                                   int file, const struct sl_media_scrub_plan *plan,
                                   const struct sl_media_sink *sink,
                                   const struct sl_media_progress *progress, struct sl_err *err)
{
    struct arg_list args = { .count = 0 };
    const struct sl_media_convert_args job = { .os = os,
                                               .reporter = reporter,
                                               .clip = file,
                                               .args = args.at,
                                               .info = &plan->info,
                                               .max_bytes = UINT32_MAX,
                                               .sink = sink,
                                               .progress = progress };

    if (plan->kind == SL_MEDIA_PHOTO || plan->kind == SL_MEDIA_DRAWING)
        return reencode_picture(os, reporter, file, plan, sink, err);
    APPEND_ARRAY(&args, COMMON_ARGS);
    if (plan->decoder != NULL) {
        (void)snprintf(args.decoder, sizeof args.decoder, "-c:%u", plan->video_stream);
        APPEND_ARGS(&args, args.decoder, plan->decoder);
    }
    /* ffmpeg must fail if nothing of a track can be decoded, instead of making a silent copy. */
    APPEND_ARGS(&args, "-i", SL_MEDIA_SANDBOX_CLIP, "-abort_on", "empty_output_stream");
    APPEND_ARRAY(&args, NO_METADATA_ARGS);
    if (plan->kind == SL_MEDIA_VIDEO)
        add_video_args(&args, plan);
    if (plan->has_audio)
        add_audio_args(&args, plan);
    return sl_media_convert_to_mp4(&job, err);
}

/* NOLINTEND(bugprone-suspicious-missing-comma) */
