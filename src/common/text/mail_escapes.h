/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Undoes the escapes of mail, HTML, XML and JSON, for the files of the text module.
 */
#pragma once

#include "text/text.h"

/* Every armored age file begins with these characters. */
#define TEXT_AGE_IN_BASE64 "YWdlLWVuY3J5cHRpb24ub3JnL3Yx"

static inline struct sl_view text_view_from(struct sl_view in, size_t at)
{
    return (struct sl_view){ in.at + at, in.len - at };
}

bool text_is_base64_char(uint32_t c);
bool text_is_added_by_mail(uint32_t point);
bool text_contains(struct sl_view in, const char *text);

/* Like sl_text_for_each_mail_part(), but skips no part, and leaves HTML as it is. */
sl_rc text_for_each_raw_mail_part(struct sl_view file, sl_text_part_fn *visit, void *ctx,
                                  struct sl_err *err);

/* These decode the escape at the start of `in` into a code point, and return its length. If there
 * is none, they return 1 and leave *ret unchanged. An unknown entity gives 0. */
size_t text_decode_entity(struct sl_view in, uint32_t *ret);      /* "&#233;", "&#xE9;", "&amp;" */
size_t text_decode_json_escape(struct sl_view in, uint32_t *ret); /* also a surrogate pair */

/* Reads one character or escape at the start of `in`, and returns its length. *ret is the byte that
 * it means, or TEXT_NO_BYTE. */
typedef size_t text_unescape_fn(struct sl_view in, uint32_t *ret);
#define TEXT_NO_BYTE 0x100u
text_unescape_fn text_unescape_quoted_printable;
text_unescape_fn text_unescape_html; /* Drops tags, and entities that are not ASCII. */
text_unescape_fn text_unescape_chat; /* Undoes the escapes of JSON too. */
void text_unescape_in_place(struct sl_buf *text, text_unescape_fn *unescape);
/* Replaces HTML by its text in UTF-8, with a line break where a browser begins a line or cell. */
sl_rc text_convert_html(struct sl_buf *html, struct sl_err *err);

/* Decodes unpadded Base64 into the empty buffer *ret, which stays empty if it is not Base64.
 * Text that was cut off is decoded up to the cut, so that callers see a damaged file. */
sl_rc text_decode_base64(struct sl_view base64, struct sl_buf *ret, struct sl_err *err);
/* Like text_decode_base64(), for the lines of Base64 at the start of *rest. Advances *rest past
 * them if they are valid. */
sl_rc text_decode_base64_lines(struct sl_view *rest, struct sl_buf *ret, struct sl_err *err);
