/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Character-level helpers shared by the files of the text module.
 */
#pragma once

#include "base/bytes.h"

#define TEXT_NON_JOINER 0x200cu /* the half space of Persian */
#define TEXT_HAIR_SPACE 0x200au /* looks like it, and replaces it in a browser's file names */

/* A struct text_decoder iterates over the code points of a file in one of these encodings. */
enum text_encoding { TEXT_UTF8, TEXT_UTF16_LE, TEXT_UTF16_BE };
struct text_decoder {
    enum text_encoding encoding;
    struct sl_cur in;
};

struct text_decoder text_make_decoder(struct sl_view file);
/* Reads the next code point; must not be called at the end. Returns false for invalid bytes, and
 * skips at least one of them. */
bool text_next_code_point(struct text_decoder *decoder, uint32_t *ret);

/* Appends a file, converted if it is UTF-16. Skips invalid UTF-16, such as half an emoji. */
sl_rc text_copy_as_utf8(struct sl_view file, struct sl_buf *ret, struct sl_err *err);
/* Appends one code point in UTF-8. */
sl_rc text_append_utf8(uint32_t point, struct sl_buf *ret, struct sl_err *err);

/* Returns whether this is an invisible mark that nobody types: a byte order mark, a bidi control or
 * a zero-width word separator. The zero-width joiner and non-joiner shape letters, so they count as
 * text. */
static inline bool text_is_invisible_mark(uint32_t point)
{
    return point == 0xfeff || point == 0x061c || point == 0x200b || point == 0x2060 ||
           point == 0x200e || point == 0x200f || (point >= 0x202a && point <= 0x202e) ||
           (point >= 0x2066 && point <= 0x2069);
}

/* Returns whether this is a space of any width, including non-breaking spaces. */
static inline bool text_is_space(uint32_t point)
{
    return point == ' ' || point == 0xa0 || point == 0x1680 ||
           (point >= 0x2000 && point <= 0x200a) || point == 0x202f || point == 0x205f ||
           point == 0x3000;
}
