/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Finds the age files in a message. It does not parse HTML or JSON: it undoes their escapes, and
 * takes the Base64 characters from age's header to the END line.
 */
#include "text/age_scan.h"

#include <string.h>

#include "base/base64.h"
#include "base/fields.h"
#include "base/utf8.h"
#include "crypto/age.h"
#include "text/container.h"
#include "text/internal.h"
#include "text/mail_escapes.h"
#include "text/text.h"

#define VERSION_LINE "age-encryption.org/v1\n"
#define BEGIN        "BEGINAGEENCRYPTEDFILE"
#define END          "ENDAGEENCRYPTEDFILE"
/* It reaches into the second line, because the code of our pages has the first one in Base64. */
#define HEADER       TEXT_AGE_IN_BASE64 "Ci0"
#define LINE_CHARS   ((size_t)64)

struct search {
    struct sl_age_scanner scanner;
    size_t message_len;
    enum sl_container container; /* of the current part */
};

static sl_rc report_file(const struct search *search, enum sl_age_scan_state state,
                         struct sl_view bytes, bool armored, struct sl_err *err)
{
    struct sl_age_scan_file file = { .state = state,
                                     .bytes = bytes,
                                     .armored = armored,
                                     .in_archive = search->container == SL_CONTAINER_ARCHIVE };

    if (bytes.len > 0 && sl_age_header_length(bytes, &file.header_len, NULL) == SL_OK)
        SL_TRY(sl_age_header_needs_passphrase((struct sl_view){ bytes.at, file.header_len },
                                              &file.needs_passphrase, err));
    else if (state == SL_AGE_SCAN_WHOLE)
        file.state = SL_AGE_SCAN_DAMAGED;
    if (file.state != SL_AGE_SCAN_WHOLE && search->container != SL_CONTAINER_NONE)
        file.state = SL_AGE_SCAN_CONTAINER;
    return search->scanner.visit(search->scanner.ctx, &file, err);
}

/* ---- Armored files ---- */

/* The Base64 characters since the last marker. An offset of 0 means "none". */
struct stretch {
    struct sl_view base64;
    bool has_begin, has_header;
    size_t first_stray; /* offset of punctuation that mail programs do not add */
    /* A line is an unbroken run of at least half the usual length, which no word has. */
    size_t first_line, last_line;
};

static bool remove_marker(struct sl_view *text, const char *marker)
{
    const size_t len = strlen(marker);

    if (text->len < len || memcmp(text->at + text->len - len, marker, len) != 0)
        return false;
    text->len -= len;
    return true;
}

/* Otherwise a sentence only mentions the BEGIN or END line. */
static bool has_line_beside_marker(const struct stretch *stretch, bool has_end)
{
    if (stretch->first_line == 0 || stretch->first_line > stretch->base64.len)
        return false;
    return (stretch->has_begin && stretch->first_line <= LINE_CHARS) ||
           (has_end && stretch->last_line + 2 * LINE_CHARS >= stretch->base64.len);
}

static sl_rc report_stretch(const struct search *search, const struct stretch *stretch,
                            bool has_end, struct sl_err *err)
{
    const size_t len = stretch->base64.len;
    SL_AUTO_CLEAR(buf) bytes = sl_buf_upto(len);
    enum sl_age_scan_state state = SL_AGE_SCAN_CUT;

    if (stretch->has_header) {
        SL_TRY(text_decode_base64(stretch->base64, &bytes, err));
        const bool has_stray = stretch->first_stray > 0 && stretch->first_stray < len;
        if (has_end)
            state = has_stray || SL_BASE64_LEN(bytes.len) != len ? SL_AGE_SCAN_DAMAGED
                                                                 : SL_AGE_SCAN_WHOLE;
    } else if (!has_line_beside_marker(stretch, has_end)) {
        return SL_OK;
    } else if (stretch->has_begin) {
        state = SL_AGE_SCAN_DAMAGED;
    }
    return report_file(search, state, sl_buf_view(&bytes), true, err);
}

