/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Turns a media reference in any format into struct sl_cut_media: decodes its URL, and decides
 * whether it is video, sound or a still. Leaves out generators, which are clips without a file,
 * such as titles.
 */
#include <string.h>

#include "base/extensions.h"
#include "base/hex.h"
#include "cut/internal.h"
#include "xml/xml.h"

#define SECONDS_MAX (100 * 3600)

static const char STILL_EXTENSIONS[] =
    "jpg|jpeg|png|tif|tiff|gif|bmp|tga|psd|psb|ai|eps|pdf|svg|webp|heic|"
    "heif|avif|jxl|pct|pict|cr2|cr3|nef|arw|raf|rw2|orf";
/* Extensions of raw frames count as video, because a cut often names a sequence of frames by its
 * first file. */
static const char VIDEO_EXTENSIONS[] =
    SL_EXTENSIONS_VIDEO "|" SL_EXTENSIONS_PROXY "|" SL_EXTENSIONS_FRAME;
static const char GENERATOR_NAMES[] =
    "bl|blk|black|black video|slug|bars|color bars|colour bars|bars and tone|hd bars and tone|"
    "smpte color bar|ebu color bar|color matte|colour matte|solid color|transparent video|"
    "adjustment layer|adjustment clip|graphic|title|basic title|text|text+|fusion title|"
    "fusion composition|universal counting leader|vidéo noire|calque d'effets|cache couleur";

static struct sl_view text_after_last(struct sl_view text, uint8_t separator)
{
    const uint8_t *at = text.len > 0 ? memrchr(text.at, separator, text.len) : NULL;

    return sl_cut_skip_bytes(text, at != NULL ? (size_t)(at - text.at) + 1 : text.len);
}

bool sl_cut_has_media_extension(struct sl_view name)
{
    const struct sl_view extension = text_after_last(name, '.');

    return sl_cut_is_one_of_nocase(extension, VIDEO_EXTENSIONS) ||
           sl_cut_is_one_of_nocase(extension, SL_EXTENSIONS_SOUND) ||
           sl_cut_is_one_of_nocase(extension, STILL_EXTENSIONS);
}

bool sl_cut_is_generator_reel(struct sl_view reel)
{
    return sl_cut_is_one_of_nocase(reel, "bl|blk|black|gen|bars|smptebars|slug|tone");
}

bool sl_cut_is_placeholder_reel(struct sl_view reel)
{
    return reel.len == 0 || sl_cut_is_one_of_nocase(reel, "ax|aux|unknown|(null)");
}

/* Ignores a final number, because editing programs number the clips that they generate: "Title
 * 02". */
static bool is_name_of_generated_clip(struct sl_view name)
{
    struct sl_view number = text_after_last(name, ' ');

    if (number.len > 0 && sl_cut_count_leading_digits(number) == number.len)
        name.len -= number.len + 1;
    return sl_cut_is_one_of_nocase(name, GENERATOR_NAMES);
}

/* Recognises the patterns for numbered images: "a.[0001-0100].png", "a%04d.png", "a####.png", and
 * MLT's ".all.png". */
static bool is_image_sequence(struct sl_view name)
{
    const struct sl_view range = text_after_last(name, '['), width = text_after_last(name, '%');
    const size_t first = sl_cut_count_leading_digits(range);

    return (first > 0 && sl_cut_starts_with_nocase(sl_cut_skip_bytes(range, first), "-")) ||
           sl_cut_starts_with_nocase(sl_cut_skip_bytes(width, sl_cut_count_leading_digits(width)),
                                     "d") ||
           sl_cut_contains(name, "##") || sl_cut_starts_with_nocase(name, ".all.");
}

static enum sl_cut_kind guess_media_kind(const struct sl_cut_media *media, bool is_audio)
{
    const char *const clues[] = { media->path, media->name, media->reel };

    for (size_t i = 0; i < sizeof clues / sizeof *clues; i++) {
        const struct sl_view clue = sl_view_of(clues[i]), extension = text_after_last(clue, '.');
        if (sl_cut_is_one_of_nocase(extension, "mxf")) /* It may hold only sound. */
            continue;
        if (sl_cut_is_one_of_nocase(extension, VIDEO_EXTENSIONS))
            return SL_CUT_VIDEO;
        if (sl_cut_is_one_of_nocase(extension, SL_EXTENSIONS_SOUND))
            return SL_CUT_SOUND;
        if (sl_cut_is_one_of_nocase(extension, STILL_EXTENSIONS))
            return is_image_sequence(sl_cut_first_nonempty(text_after_last(clue, '/'), clue))
                       ? SL_CUT_VIDEO
                       : SL_CUT_STILL;
    }
    return is_audio ? SL_CUT_SOUND : SL_CUT_VIDEO;
}

