/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Normalises and validates the text of a letter, and reads and writes the line by which a
 * translation names its original.
 */
#include "signing/letter.h"

#include <stdio.h>
#include <string.h>

#include "base/fields.h"
#include "base/hex.h"
#include "base/message.h"

#define RESERVED_PREFIX "# SAFELIGHT"
#define ORIGINAL_PREFIX "# original: "

_Static_assert(SL_LETTER_ORIGINAL_LINE_BYTES ==
                   sizeof ORIGINAL_PREFIX + SL_HEX_LEN(SL_SHA256_BYTES),
               "its line");

/* ---- Undoing the changes of mail programs ---- */

sl_rc sl_letter_normalise_line_endings(struct sl_view file, struct sl_buf *ret, bool *changed,
                                       struct sl_err *err)
{
    struct sl_view in = file;
    size_t start = ret->len;

    *changed = false;
    if (file.len == 0)
        return SL_OK;
    while (sl_field_skip_prefix(&in, "\xef\xbb\xbf")) {
    }
    /* Every line must end with a single LF, whatever the mail program used (TEXT-2). */
    while (in.len > 0) {
        struct sl_view line = sl_view_until(&in, '\n');
        while (line.len > 0 && line.at[line.len - 1] == '\r')
            line.len--;
        SL_TRY(sl_buf_put(ret, line, err));
        SL_TRY(sl_buf_put(ret, (struct sl_view){ (const uint8_t *)"\n", 1 }, err));
    }
    *changed = !sl_field_equal((struct sl_view){ ret->at + start, ret->len - start }, file);
    return SL_OK;
}

/* ---- Validating a letter before it is signed ---- */

/* Allows the characters that a terminal displays unchanged. A letter also needs newlines, tabs, and
 * the three direction marks that keep numbers and names in place in right-to-left scripts. */
static bool is_printable_in_letter(struct sl_view utf8, uint32_t code_point)
{
    char printable[16];

    if (code_point == '\n' || code_point == '\t' || code_point == '\\' || code_point == 0x200e ||
        code_point == 0x200f || code_point == 0x61c)
        return true;
    (void)sl_message_escape(utf8, printable, sizeof printable);
    return strlen(printable) == utf8.len && memcmp(printable, utf8.at, utf8.len) == 0;
}

static sl_rc reject_unprintable_chars(struct sl_view letter, struct sl_err *err)
{
    unsigned line = 1;

    while (letter.len > 0) {
        size_t len = 0;
        uint32_t code_point = sl_utf8_decode_char(letter, &len);
        if (len == 0)
            return sl_fail(err, SL_E_USAGE,
                           _("line %u is not UTF-8\n  save the text as UTF-8 (\"plain text\")"),
                           line);
        if (!is_printable_in_letter((struct sl_view){ letter.at, len }, code_point))
            return sl_fail_as(
                err, SL_E_USAGE, SL_TAG("invisible-character", .count = SL_NUMBER(line)),
                _("line %u contains an invisible character that may change how the text "
                  "is read: U+%04X\n"
                  "  remove it"),
                line, (unsigned)code_point);
        line += code_point == '\n' ? 1 : 0;
        letter.at += len;
        letter.len -= len;
    }
    return SL_OK;
}

sl_rc sl_letter_validate(struct sl_view letter, struct sl_err *err)
{
    if (letter.len > SL_LETTER_MAX) /* A signed text may have at most 49152 bytes (TEXT-1). */
        return sl_fail_as(err, SL_E_USAGE, SL_TAG("text-too-long"),
                          _("a text can have at most %u bytes, but this one has %zu"),
                          SL_LETTER_MAX, letter.len);
    if (letter.len == 0 || letter.at[letter.len - 1] != '\n')
        return sl_fail(err, SL_E_USAGE,
                       _("the text is empty, or its last line does not end with a newline"));
    /* The prefix "# SAFELIGHT" is reserved for the texts that Safelight generates (TEXT-2). */
    if (sl_field_has_prefix(letter, RESERVED_PREFIX))
        return sl_fail(
            err, SL_E_USAGE,
            _("a letter must not begin with '%s': such texts have a special meaning to Safelight\n"
              "  reword the first line"),
            RESERVED_PREFIX);
    /* Control and invisible characters are forbidden, because they could change how the text is
     * read (TEXT-5). */
    return reject_unprintable_chars(letter, err);
}

/* ---- The line in which a translation names its original ---- */

bool sl_letter_parse_original_hash(struct sl_view letter, uint8_t ret[SL_SHA256_BYTES])
{
    uint8_t hash[SL_SHA256_BYTES];
    unsigned count = 0;

    while (letter.len > 0) {
        struct sl_view line = sl_view_until(&letter, '\n');
        if (!sl_field_skip_prefix(&line, ORIGINAL_PREFIX))
            continue;
        if (!sl_hex_decode(line, hash, sizeof hash))
            return false;
        count++;
    }
    if (count != 1) /* A translation names its original in exactly one line (TEXT-6). */
        return false;
    memcpy(ret, hash, sizeof hash);
    return true;
}

void sl_letter_format_original_line(const uint8_t hash[SL_SHA256_BYTES],
                                    char ret[SL_LETTER_ORIGINAL_LINE_BYTES + 1])
{
    char text[2 * SL_SHA256_BYTES + 1] = "";

    sl_hex_encode((struct sl_view){ hash, SL_SHA256_BYTES }, text);
    (void)snprintf(ret, SL_LETTER_ORIGINAL_LINE_BYTES + 1, "%s%s\n", ORIGINAL_PREFIX, text);
}
