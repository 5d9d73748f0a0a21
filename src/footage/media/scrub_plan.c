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

#define HEAD_BYTES 1024u /* in which a PDF says what it is */
#define DELAY_MS   500u  /* an edit list may skip this much only because a codec starts late */

void scrub_note(struct sl_media_scrub *plan, const char *format, ...)
{
    va_list args;

    if (plan->note_count == SL_MEDIA_NOTES)
        return;
    va_start(args, format);
    (void)vsnprintf(plan->notes[plan->note_count++], sizeof plan->notes[0], format, args);
    va_end(args);
}

/* ---- the type of file ---- */

static bool begins(struct sl_view in, size_t at, const char *with)
{
    size_t len = strlen(with);

    return in.len >= at + len && memcmp(in.at + at, with, len) == 0;
}

/* `brands` has four letters for each. */
static bool has_brand(struct sl_view in, const char *brands)
{
    if (!begins(in, 4, "ftyp") || in.len < 12)
        return false;
    for (; *brands != '\0'; brands += 4)
        if (memcmp(in.at + 8, brands, 4) == 0)
            return true;
    return false;
}

static bool is_heic(struct sl_view in)
{
    return has_brand(in, "heicheixhevchevxheimheishevmhevsmif1msf1");
}

static bool is_office(struct sl_view in)
{
    return begins(in, 0, "PK\3\4") || begins(in, 0, "\xd0\xcf\x11\xe0") || begins(in, 0, "{\\rtf");
}

static bool has_picture_header(struct sl_view in)
{
    return begins(in, 0, "\x89PNG") || begins(in, 8, "WEBP") || begins(in, 0, "II*") ||
           (begins(in, 0, "MM") && begins(in, 3, "*"));
}

static sl_rc refuse_raw(struct sl_err *err)
{
    return sl_fail(err, SL_E_USAGE,
                   _("Safelight cannot remove metadata from AVIF and raw pictures. Save the "
                     "picture as a JPEG, and use the JPEG instead"));
}

static sl_rc refuse_others(struct sl_view head, struct sl_err *err)
{
    if (head.len == 0)
        return sl_fail(err, SL_E_USAGE, _("the file is empty"));
    if (memmem(head.at, head.len, "%PDF-", 5) != NULL)
        return sl_fail(
            err, SL_E_USAGE,
            _("a PDF can contain hidden data that Safelight cannot remove. Convert its pages to "
              "pictures, and use those instead: pdftoppm -r 150 -png FILE page"));
    if (is_office(head))
        return sl_fail(
            err, SL_E_USAGE,
            _("an office file or archive can contain hidden data. Extract the pictures, or save it "
              "as a PDF and convert its pages to pictures: pdftoppm -r 150 -png FILE page"));
    /* ffmpeg would decode one tile of these, or the preview. */
    return has_brand(head, "avifaviscrx ") ? refuse_raw(err) : SL_OK;
}

/* ---- a still picture ---- */

static sl_rc read_picture_header(const struct sl_os *os, int file, struct sl_media_scrub *plan,
                                 struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) all = sl_buf_upto(SCRUB_PICTURE_MAX);

    SL_TRY(media_read_range(os, file, 0, UINT64_MAX, &all, err));
    const struct media_picture_header h = media_read_picture(sl_buf_view(&all));
    if (h.raw)
        return refuse_raw(err);
    if (h.pages)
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

static bool is_still(const char *format, struct sl_media_scrub *plan)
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

/* ---- film and sound ---- */

static sl_rc cannot_hide(struct sl_err *err)
{
    return sl_fail(err, SL_E_USAGE,
                   _("the file has hidden content (cut by an edit list, cropped, or under "
                     "transparency) that Safelight cannot remove. Export it again from an editing "
                     "program, and use the exported file instead"));
}

/* FFmpeg applies the edit list of an ordinary MP4 only. */
static bool has_ignored_edit(const struct scrub_streams *all, const struct scrub_stream *s)
{
    if (s == NULL || !all->fragmented)
        return false;
    const struct media_track_header *h = &s->header;
    return h->edits > 1 || h->edit_start_ms > DELAY_MS ||
           (h->edit_ms > 0 && h->edit_ms + DELAY_MS < (uint64_t)s->seconds * 1000);
}

static uint32_t whole_pixels(double margin)
{
    return margin <= 0 ? 0 : margin >= UINT16_MAX ? UINT16_MAX : (uint32_t)(margin + 0.999);
}

static struct media_crop stored_crop(const struct scrub_stream *s)
{
    const struct media_track_header *h = &s->header;
    double x = (s->width - h->aperture.width) / 2, y = (s->height - h->aperture.height) / 2;

    if (h->aperture.width <= 0 || h->aperture.height <= 0)
        return h->crop;
    return (struct media_crop){ whole_pixels(x + h->aperture.dx), whole_pixels(y + h->aperture.dy),
                                whole_pixels(x - h->aperture.dx),
                                whole_pixels(y - h->aperture.dy) };
}

