/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Parses OpenTimelineIO with Jansson. A first pass limits the depth, replaces the NaN and Infinity
 * that OpenTimelineIO writes but JSON forbids, and drops markers and effects, which would take most
 * of the memory.
 */
#include <stdio.h>
#include <string.h>

#include "cut/internal.h"
#include "xml/xml.h"
#include "json/lenient.h"

#define FRAME_MAX  1e15
#define DIGITS_MAX 20

static const char UNUSED_FIELDS[] = "\"effects\"|\"markers\"|"
                                    "\"available_image_bounds\"";

/* A token is a string, a number, a keyword or one punctuation character. */
static struct sl_view next_json_token(struct sl_view *rest)
{
    static const char SEPARATORS[] = "{}[]:,\" \t\r\n";
    struct sl_view token = { rest->at, 1 };

    if (token.at[0] == '"') {
        while (token.len < rest->len && token.at[token.len] != '"')
            token.len += token.at[token.len] == '\\' ? 2 : 1;
        token.len = token.len < rest->len ? token.len + 1 : rest->len;
    } else if (strchr(SEPARATORS, token.at[0]) == NULL) {
        while (token.len < rest->len && strchr(SEPARATORS, token.at[token.len]) == NULL)
            token.len++;
    }
    *rest = sl_xml_trim(sl_cut_skip_bytes(*rest, token.len));
    return token;
}

/* Copies the JSON to `out` without unused fields, NaN and Infinity. If `out` is NULL, the text is
 * not OpenTimelineIO, and is only checked for deep nesting and truncation. */
static sl_rc copy_json_without_unused_fields(const struct cut_parser *p, struct sl_view text,
                                             struct sl_buf *out, struct sl_err *err)
{
    const bool must_close = out != NULL || (text.at[0] == '{' && text.at[text.len - 1] != '}');
    struct sl_view key = { 0 };
    size_t depth = 0, drop_depth = 0; /* the depth of the container whose content is dropped */

    while (text.len > 0) {
        const struct sl_view token = next_json_token(&text);
        const uint8_t c = token.at[0];
        if ((c == '}' || c == ']') && depth > 0) {
            drop_depth = depth == drop_depth ? 0 : drop_depth;
            depth--;
        }
        if (out != NULL && drop_depth == 0) {
            bool infinite = c != '"' && token.len > 2 &&
                            sl_cut_is_one_of_nocase(token, "nan|-nan|inf|-inf|infinity|-infinity");
            SL_TRY(sl_buf_put(out, infinite ? sl_view_of("0") : token, err));
        }
        if (c == '{' || c == '[') {
            if (++depth > SL_XML_PROJECT_DEPTH_MAX)
                return sl_cut_fail_too_deep(p, err);
            if (drop_depth == 0 && sl_cut_is_one_of_nocase(key, UNUSED_FIELDS))
                drop_depth = depth;
        }
        if (c != ':')
            key = token;
    }
    return depth > 0 && must_close ? sl_cut_fail_truncated(p, err) : SL_OK;
}

static bool has_schema(const struct sl_json *object, const char *prefix)
{
    return sl_cut_starts_with_nocase(sl_view_of(sl_json_lenient_string(object, "OTIO_SCHEMA")),
                                     prefix);
}

static long long in_range_or_zero(double number, double max)
{
    return number > 0 && number <= max ? (long long)number : 0;
}

/* Builds a URL such as "folder/shot.[0001-0100].exr". */
static struct sl_view format_image_sequence_url(const struct sl_json *media,
                                                char out[CUT_VALUE_MAX])
{
    const struct sl_json *duration =
        sl_json_lenient_field(sl_json_lenient_field(media, "available_range"), "duration");
    const char *base = sl_json_lenient_string(media, "target_url_base");
    const int digits =
        (int)in_range_or_zero(sl_json_lenient_number(media, "frame_zero_padding"), DIGITS_MAX);
    const long long first =
        in_range_or_zero(sl_json_lenient_number(media, "start_frame"), FRAME_MAX);
    double frames = sl_json_lenient_number(duration, "value");

    if (sl_json_lenient_number(duration, "rate") > 0 && sl_json_lenient_number(media, "rate") > 0)
        frames *= sl_json_lenient_number(media, "rate") / sl_json_lenient_number(duration, "rate");
    (void)snprintf(out, CUT_VALUE_MAX, "%s%s%s[%0*lld-%0*lld]%s", base,
                   base[0] == '\0' || base[strlen(base) - 1] == '/' ? "" : "/",
                   sl_json_lenient_string(media, "name_prefix"), digits, first, digits,
                   first + in_range_or_zero(frames - 0.5, FRAME_MAX),
                   sl_json_lenient_string(media, "name_suffix"));
    return sl_view_of(out);
}

