/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Encodes and decodes the ASCII armor of age files. The decoder accepts only this sequence: white
 * space, the begin line, lines of 64 columns, one line that may be shorter, the end line, white
 * space. Anything more lenient would give one file many encodings.
 */
#include "crypto/armor.h"

#include <stdlib.h>
#include <string.h>

#include "base/base64.h"
#include "base/message.h"

#define COLUMNS    64u
#define LINE_BYTES 48u
#define LINE_MAX   (COLUMNS + 1u) /* A line may end with a carriage return. */
#define DASHES     "-----"

_Static_assert(sizeof((struct sl_armor_writer){ 0 }.pending) == LINE_BYTES, "one line");

enum reader_state { BEFORE_ARMOR, IN_BODY, AT_END_LINE, AFTER_ARMOR };

struct sl_armor_reader {
    enum reader_state state;
    unsigned long long line_number; /* number of the line being read */
    size_t whitespace_bytes;        /* white space seen so far before or after the armor */
    bool indented;                  /* the line being read began with white space */
    size_t pending_len;
    uint8_t pending[LINE_MAX]; /* the start of a line whose end has not arrived yet */
};

static bool is_whitespace(uint8_t c)
{
    return c == ' ' || (c >= '\t' && c <= '\r');
}

static size_t count_leading_whitespace(struct sl_view in)
{
    size_t count = 0;

    while (count < in.len && is_whitespace(in.at[count]))
        count++;
    return count;
}

bool sl_armor_detect(struct sl_view start)
{
    struct sl_cur c = sl_cur_over(start);

    (void)sl_cur_take(&c, count_leading_whitespace(start));
    struct sl_view dashes = sl_cur_take(&c, strlen(DASHES));
    return dashes.len > 0 && memcmp(dashes.at, DASHES, dashes.len) == 0;
}

bool sl_armor_detect_needs_more(struct sl_view start)
{
    size_t skip = count_leading_whitespace(start);
    size_t left = start.len - skip;

    return left < strlen(DASHES) && (left == 0 || memcmp(start.at + skip, DASHES, left) == 0);
}

static sl_rc append_base64_line(const uint8_t *bytes, size_t len, struct sl_buf *out,
                                struct sl_err *err)
{
    char line[COLUMNS + 1u];
    size_t written = sl_base64_encode_padded((struct sl_view){ bytes, len }, line);

    line[written++] = '\n';
    return sl_buf_put(out, (struct sl_view){ (const uint8_t *)line, written }, err);
}

static sl_rc write_begin_line_once(struct sl_armor_writer *w, struct sl_buf *out,
                                   struct sl_err *err)
{
    if (w->started)
        return SL_OK;
    w->started = true;
    return sl_buf_put(out, sl_view_of(SL_ARMOR_BEGIN "\n"), err);
}

sl_rc sl_armor_write(struct sl_armor_writer *w, struct sl_view in, struct sl_buf *out,
                     struct sl_err *err)
{
    struct sl_cur c = sl_cur_over(in);

    SL_TRY(write_begin_line_once(w, out, err));
    while (c.left > 0) {
        size_t available = LINE_BYTES - w->pending_len;
        struct sl_view piece = sl_cur_take(&c, c.left < available ? c.left : available);

        memcpy(w->pending + w->pending_len, piece.at, piece.len);
        w->pending_len += piece.len;
        if (w->pending_len == LINE_BYTES) {
            SL_TRY(append_base64_line(w->pending, LINE_BYTES, out, err));
            w->pending_len = 0;
        }
    }
    return SL_OK;
}

sl_rc sl_armor_write_finish(struct sl_armor_writer *w, struct sl_buf *out, struct sl_err *err)
{
    SL_TRY(write_begin_line_once(w, out, err));
    if (w->pending_len > 0)
        SL_TRY(append_base64_line(w->pending, w->pending_len, out, err));
    w->pending_len = 0;
    return sl_buf_put(out, sl_view_of(SL_ARMOR_END "\n"), err);
}

sl_rc sl_armor_reader_new(struct sl_armor_reader **ret, struct sl_err *err)
{
    struct sl_armor_reader *r = calloc(1, sizeof *r);

    if (r == NULL)
        return sl_fail_as(err, SL_E_SYSTEM, SL_TAG("out-of-memory"),
                          _("out of memory while reading an encrypted file in text form"));
    r->line_number = 1;
    *ret = r;
    return SL_OK;
}

void sl_armor_reader_free(struct sl_armor_reader *r)
{
    free(r);
}

static sl_rc fail_at_current_line(const struct sl_armor_reader *r, const char *reason,
                                  struct sl_err *err)
{
    return sl_fail(err, SL_E_BROKEN,
                   _("the encrypted text is damaged in line %llu: %s\n"
                     "  keep only the lines from BEGIN AGE to END AGE, and cut away empty lines, "
                     "markup and spaces around lines; or ask for the file as an attachment"),
                   r->line_number, reason);
}

/* Counts the white space around the armor, so that an endless stream of it is rejected. */
static sl_rc check_whitespace_limit(struct sl_armor_reader *r, size_t count, struct sl_err *err)
{
    r->whitespace_bytes += count;
    if (r->whitespace_bytes > SL_ARMOR_WHITESPACE_MAX)
        return fail_at_current_line(
            r, _("the text has too much white space before its BEGIN line or after its END line"),
            err);
    return SL_OK;
}

