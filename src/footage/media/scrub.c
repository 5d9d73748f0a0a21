/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Runs ffmpeg with the options that make the copy without metadata that scrub_plan.c planned.
 * scrub_verify.c then checks the copy.
 */
#include "media/scrub.h"

#include <assert.h>
#include <stdio.h>
#include <string.h>

#include "base/message.h"
#include "base/own.h"
#include "media/internal.h"
#include "media/scrub_internal.h"

/* NOLINTBEGIN(bugprone-suspicious-missing-comma): ffmpeg's words are long */

#define CHANNELS_MAX 64u
#define RATE_MAX     20000u       /* kbit/s of a film: enough for 4K */
#define FILM_BITS    28000000000u /* of a film, sound too: what its index can count */

const char *sl_media_ending(enum sl_media_kind kind)
{
    switch (kind) {
    case SL_MEDIA_PHOTO: return "jpg";
    case SL_MEDIA_DRAWING: return "png";
    case SL_MEDIA_FILM: return "mp4";
    case SL_MEDIA_SOUND: break;
    }
    return "m4a";
}

/* What comes with a picture goes, too: a profile may have a screen's serial number. */
#define BARE           "sidedata=mode=delete,metadata=mode=delete"
/* Transparent pixels keep their colour, so they are blended onto black. Nearly transparent ones
 * become black too: nobody sees them, but more contrast would bring them back. */
#define OPAQUE(format) "format=" format ",lut=a='if(lt(val,16),0,val)',premultiply=inplace=1,"

/* Filters that make a picture upright, by its Exif orientation. */
static const char *const UPRIGHT[] = { "",
                                       "",
                                       "hflip,",
                                       "hflip,vflip,",
                                       "vflip,",
                                       "transpose=cclock_flip,",
                                       "transpose=clock,",
                                       "transpose=clock_flip,",
                                       "transpose=cclock," };

static const char *const BEGIN[] = { "-nostdin", "-v", "quiet", "-protocol_whitelist", "file,pipe",
                                     SCRUB_FORMATS,
                                     /* Else a codec's crop at the left edge is rounded down. */
                                     "-flags", "+unaligned" };
/* Of a picture that was cut off ffmpeg would make one with a grey rest. */
static const char *const WHOLE[] = { "-err_detect", "explode" };
static const char *const NO_METADATA[] = {
    "-map_metadata", "-1",  "-map_metadata:s", "-1",        "-map_chapters", "-1",
    "-dn",           "-sn", "-fflags",         "+bitexact", "-flags",        "+bitexact"
};
static const char *const PHOTO[] = { "-c:v", "mjpeg", "-q:v", "2" };
static const char *const DRAWING[] = { "-c:v", "png" };
static const char *const FILM[] = { "-fps_mode", "passthrough",
                                    "-c:v",      "libx264",
                                    "-preset",   "veryfast",
                                    "-crf",      "20",
                                    "-g",        "50",
                                    "-bf",       "0",
                                    "-bsf:v",    "filter_units=remove_types=6",
                                    "-movflags", "+frag_keyframe" };

struct words {
    const char *at[SL_CAGE_ARGS];
    size_t count;
    char picture[16], sound[16], decoder[24], filters[400];
    char rate[16], buffer[16], mix[CHANNELS_MAX * 4 + 16];
};

static void add(struct words *w, const char *const *more, size_t count)
{
    assert(w->count + count < SL_CAGE_ARGS);
    memcpy(w->at + w->count, more, count * sizeof *more);
    w->count += count;
}
#define ADD(w, list)      add(w, list, sizeof(list) / sizeof *(list))
#define ADD_THESE(w, ...) ADD(w, ((const char *const[]){ __VA_ARGS__ }))

/* More than two may be a microphone each, and ffmpeg would take one for a loudspeaker and leave it
 * out: all are heard as one. */
static void add_mix(struct words *w, unsigned channels)
{
    const char *const mix[] = { "-af", w->mix };
    int len = snprintf(w->mix, sizeof w->mix, "pan=mono|c0<c0");

    if (channels <= 2)
        return;
    for (unsigned i = 1; i < channels && i < CHANNELS_MAX; i++)
        len += snprintf(w->mix + len, sizeof w->mix - (size_t)len, "+c%u", i);
    ADD(w, mix);
}

/* A long film gets what fits into such a file. */
static void add_rate(struct words *w, const struct sl_media_look *look)
{
    const char *const rate[] = { "-maxrate", w->rate, "-bufsize", w->buffer };
    uint64_t fits = FILM_BITS / (look->duration_ms + 1);

    fits = fits > 400 ? fits - 200 : 200; /* the sound has its part */
    fits = fits < RATE_MAX ? fits : RATE_MAX;
    (void)snprintf(w->rate, sizeof w->rate, "%uk", (unsigned)fits);
    (void)snprintf(w->buffer, sizeof w->buffer, "%uk", 2 * (unsigned)fits);
    ADD(w, rate);
}

