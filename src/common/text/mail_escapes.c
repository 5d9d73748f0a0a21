/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Undoes quoted-printable, HTML markup, JSON escapes, and the Base64 of attachments.
 */
#include "text/mail_escapes.h"

#include <ctype.h>
#include <string.h>
#include <strings.h>

#include "base/base64.h"
#include "base/fields.h"
#include "base/own.h"
#include "text/internal.h"

#define TAG_BYTES_MAX  2000u
#define ENTITY_MAX     10u
#define CODE_POINT_MAX 0x10ffffu

bool text_is_base64_char(uint32_t c)
{
    return c < 0x80 && (isalnum((int)c) || c == '+' || c == '/');
}

/* Returns the value of `count` hex digits, or UINT32_MAX if there are fewer. */
static uint32_t parse_hex_at(struct sl_view in, size_t offset, size_t count)
{
    uint32_t value = 0;

    for (size_t i = offset; i < offset + count; i++) {
        if (i >= in.len || !isxdigit(in.at[i]))
            return UINT32_MAX;
        value = value * 16 + (uint32_t)(isdigit(in.at[i]) ? in.at[i] - '0' : (in.at[i] | 32) - 87);
    }
    return value;
}

/* Decodes an escape such as "=2B", and drops a soft line break ('=' at the end of a line). */
size_t text_unescape_quoted_printable(struct sl_view in, uint32_t *ret)
{
    *ret = in.at[0];
    if (*ret != '=')
        return 1;
    *ret = parse_hex_at(in, 1, 2);
    if (*ret != UINT32_MAX)
        return 3;
    *ret = TEXT_NO_BYTE;
    return sl_field_has_prefix(in, "=\r\n") ? 3 : sl_field_has_prefix(in, "=\n") ? 2 : 1;
}

/* Returns the length of a tag such as "<br>", or 1 if this '<' starts no tag. A '<' in the sender's
 * own text must not hide an armored text that was pasted after it. */
static size_t html_tag_length(struct sl_view in)
{
    if (in.len < 3 || (!isalpha(in.at[1]) && in.at[1] != '/'))
        return 1;
    for (size_t i = 1; i < in.len && i < TAG_BYTES_MAX && in.at[i] != '<'; i++) {
        if (in.at[i] == '>')
            return i + 1;
        if (sl_field_has_prefix(text_view_from(in, i), "BEGIN") ||
            sl_field_has_prefix(text_view_from(in, i), TEXT_AGE_IN_BASE64))
            break;
    }
    return 1;
}

size_t text_decode_entity(struct sl_view in, uint32_t *ret)
{
    static const struct {
        const char *name;
        uint8_t point;
    } NAMED[] = { { "amp", '&' },   { "lt", '<' },   { "gt", '>' },  { "quot", '"' },
                  { "apos", '\'' }, { "plus", '+' }, { "sol", '/' }, { "nbsp", 0xa0 } };
    const uint8_t *end = memchr(in.at, ';', in.len < ENTITY_MAX ? in.len : ENTITY_MAX);
    uint64_t point = 0;

    if (end == NULL)
        return 1;
    struct sl_view name = { in.at + 1, (size_t)(end - in.at) - 1 };
    for (size_t i = 0; i < sizeof NAMED / sizeof *NAMED; i++)
        point = sl_view_is(name, NAMED[i].name) ? NAMED[i].point : point;
    if (sl_field_skip_prefix(&name, "#x") || sl_field_skip_prefix(&name, "#X"))
        point = parse_hex_at(name, 0, name.len);
    else if (sl_field_skip_prefix(&name, "#"))
        point = sl_view_number(name);
    *ret = point <= CODE_POINT_MAX ? (uint32_t)point : 0;
    return (size_t)(end - in.at) + 1;
}

static uint32_t parse_json_unit(struct sl_view in, size_t offset)
{
    return in.len >= offset + 6 && memcmp(in.at + offset, "\\u", 2) == 0
               ? parse_hex_at(in, offset + 2, 4)
               : UINT32_MAX;
}

size_t text_decode_json_escape(struct sl_view in, uint32_t *ret)
{
    const uint32_t first = parse_json_unit(in, 0), second = parse_json_unit(in, 6);
    const bool is_pair = first >= 0xd800 && first < 0xdc00 && second >= 0xdc00 && second < 0xe000;

    if (first == UINT32_MAX)
        return 1;
    *ret = is_pair ? 0x10000 + ((first - 0xd800) << 10) + (second - 0xdc00) : first;
    return is_pair ? 12 : 6;
}

