/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Finds every age file in a saved email, a mailbox or a chat export. It does not parse these
 * formats: it decodes their escapes and drops all non-Base64 characters, and the caller validates
 * what remains between the BEGIN and END lines.
 */
#include <string.h>
#include <strings.h>

#include "base/fields.h"
#include "base/message.h"
#include "base/utf8.h"
#include "text/mail_escapes.h"
#include "text/text.h"

#define MAGIC     "age-encryption.org/v1\n"
#define BEGIN     "BEGINAGEENCRYPTEDFILE"
#define END       "ENDAGEENCRYPTEDFILE"
#define ENCODING  "content-transfer-encoding:"
#define DEPTH_MAX 3u /* a mail in a mail in a mail */

struct finding {
    size_t bytes;
    sl_text_sealed_file *each;
    void *who;
};

/* HTML, and the strings of JSON; nothing is left but letters of base 64. */
static size_t undo_markup(struct sl_view in, uint32_t *ret)
{
    size_t len = text_unescape_html(in, ret);

    if (sl_field_begins(in, "\\u") && text_hex_at(in, 2, 4) != UINT32_MAX) {
        *ret = text_hex_at(in, 2, 4);
        len = 6;
    } else if (sl_field_begins(in, "\\n") || sl_field_begins(in, "\\r")) {
        len = 2;
    }
    *ret = text_is_base64(*ret) ? *ret : TEXT_NOTHING;
    return len;
}

/* ---- files ---- */

static sl_rc show_letters(const struct finding *f, struct sl_view letters, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) bytes = sl_buf_upto(letters.len);

    SL_TRY(text_decode_base64(letters, &bytes, err));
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
        bool begins = first == 'B' && sl_field_begins(text_from(bare, at), BEGIN);
        bool ends = first == 'E' && sl_field_begins(text_from(bare, at), END);
        bool bare_start = first == 'Y' && sl_field_begins(text_from(bare, at), TEXT_AGE_IN_BASE64);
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
    line = text_from(line, strlen(ENCODING));
    while (sl_field_past(&line, " ")) {
    }
    return line.len >= 6 && strncasecmp((const char *)line.at, "base64", 6) == 0;
}

/* *rest stands in the head of such a part, and goes on behind the part; or behind its head, where
 * the part is none. */
static sl_rc find_in_part(const struct finding *f, struct sl_view *rest, unsigned depth,
                          struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) part = sl_buf_upto(rest->len);

    for (struct sl_view line; (line = sl_view_until(rest, '\n')).len > 0 && line.at[0] != '\r';) {
    }
    SL_TRY(text_take_base64_lines(rest, &part, err));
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
    text_unescape(&words, text_unescape_quoted_printable);
    text_unescape(&words, undo_markup);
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
        file = text_from(file, piece.len);
        if (sl_field_begins(piece, MAGIC)) {
            size_t len = piece.len < f->bytes ? piece.len : f->bytes;
            bool ends = sl_utf8_valid(text_from(piece, len));
            SL_TRY(f->each(f->who, (struct sl_view){ piece.at, ends ? len : 0 }, err));
            piece = text_from(piece, len);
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
