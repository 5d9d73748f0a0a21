/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Detects whether a file is UTF-8 or UTF-16, and decodes it into code points.
 */
#include <utf8proc.h>

#include "base/message.h"
#include "crypto/secret.h"
#include "text/internal.h"

#define SAMPLE_BYTES 512u

/* UTF-16 is recognised by its byte order mark. Without one, it is recognised by its ASCII
 * characters: every other byte is zero in at least half of the text. No other text has zero bytes,
 * and a binary key or certificate has fewer. */
static enum text_encoding detect_encoding(struct sl_view file)
{
    size_t zeroes[2] = { 0 }, sample_len = file.len < SAMPLE_BYTES ? file.len : SAMPLE_BYTES;

    if (file.len >= 2 && file.at[0] == 0xff && file.at[1] == 0xfe)
        return TEXT_UTF16_LE;
    if (file.len >= 2 && file.at[0] == 0xfe && file.at[1] == 0xff)
        return TEXT_UTF16_BE;
    if (file.len % 2 != 0)
        return TEXT_UTF8;
    for (size_t i = 0; i < sample_len; i++)
        zeroes[i % 2] += file.at[i] == 0;
    size_t sum = zeroes[0] + zeroes[1];
    if (sum == 0 || 4 * sum < sample_len || (zeroes[0] > 0 && zeroes[1] > 0))
        return TEXT_UTF8;
    return zeroes[1] > 0 ? TEXT_UTF16_LE : TEXT_UTF16_BE;
}

struct text_decoder text_make_decoder(struct sl_view file)
{
    return (struct text_decoder){ detect_encoding(file), sl_cur_over(file) };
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
