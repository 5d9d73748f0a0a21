/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * What a file is, and its copy without metadata: ffmpeg's options. See scrub.h; scrub_judge.c reads
 * the copy.
 */
#include "media/scrub.h"

#include <assert.h>
#include <stdio.h>
#include <string.h>

#include "base/own.h"
#include "base/say.h"
#include "media/inside.h"
#include "media/scrub_inside.h"

/* NOLINTBEGIN(bugprone-suspicious-missing-comma): ffmpeg's words are long */

#define HEAD_BYTES   1024u /* in which a PDF says what it is */
#define CHANNELS_MAX 64u
#define FLAGS_MAX    (256u << 20) /* a few bytes for each picture */
#define RATE_MAX     20000u       /* kbit/s of a film: enough for 4K */
#define FILM_BITS    28000000000u /* of a film, sound too: what its index can count */

/* ---- what it is ---- */

static bool begins(struct sl_view in, size_t at, const char *with)
{
    size_t len = strlen(with);

    return in.len >= at + len && memcmp(in.at + at, with, len) == 0;
}

/* Pictures in the container of films: ffmpeg knows a part of one, or the small one beside it. */
static bool is_tiled(struct sl_view in)
{
    static const char *const brands[] = { "heic", "heix", "hevc", "hevx", "heim", "heis", "hevm",
                                          "hevs", "mif1", "msf1", "avif", "avis", "crx " };
    bool is = false;

    for (size_t i = 0; begins(in, 4, "ftyp") && i < sizeof brands / sizeof *brands; i++)
        is |= begins(in, 8, brands[i]);
    return is;
}

static bool is_office(struct sl_view in)
{
    return begins(in, 0, "PK\3\4") || begins(in, 0, "\xd0\xcf\x11\xe0") || begins(in, 0, "{\\rtf");
}

static sl_rc refuse_others(const struct sl_os *os, int file, struct sl_err *err)
{
    uint8_t head[HEAD_BYTES];
    ssize_t got = sl_os_pread_all(os, file, head, sizeof head, 0);

    if (got < 0)
        return sl_fail_errno(err, _("it cannot be read"));
    const struct sl_view in = { head, (size_t)got };
    if (in.len == 0)
        return sl_fail(err, SL_E_USAGE, _("it is empty"));
    if (memmem(head, in.len, "%PDF-", 5) != NULL)
        return sl_fail(err, SL_E_USAGE,
                       _("a PDF keeps more than can be seen. Make pictures of its pages, and scrub "
                         "these: pdftoppm -r 150 -png FILE page"));
    if (is_office(in))
        return sl_fail(
            err, SL_E_USAGE,
            _("an office file or archive keeps more than can be seen. Take out the "
              "pictures, or save it as a PDF and make pictures of its pages: pdftoppm -r "
              "150 -png FILE page"));
    if (is_tiled(in))
        return sl_fail(err, SL_E_USAGE,
                       _("HEIC, AVIF and raw pictures cannot be scrubbed. Have the telephone send "
                         "a JPEG, or make one (apt install libheif-examples) and scrub that: "
                         "heif-convert FILE picture.jpg"));
    return SL_OK;
}

struct told { /* by ffprobe */
    bool picture, lossless, sound;
    bool edits;     /* its container can say that pictures are not to be shown */
    unsigned films; /* covers of a sound are none */
    unsigned channels;
};

/* Streams come first, then the file's format. */
static struct told read_told(struct sl_view in)
{
    struct told t = { 0 };
    bool in_sound = false;

    while (in.len > 0) {
        struct sl_view line = sl_view_until(&in, '\n'), name = sl_view_until(&line, '=');
        if (sl_view_is(name, "codec_type")) {
            in_sound = sl_view_is(line, "audio") && !t.sound;
            t.sound |= in_sound;
            t.films += sl_view_is(line, "video") ? 1 : 0;
        } else if (sl_view_is(name, "DISPOSITION:attached_pic")) {
            t.films -= t.films > 0 && sl_view_is(line, "1") ? 1 : 0;
        } else if (sl_view_is(name, "channels") && in_sound) {
            uint64_t channels = sl_view_number(line);
            t.channels = channels <= CHANNELS_MAX ? (unsigned)channels : CHANNELS_MAX;
        } else if (sl_view_is(name, "format_name")) {
            t.edits = begins(line, 0, "mov,");
            t.lossless = sl_view_is(line, "png_pipe") || sl_view_is(line, "bmp_pipe");
            t.picture =
                t.lossless || sl_view_is(line, "jpeg_pipe") || sl_view_is(line, "webp_pipe");
        }
    }
    return t;
}