static sl_rc decode_body_line(struct sl_armor_reader *r, struct sl_view line, struct sl_buf *out,
                              struct sl_err *err)
{
    uint8_t bytes[LINE_BYTES + 2u];
    size_t written = 0;

    if (sl_view_is(line, SL_ARMOR_END)) {
        r->state = AFTER_ARMOR;
        r->whitespace_bytes = 0;
        return SL_OK;
    }
    if (r->state == AT_END_LINE)
        return fail_at_current_line(r, _("the END line of the encrypted text should be here"), err);
    if (line.len == 0)
        return fail_at_current_line(r, _("the line is empty"), err);
    if (line.len > COLUMNS)
        return fail_at_current_line(r, _("the line is longer than 64 columns"), err);
    if (!sl_base64_decode_padded(line, bytes, sizeof bytes, &written))
        return fail_at_current_line(r, _("the line is not valid base64"), err);
    if (written < LINE_BYTES)
        r->state = AT_END_LINE;
    return sl_buf_put(out, (struct sl_view){ bytes, written }, err);
}

/* `line` does not include its line feed. */
static sl_rc decode_armor_line(struct sl_armor_reader *r, struct sl_view line, struct sl_buf *out,
                               struct sl_err *err)
{
    if (line.len > 0 && line.at[line.len - 1] == '\r')
        line.len--;
    if (r->state != BEFORE_ARMOR)
        SL_TRY(decode_body_line(r, line, out, err));
    else if (!sl_view_is(line, SL_ARMOR_BEGIN))
        return fail_at_current_line(r, _("the BEGIN line of the encrypted text should be here"),
                                    err);
    else
        r->state = IN_BODY;
    r->line_number++;
    return SL_OK;
}

/* Processes the next line of `c` if it is complete, and otherwise buffers it for the next call. */
static sl_rc consume_line(struct sl_armor_reader *r, struct sl_cur *c, struct sl_buf *out,
                          struct sl_err *err)
{
    const uint8_t *end = memchr(c->at, '\n', c->left);
    struct sl_view piece = sl_cur_take(c, end != NULL ? (size_t)(end - c->at) : c->left);

    if (r->pending_len + piece.len > LINE_MAX)
        return fail_at_current_line(r, _("the line is longer than 64 columns"), err);
    /* Usually the complete line is in the input, and need not be copied. */
    if (end != NULL && r->pending_len == 0) {
        (void)sl_cur_take(c, 1);
        return decode_armor_line(r, piece, out, err);
    }
    if (piece.len > 0)
        memcpy(r->pending + r->pending_len, piece.at, piece.len);
    r->pending_len += piece.len;
    if (end == NULL)
        return SL_OK;
    (void)sl_cur_take(c, 1);
    struct sl_view line = { r->pending, r->pending_len };
    r->pending_len = 0;
    return decode_armor_line(r, line, out, err);
}

/* Skips lines of white space before the BEGIN line. Fails if the BEGIN line itself is indented. */
static sl_rc skip_leading_empty_lines(struct sl_armor_reader *r, struct sl_cur *c,
                                      struct sl_err *err)
{
    struct sl_view rest = { c->at, c->left };
    struct sl_view skipped = sl_cur_take(c, count_leading_whitespace(rest));

    SL_TRY(check_whitespace_limit(r, skipped.len, err));
    for (size_t i = 0; i < skipped.len; i++) {
        r->indented = skipped.at[i] != '\n';
        r->line_number += skipped.at[i] == '\n';
    }
    if (c->left > 0 && r->indented)
        return fail_at_current_line(
            r, _("there is white space before the BEGIN line, which must not be indented"), err);
    return SL_OK;
}

sl_rc sl_armor_read(struct sl_armor_reader *r, struct sl_view in, struct sl_buf *out,
                    struct sl_err *err)
{
    struct sl_cur c = sl_cur_over(in);

    while (c.left > 0) {
        if (r->state == BEFORE_ARMOR && r->pending_len == 0)
            SL_TRY(skip_leading_empty_lines(r, &c, err));
        if (r->state == AFTER_ARMOR) {
            struct sl_view rest = sl_cur_take(&c, c.left);
            if (count_leading_whitespace(rest) != rest.len)
                return fail_at_current_line(
                    r,
                    _("unexpected text after the END line\n"
                      "  keep only the lines from BEGIN AGE to END AGE, and cut away the rest"),
                    err);
            SL_TRY(check_whitespace_limit(r, rest.len, err));
        }
        if (c.left > 0)
            SL_TRY(consume_line(r, &c, out, err));
    }
    return SL_OK;
}

sl_rc sl_armor_read_finish(struct sl_armor_reader *r, struct sl_err *err)
{
    struct sl_view line = { r->pending, r->pending_len };

    if (line.len > 0 && line.at[line.len - 1] == '\r')
        line.len--;
    if ((r->state == IN_BODY || r->state == AT_END_LINE) && sl_view_is(line, SL_ARMOR_END))
        r->state = AFTER_ARMOR; /* The END line need not have a line feed. */
    return r->state == AFTER_ARMOR ? SL_OK
                                   : fail_at_current_line(r, _("the END line is missing"), err);
}
