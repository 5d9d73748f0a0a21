/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Plans a scrubbed copy, so that it shows and plays what a player would, and nothing that the file
 * hides. A file for which that cannot be determined is refused.
 */
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include "base/message.h"
#include "base/own.h"
#include "media/internal.h"
#include "media/scrub_internal.h"

#define HEADER_BYTES   1024u /* A PDF's signature may be anywhere in this many bytes. */
/* An edit list that skips no more than this only compensates for a codec's start-up delay. */
#define CODEC_DELAY_MS 500u

void scrub_add_note(struct sl_media_scrub_plan *plan, const char *format, ...)
{
    va_list args;

    if (plan->note_count == SL_MEDIA_NOTES_MAX)
        return;
    va_start(args, format);
    (void)vsnprintf(plan->notes[plan->note_count++], sizeof plan->notes[0], format, args);
    va_end(args);
}

/* ---- detecting the file type ---- */

static bool has_text_at(struct sl_view in, size_t at, const char *text)
{
    size_t len = strlen(text);

    return in.len >= at + len && memcmp(in.at + at, text, len) == 0;
}

/* Returns whether the file's `ftyp` box names one of `brands`, a concatenation of four-letter
 * format codes. */
static bool has_ftyp_brand(struct sl_view in, const char *brands)
{
    if (!has_text_at(in, 4, "ftyp") || in.len < 12)
        return false;
    for (; *brands != '\0'; brands += 4)
        if (memcmp(in.at + 8, brands, 4) == 0)
            return true;
    return false;
}

static bool is_heic(struct sl_view in)
{
    return has_ftyp_brand(in, "heicheixhevchevxheimheishevmhevsmif1msf1");
}

static bool is_office_file(struct sl_view in)
{
    return has_text_at(in, 0, "PK\3\4") || has_text_at(in, 0, "\xd0\xcf\x11\xe0") ||
           has_text_at(in, 0, "{\\rtf");
}

static bool is_png_webp_or_tiff(struct sl_view in)
{
    return has_text_at(in, 0, "\x89PNG") || has_text_at(in, 8, "WEBP") ||
           has_text_at(in, 0, "II*") || (has_text_at(in, 0, "MM") && has_text_at(in, 3, "*"));
}

static sl_rc refuse_raw_picture(struct sl_err *err)
{
    return sl_fail(err, SL_E_USAGE,
                   _("Safelight cannot remove metadata from AVIF and raw pictures. Save the "
                     "picture as a JPEG, and use the JPEG instead"));
}

static sl_rc refuse_unsupported_type(struct sl_view header, struct sl_err *err)
{
    if (header.len == 0)
        return sl_fail(err, SL_E_USAGE, _("the file is empty"));
    if (memmem(header.at, header.len, "%PDF-", 5) != NULL)
        return sl_fail(
            err, SL_E_USAGE,
            _("a PDF can contain hidden data that Safelight cannot remove. Convert its pages to "
              "pictures, and use those instead: pdftoppm -r 150 -png FILE page"));
    if (is_office_file(header))
        return sl_fail(
            err, SL_E_USAGE,
            _("an office file or archive can contain hidden data. Extract the pictures, or save it "
              "as a PDF and convert its pages to pictures: pdftoppm -r 150 -png FILE page"));
    /* ffmpeg would decode only one tile, or the preview, of AVIF and Canon CR3 files. */
    return has_ftyp_brand(header, "avifaviscrx ") ? refuse_raw_picture(err) : SL_OK;
}

/* ---- planning the copy of a still picture ---- */

static sl_rc inspect_picture(const struct sl_os *os, int file, struct sl_media_scrub_plan *plan,
                             struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) content = sl_buf_upto(SCRUB_PICTURE_MAX);

    SL_TRY(media_read_range(os, file, 0, UINT64_MAX, &content, err));
    const struct media_picture_header h = media_headers_parse_picture(sl_buf_view(&content));
    if (h.raw)
        return refuse_raw_picture(err);
    if (h.has_several_pages)
        return sl_fail(err, SL_E_USAGE,
                       _("the file has several pages. Split it (apt install libtiff-tools), and "
                         "remove the metadata from each page instead: tiffsplit FILE page"));
    if (h.animated)
        return sl_fail(err, SL_E_BROKEN,
                       _("the picture is an animation. Save it as an MP4, or one frame as a PNG, "
                         "and remove the metadata from that file instead"));
    plan->orientation = h.orientation;
    return SL_OK;
}