static sl_rc copy_picture(const struct sl_os *os, const struct sl_reporter *voice, int file,
                          const struct sl_media_scrub *what, const struct sl_media_sink *to,
                          struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) copy = sl_buf_upto(SCRUB_PICTURE_MAX);
    bool heic = what->decoded[0] != '\0', photo = what->kind == SL_MEDIA_PHOTO;
    struct words w = { .count = 0 };

    (void)snprintf(w.filters, sizeof w.filters, OPAQUE("gbrap") "format=gbrp,%s" BARE ",%s",
                   UPRIGHT[what->orientation],
                   photo ? "scale=out_range=full,format=yuvj444p" : "format=rgb24");
    ADD(&w, BEGIN);
    if (!what->tiff) /* it would fail on every tag that it does not know */
        ADD(&w, WHOLE);
    if (!what->jpeg) /* some versions of ffmpeg would turn it a second time */
        ADD_THESE(&w, "-noautorotate");
    ADD_THESE(&w, "-i", heic ? what->decoded : SL_CAGE_CLIP);
    ADD(&w, NO_METADATA);
    if (photo)
        ADD(&w, PHOTO);
    else
        ADD(&w, DRAWING);
    ADD_THESE(&w, "-map", "0:V:0", "-frames:v", "1", "-vf", w.filters, "-f", "image2pipe",
              "pipe:1");
    SL_TRY(heic ? scrub_copy_heic(os, voice, file, w.at, &copy, err)
                : media_ask(os, voice, "ffmpeg", file, w.at, &copy, err));
    if (copy.len == 0)
        return sl_fail(err, SL_E_BROKEN, _("ffmpeg cannot read this file"));
    return to->put(to->who, sl_buf_view(&copy), err);
}

static void add_film(struct words *w, const struct sl_media_scrub *what)
{
    const struct media_crop *c = &what->crop;

    (void)snprintf(w->picture, sizeof w->picture, "0:%u", what->picture_stream);
    (void)snprintf(w->filters, sizeof w->filters,
                   "%syadif=deint=interlaced,crop=iw-%u-%u:ih-%u-%u:%u:%u:exact=1," BARE
                   ",scale='2*trunc(iw/2)':'2*trunc(ih/2)',format=yuv420p",
                   what->alpha ? OPAQUE("yuva444p") : "", c->left, c->right, c->top, c->bottom,
                   c->left, c->top);
    ADD_THESE(w, "-map", w->picture, "-vf", w->filters);
    ADD(w, FILM);
    add_rate(w, &what->look);
}

static void add_sound(struct words *w, const struct sl_media_scrub *what)
{
    (void)snprintf(w->sound, sizeof w->sound, "0:%u", what->sound_stream);
    ADD_THESE(w, "-map", w->sound, "-c:a", "aac");
    if (what->kind == SL_MEDIA_FILM)
        ADD_THESE(w, "-b:a", "160k");
    else
        ADD_THESE(w, "-b:a", "192k", "-frag_duration", "10000000");
    add_mix(w, what->channels);
}

sl_rc sl_media_scrub_copy(const struct sl_os *os, const struct sl_reporter *voice, int file,
                          const struct sl_media_scrub *what, const struct sl_media_sink *to,
                          const struct sl_media_copying *watch, struct sl_err *err)
{
    struct words w = { .count = 0 };
    const struct media_making how = { .os = os,
                                      .voice = voice,
                                      .clip = file,
                                      .args = w.at,
                                      .look = &what->look,
                                      .most = UINT32_MAX,
                                      .to = to,
                                      .watch = watch };

    if (what->kind == SL_MEDIA_PHOTO || what->kind == SL_MEDIA_DRAWING)
        return copy_picture(os, voice, file, what, to, err);
    ADD(&w, BEGIN);
    if (what->decoder != NULL) {
        (void)snprintf(w.decoder, sizeof w.decoder, "-c:%u", what->picture_stream);
        ADD_THESE(&w, w.decoder, what->decoder);
    }
    /* A track of which nothing can be decoded must not become a silent copy. */
    ADD_THESE(&w, "-i", SL_CAGE_CLIP, "-abort_on", "empty_output_stream");
    ADD(&w, NO_METADATA);
    if (what->kind == SL_MEDIA_FILM)
        add_film(&w, what);
    if (what->sound)
        add_sound(&w, what);
    return media_make(&how, err);
}

/* NOLINTEND(bugprone-suspicious-missing-comma) */
