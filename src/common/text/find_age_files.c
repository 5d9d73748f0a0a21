/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Finds every age file in a saved email, a mailbox or a chat export. It does not parse these
 * formats: it decodes their escapes and drops all non-Base64 characters, and the caller validates
 * what remains between the BEGIN and END lines.
 */
#include <ctype.h>
#include <string.h>
#include <strings.h>

#include "base/base64.h"
#include "base/fields.h"
#include "base/message.h"
#include "base/utf8.h"
#include "text/text.h"

#define MAGIC      "age-encryption.org/v1\n"
#define MAGIC_64   "YWdlLWVuY3J5cHRpb24ub3JnL3Yx"
#define BEGIN      "BEGINAGEENCRYPTEDFILE"
#define END        "ENDAGEENCRYPTEDFILE"
#define ENCODING   "content-transfer-encoding:"
#define DEPTH_MAX  3u    /* a mail in a mail in a mail */
#define TAG_MAX    2000u /* bytes */
#define ENTITY_MAX 10u

struct finding {
    size_t bytes;
    sl_text_sealed_file *each;
    void *who;
};

static struct sl_view from(struct sl_view in, size_t at)
{
    return (struct sl_view){ in.at + at, in.len - at };
}

static bool is_base64(uint32_t c)
{
    return c < 0x80 && (isalnum((int)c) || c == '+' || c == '/');
}

/* The number that these hex digits write; UINT32_MAX where there are not so many. */
static uint32_t hex_at(struct sl_view in, size_t at, size_t count)
{
    uint32_t value = 0;

    for (size_t i = at; i < at + count; i++) {
        if (i >= in.len || !isxdigit(in.at[i]))
            return UINT32_MAX;
        value = value * 16 + (uint32_t)(isdigit(in.at[i]) ? in.at[i] - '0' : (in.at[i] | 32) - 87);
    }
    return value;
}

/* ---- codes: each function says what stands at the beginning of `in`, and how long that is ---- */

typedef size_t undo_one(struct sl_view in, uint32_t *ret);
#define NOTHING 0x100u

/* Quoted-printable: "=2B", and a line that goes on. */
static size_t undo_mail(struct sl_view in, uint32_t *ret)
{
    *ret = in.at[0];
    if (*ret != '=')
        return 1;
    *ret = hex_at(in, 1, 2);
    if (*ret != UINT32_MAX)
        return 3;
    *ret = NOTHING;
    return sl_field_begins(in, "=\r\n") ? 3 : sl_field_begins(in, "=\n") ? 2 : 1;
}

/* "<br>". A '<' of somebody's own words must not swallow what they pasted behind it. */
static size_t tag_bytes(struct sl_view in)
{
    if (in.len < 3 || (!isalpha(in.at[1]) && in.at[1] != '/'))
        return 1;
    for (size_t i = 1; i < in.len && i < TAG_MAX && in.at[i] != '<'; i++) {
        if (in.at[i] == '>')
            return i + 1;
        if (sl_field_begins(from(in, i), "BEGIN") || sl_field_begins(from(in, i), MAGIC_64))
            break;
    }
    return 1;
}

/* "&#43;", "&#x2F;", "&nbsp;". */
static size_t undo_entity(struct sl_view in, uint32_t *ret)
{
    const uint8_t *end = memchr(in.at, ';', in.len < ENTITY_MAX ? in.len : ENTITY_MAX);

    if (end == NULL)
        return 1;
    struct sl_view name = { in.at + 1, (size_t)(end - in.at) - 1 };
    if (sl_field_past(&name, "#x") || sl_field_past(&name, "#X"))
        *ret = hex_at(name, 0, name.len);
    else if (sl_field_past(&name, "#"))
        *ret = (uint32_t)sl_view_number(name);
    else
        *ret = sl_view_is(name, "plus") ? '+' : sl_view_is(name, "sol") ? '/' : NOTHING;
    return (size_t)(end - in.at) + 1;
}

/* HTML, and the strings of JSON; nothing is left but letters of base 64. */
static size_t undo_markup(struct sl_view in, uint32_t *ret)
{
    size_t len = 1;

    *ret = in.at[0];
    if (*ret == '<') {
        len = tag_bytes(in);
    } else if (*ret == '&') {
        len = undo_entity(in, ret);
    } else if (sl_field_begins(in, "\\u") && hex_at(in, 2, 4) != UINT32_MAX) {
        *ret = hex_at(in, 2, 4);
        len = 6;
    } else if (sl_field_begins(in, "\\n") || sl_field_begins(in, "\\r")) {
        len = 2;
    }
    *ret = is_base64(*ret) ? *ret : NOTHING;
    return len;
}

/* In place: no code is shorter than what it stands for. */
static void undo(struct sl_buf *text, undo_one *one)
{
    size_t left = 0;

    for (size_t at = 0; at < text->len;) {
        uint32_t is = NOTHING;
        at += one(from(sl_buf_view(text), at), &is);
        if (is != NOTHING)
            text->at[left++] = (uint8_t)is;
    }
    text->len = left;
}

/* ---- files ---- */

/* Nothing is appended where it is no base 64. */
static sl_rc decode(struct sl_view letters, struct sl_buf *ret, struct sl_err *err)
{
    size_t made = 0;

    SL_TRY(sl_buf_put(ret, letters, err)); /* base 64 is longer than what it stands for */
    ret->len = letters.len >= 8 && sl_base64_read(letters, ret->at, &made) ? made : 0;
    return SL_OK;
}