size_t text_unescape_html(struct sl_view in, uint32_t *ret)
{
    const size_t tag_len = in.at[0] == '<' ? html_tag_length(in) : 1;

    *ret = tag_len > 1 ? TEXT_NO_BYTE : in.at[0];
    if (in.at[0] != '&')
        return tag_len;
    const size_t len = text_decode_entity(in, ret);
    *ret = *ret > 0 && *ret < 0x80 ? *ret : TEXT_NO_BYTE;
    return len;
}

static bool is_line_breaking_tag(struct sl_view tag)
{
    static const char *const NAMES[] = { "br", "p",  "div", "pre", "li", "td", "th",        "hr",
                                         "h1", "h2", "h3",  "h4",  "h5", "h6", "blockquote" };
    const char *name = (const char *)tag.at + (tag.at[1] == '/' ? 2 : 1);
    size_t len = 0;

    while (isalnum((uint8_t)name[len])) /* The tag's '>' ends this loop. */
        len++;
    for (size_t i = 0; i < sizeof NAMES / sizeof *NAMES; i++)
        if (len == strlen(NAMES[i]) && strncasecmp(name, NAMES[i], len) == 0)
            return true;
    return false;
}

sl_rc text_convert_html(struct sl_buf *html, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) source = *html;

    *html = sl_buf_upto(source.len);
    for (size_t offset = 0, len; offset < source.len; offset += len) {
        const struct sl_view in = text_view_from(sl_buf_view(&source), offset);
        uint32_t point = 0;
        len = in.at[0] == '<'   ? html_tag_length(in)
              : in.at[0] == '&' ? text_decode_entity(in, &point)
                                : 1;
        if (len == 1)
            SL_TRY(sl_buf_put(html, (struct sl_view){ in.at, 1 }, err));
        else if (in.at[0] == '<' && is_line_breaking_tag(in))
            SL_TRY(text_append_utf8('\n', html, err));
        else if (point > 0 && point < 0xd800)
            SL_TRY(text_append_utf8(point, html, err));
    }
    return SL_OK;
}

size_t text_unescape_chat(struct sl_view in, uint32_t *ret)
{
    const uint8_t escaped = in.len > 1 && in.at[0] == '\\' ? in.at[1] : 0;
    const size_t len = escaped == 'u' ? text_decode_json_escape(in, ret) : 1;

    if (len > 1) {
        *ret = *ret < 0x80 ? *ret : ' ';
        return len;
    }
    if (escaped != 'n' && escaped != 'r' && escaped != 't' && escaped != '/')
        return text_unescape_html(in, ret);
    *ret = escaped == '/' ? '/' : ' ';
    return 2;
}

/* Decoding in place is safe, because the output is never longer than the input. */
void text_unescape_in_place(struct sl_buf *text, text_unescape_fn *unescape)
{
    size_t out_len = 0;

    for (size_t offset = 0; offset < text->len;) {
        uint32_t byte = TEXT_NO_BYTE;
        offset += unescape(text_view_from(sl_buf_view(text), offset), &byte);
        if (byte != TEXT_NO_BYTE)
            text->at[out_len++] = (uint8_t)byte;
    }
    text->len = out_len;
}

sl_rc text_decode_base64(struct sl_view base64, struct sl_buf *ret, struct sl_err *err)
{
    const struct sl_view whole_groups = { base64.at, base64.len - base64.len % 4 };
    size_t decoded_len = 0;

    /* This only reserves space: the decoded bytes are fewer than the Base64 characters. */
    SL_TRY(sl_buf_put(ret, base64, err));
    const bool valid = base64.len >= 8 && (sl_base64_decode(base64, ret->at, &decoded_len) ||
                                           sl_base64_decode(whole_groups, ret->at, &decoded_len));
    ret->len = valid ? decoded_len : 0;
    return SL_OK;
}

/* Consumes one line, and returns it without its line ending and its '=' padding. */
static struct sl_view next_line_without_padding(struct sl_view *in)
{
    struct sl_view line = sl_view_until(in, '\n');

    while (line.len > 0 && (line.at[line.len - 1] == '\r' || line.at[line.len - 1] == '='))
        line.len--;
    return line;
}

static bool is_all_base64(struct sl_view line)
{
    for (size_t i = 0; i < line.len; i++)
        if (!text_is_base64_char(line.at[i]))
            return false;
    return line.len > 0;
}

sl_rc text_decode_base64_lines(struct sl_view *rest, struct sl_buf *ret, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) base64 = sl_buf_upto(rest->len);
    struct sl_view after_lines = *rest;

    for (struct sl_view ahead = after_lines, line;
         is_all_base64(line = next_line_without_padding(&ahead)); after_lines = ahead)
        SL_TRY(sl_buf_put(&base64, line, err));
    SL_TRY(text_decode_base64(sl_buf_view(&base64), ret, err));
    if (ret->len > 0)
        *rest = after_lines;
    return SL_OK;
}