static struct sl_view decode_path(struct sl_view path, bool is_url, uint8_t out[CUT_VALUE_MAX])
{
    size_t len = 0;

    is_url |= sl_cut_starts_with_nocase(path, "file:") || sl_cut_contains(path, "://");
    if (sl_cut_starts_with_nocase(path, "file://localhost/"))
        path = sl_cut_skip_bytes(path, strlen("file://localhost"));
    else if (sl_cut_starts_with_nocase(path, "file:"))
        path = sl_cut_skip_bytes(
            path, strlen(sl_cut_starts_with_nocase(path, "file:///") ? "file://" : "file:"));
    for (size_t i = 0; i < path.len && len < CUT_VALUE_MAX; i++) {
        uint8_t c = path.at[i], escaped = 0;
        /* Escapes of control characters are not decoded, because "%04d" is a placeholder for a
         * frame number. */
        if (is_url && c == '%' && i + 2 < path.len &&
            sl_hex_decode_any_case((struct sl_view){ path.at + i + 1, 2 }, &escaped, 1) &&
            escaped >= ' ') {
            c = escaped;
            i += 2;
        }
        out[len++] = c == '\\' ? '/' : c;
    }
    const bool drive = len > 2 && out[0] == '/' && out[2] == ':';
    return sl_cut_skip_bytes((struct sl_view){ out, len }, drive ? 1 : 0);
}

struct sl_cut_time sl_cut_parse_timecode(struct sl_view text)
{
    uint32_t seconds = 0;

    text = sl_xml_trim(text);
    for (unsigned i = 0; i < 3; i++) {
        const size_t digits = sl_cut_count_leading_digits(text);
        if (digits == 0 || digits > 2)
            return (struct sl_cut_time){ 0 };
        seconds = 60 * seconds + (uint32_t)sl_view_number((struct sl_view){ text.at, digits });
        text = sl_cut_skip_bytes(text, digits + 1);
    }
    return (struct sl_cut_time){ .seconds = sl_cut_count_leading_digits(text) > 0 ? seconds : 0 };
}

struct sl_cut_time sl_cut_time_from_fraction(double ticks, double ticks_per_second)
{
    const double seconds = ticks_per_second > 0 ? ticks / ticks_per_second : 0;

    return (struct sl_cut_time){ seconds > 0 && seconds < SECONDS_MAX ? (uint32_t)seconds : 0,
                                 true };
}

sl_rc sl_cut_report_media(const struct cut_parser *p, struct cut_reference ref, struct sl_err *err)
{
    uint8_t decoded[CUT_VALUE_MAX];
    SL_AUTO_CLEAR(buf) strings = sl_buf_upto((size_t)3 * (3 * CUT_VALUE_MAX + 1));
    size_t start[3];

    if (sl_cut_is_generator_reel(ref.reel) || sl_cut_is_placeholder_reel(ref.reel))
        ref.reel.len = 0;
    const struct sl_view label = sl_cut_first_nonempty(ref.path, ref.name);
    if (ref.reel.len == 0 && (label.len == 0 || is_name_of_generated_clip(label)))
        return SL_OK;
    struct sl_view values[] = { decode_path(ref.path, ref.is_url, decoded), ref.name, ref.reel };
    for (size_t i = 0; i < 3; i++) {
        start[i] = strings.len;
        if (values[i].len > CUT_VALUE_MAX)
            values[i].len = CUT_VALUE_MAX;
        SL_TRY(sl_cut_append_as_utf8(&strings, sl_xml_trim(values[i]), err));
        SL_TRY(sl_buf_put(&strings, (struct sl_view){ (const uint8_t *)"", 1 }, err));
    }
    const char *text = (const char *)strings.at;
    struct sl_cut_media media = {
        .path = text + start[0], .name = text + start[1], .reel = text + start[2], .time = ref.time
    };
    media.kind = guess_media_kind(&media, ref.is_audio);
    media.on_edl_sound_track = ref.is_audio && p->format != NULL && strcmp(p->format, "edl") == 0;
    return p->callback(p->ctx, &media, err);
}