static bool set_plan_kind_if_still_picture(const char *format, struct sl_media_scrub_plan *plan)
{
    plan->jpeg = strcmp(format, "jpeg_pipe") == 0;
    plan->tiff = strcmp(format, "tiff_pipe") == 0;
    if (plan->jpeg || strcmp(format, "webp_pipe") == 0)
        plan->kind = SL_MEDIA_PHOTO;
    else if (strcmp(format, "png_pipe") == 0 || strcmp(format, "bmp_pipe") == 0 || plan->tiff)
        plan->kind = SL_MEDIA_DRAWING;
    else
        return false;
    return true;
}

/* ---- planning the copy of video and sound ---- */

static sl_rc refuse_hidden_content(struct sl_err *err)
{
    return sl_fail(err, SL_E_USAGE,
                   _("the file has hidden content (cut by an edit list, cropped, or under "
                     "transparency) that Safelight cannot remove. Export it again from an editing "
                     "program, and use the exported file instead"));
}

/* Returns whether an edit list hides content that FFmpeg would copy. FFmpeg ignores the edit list
 * of a fragmented MP4. */
static bool has_cuts_that_ffmpeg_ignores(const struct scrub_streams *streams,
                                         const struct scrub_stream *s)
{
    if (s == NULL || !streams->fragmented)
        return false;
    const struct media_track_header *h = &s->header;
    return h->edit_count > 1 || h->edit_start_ms > CODEC_DELAY_MS ||
           (h->edit_ms > 0 && h->edit_ms + CODEC_DELAY_MS < (uint64_t)s->seconds * 1000);
}

static uint32_t round_up_to_pixels(double margin)
{
    return margin <= 0 ? 0 : margin >= UINT16_MAX ? UINT16_MAX : (uint32_t)(margin + 0.999);
}

static struct media_crop get_stored_crop(const struct scrub_stream *s)
{
    const struct media_track_header *h = &s->header;
    double x = (s->width - h->aperture.width) / 2, y = (s->height - h->aperture.height) / 2;

    if (h->aperture.width <= 0 || h->aperture.height <= 0)
        return h->crop;
    return (struct media_crop){ round_up_to_pixels(x + h->aperture.dx),
                                round_up_to_pixels(y + h->aperture.dy),
                                round_up_to_pixels(x - h->aperture.dx),
                                round_up_to_pixels(y - h->aperture.dy) };
}

/* FFmpeg rotates the picture before any filter runs, so the crop must be rotated too. */
static sl_rc compute_rotated_crop(const struct scrub_stream *s, struct media_crop *ret,
                                  struct sl_err *err)
{
    const struct media_crop c = get_stored_crop(s);
    const int(*m)[2] = s->matrix;

    if (s->cropped_by_ffmpeg || (c.left | c.top | c.right | c.bottom) == 0)
        return SL_OK;
    bool upright = m[0][1] == 0 && m[1][0] == 0, sideways = m[0][0] == 0 && m[1][1] == 0;
    if (upright == sideways)
        return refuse_hidden_content(err);
    struct media_crop rotated =
        upright ? c : (struct media_crop){ c.top, c.left, c.bottom, c.right };
    bool flip_x = m[upright ? 0 : 1][0] < 0, flip_y = m[upright ? 1 : 0][1] < 0;
    *ret = (struct media_crop){ flip_x ? rotated.right : rotated.left,
                                flip_y ? rotated.bottom : rotated.top,
                                flip_x ? rotated.left : rotated.right,
                                flip_y ? rotated.top : rotated.bottom };
    return SL_OK;
}

static sl_rc choose_decoder(const struct scrub_stream *s, struct sl_media_scrub_plan *plan,
                            struct sl_err *err)
{
    /* An unknown pixel format counts as one with alpha, which only costs time. */
    plan->has_alpha = s->header.alpha_layer || strncmp(s->pixel_format, "yuv", 3) != 0 ||
                      s->pixel_format[3] == 'a';
    if (!s->header.alpha_layer)
        return SL_OK;
    /* FFmpeg's own decoders drop a separate alpha layer. */
    if (strcmp(s->codec, "vp8") == 0)
        plan->decoder = "libvpx";
    else if (strcmp(s->codec, "vp9") == 0)
        plan->decoder = "libvpx-vp9";
    else if (strcmp(s->codec, "hevc") == 0 || strncmp(s->pixel_format, "yuv4", 4) == 0)
        return refuse_hidden_content(err);
    return SL_OK;
}

