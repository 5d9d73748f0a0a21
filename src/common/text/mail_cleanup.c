/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Removes what email programs and messengers add to a message, and extracts the armored age files
 * in it.
 */
#include <string.h>

#include "base/base64.h"
#include "base/message.h"
#include "text/internal.h"
#include "text/text.h"

/* Mail programs add or change these characters: spaces, line ends, quoting marks ('>' and '|'),
 * dashes (turning "--" into a long one), the '=' of a soft line break, and invisible marks and
 * joiners. */
static bool is_added_by_mail(uint32_t point)
{
    return text_is_space(point) || text_is_invisible_mark(point) ||
           (point >= '\t' && point <= '\r') || point == '>' || point == '|' || point == '-' ||
           point == '=' || point == 0x85 || (point >= 0x2010 && point <= 0x2015) ||
           point == 0x2028 || point == 0x200c || point == 0x200d || point == 0xad;
}

/* Quoted-printable encoding writes '=' as "=3D". */
static bool is_escaped_equals_sign(struct text_decoder *decoder)
{
    return decoder->encoding == TEXT_UTF8 && decoder->in.left >= 3 &&
           memcmp(decoder->in.at, "=3D", 3) == 0;
}

static sl_rc strip_mail_formatting(struct sl_view message, struct sl_buf *ret, struct sl_err *err)
{
    struct text_decoder decoder = text_make_utf8_or_utf16_decoder(message);
    uint32_t point = 0;

    while (decoder.in.left > 0) {
        if (is_escaped_equals_sign(&decoder))
            (void)sl_cur_take(&decoder.in, 3);
        else if (text_next_code_point(&decoder, &point) && !is_added_by_mail(point))
            SL_TRY(text_append_utf8(point, ret, err));
    }
    return SL_OK;
}

static bool has_age_marker(struct sl_view part)
{
    static const char BEGIN[] = "BEGIN AGE", END[] = "END AGE ENCRYPTED";
    static const char UTF16[] = "A\0G\0E\0 \0E\0N\0C\0R"; /* either line, in either byte order */

    return memmem(part.at, part.len, BEGIN, sizeof BEGIN - 1) != NULL ||
           memmem(part.at, part.len, END, sizeof END - 1) != NULL ||
           memmem(part.at, part.len, UTF16, sizeof UTF16 - 1) != NULL;
}

struct strip_state {
    size_t file_len;
    struct sl_buf *out;
};

static sl_rc append_part_without_mail_formatting(void *ctx, struct sl_view part, struct sl_err *err)
{
    const struct strip_state *state = ctx;

    if (part.len > SL_TEXT_PART_MAX && part.len != state->file_len && !has_age_marker(part))
        return SL_OK;
    return strip_mail_formatting(part, state->out, err);
}

sl_rc sl_text_strip_mail_formatting(struct sl_view message, struct sl_buf *ret, struct sl_err *err)
{
    struct strip_state state = { message.len, ret };

    return sl_text_for_each_mail_part(message, append_part_without_mail_formatting, &state, err);
}

/* Sets *body to the Base64 between the next BEGIN and END markers, and advances *stripped past it.
 * *body is empty if there is no BEGIN marker. */
static sl_rc next_armor_body(struct sl_view *stripped, struct sl_view *body, struct sl_err *err)
{
    static const char BEGIN[] = "BEGINAGEENCRYPTEDFILE", END[] = "ENDAGEENCRYPTEDFILE";
    const uint8_t *from =
        stripped->len > 0 ? memmem(stripped->at, stripped->len, BEGIN, sizeof BEGIN - 1) : NULL;

    *body = (struct sl_view){ 0 };
    if (from == NULL)
        return SL_OK;
    from += sizeof BEGIN - 1;
    size_t left = stripped->len - (size_t)(from - stripped->at);
    const uint8_t *to = left > 0 ? memmem(from, left, END, sizeof END - 1) : NULL;
    if (to == NULL || to == from)
        return sl_fail_as(err, SL_E_USAGE, SL_TAG("file-damaged"),
                          _("the text is incomplete: its last line is missing\n"
                            "  copy all of it, from BEGIN to END"));
    *body = (struct sl_view){ from, (size_t)(to - from) };
    *stripped = (struct sl_view){ to, left - body->len };
    return SL_OK;
}

sl_rc sl_text_extract_nth_age_file(struct sl_view message, size_t index, struct sl_buf *ret,
                                   struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) stripped = sl_buf_upto(SL_TEXT_OUTPUT_MAX(message.len));
    struct sl_view body = { 0 };
    size_t decoded_len = 0;

    SL_TRY(sl_text_strip_mail_formatting(message, &stripped, err));
    struct sl_view rest = sl_buf_view(&stripped);
    for (size_t i = 0; i <= index; i++) {
        SL_TRY(next_armor_body(&rest, &body, err));
        if (body.len == 0)
            return sl_fail_as(err, SL_E_MISSING, SL_TAG("wrong-file"),
                              _("this text does not contain an encrypted file"));
    }
    SL_AUTO_CLEAR(buf) bytes = sl_buf_upto(body.len + 2);
    /* This only reserves space: the decoded bytes are fewer than the Base64 characters. */
    SL_TRY(sl_buf_put(&bytes, body, err));
    if (!sl_base64_decode(body, bytes.at, &decoded_len))
        return sl_fail_as(err, SL_E_USAGE, SL_TAG("file-damaged"),
                          _("the text was changed in transit: characters are missing or altered\n"
                            "  ask the sender to send it again as an attached file"));
    return sl_buf_put(ret, (struct sl_view){ bytes.at, decoded_len }, err);
}

sl_rc sl_text_dearmor_age_file_or_copy(struct sl_view message, struct sl_buf *ret,
                                       struct sl_err *err)
{
    struct sl_err cause = { 0 };
    sl_rc rc = sl_text_extract_nth_age_file(message, 0, ret, &cause);

    if (rc == SL_E_MISSING)
        return sl_buf_put(ret, message, err);
    return rc == SL_OK ? SL_OK : sl_fail_from(err, rc, &cause);
}