/* Each stretch is gathered at the start of `text`, over characters that were already read. */
static sl_rc scan_armor(const struct search *search, struct sl_buf *text, struct sl_err *err)
{
    struct stretch stretch = { .base64.at = text->at };

    for (size_t at = 0, run = 0; at < text->len; at++) {
        const uint8_t c = text->at[at];
        if (!text_is_base64_char(c)) {
            if (stretch.first_stray == 0 && c > ' ' && c <= '~' && !text_is_added_by_mail(c))
                stretch.first_stray = stretch.base64.len;
            run = 0;
            continue;
        }
        text->at[stretch.base64.len++] = c;
        if (++run >= LINE_CHARS / 2)
            stretch.last_line = stretch.base64.len;
        if (stretch.first_line == 0)
            stretch.first_line = stretch.last_line;
        const bool at_header = c == '0' && remove_marker(&stretch.base64, HEADER);
        const bool at_begin = c == 'E' && remove_marker(&stretch.base64, BEGIN);
        const bool at_end = c == 'E' && !at_begin && remove_marker(&stretch.base64, END);
        /* A trustee's answer is an age file too, but quorum/armor.c reads it. */
        const bool before_ours = c == 'T' && remove_marker(&stretch.base64, "BEGINSAFELIGHT");
        const bool after_ours = c == 'T' && remove_marker(&stretch.base64, "ENDSAFELIGHT");
        if (!at_header && !at_begin && !at_end && !before_ours && !after_ours)
            continue;
        if (!after_ours)
            SL_TRY(report_stretch(search, &stretch, at_end, err));
        stretch = (struct stretch){ .base64 = { text->at, at_header ? strlen(HEADER) : 0 },
                                    .has_begin = at_begin,
                                    .has_header = at_header };
        memcpy(text->at, HEADER, stretch.base64.len);
        run = 0;
    }
    return report_stretch(search, &stretch, false, err);
}

static sl_rc scan_text(void *ctx, struct sl_view part, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) text = sl_buf_upto(SL_TEXT_OUTPUT_MAX(part.len));
    const struct search *search = ctx;

    if (search->scanner.binary_only)
        return SL_OK;
    SL_TRY(text_copy_as_utf8(part, &text, err));
    /* Unescaping an attached picture would take seconds in a phone's browser. */
    if (part.len > SL_TEXT_PART_MAX && part.len != search->message_len &&
        !text_contains(sl_buf_view(&text), "ENCRYPTED") &&
        !text_contains(sl_buf_view(&text), HEADER))
        return SL_OK;
    /* Text that was copied from a mail's source has no header that names this encoding. */
    text_unescape_in_place(&text, text_unescape_quoted_printable);
    text_unescape_in_place(&text, text_unescape_chat);
    return scan_armor(search, &text, err);
}

/* ---- Binary files ---- */

/* Visits the binary files that are anywhere in `rest`, and gives `scan_other` what is between them.
 * Nothing marks the end of such a file, so it can be read only if its length is known. */
static sl_rc scan_embedded_files(struct search *search, struct sl_view rest,
                                 sl_text_part_fn *scan_other, struct sl_err *err)
{
    const size_t known_len = search->scanner.known_len;

    while (rest.len > 0) {
        const uint8_t *next = memmem(rest.at + 1, rest.len - 1, VERSION_LINE, strlen(VERSION_LINE));
        struct sl_view piece = { rest.at, next != NULL ? (size_t)(next - rest.at) : rest.len };
        struct sl_view file = piece, stanzas = piece;
        rest = text_view_from(rest, piece.len);
        if (sl_field_skip_prefix(&stanzas, VERSION_LINE) && sl_field_has_prefix(stanzas, "-> ")) {
            piece = text_view_from(piece, piece.len < known_len ? piece.len : known_len);
            const bool ends = known_len > 0 && sl_utf8_is_valid(piece);
            file.len -= ends ? piece.len : 0;
            SL_TRY(report_file(search, ends ? SL_AGE_SCAN_WHOLE : SL_AGE_SCAN_CONTAINER, file,
                               false, err));
        }
        if (piece.len > 0)
            SL_TRY(scan_other(search, piece, err));
    }
    return SL_OK;
}

static sl_rc scan_part(void *ctx, struct sl_view part, struct sl_err *err)
{
    struct search search = *(const struct search *)ctx;

    search.container = sl_container_detect(part);
    return search.scanner.known_len == 0 && sl_text_is_binary_age_file(part)
               ? report_file(&search, SL_AGE_SCAN_WHOLE, part, false, err)
               : scan_embedded_files(&search, part, scan_text, err);
}

static sl_rc scan_mail(void *ctx, struct sl_view mail, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) utf8 = sl_buf_upto(SL_TEXT_OUTPUT_MAX(mail.len));
    const struct search *search = ctx;

    if (!search->scanner.binary_only && sl_text_is_utf16(mail)) {
        SL_TRY(text_copy_as_utf8(mail, &utf8, err));
        mail = sl_buf_view(&utf8);
    }
    return text_for_each_raw_mail_part(mail, scan_part, ctx, err);
}

sl_rc sl_age_scan_each(struct sl_age_scanner scanner, struct sl_view message, struct sl_err *err)
{
    struct search search = { .scanner = scanner, .message_len = message.len };

    /* A binary file that was appended to a mail must not be decoded as the mail's body. */
    return scanner.known_len > 0 ? scan_embedded_files(&search, message, scan_mail, err)
                                 : scan_mail(&search, message, err);
}
