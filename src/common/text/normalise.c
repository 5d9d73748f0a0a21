/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Normalises a text file that a user saved: converts it to UTF-8, and unifies line ends and spaces.
 * Each input character produces at most one output character.
 */
#include "base/message.h"
#include "text/internal.h"
#include "text/text.h"

struct saved {
    struct sl_buf *out;
    size_t solid;        /* bytes of *out up to the last character that no blank may precede */
    bool after_return;   /* a LF that follows belongs to the same line end */
    unsigned long lines; /* that have ended */
};

static sl_rc take(struct saved *s, uint32_t point, struct sl_err *err)
{
    bool ends = point == '\n' || point == '\r' || point == 0x85 || point == 0x2028;
    bool second = point == '\n' && s->after_return;

    s->after_return = point == '\r';
    if (text_is_mark(point) || second)
        return SL_OK;
    if (ends) {
        s->out->len = s->solid;
        s->lines++;
    }
    SL_TRY(text_put(ends ? '\n' : text_is_blank(point) ? ' ' : point, s->out, err));
    if (ends || !(text_is_blank(point) || point == '\t'))
        s->solid = s->out->len;
    return SL_OK;
}

sl_rc sl_text_saved(struct sl_view file, struct sl_buf *ret, struct sl_err *err)
{
    struct text_points points = text_points_over(file);
    struct saved s = { .out = ret, .solid = ret->len };
    uint32_t point = 0;

    while (points.in.left > 0) {
        struct sl_view byte = { points.in.at, 1 };
        if (text_points_next(&points, &point)) {
            SL_TRY(take(&s, point, err));
            continue;
        }
        if (points.how != TEXT_UTF8 || byte.at[0] == 0)
            return sl_fail(err, SL_E_USAGE,
                           _("line %lu is not valid text\n"
                             "  save the file again as UTF-8"),
                           s.lines + 1);
        SL_TRY(sl_buf_put(ret, byte, err)); /* of another encoding */
        s.solid = ret->len;
        s.after_return = false;
    }
    ret->len = s.solid;
    sl_wipe(&point, sizeof point);
    return SL_OK;
}

sl_rc sl_text_utf8(struct sl_view file, struct sl_buf *ret, struct sl_err *err)
{
    struct text_points points = text_points_over(file);
    size_t before = ret->len;
    uint32_t point = 0;

    while (points.how != TEXT_UTF8 && points.in.left > 0) {
        if (!text_points_next(&points, &point)) {
            ret->len = before;
            points.how = TEXT_UTF8;
        } else if (point != 0xfeff || ret->len > before) {
            SL_TRY(text_put(point, ret, err));
        }
    }
    return points.how == TEXT_UTF8 ? sl_buf_put(ret, file, err) : SL_OK;
}