static const struct sl_json *active_media_reference(const struct sl_json *clip)
{
    const struct sl_json *all = sl_json_lenient_field(clip, "media_references");
    const char *key = sl_json_lenient_string(clip, "active_media_reference_key");

    if (all == NULL)
        return sl_json_lenient_field(clip, "media_reference");
    return sl_json_lenient_field(all, key[0] != '\0' ? key : "DEFAULT_MEDIA");
}

static struct sl_cut_time start_of_range(const struct sl_json *object, const char *range)
{
    const struct sl_json *start =
        sl_json_lenient_field(sl_json_lenient_field(object, range), "start_time");

    return sl_cut_time_from_fraction(sl_json_lenient_number(start, "value"),
                                     sl_json_lenient_number(start, "rate"));
}

/* This function is not inlined, so that its buffer does not take stack space at every level of its
 * recursive caller. */
__attribute__((noinline)) static sl_rc report_media_of_otio_clip(const struct cut_parser *p,
                                                                 const struct sl_json *clip,
                                                                 bool is_audio, struct sl_err *err)
{
    const struct sl_json *media = active_media_reference(clip);
    const struct sl_json *edl =
        sl_json_lenient_field(sl_json_lenient_field(clip, "metadata"), "cmx_3600");
    const struct sl_view media_name = sl_view_of(sl_json_lenient_string(media, "name"));
    char url[CUT_VALUE_MAX];
    struct cut_reference ref = {
        .path = sl_view_of(sl_json_lenient_string(media, "target_url")),
        .name = sl_cut_first_nonempty(sl_view_of(sl_json_lenient_string(clip, "name")), media_name),
        .reel = sl_view_of(sl_json_lenient_string(edl, "reel")),
        .is_audio = is_audio,
        .time = start_of_range(media, "available_range"),
    };

    /* A timeline that was converted from an EDL knows only the part that it uses. */
    if (sl_json_lenient_field(sl_json_lenient_field(media, "available_range"), "start_time") ==
        NULL)
        ref.time = start_of_range(clip, "source_range");
    if (has_schema(media, "ImageSequenceReference."))
        ref.path = format_image_sequence_url(media, url);
    if (ref.path.len == 0 && sl_cut_has_media_extension(media_name))
        ref.path = media_name;
    if (has_schema(media, "GeneratorReference.") ||
        (ref.path.len == 0 && sl_cut_is_generator_reel(ref.reel)))
        return SL_OK;
    /* DaVinci Resolve writes plain paths in "target_url", and other programs write relative URLs. A
     * URL has no spaces or backslashes. */
    ref.is_url = !sl_cut_contains(ref.path, " ") && !sl_cut_contains(ref.path, "\\");
    return sl_cut_report_media(p, ref, err);
}

/* NOLINTNEXTLINE(misc-no-recursion): copy_json_without_unused_fields() has limited the depth */
static sl_rc report_clips_recursively(const struct cut_parser *p, const struct sl_json *item,
                                      bool is_audio, struct sl_err *err)
{
    if (has_schema(item, "Timeline."))
        item = sl_json_lenient_field(item, "tracks");
    if (has_schema(item, "Clip."))
        return report_media_of_otio_clip(p, item, is_audio, err);
    const struct sl_json *children =
        sl_json_array_length(item) > 0 ? item : sl_json_lenient_field(item, "children");
    is_audio |= strcmp(sl_json_lenient_string(item, "kind"), "Audio") == 0;
    for (size_t i = 0; i < sl_json_array_length(children); i++)
        SL_TRY(report_clips_recursively(p, sl_json_lenient_item(children, i), is_audio, err));
    return SL_OK;
}

sl_rc sl_cut_report_media_in_otio(struct cut_parser *p, struct sl_view text, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) json = sl_buf_upto(text.len);
    SL_AUTO_FREE(json) *root = NULL;

    if (!sl_cut_contains(text, "\"OTIO_SCHEMA\""))
        return copy_json_without_unused_fields(p, text, NULL, err);
    SL_TRY(copy_json_without_unused_fields(p, text, &json, err));
    SL_TRY(sl_json_lenient_parse(sl_buf_view(&json), &root, err));
    sl_buf_clear(&json);
    if (!sl_json_has_field(sl_json_array_length(root) > 0 ? sl_json_lenient_item(root, 0) : root,
                           "OTIO_SCHEMA"))
        return SL_OK;
    p->format = "otio";
    return report_clips_recursively(p, root, false, err);
}