static sl_rc plan_video(const struct sl_os *os, const struct sl_reporter *reporter, int file,
                        const struct scrub_streams *streams, const struct scrub_stream *s,
                        struct sl_media_scrub_plan *plan, struct sl_err *err)
{
    char stream[16];

    (void)snprintf(stream, sizeof stream, "%u", s->index);
    SL_TRY(sl_media_probe_stream(os, reporter, file, stream, &plan->info, err));
    if (!plan->info.has_video)
        return sl_fail(err, SL_E_BROKEN,
                       _("ffmpeg finds no video in this file that it can decode"));
    plan->kind = SL_MEDIA_VIDEO;
    plan->video_stream = s->index;
    SL_TRY(compute_rotated_crop(s, &plan->crop, err));
    SL_TRY(choose_decoder(s, plan, err));
    return streams->mp4 ? sl_media_count_shown_frames(os, reporter, file, stream, &plan->info, err)
                        : SL_OK;
}

static sl_rc plan_reencoding(const struct sl_os *os, const struct sl_reporter *reporter, int file,
                             const struct scrub_streams *streams,
                             struct sl_media_track_choice choice, struct sl_media_scrub_plan *plan,
                             struct sl_err *err)
{
    const struct scrub_stream *video, *audio;
    bool has_cover_art = false;

    SL_TRY(scrub_choose_track(streams, false, choice.picture, &video, plan, err));
    SL_TRY(scrub_choose_track(streams, true, choice.sound, &audio, plan, err));
    if (video == NULL && audio == NULL)
        return sl_fail(err, SL_E_BROKEN, _("the file contains no picture or sound"));
    if (streams->ordered_chapters || has_cuts_that_ffmpeg_ignores(streams, video) ||
        has_cuts_that_ffmpeg_ignores(streams, audio))
        return refuse_hidden_content(err);
    plan->kind = SL_MEDIA_AUDIO;
    if (video != NULL)
        SL_TRY(plan_video(os, reporter, file, streams, video, plan, err));
    if (audio != NULL) {
        plan->has_audio = true;
        plan->audio_stream = audio->index;
        plan->channels = audio->channels;
    } else {
        scrub_add_note(plan, "%s", _("the copy without metadata has no sound"));
    }
    for (size_t i = 0; i < streams->count; i++)
        has_cover_art |= streams->at[i].is_cover_art;
    if (has_cover_art)
        scrub_add_note(plan, "%s", _("the file's cover picture is not copied"));
    return SL_OK;
}

sl_rc sl_media_scrub_make_plan(const struct sl_os *os, const struct sl_reporter *reporter, int file,
                               struct sl_media_track_choice choice, struct sl_media_scrub_plan *ret,
                               struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) header_buf = sl_buf_upto(HEADER_BYTES);
    struct sl_media_scrub_plan plan = { 0 };
    struct scrub_streams streams = { 0 };

    SL_TRY(media_read_range(os, file, 0, HEADER_BYTES, &header_buf, err));
    const struct sl_view header = sl_buf_view(&header_buf);
    SL_TRY(refuse_unsupported_type(header, err));
    if (is_png_webp_or_tiff(header))
        SL_TRY(inspect_picture(os, file, &plan, err));
    if (is_heic(header)) {
        SL_TRY(scrub_choose_primary_heic_image(os, reporter, file, &plan, err));
    } else {
        SL_TRY(scrub_list_streams(os, reporter, file, &streams, err));
        if (!set_plan_kind_if_still_picture(streams.format, &plan))
            SL_TRY(plan_reencoding(os, reporter, file, &streams, choice, &plan, err));
    }
    bool still = plan.kind == SL_MEDIA_PHOTO || plan.kind == SL_MEDIA_DRAWING;
    if (still && choice.picture > 1)
        return sl_fail(err, SL_E_USAGE,
                       _("the file is a still picture, not a video: leave out --picture"));
    *ret = plan;
    return SL_OK;
}
