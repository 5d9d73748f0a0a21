/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Removes what email programs and messengers add to a message.
 */
#include <string.h>

#include "text/internal.h"
#include "text/mail_escapes.h"
#include "text/text.h"

/* Mail programs add or change these characters: spaces, line ends, quoting marks ('>' and '|'),
 * dashes (turning "--" into a long one), the '=' of a soft line break, and invisible marks and
 * joiners. */
bool text_is_added_by_mail(uint32_t point)
{
    return text_is_space(point) || text_is_invisible_mark(point) ||
           (point >= '\t' && point <= '\r') || point == '>' || point == '|' || point == '-' ||
           point == '=' || point == 0x85 || (point >= 0x2010 && point <= 0x2015) ||
           point == 0x2028 || point == 0x200c || point == 0x200d || point == 0xad;
}

/* Quoted-printable encoding writes '=' as "=3D". */
static bool is_escaped_equals_sign(struct text_decoder *decoder)
{
    return decoder->in.left >= 3 && memcmp(decoder->in.at, "=3D", 3) == 0;
}

static sl_rc strip_mail_formatting(struct sl_view message, struct sl_buf *ret, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) text = sl_buf_upto(SL_TEXT_OUTPUT_MAX(message.len));
    uint32_t point = 0;

    SL_TRY(text_copy_as_utf8(message, &text, err));
    text_unescape_in_place(&text, text_unescape_chat);
    struct text_decoder decoder = { TEXT_UTF8, sl_cur_over(sl_buf_view(&text)) };
    while (decoder.in.left > 0) {
        if (is_escaped_equals_sign(&decoder))
            (void)sl_cur_take(&decoder.in, 3);
        else if (text_next_code_point(&decoder, &point) && !text_is_added_by_mail(point))
            SL_TRY(text_append_utf8(point, ret, err));
    }
    return SL_OK;
}

struct strip_state {
    size_t file_len;
    struct sl_buf *out;
};

static sl_rc append_part_without_mail_formatting(void *ctx, struct sl_view part, struct sl_err *err)
{
    const struct strip_state *state = ctx;

    if (part.len > SL_TEXT_PART_MAX && part.len != state->file_len)
        return SL_OK;
    return strip_mail_formatting(part, state->out, err);
}

sl_rc sl_text_strip_mail_formatting(struct sl_view message, struct sl_buf *ret, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) utf8 = sl_buf_upto(SL_TEXT_OUTPUT_MAX(message.len));

    if (sl_text_is_utf16(message)) {
        SL_TRY(text_copy_as_utf8(message, &utf8, err));
        message = sl_buf_view(&utf8);
    }
    struct strip_state state = { message.len, ret };
    return sl_text_for_each_mail_part(message, append_part_without_mail_formatting, &state, err);
}