/* Who shortens a film on a telephone hides its first pictures, which stay in the file. They are not
 * in the copy, and not missed. */
static sl_rc leave_hidden(const struct sl_os *os, const struct sl_voice *voice, int file,
                          struct sl_media_look *look, struct sl_err *err)
{
    static const char *const what[] = { "-v",   "quiet",         "-protocol_whitelist",
                                        "file", SCRUB_FORMATS,   "-select_streams",
                                        "V:0",  "-show_entries", "packet=flags",
                                        "-of",  "csv=p=0",       SL_CAGE_CLIP,
                                        NULL };
    SL_AUTO_CLEAR(buf) flags = sl_buf_upto(FLAGS_MAX);

    SL_TRY(media_ask(os, voice, "ffprobe", file, what, &flags, err));
    for (size_t i = 0; i < flags.len; i++)
        look->frames -= look->frames > 0 && flags.at[i] == 'D' ? 1 : 0;
    return SL_OK;
}

sl_rc sl_media_scrub_look(const struct sl_os *os, const struct sl_voice *voice, int file,
                          struct sl_media_scrub *ret, struct sl_err *err)
{
    static const char *const what[] = {
        "-v",
        "quiet",
        "-protocol_whitelist",
        "file",
        SCRUB_FORMATS,
        "-show_entries",
        "stream=codec_type,channels:stream_disposition=attached_pic:"
        "format=format_name",
        "-of",
        "default=nw=1",
        SL_CAGE_CLIP,
        NULL
    };
    SL_AUTO_CLEAR(buf) words = sl_buf_upto(SL_MEDIA_TOLD_MAX);
    struct sl_media_scrub is = { .kind = SL_MEDIA_SOUND };

    SL_TRY(refuse_others(os, file, err));
    sl_rc rc = media_ask(os, voice, "ffprobe", file, what, &words, err);
    if (rc == SL_E_BROKEN)
        return sl_fail(err, rc,
                       _("it is no picture, film or sound that can be read whole here; perhaps it "
                         "can be saved as JPEG, PNG, MP4 or WAV"));
    SL_TRY(rc);
    const struct told t = read_told(sl_buf_view(&words));
    is.channels = t.channels;
    if (t.picture) {
        is.kind = t.lossless ? SL_MEDIA_DRAWING : SL_MEDIA_PHOTO;
    } else if (t.films > 0) {
        SL_TRY(sl_media_look(os, voice, file, &is.look, err));
        if (!is.look.film)
            return sl_fail(err, SL_E_BROKEN, _("ffmpeg finds no film in it that it can decode"));
        is.kind = SL_MEDIA_FILM;
        if (t.edits)
            SL_TRY(leave_hidden(os, voice, file, &is.look, err));
    }
    if (is.kind == SL_MEDIA_SOUND && !t.sound)
        return sl_fail(err, SL_E_BROKEN, _("there is nothing in it to be seen or heard"));
    *ret = is;
    return SL_OK;
}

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

/* ---- the copy ---- */

/* What comes with a picture goes, too: a profile may have a screen's serial number. */
#define BARE   "sidedata=mode=delete,metadata=mode=delete"
/* What somebody has made transparent is still there, and would be seen: it becomes black. */
#define OPAQUE "format=gbrap,premultiply=inplace=1,format=gbrp,"

static const char *const BEGIN[] = { "-nostdin",  "-v",         "quiet", "-protocol_whitelist",
                                     "file,pipe", SCRUB_FORMATS };
