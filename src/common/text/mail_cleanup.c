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

/* Blanks and line ends, quote marks ('>' and '|'), dashes and the long ones that "--" is turned
 * into, a soft line break's '=', joiners. */
static bool is_added(uint32_t point)
{
    return text_is_blank(point) || text_is_mark(point) || (point >= '\t' && point <= '\r') ||
           point == '>' || point == '|' || point == '-' || point == '=' || point == 0x85 ||
           (point >= 0x2010 && point <= 0x2015) || point == 0x2028 || point == 0x200c ||
           point == 0x200d || point == 0xad;
}

/* A '=' that a mail program wrote as "=3D". */
static bool is_equals_sign(struct text_points *p)
{
    return p->how == TEXT_UTF8 && p->in.left >= 3 && memcmp(p->in.at, "=3D", 3) == 0;
}

static sl_rc clean(struct sl_view letter, struct sl_buf *ret, struct sl_err *err)
{
    struct text_points points = text_points_over(letter);
    uint32_t point = 0;

    while (points.in.left > 0) {
        if (is_equals_sign(&points))
            (void)sl_cur_take(&points.in, 3);
        else if (text_points_next(&points, &point) && !is_added(point))
            SL_TRY(text_put(point, ret, err));
    }
    return SL_OK;
}

struct cleaning {
    size_t whole; /* bytes of the file */
    struct sl_buf *to;
};

static sl_rc clean_part(void *who, struct sl_view part, struct sl_err *err)
{
    const struct cleaning *c = who;

    return part.len <= SL_TEXT_PART_MAX || part.len == c->whole ? clean(part, c->to, err) : SL_OK;
}

sl_rc sl_text_letter(struct sl_view letter, struct sl_buf *ret, struct sl_err *err)
{
    struct cleaning c = { letter.len, ret };

    return sl_text_mail_parts(letter, clean_part, &c, err);
}

/* The next base 64 between the two lines, taken off *bare; it is empty where no first line is. */
static sl_rc between(struct sl_view *bare, struct sl_view *body, struct sl_err *err)
{
    static const char BEGIN[] = "BEGINAGEENCRYPTEDFILE", END[] = "ENDAGEENCRYPTEDFILE";
    const uint8_t *from =
        bare->len > 0 ? memmem(bare->at, bare->len, BEGIN, sizeof BEGIN - 1) : NULL;

    *body = (struct sl_view){ 0 };
    if (from == NULL)
        return SL_OK;
    from += sizeof BEGIN - 1;
    size_t left = bare->len - (size_t)(from - bare->at);
    const uint8_t *to = left > 0 ? memmem(from, left, END, sizeof END - 1) : NULL;
    if (to == NULL || to == from)
        return sl_fail(err, SL_E_USAGE,
                       _("the text is incomplete: its last line is missing\n"
                         "  copy all of it, from BEGIN to END"));
    *body = (struct sl_view){ from, (size_t)(to - from) };
    *bare = (struct sl_view){ to, left - body->len };
    return SL_OK;
}

sl_rc sl_text_armored_at(struct sl_view letter, size_t index, struct sl_buf *ret,
                         struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) bare = sl_buf_upto(SL_TEXT_ROOM(letter.len));
    struct sl_view body = { 0 };
    size_t made = 0;

    SL_TRY(sl_text_letter(letter, &bare, err));
    struct sl_view rest = sl_buf_view(&bare);
    for (size_t i = 0; i <= index; i++) {
        SL_TRY(between(&rest, &body, err));
        if (body.len == 0)
            return sl_fail(err, SL_E_MISSING, _("this text does not contain an encrypted file"));
    }
    SL_AUTO_CLEAR(buf) bytes = sl_buf_upto(body.len + 2);
    SL_TRY(sl_buf_put(&bytes, body, err)); /* base 64 is longer than what it stands for */
    if (!sl_base64_read(body, bytes.at, &made))
        return sl_fail(err, SL_E_USAGE,
                       _("the text was changed in transit: characters are missing or altered\n"
                         "  ask the sender to send it again as an attached file"));
    return sl_buf_put(ret, (struct sl_view){ bytes.at, made }, err);
}

sl_rc sl_text_armored(struct sl_view letter, struct sl_buf *ret, struct sl_err *err)
{
    struct sl_err why = { 0 };
    sl_rc rc = sl_text_armored_at(letter, 0, ret, &why);

    if (rc == SL_E_MISSING)
        return sl_buf_put(ret, letter, err);
    return rc == SL_OK ? SL_OK : sl_fail(err, rc, "%s", why.text);
}
