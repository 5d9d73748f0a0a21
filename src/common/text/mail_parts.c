/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Splits a saved mail or mailbox into its bodies and attachments (MIME), and undoes their transfer
 * encoding. It is lenient, because whatever is taken from a part has its own checksum or signature.
 */
#include <string.h>
#include <strings.h>

#include "base/fields.h"
#include "text/mail_escapes.h"
#include "text/text.h"

#define BOUNDARIES_MAX 16u /* the newest are remembered */
#define DEPTH_MAX      3u  /* of mails that are attached in Base64 */

struct splitting {
    sl_text_sealed_file *each;
    void *who;
    unsigned depth;
    struct sl_view boundaries[BOUNDARIES_MAX];
    size_t boundary_count;
    bool alternative; /* the parts are versions of one text */
    bool had_text;    /* and the one before had an armored text */
};

struct headers {
    bool base64, quoted_printable, html, container;
};

static bool begins(struct sl_view line, const char *text)
{
    return line.len >= strlen(text) && strncasecmp((const char *)line.at, text, strlen(text)) == 0;
}

/* Moves *line behind `text`, in either case. */
static bool skip_past(struct sl_view *line, const char *text)
{
    for (size_t at = 0; at < line->len; at++)
        if (begins(text_from(*line, at), text)) {
            *line = text_from(*line, at + strlen(text));
            return true;
        }
    return false;
}

static bool mentions(struct sl_view line, const char *text)
{
    return skip_past(&line, text);
}

static bool contains(struct sl_view in, const char *text)
{
    return in.len > 0 && memmem(in.at, in.len, text, strlen(text)) != NULL;
}

static bool is_mime_header(struct sl_view line)
{
    return begins(line, "content-type:") || begins(line, "content-transfer-encoding:");
}

static void note_boundary(struct splitting *s, struct sl_view line)
{
    if (!skip_past(&line, "boundary="))
        return;
    line = sl_view_until(&line, '\r');
    const uint8_t end = sl_field_past(&line, "\"") ? '"' : ';';
    const struct sl_view boundary = sl_view_until(&line, end);
    if (boundary.len > 0)
        s->boundaries[s->boundary_count++ % BOUNDARIES_MAX] = boundary;
}

static struct headers read_headers(struct splitting *s, struct sl_view *rest)
{
    struct headers h = { 0 };
    bool mime = false;

    for (struct sl_view line; (line = sl_view_until(rest, '\n')).len > 0 && line.at[0] != '\r';) {
        if (line.at[0] != ' ' && line.at[0] != '\t') /* otherwise it continues the last header */
            mime = is_mime_header(line);
        if (!mime)
            continue;
        note_boundary(s, line);
        line = sl_view_until(&line, '='); /* a file's name may be anything */
        h.base64 |= mentions(line, "base64");
        h.quoted_printable |= mentions(line, "quoted-printable");
        h.html |= mentions(line, "text/html");
        h.container |= mentions(line, "multipart/") || mentions(line, "message/");
        if (mentions(line, "multipart/")) {
            s->alternative = mentions(line, "/alternative");
            s->had_text = false;
        }
    }
    return h;
}

static bool ends_part(const struct splitting *s, struct sl_view line)
{
    if (is_mime_header(line)) /* of the next mail in a mailbox */
        return true;
    if (!sl_field_past(&line, "--"))
        return false;
    for (size_t i = 0; i < s->boundary_count && i < BOUNDARIES_MAX; i++)
        if (line.len >= s->boundaries[i].len &&
            memcmp(line.at, s->boundaries[i].at, s->boundaries[i].len) == 0)
            return true;
    return false;
}

/* Without `s`, only the next headers end it. */
static struct sl_view take_body(const struct splitting *s, struct sl_view *rest)
{
    const struct sl_view all = *rest;

    for (struct sl_view ahead = all; ahead.len > 0; *rest = ahead) {
        const struct sl_view line = sl_view_until(&ahead, '\n');
        if (s != NULL ? ends_part(s, line) : is_mime_header(line))
            break;
    }
    return (struct sl_view){ all.at, all.len - rest->len };
}

/* NOLINTBEGIN(misc-no-recursion): DEPTH_MAX limits it */
static sl_rc split(struct splitting *s, struct sl_view file, struct sl_err *err);

static sl_rc read_part(struct splitting *s, struct sl_view *rest, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) part = sl_buf_upto(rest->len);
    struct splitting inner = { .each = s->each, .who = s->who, .depth = s->depth + 1 };
    const struct headers h = read_headers(s, rest);

    if (h.base64)
        SL_TRY(text_take_base64_lines(rest, &part, err));
    else if (!h.container)
        SL_TRY(sl_buf_put(&part, take_body(s, rest), err));
    if (h.quoted_printable)
        text_unescape(&part, text_unescape_quoted_printable);
    /* One of our own pages may come back with a reply, and its script mentions every marker. */
    if (part.len == 0 || contains(sl_buf_view(&part), "</script>") ||
        (h.html && s->alternative && s->had_text))
        return SL_OK;
    if (h.html)
        text_unescape(&part, text_unescape_html);
    s->had_text = contains(sl_buf_view(&part), "BEGIN ");
    return inner.depth < DEPTH_MAX ? split(&inner, sl_buf_view(&part), err)
                                   : s->each(s->who, sl_buf_view(&part), err);
}

static sl_rc split(struct splitting *s, struct sl_view file, struct sl_err *err)
{
    while (file.len > 0) {
        const struct sl_view plain = take_body(NULL, &file);
        if (plain.len > 0)
            SL_TRY(s->each(s->who, plain, err));
        if (file.len > 0)
            SL_TRY(read_part(s, &file, err));
    }
    return SL_OK;
}
/* NOLINTEND(misc-no-recursion) */

sl_rc sl_text_mail_parts(struct sl_view file, sl_text_sealed_file *each, void *who,
                         struct sl_err *err)
{
    struct splitting s = { .each = each, .who = who };

    return split(&s, file, err);
}

bool sl_text_is_age(struct sl_view file)
{
    return sl_field_begins(file, "age-encryption.org/");
}