/* FFmpeg turns the picture before any filter sees it, so the crop has to turn with it. */
static sl_rc plan_crop(const struct scrub_stream *s, struct media_crop *ret, struct sl_err *err)
{
    const struct media_crop c = stored_crop(s);
    const int(*m)[2] = s->matrix;

    if (s->cropped_by_ffmpeg || (c.left | c.top | c.right | c.bottom) == 0)
        return SL_OK;
    bool upright = m[0][1] == 0 && m[1][0] == 0, sideways = m[0][0] == 0 && m[1][1] == 0;
    if (upright == sideways)
        return cannot_hide(err);
    struct media_crop turned =
        upright ? c : (struct media_crop){ c.top, c.left, c.bottom, c.right };
    bool flip_x = m[upright ? 0 : 1][0] < 0, flip_y = m[upright ? 1 : 0][1] < 0;
    *ret = (struct media_crop){ flip_x ? turned.right : turned.left,
                                flip_y ? turned.bottom : turned.top,
                                flip_x ? turned.left : turned.right,
                                flip_y ? turned.top : turned.bottom };
    return SL_OK;
}

static sl_rc plan_transparency(const struct scrub_stream *s, struct sl_media_scrub *plan,
                               struct sl_err *err)
{
    /* An unknown pixel format counts as one with alpha, which only costs time. */
    plan->alpha = s->header.alpha_layer || strncmp(s->pixel_format, "yuv", 3) != 0 ||
                  s->pixel_format[3] == 'a';
    if (!s->header.alpha_layer)
        return SL_OK;
    /* FFmpeg's own decoders drop a separate alpha layer. */
    if (strcmp(s->codec, "vp8") == 0)
        plan->decoder = "libvpx";
    else if (strcmp(s->codec, "vp9") == 0)
        plan->decoder = "libvpx-vp9";
    else if (strcmp(s->codec, "hevc") == 0 || strncmp(s->pixel_format, "yuv4", 4) == 0)
        return cannot_hide(err);
    return SL_OK;
}

static sl_rc plan_film(const struct sl_os *os, const struct sl_reporter *voice, int file,
                       const struct scrub_streams *all, const struct scrub_stream *s,
                       struct sl_media_scrub *plan, struct sl_err *err)
{
    char stream[16];

    (void)snprintf(stream, sizeof stream, "%u", s->index);
    SL_TRY(media_look_at(os, voice, file, stream, &plan->look, err));
    if (!plan->look.film)
        return sl_fail(err, SL_E_BROKEN,
                       _("ffmpeg finds no video in this file that it can decode"));
    plan->kind = SL_MEDIA_FILM;
    plan->picture_stream = s->index;
    SL_TRY(plan_crop(s, &plan->crop, err));
    SL_TRY(plan_transparency(s, plan, err));
    return all->mp4 ? media_count_shown_frames(os, voice, file, stream, &plan->look, err) : SL_OK;
}

static sl_rc plan_tracks(const struct sl_os *os, const struct sl_reporter *voice, int file,
                         const struct scrub_streams *all, struct sl_media_choice choice,
                         struct sl_media_scrub *plan, struct sl_err *err)
{
    const struct scrub_stream *picture, *sound;
    bool cover = false;

    SL_TRY(scrub_choose_track(all, false, choice.picture, &picture, plan, err));
    SL_TRY(scrub_choose_track(all, true, choice.sound, &sound, plan, err));
    if (picture == NULL && sound == NULL)
        return sl_fail(err, SL_E_BROKEN, _("the file contains no picture or sound"));
    if (all->ordered_chapters || has_ignored_edit(all, picture) || has_ignored_edit(all, sound))
        return cannot_hide(err);
    plan->kind = SL_MEDIA_SOUND;
    if (picture != NULL)
        SL_TRY(plan_film(os, voice, file, all, picture, plan, err));
    if (sound != NULL) {
        plan->sound = true;
        plan->sound_stream = sound->index;
        plan->channels = sound->channels;
    } else {
        scrub_note(plan, "%s", _("the copy without metadata has no sound"));
    }
    for (size_t i = 0; i < all->count; i++)
        cover |= all->at[i].cover;
    if (cover)
        scrub_note(plan, "%s", _("the file's cover picture is not copied"));
    return SL_OK;
}

sl_rc sl_media_scrub_look(const struct sl_os *os, const struct sl_reporter *voice, int file,
                          struct sl_media_choice choice, struct sl_media_scrub *ret,
                          struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) first = sl_buf_upto(HEAD_BYTES);
    struct sl_media_scrub plan = { 0 };
    struct scrub_streams all = { 0 };

    SL_TRY(media_read_range(os, file, 0, HEAD_BYTES, &first, err));
    const struct sl_view head = sl_buf_view(&first);
    SL_TRY(refuse_others(head, err));
    if (has_picture_header(head))
        SL_TRY(read_picture_header(os, file, &plan, err));
    if (is_heic(head)) {
        SL_TRY(scrub_look_at_heic(os, voice, file, &plan, err));
    } else {
        SL_TRY(scrub_list_streams(os, voice, file, &all, err));
        if (!is_still(all.format, &plan))
            SL_TRY(plan_tracks(os, voice, file, &all, choice, &plan, err));
    }
    bool still = plan.kind == SL_MEDIA_PHOTO || plan.kind == SL_MEDIA_DRAWING;
    if (still && choice.picture > 1)
        return sl_fail(err, SL_E_USAGE,
                       _("the file is a still picture, not a video: leave out --picture"));
    *ret = plan;
    return SL_OK;
}
