/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Splits a saved mail or mailbox into its bodies and attachments (MIME), and undoes their transfer
 * encoding. It is lenient, because whatever is taken from a part has its own checksum or signature.
 */
#include <string.h>
#include <strings.h>

#include "base/base64.h"
#include "base/fields.h"
#include "base/message.h"
#include "text/mail_escapes.h"
#include "text/text.h"

#define BOUNDARIES_MAX  16u /* Only this many of the newest MIME boundaries are remembered. */
#define DEPTH_MAX       3u  /* levels of mails that are attached to other mails in Base64 */
#define BASE64_LINE_MIN 60u /* Mail programs write lines of 60 to 76 characters. */
#define WORD_MAX        16u /* A sentence begins with fewer letters. */

enum purpose {
    FOR_ARMOR,   /* Markup is dropped, and so are repeated texts. */
    FOR_READING, /* Lines stay apart, and no part is visited in pieces. */
    RAW,
};

struct mime_parser {
    sl_text_part_fn *visit;
    void *ctx;
    unsigned depth;
    enum purpose purpose;
    struct sl_view boundaries[BOUNDARIES_MAX];
    size_t boundary_count;
    bool is_alternative;     /* multipart/alternative: the parts are versions of one text */
    bool previous_had_armor; /* the previous part contained an armored text */
};

struct mime_headers {
    bool base64, quoted_printable, html, container;
};

static bool starts_with_nocase(struct sl_view line, const char *text)
{
    return line.len >= strlen(text) && strncasecmp((const char *)line.at, text, strlen(text)) == 0;
}

/* Advances *line past the first occurrence of `text`, ignoring case. Returns false if there is
 * none. */
static bool skip_past_nocase(struct sl_view *line, const char *text)
{
    for (size_t at = 0; at < line->len; at++)
        if (starts_with_nocase(text_view_from(*line, at), text)) {
            *line = text_view_from(*line, at + strlen(text));
            return true;
        }
    return false;
}

static bool contains_nocase(struct sl_view line, const char *text)
{
    return skip_past_nocase(&line, text);
}

bool text_contains(struct sl_view in, const char *text)
{
    return in.len > 0 && memmem(in.at, in.len, text, strlen(text)) != NULL;
}

static bool is_mime_header(struct sl_view line)
{
    return starts_with_nocase(line, "content-type:") ||
           starts_with_nocase(line, "content-transfer-encoding:");
}

static void remember_mime_boundary(struct mime_parser *parser, struct sl_view line)
{
    if (!skip_past_nocase(&line, "boundary="))
        return;
    line = sl_view_until(&line, '\r');
    const uint8_t end = sl_field_skip_prefix(&line, "\"") ? '"' : ';';
    const struct sl_view boundary = sl_view_until(&line, end);
    if (boundary.len > 0)
        parser->boundaries[parser->boundary_count++ % BOUNDARIES_MAX] = boundary;
}

static struct mime_headers parse_mime_headers(struct mime_parser *parser, struct sl_view *rest)
{
    struct mime_headers headers = { 0 };
    bool in_mime_header = false;

    for (struct sl_view line; (line = sl_view_until(rest, '\n')).len > 0 && line.at[0] != '\r';) {
        /* A line that starts with white space continues the previous header. */
        if (line.at[0] != ' ' && line.at[0] != '\t')
            in_mime_header = is_mime_header(line);
        if (!in_mime_header)
            continue;
        remember_mime_boundary(parser, line);
        /* Ignore the values of parameters, because a file name could contain any of the keywords
         * below. */
        line = sl_view_until(&line, '=');
        headers.base64 |= contains_nocase(line, "base64");
        headers.quoted_printable |= contains_nocase(line, "quoted-printable");
        headers.html |= contains_nocase(line, "text/html");
        headers.container |=
            contains_nocase(line, "multipart/") || contains_nocase(line, "message/");
        if (contains_nocase(line, "multipart/")) {
            parser->is_alternative = contains_nocase(line, "/alternative");
            parser->previous_had_armor = false;
        }
    }
    return headers;
}

static bool is_end_of_part(const struct mime_parser *parser, struct sl_view line)
{
    if (is_mime_header(line)) /* A MIME header here belongs to the next mail in a mailbox. */
        return true;
    if (!sl_field_skip_prefix(&line, "--"))
        return false;
    for (size_t i = 0; i < parser->boundary_count && i < BOUNDARIES_MAX; i++)
        if (line.len >= parser->boundaries[i].len &&
            memcmp(line.at, parser->boundaries[i].at, parser->boundaries[i].len) == 0)
            return true;
    return false;
}

/* If `parser` is NULL, boundaries are ignored, and only the next MIME header ends the body. */
static struct sl_view consume_part_body(const struct mime_parser *parser, struct sl_view *rest)
{
    const struct sl_view all = *rest;

    for (struct sl_view ahead = all; ahead.len > 0; *rest = ahead) {
        const struct sl_view line = sl_view_until(&ahead, '\n');
        if (parser != NULL ? is_end_of_part(parser, line) : is_mime_header(line))
            break;
    }
    return (struct sl_view){ all.at, all.len - rest->len };
}

/* A forwarded mail that only has such a page attached has MIME headers before the script. */
static bool is_page_with_script(struct sl_view part)
{
    return text_contains(part, "</script>") &&
           text_contains(consume_part_body(NULL, &part), "<script");
}

static size_t count_leading_base64(struct sl_view line)
{
    size_t count = 0;

    while (count < line.len && text_is_base64_char(line.at[count]))
        count++;
    return count;
}

