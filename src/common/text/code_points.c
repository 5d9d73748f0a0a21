/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Decodes a file into code points: as UTF-16 if it has that byte order mark, otherwise as UTF-8.
 */
#include <ctype.h>
#include <utf8proc.h>

#include "base/fields.h"
#include "base/message.h"
#include "text/internal.h"
#include "text/text.h"

struct text_decoder text_make_decoder(struct sl_view file)
{
    const enum text_encoding encoding = sl_field_has_prefix(file, "\xff\xfe")   ? TEXT_UTF16_LE
                                        : sl_field_has_prefix(file, "\xfe\xff") ? TEXT_UTF16_BE
                                                                                : TEXT_UTF8;

    return (struct text_decoder){ encoding, sl_cur_over(file) };
}

bool sl_text_is_utf16(struct sl_view file)
{
    return text_make_decoder(file).encoding != TEXT_UTF8;
}

static bool is_ascii_text(uint8_t byte)
{
    return byte < 0x80 && (isprint(byte) || isspace(byte));
}

sl_rc sl_text_refuse_unmarked_utf16(struct sl_view file, struct sl_err *err)
{
    for (size_t i = 0; i < 2 && file.len >= 4; i++)
        if (file.at[i] == 0 && file.at[i + 2] == 0 && is_ascii_text(file.at[1 - i]) &&
            is_ascii_text(file.at[3 - i]))
            return sl_fail_as(err, SL_E_USAGE, SL_TAG("not-utf8"),
                              _("the text is in UTF-16 without a byte order mark\n"
                                "  save the file again as UTF-8"));
    return SL_OK;
}

static uint32_t read_utf16_unit(struct text_decoder *decoder)
{
    uint32_t first = sl_cur_u8(&decoder->in);

    if (decoder->in.left == 0)
        return 0; /* The input ends in the middle of a 16-bit unit. */
    uint32_t second = sl_cur_u8(&decoder->in);
    return decoder->encoding == TEXT_UTF16_LE ? first | second << 8 : first << 8 | second;
}

bool text_next_code_point(struct text_decoder *decoder, uint32_t *ret)
{
    size_t len = 0;

    if (decoder->encoding == TEXT_UTF8) {
        *ret = sl_utf8_decode_char((struct sl_view){ decoder->in.at, decoder->in.left }, &len);
        (void)sl_cur_take(&decoder->in, len > 0 ? len : 1);
        return len > 0 && *ret != 0;
    }
    *ret = read_utf16_unit(decoder);
    /* A high surrogate must be followed by a low one. */
    if (*ret >= 0xd800 && *ret < 0xdc00 && decoder->in.left > 0) {
        uint32_t second = read_utf16_unit(decoder);
        if (second < 0xdc00 || second > 0xdfff)
            return false;
        *ret = 0x10000 + ((*ret - 0xd800) << 10) + (second - 0xdc00);
    }
    return *ret != 0 && (*ret < 0xd800 || *ret > 0xdfff);
}

sl_rc text_append_utf8(uint32_t point, struct sl_buf *ret, struct sl_err *err)
{
    uint8_t bytes[4];
    utf8proc_ssize_t len = utf8proc_encode_char((utf8proc_int32_t)point, bytes);
    sl_rc rc = sl_buf_put(ret, (struct sl_view){ bytes, (size_t)len }, err);

    sl_wipe(bytes, sizeof bytes); /* The character may be part of a key. */
    return rc;
}

sl_rc text_copy_as_utf8(struct sl_view file, struct sl_buf *ret, struct sl_err *err)
{
    struct text_decoder decoder = text_make_decoder(file);

    if (decoder.encoding == TEXT_UTF8)
        return sl_buf_put(ret, file, err);
    for (uint32_t point = 0; decoder.in.left > 0;)
        if (text_next_code_point(&decoder, &point) && point != 0xfeff)
            SL_TRY(text_append_utf8(point, ret, err));
    return SL_OK;
}
