/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Parses OpenTimelineIO with Jansson. A first pass limits the depth, replaces the NaN and Infinity
 * that OpenTimelineIO writes but JSON forbids, and drops times and effects, which would take most of
 * the memory.
 */
#include <jansson.h>
#include <stdio.h>
#include <string.h>

#include "cut/internal.h"
#include "xml/xml.h"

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

static const char *string_of(const json_t *object, const char *key)
{
    const char *value = json_string_value(json_object_get(object, key));

    return value != NULL ? value : "";
}

static double number_of(const json_t *object, const char *key)
{
    return json_number_value(json_object_get(object, key));
}

static bool has_schema(const json_t *object, const char *prefix)
{
    return cut_starts_with(sl_view_of(string_of(object, "OTIO_SCHEMA")), prefix);
}

static long long bounded(double number, double most)
{
    return number > 0 && number <= most ? (long long)number : 0;
}

/* "folder/shot.[0001-0100].exr" */
static struct sl_view sequence_url(const json_t *media, char out[CUT_VALUE_MAX])
{
    const json_t *duration = json_object_get(json_object_get(media, "available_range"), "duration");
    const char *base = string_of(media, "target_url_base");
    const int digits = (int)bounded(number_of(media, "frame_zero_padding"), DIGITS_MAX);
    const long long first = bounded(number_of(media, "start_frame"), FRAME_MAX);
    double frames = number_of(duration, "value");

    if (number_of(duration, "rate") > 0 && number_of(media, "rate") > 0)
        frames *= number_of(media, "rate") / number_of(duration, "rate");
    (void)snprintf(out, CUT_VALUE_MAX, "%s%s%s[%0*lld-%0*lld]%s", base,
                   base[0] == '\0' || base[strlen(base) - 1] == '/' ? "" : "/",
                   string_of(media, "name_prefix"), digits, first, digits,
                   first + bounded(frames - 0.5, FRAME_MAX), string_of(media, "name_suffix"));
    return sl_view_of(out);
}

static const json_t *active_reference(const json_t *clip)
{
    const json_t *all = json_object_get(clip, "media_references");
    const char *key = string_of(clip, "active_media_reference_key");

    if (all == NULL)
        return json_object_get(clip, "media_reference");
    return json_object_get(all, key[0] != '\0' ? key : "DEFAULT_MEDIA");
}

/* Not inlined, so that its buffer is not part of every level of the recursion. */
__attribute__((noinline)) static sl_rc report_clip(const struct cut_parser *p, const json_t *clip,
                                                   bool sound, struct sl_err *err)
{
    const json_t *media = active_reference(clip);
    const json_t *edl = json_object_get(json_object_get(clip, "metadata"), "cmx_3600");
    const struct sl_view media_name = sl_view_of(string_of(media, "name"));
    char url[CUT_VALUE_MAX];
    struct cut_reference ref = {
        .path = sl_view_of(string_of(media, "target_url")),
        .name = cut_first_of(sl_view_of(string_of(clip, "name")), media_name),
        .reel = sl_view_of(string_of(edl, "reel")),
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
static sl_rc report_item(const struct cut_parser *p, const json_t *item, bool sound,
                         struct sl_err *err)
{
    if (has_schema(item, "Timeline."))
        item = json_object_get(item, "tracks");
    if (has_schema(item, "Clip."))
        return report_clip(p, item, sound, err);
    const json_t *children = json_is_array(item) ? item : json_object_get(item, "children");
    sound |= strcmp(string_of(item, "kind"), "Audio") == 0;
    for (size_t i = 0; i < json_array_size(children); i++)
        SL_TRY(report_item(p, json_array_get(children, i), sound, err));
    return SL_OK;
}

sl_rc cut_parse_otio(struct cut_parser *p, struct sl_view text, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) json = sl_buf_upto(text.len);
    json_error_t why = { 0 };
    sl_rc rc = SL_OK;

    if (!cut_contains(text, "\"OTIO_SCHEMA\""))
        return prepare(p, text, NULL, err);
    SL_TRY(prepare(p, text, &json, err));
    json_object_seed(1); /* or Jansson would read /dev/urandom, bypassing struct sl_os */
    json_t *root =
        json_loadb((const char *)json.at, json.len, JSON_DECODE_INT_AS_REAL | JSON_ALLOW_NUL, &why);
    if (root == NULL)
        return json_error_code(&why) == json_error_out_of_memory ? sl_fail_memory(err) : SL_OK;
    sl_buf_clear(&json);
    if (string_of(json_is_array(root) ? json_array_get(root, 0) : root, "OTIO_SCHEMA")[0] != '\0') {
        p->format = "otio";
        rc = report_item(p, root, false, err);
    }
    json_decref(root);
    return rc;
}