/* A line that is neither the part's end nor a sentence, or that more Base64 follows, is damage. */
static bool is_end_of_base64(const struct mime_parser *parser, struct sl_view rest)
{
    const struct sl_view line = sl_view_until(&rest, '\n');

    if (is_end_of_part(parser, line) || sl_field_has_prefix(line, "--"))
        return true;
    return count_leading_base64(rest) < BASE64_LINE_MIN &&
           (line.len == 0 || (count_leading_base64(line) < WORD_MAX && text_contains(line, " ")));
}

/* Decodes all of a part or fails, because the reader would not notice a missing line. */
static sl_rc decode_whole_base64(const struct mime_parser *parser, struct sl_view *rest,
                                 struct sl_buf *part, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) base64 = sl_buf_upto(rest->len);

    while (!is_end_of_base64(parser, *rest) &&
           (base64.len == 0 || base64.at[base64.len - 1] != '='))
        SL_TRY(sl_buf_put(&base64, sl_view_until(rest, '\n'), err));
    SL_TRY(sl_buf_put(part, sl_buf_view(&base64), err)); /* This only reserves space. */
    if (count_leading_base64(*rest) < BASE64_LINE_MIN &&
        sl_base64_decode_padded(sl_buf_view(&base64), part->at, base64.len, &part->len))
        return SL_OK;
    return sl_fail_as(err, SL_E_USAGE, SL_TAG("file-damaged"),
                      _("a part of the mail is damaged: its Base64 is incomplete or altered\n"
                        "  save the mail again, or ask the sender to send it again"));
}

/* NOLINTBEGIN(misc-no-recursion): DEPTH_MAX limits it */
static sl_rc split_mime_parts(struct mime_parser *parser, struct sl_view file, struct sl_err *err);

static sl_rc visit_part(struct mime_parser *parser, struct sl_view *rest, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) part = sl_buf_upto(rest->len);
    struct mime_parser inner = { .visit = parser->visit,
                                 .ctx = parser->ctx,
                                 .depth = parser->depth + 1,
                                 .purpose = parser->purpose };
    const struct mime_headers headers = parse_mime_headers(parser, rest);

    if (headers.base64 && parser->purpose == FOR_READING)
        SL_TRY(decode_whole_base64(parser, rest, &part, err));
    else if (headers.base64)
        SL_TRY(text_decode_base64_lines(rest, &part, err));
    else if (!headers.container)
        SL_TRY(sl_buf_put(&part, consume_part_body(parser, rest), err));
    if (headers.quoted_printable)
        text_unescape_in_place(&part, text_unescape_quoted_printable);
    /* Skip parts that contain a script: a reply may include one of Safelight's HTML pages, whose
     * script mentions every BEGIN marker. Also skip the HTML version of an armored text that was
     * already found. */
    const bool is_repeated = parser->purpose == FOR_ARMOR && headers.html &&
                             parser->is_alternative && parser->previous_had_armor;
    if (part.len == 0 || is_repeated ||
        (parser->purpose != RAW && is_page_with_script(sl_buf_view(&part))))
        return SL_OK;
    if (headers.html && parser->purpose == FOR_READING)
        SL_TRY(text_convert_html(&part, err));
    if (headers.html && parser->purpose == FOR_ARMOR)
        text_unescape_in_place(&part, text_unescape_html);
    parser->previous_had_armor = text_contains(sl_buf_view(&part), "BEGIN ");
    return inner.depth < DEPTH_MAX ? split_mime_parts(&inner, sl_buf_view(&part), err)
                                   : parser->visit(parser->ctx, sl_buf_view(&part), err);
}

static sl_rc split_mime_parts(struct mime_parser *parser, struct sl_view file, struct sl_err *err)
{
    while (file.len > 0) {
        const struct sl_view plain = consume_part_body(NULL, &file);
        if (plain.len > 0)
            SL_TRY(parser->visit(parser->ctx, plain, err));
        if (file.len > 0)
            SL_TRY(visit_part(parser, &file, err));
    }
    return SL_OK;
}
/* NOLINTEND(misc-no-recursion) */

sl_rc sl_text_for_each_mail_part(struct sl_view file, sl_text_part_fn *visit, void *ctx,
                                 struct sl_err *err)
{
    struct mime_parser parser = { .visit = visit, .ctx = ctx };

    return split_mime_parts(&parser, file, err);
}

sl_rc text_for_each_raw_mail_part(struct sl_view file, sl_text_part_fn *visit, void *ctx,
                                  struct sl_err *err)
{
    struct mime_parser parser = { .visit = visit, .ctx = ctx, .purpose = RAW };

    return split_mime_parts(&parser, file, err);
}

static sl_rc append_if_text(void *ctx, struct sl_view part, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) text = sl_buf_upto(SL_TEXT_OUTPUT_MAX(part.len));
    struct sl_err cause = { 0 };

    SL_TRY(sl_text_refuse_unmarked_utf16(part, err));
    const sl_rc rc = sl_text_normalise(part, &text, &cause);
    if (rc != SL_OK) /* SL_E_USAGE means a picture or another binary attachment. */
        return rc == SL_E_USAGE ? SL_OK : sl_fail_from(err, rc, &cause);
    SL_TRY(sl_buf_put(ctx, sl_buf_view(&text), err));
    return sl_buf_put(ctx, sl_view_of("\n"), err);
}

sl_rc sl_text_read_message(struct sl_view file, struct sl_buf *ret, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) text = sl_buf_upto(SL_TEXT_OUTPUT_MAX(file.len));
    struct mime_parser parser = { .visit = append_if_text, .ctx = ret, .purpose = FOR_READING };

    SL_TRY(sl_text_normalise(file, &text, err));
    return split_mime_parts(&parser, sl_buf_view(&text), err);
}

bool sl_text_is_binary_age_file(struct sl_view file)
{
    return sl_field_has_prefix(file, "age-encryption.org/");
}
