/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Parses OpenTimelineIO with Jansson. A first pass limits the depth, replaces the NaN and Infinity
 * that OpenTimelineIO writes but JSON forbids, and drops times and effects, which would take most
 * of the memory.
 */
#include <stdio.h>
#include <string.h>

#include "cut/internal.h"
#include "xml/xml.h"
#include "json/lenient.h"

#define FRAME_MAX  1e15
#define DIGITS_MAX 20

static const char UNUSED_FIELDS[] = "\"source_range\"|\"start_time\"|\"effects\"|\"markers\"|"
                                    "\"available_image_bounds\"";

/* A string, a number or keyword, or one character. */
static struct sl_view next_token(struct sl_view *rest)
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
    *rest = sl_xml_trimmed(cut_after(*rest, token.len));
    return token;
}

/* With `out` NULL, only checks the depth and the end of a text that is not OpenTimelineIO. */
static sl_rc prepare(const struct cut_parser *p, struct sl_view text, struct sl_buf *out,
                     struct sl_err *err)
{
    const bool must_close = out != NULL || (text.at[0] == '{' && text.at[text.len - 1] != '}');
    struct sl_view key = { 0 };
    size_t depth = 0, dropping = 0; /* the depth of the container whose content is dropped */

    while (text.len > 0) {
        const struct sl_view token = next_token(&text);
        const uint8_t c = token.at[0];
        if ((c == '}' || c == ']') && depth > 0) {
            dropping = depth == dropping ? 0 : dropping;
            depth--;
        }
        if (out != NULL && dropping == 0) {
            bool infinite = c != '"' && token.len > 2 &&
                            cut_is_one_of(token, "nan|-nan|inf|-inf|infinity|-infinity");
            SL_TRY(sl_buf_put(out, infinite ? sl_view_of("0") : token, err));
        }
        if (c == '{' || c == '[') {
            if (++depth > SL_XML_PROJECT_DEPTH_MAX)
                return cut_fail_too_deep(p, err);
            if (dropping == 0 && cut_is_one_of(key, UNUSED_FIELDS))
                dropping = depth;
        }
        if (c != ':')
            key = token;
    }
    return depth > 0 && must_close ? cut_fail_truncated(p, err) : SL_OK;
}

static bool has_schema(const struct sl_json *object, const char *prefix)
{
    return cut_starts_with(sl_view_of(sl_json_string_field(object, "OTIO_SCHEMA")), prefix);
}

static long long bounded(double number, double most)
{
    return number > 0 && number <= most ? (long long)number : 0;
}

/* "folder/shot.[0001-0100].exr" */
static struct sl_view sequence_url(const struct sl_json *media, char out[CUT_VALUE_MAX])
{
    const struct sl_json *duration =
        sl_json_field(sl_json_field(media, "available_range"), "duration");
    const char *base = sl_json_string_field(media, "target_url_base");
    const int digits = (int)bounded(sl_json_number_field(media, "frame_zero_padding"), DIGITS_MAX);
    const long long first = bounded(sl_json_number_field(media, "start_frame"), FRAME_MAX);
    double frames = sl_json_number_field(duration, "value");

    if (sl_json_number_field(duration, "rate") > 0 && sl_json_number_field(media, "rate") > 0)
        frames *= sl_json_number_field(media, "rate") / sl_json_number_field(duration, "rate");
    (void)snprintf(out, CUT_VALUE_MAX, "%s%s%s[%0*lld-%0*lld]%s", base,
                   base[0] == '\0' || base[strlen(base) - 1] == '/' ? "" : "/",
                   sl_json_string_field(media, "name_prefix"), digits, first, digits,
                   first + bounded(frames - 0.5, FRAME_MAX),
                   sl_json_string_field(media, "name_suffix"));
    return sl_view_of(out);
}

static const struct sl_json *active_reference(const struct sl_json *clip)
{
    const struct sl_json *all = sl_json_field(clip, "media_references");
    const char *key = sl_json_string_field(clip, "active_media_reference_key");

    if (all == NULL)
        return sl_json_field(clip, "media_reference");
    return sl_json_field(all, key[0] != '\0' ? key : "DEFAULT_MEDIA");
}

/* Not inlined, so that its buffer is not part of every level of the recursion. */
__attribute__((noinline)) static sl_rc
report_clip(const struct cut_parser *p, const struct sl_json *clip, bool sound, struct sl_err *err)
{
    const struct sl_json *media = active_reference(clip);
    const struct sl_json *edl = sl_json_field(sl_json_field(clip, "metadata"), "cmx_3600");
    const struct sl_view media_name = sl_view_of(sl_json_string_field(media, "name"));
    char url[CUT_VALUE_MAX];
    struct cut_reference ref = {
        .path = sl_view_of(sl_json_string_field(media, "target_url")),
        .name = cut_first_of(sl_view_of(sl_json_string_field(clip, "name")), media_name),
        .reel = sl_view_of(sl_json_string_field(edl, "reel")),
        .sound = sound,
    };

    if (has_schema(media, "ImageSequenceReference."))
        ref.path = sequence_url(media, url);
    if (ref.path.len == 0 && cut_has_media_extension(media_name))
        ref.path = media_name;
    if (has_schema(media, "GeneratorReference.") ||
        (ref.path.len == 0 && cut_is_generator_reel(ref.reel)))
        return SL_OK;
    /* Resolve writes plain paths here, and others write relative URLs. */
    ref.is_url = !cut_contains(ref.path, " ") && !cut_contains(ref.path, "\\");
    return cut_report(p, ref, err);
}

/* NOLINTNEXTLINE(misc-no-recursion): prepare() has limited the depth */
static sl_rc report_item(const struct cut_parser *p, const struct sl_json *item, bool sound,
                         struct sl_err *err)
{
    if (has_schema(item, "Timeline."))
        item = sl_json_field(item, "tracks");
    if (has_schema(item, "Clip."))
        return report_clip(p, item, sound, err);
    const struct sl_json *children =
        sl_json_count(item) > 0 ? item : sl_json_field(item, "children");
    sound |= strcmp(sl_json_string_field(item, "kind"), "Audio") == 0;
    for (size_t i = 0; i < sl_json_count(children); i++)
        SL_TRY(report_item(p, sl_json_item(children, i), sound, err));
    return SL_OK;
}

sl_rc cut_parse_otio(struct cut_parser *p, struct sl_view text, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) json = sl_buf_upto(text.len);
    SL_AUTO_FREE(json) *root = NULL;

    if (!cut_contains(text, "\"OTIO_SCHEMA\""))
        return prepare(p, text, NULL, err);
    SL_TRY(prepare(p, text, &json, err));
    SL_TRY(sl_json_read_lenient(sl_buf_view(&json), &root, err));
    sl_buf_clear(&json);
    if (!sl_json_has(sl_json_count(root) > 0 ? sl_json_item(root, 0) : root, "OTIO_SCHEMA"))
        return SL_OK;
    p->format = "otio";
    return report_item(p, root, false, err);
}