static sl_rc show_letters(const struct finding *f, struct sl_view letters, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) bytes = sl_buf_upto(letters.len);

    SL_TRY(decode(letters, &bytes, err));
    return f->each(f->who, sl_buf_view(&bytes), err);
}

/* One begins behind its first line, or where somebody left that out; it ends at its last line, or
 * where the next begins. */
static sl_rc find_armored(const struct finding *f, struct sl_view bare, struct sl_err *err)
{
    bool inside = false;
    size_t start = 0;

    for (size_t at = 0; at <= bare.len; at++) {
        uint8_t first = at < bare.len ? bare.at[at] : 0;
        bool begins = first == 'B' && sl_field_begins(from(bare, at), BEGIN);
        bool ends = first == 'E' && sl_field_begins(from(bare, at), END);
        bool bare_start = first == 'Y' && sl_field_begins(from(bare, at), MAGIC_64);
        if (!begins && !ends && !bare_start && at < bare.len)
            continue;
        if (inside && at > start)
            SL_TRY(show_letters(f, (struct sl_view){ bare.at + start, at - start }, err));
        else if (ends) /* of one whose beginning is lost */
            SL_TRY(f->each(f->who, (struct sl_view){ 0 }, err));
        inside = begins || bare_start;
        at += begins ? strlen(BEGIN) - 1 : 0;
        start = begins ? at + 1 : at;
    }
    return SL_OK;
}

/* ---- parts of a mail that travel in base 64: attached files, and words in other scripts ---- */

static sl_rc find(const struct finding *f, struct sl_view file, unsigned depth, struct sl_err *err);

static bool says_base64(struct sl_view line)
{
    if (line.len < strlen(ENCODING) ||
        strncasecmp((const char *)line.at, ENCODING, strlen(ENCODING)) != 0)
        return false;
    line = from(line, strlen(ENCODING));
    while (sl_field_past(&line, " ")) {
    }
    return line.len >= 6 && strncasecmp((const char *)line.at, "base64", 6) == 0;
}

/* The next line, without its end and without padding. */
static struct sl_view next_line(struct sl_view *in)
{
    struct sl_view line = sl_view_until(in, '\n');

    while (line.len > 0 && (line.at[line.len - 1] == '\r' || line.at[line.len - 1] == '='))
        line.len--;
    return line;
}

static bool is_all_base64(struct sl_view line)
{
    for (size_t i = 0; i < line.len; i++)
        if (!is_base64(line.at[i]))
            return false;
    return line.len > 0;
}

/* *rest stands in the head of such a part, and goes on behind the part; or behind its head, where
 * the part is none. */
static sl_rc find_in_part(const struct finding *f, struct sl_view *rest, unsigned depth,
                          struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) letters = sl_buf_upto(rest->len), part = sl_buf_upto(rest->len);

    while (next_line(rest).len > 0) {
    }
    struct sl_view behind = *rest;
    for (struct sl_view ahead = behind, line; is_all_base64(line = next_line(&ahead));
         behind = ahead)
        SL_TRY(sl_buf_put(&letters, line, err));
    SL_TRY(decode(sl_buf_view(&letters), &part, err));
    if (part.len == 0)
        return SL_OK;
    *rest = behind;
    return find(f, sl_buf_view(&part), depth + 1, err);
}

static sl_rc find_in_text(const struct finding *f, struct sl_view file, unsigned depth,
                          struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) text = sl_buf_upto(SL_TEXT_ROOM(file.len));
    SL_AUTO_CLEAR(buf) words = sl_buf_upto(SL_TEXT_ROOM(file.len));

    SL_TRY(sl_text_utf8(file, &text, err));
    for (struct sl_view rest = sl_buf_view(&text); rest.len > 0;) {
        struct sl_view line = rest;
        (void)sl_view_until(&rest, '\n');
        line.len -= rest.len;
        SL_TRY(sl_buf_put(&words, line, err));
        if (depth < DEPTH_MAX && says_base64(line))
            SL_TRY(find_in_part(f, &rest, depth, err));
    }
    undo(&words, undo_mail);
    undo(&words, undo_markup);
    return words.len > 0 ? find_armored(f, sl_buf_view(&words), err) : SL_OK;
}

/* ---- any file ---- */

/* Files without armor may lie one behind the other, and between texts. Where no text follows the
 * expected bytes, it is a longer file. */
static sl_rc find(const struct finding *f, struct sl_view file, unsigned depth, struct sl_err *err)
{
    while (file.len > 0) {
        const uint8_t *next = memmem(file.at + 1, file.len - 1, MAGIC, strlen(MAGIC));
        struct sl_view piece = { file.at, next != NULL ? (size_t)(next - file.at) : file.len };
        file = from(file, piece.len);
        if (sl_field_begins(piece, MAGIC)) {
            size_t len = piece.len < f->bytes ? piece.len : f->bytes;
            bool ends = sl_utf8_valid(from(piece, len));
            SL_TRY(f->each(f->who, (struct sl_view){ piece.at, ends ? len : 0 }, err));
            piece = from(piece, len);
        }
        if (piece.len > 0)
            SL_TRY(find_in_text(f, piece, depth, err));
    }
    return SL_OK;
}

sl_rc sl_text_sealed_files(struct sl_view file, size_t bytes, sl_text_sealed_file *each, void *who,
                           struct sl_err *err)
{
    const struct finding f = { bytes, each, who };

    return find(&f, file, 0, err);
}