/* Of a picture that was cut off ffmpeg would make one with a grey rest. */
static const char *const WHOLE[] = { "-err_detect", "explode" };
static const char *const INPUT[] = {
    "-i", SL_CAGE_CLIP, "-map_metadata", "-1",      "-map_metadata:s", "-1",     "-map_chapters",
    "-1", "-dn",        "-sn",           "-fflags", "+bitexact",       "-flags", "+bitexact"
};
static const char *const PHOTO[] = {
    "-map",  "0:V:0", "-frames:v", "1", "-vf", OPAQUE BARE ",scale=out_range=full,format=yuvj444p",
    "-c:v",  "mjpeg", "-q:v",      "2", "-f",  "image2pipe",
    "pipe:1"
};
static const char *const DRAWING[] = { "-map",       "0:V:0", "-frames:v",
                                       "1",          "-vf",   OPAQUE BARE ",format=rgb24",
                                       "-c:v",       "png",   "-f",
                                       "image2pipe", "pipe:1" };
static const char *const FILM[] = {
    "-map",
    "0:V:0",
    "-map",
    "0:a:0?",
    "-vf",
    "yadif=deint=interlaced," BARE ",scale='2*trunc(iw/2)':'2*trunc(ih/2)',format=yuv420p",
    "-fps_mode",
    "passthrough",
    "-c:v",
    "libx264",
    "-preset",
    "veryfast",
    "-crf",
    "20",
    "-g",
    "50",
    "-bf",
    "0",
    "-bsf:v",
    "filter_units=remove_types=6",
    "-movflags",
    "+frag_keyframe",
    "-c:a",
    "aac",
    "-b:a",
    "160k"
};
static const char *const SOUND[] = { "-map", "0:a:0", "-c:a",           "aac",
                                     "-b:a", "192k",  "-frag_duration", "10000000" };

struct words {
    const char *at[SL_CAGE_ARGS];
    size_t count;
    char rate[16], buffer[16], mix[CHANNELS_MAX * 4 + 16];
};

static void add(struct words *w, const char *const *more, size_t count)
{
    assert(w->count + count < SL_CAGE_ARGS);
    memcpy(w->at + w->count, more, count * sizeof *more);
    w->count += count;
}
#define ADD(w, list) add(w, list, sizeof(list) / sizeof *(list))

/* More than two may be a microphone each, and ffmpeg would take one for a loudspeaker and leave it
 * out: all are heard as one. */
static void add_mix(struct words *w, unsigned channels)
{
    const char *const mix[] = { "-af", w->mix };
    int len = snprintf(w->mix, sizeof w->mix, "pan=mono|c0<c0");

    if (channels <= 2)
        return;
    for (unsigned i = 1; i < channels; i++)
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

static sl_rc copy_picture(const struct sl_os *os, const struct sl_voice *voice, int file,
                          const char *const *args, const struct sl_media_sink *to,
                          struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) copy = sl_buf_upto(SCRUB_PICTURE_MAX);

    SL_TRY(media_ask(os, voice, "ffmpeg", file, args, &copy, err));
    if (copy.len == 0)
        return sl_fail(err, SL_E_BROKEN, _("ffmpeg cannot read it"));
    return to->put(to->who, sl_buf_view(&copy), err);
}

sl_rc sl_media_scrub_copy(const struct sl_os *os, const struct sl_voice *voice, int file,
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

    ADD(&w, BEGIN);
    if (what->kind == SL_MEDIA_PHOTO || what->kind == SL_MEDIA_DRAWING)
        ADD(&w, WHOLE);
    ADD(&w, INPUT);
    switch (what->kind) {
    case SL_MEDIA_PHOTO: ADD(&w, PHOTO); return copy_picture(os, voice, file, w.at, to, err);
    case SL_MEDIA_DRAWING: ADD(&w, DRAWING); return copy_picture(os, voice, file, w.at, to, err);
    case SL_MEDIA_FILM:
        ADD(&w, FILM);
        add_rate(&w, &what->look);
        break;
    case SL_MEDIA_SOUND: ADD(&w, SOUND); break;
    }
    add_mix(&w, what->channels);
    return media_make(&how, err);
}

/* NOLINTEND(bugprone-suspicious-missing-comma) */
