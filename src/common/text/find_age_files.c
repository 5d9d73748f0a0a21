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

#define MAGIC           "age-encryption.org/v1\n"
#define BEGIN           "BEGINAGEENCRYPTEDFILE"
#define END             "ENDAGEENCRYPTEDFILE"
#define ENCODING_HEADER "content-transfer-encoding:"
#define DEPTH_MAX       3u /* levels of mails that are attached to other mails */

struct age_search {
    size_t expected_len;
    sl_text_part_fn *visit;
    void *ctx;
};

/* Decodes one HTML or JSON escape, and drops every character that is not in the Base64 alphabet. */
static size_t unescape_and_keep_base64(struct sl_view in, uint32_t *ret)
{
    size_t len = text_unescape_html(in, ret);

    if (sl_field_has_prefix(in, "\\u") && text_parse_hex_at(in, 2, 4) != UINT32_MAX) {
        *ret = text_parse_hex_at(in, 2, 4);
        len = 6;
    } else if (sl_field_has_prefix(in, "\\n") || sl_field_has_prefix(in, "\\r")) {
        len = 2;
    }
    *ret = text_is_base64_char(*ret) ? *ret : TEXT_NO_BYTE;
    return len;
}

/* ---- finding age files in ASCII armor ---- */

static sl_rc decode_base64_and_visit_file(const struct age_search *search, struct sl_view base64,
                                          struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) bytes = sl_buf_upto(base64.len);

    SL_TRY(text_decode_base64(base64, &bytes, err));
    return search->visit(search->ctx, sl_buf_view(&bytes), err);
}

/* A file starts after its BEGIN line, or at age's encoded header if somebody left that line out. It
 * ends at its END line, or where the next file starts. */
static sl_rc visit_armored_age_files(const struct age_search *search, struct sl_view stripped,
                                     struct sl_err *err)
{
    bool inside = false;
    size_t start = 0;

    for (size_t at = 0; at <= stripped.len; at++) {
        uint8_t first = at < stripped.len ? stripped.at[at] : 0;
        bool begins = first == 'B' && sl_field_has_prefix(text_view_from(stripped, at), BEGIN);
        bool ends = first == 'E' && sl_field_has_prefix(text_view_from(stripped, at), END);
        bool starts_without_begin =
            first == 'Y' && sl_field_has_prefix(text_view_from(stripped, at), TEXT_AGE_IN_BASE64);
        if (!begins && !ends && !starts_without_begin && at < stripped.len)
            continue;
        if (inside && at > start)
            SL_TRY(decode_base64_and_visit_file(
                search, (struct sl_view){ stripped.at + start, at - start }, err));
        else if (ends)
            /* An END line whose beginning is lost is reported as an empty, damaged file. */
            SL_TRY(search->visit(search->ctx, (struct sl_view){ 0 }, err));
        inside = begins || starts_without_begin;
        at += begins ? strlen(BEGIN) - 1 : 0;
        start = begins ? at + 1 : at;
    }
    return SL_OK;
}

/* ---- searching the Base64 parts of a mail (attachments, non-Latin text) for age files ---- */

static sl_rc visit_binary_and_armored_age_files(const struct age_search *search,
                                                struct sl_view file, unsigned depth,
                                                struct sl_err *err);

static bool is_base64_encoding_header(struct sl_view line)
{
    if (line.len < strlen(ENCODING_HEADER) ||
        strncasecmp((const char *)line.at, ENCODING_HEADER, strlen(ENCODING_HEADER)) != 0)
        return false;
    line = text_view_from(line, strlen(ENCODING_HEADER));
    while (sl_field_skip_prefix(&line, " ")) {
    }
    return line.len >= 6 && strncasecmp((const char *)line.at, "base64", 6) == 0;
}

/* On entry, *rest is inside the headers of a Base64 part. On return it is after the part, or only
 * after the headers if the body is not valid Base64. */
static sl_rc search_base64_mail_part(const struct age_search *search, struct sl_view *rest,
                                     unsigned depth, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) part = sl_buf_upto(rest->len);

    for (struct sl_view line; (line = sl_view_until(rest, '\n')).len > 0 && line.at[0] != '\r';) {
    }
    SL_TRY(text_decode_base64_lines(rest, &part, err));
    return visit_binary_and_armored_age_files(search, sl_buf_view(&part), depth + 1, err);
}

static sl_rc search_text_for_age_files(const struct age_search *search, struct sl_view file,
                                       unsigned depth, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) text = sl_buf_upto(SL_TEXT_OUTPUT_MAX(file.len));
    SL_AUTO_CLEAR(buf) plain_text = sl_buf_upto(SL_TEXT_OUTPUT_MAX(file.len));

    SL_TRY(sl_text_utf16_to_utf8_or_copy(file, &text, err));
    for (struct sl_view rest = sl_buf_view(&text); rest.len > 0;) {
        struct sl_view line = rest;
        (void)sl_view_until(&rest, '\n');
        line.len -= rest.len;
        SL_TRY(sl_buf_put(&plain_text, line, err));
        if (depth < DEPTH_MAX && is_base64_encoding_header(line))
            SL_TRY(search_base64_mail_part(search, &rest, depth, err));
    }
    text_unescape_in_place(&plain_text, text_unescape_quoted_printable);
    text_unescape_in_place(&plain_text, unescape_and_keep_base64);
    return plain_text.len > 0 ? visit_armored_age_files(search, sl_buf_view(&plain_text), err)
                              : SL_OK;
}

/* ---- searching a whole input for binary and armored age files ---- */

/* Binary age files may follow each other, with text between them. If anything other than text
 * follows the expected number of bytes, the age file is too long, and is reported as empty. */
static sl_rc visit_binary_and_armored_age_files(const struct age_search *search,
                                                struct sl_view file, unsigned depth,
                                                struct sl_err *err)
{
    while (file.len > 0) {
        const uint8_t *next = memmem(file.at + 1, file.len - 1, MAGIC, strlen(MAGIC));
        struct sl_view piece = { file.at, next != NULL ? (size_t)(next - file.at) : file.len };
        file = text_view_from(file, piece.len);
        if (sl_field_has_prefix(piece, MAGIC)) {
            size_t len = piece.len < search->expected_len ? piece.len : search->expected_len;
            bool ends = sl_utf8_is_valid(text_view_from(piece, len));
            SL_TRY(search->visit(search->ctx, (struct sl_view){ piece.at, ends ? len : 0 }, err));
            piece = text_view_from(piece, len);
        }
        if (piece.len > 0)
            SL_TRY(search_text_for_age_files(search, piece, depth, err));
    }
    return SL_OK;
}

sl_rc sl_text_for_each_age_file(struct sl_view file, size_t expected_len, sl_text_part_fn *visit,
                                void *ctx, struct sl_err *err)
{
    const struct age_search search = { expected_len, visit, ctx };

    return visit_binary_and_armored_age_files(&search, file, 0, err);
}
