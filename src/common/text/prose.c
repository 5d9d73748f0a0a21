/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Normalises prose that a person wrote, pasted or saved, before it is stored for others to read.
 * Unifies line ends and spaces, and removes invisible characters.
 */
#include <utf8proc.h>

#include "base/message.h"
#include "text/internal.h"
#include "text/text.h"

/* Joiners shape Persian letters, and these marks order words of two scripts. */
static bool belongs(uint32_t point)
{
    return (point >= 0x200c && point <= 0x200f) || point == 0x061c;
}

static bool is_unseen(uint32_t point)
{
    utf8proc_category_t is = utf8proc_category((utf8proc_int32_t)point);

    return !belongs(point) && (is == UTF8PROC_CATEGORY_CC || is == UTF8PROC_CATEGORY_CF);
}

struct keeping {
    struct sl_buf *out;
    size_t solid, begin; /* *out up to its last character that is seen; where it began */
    unsigned long line;
    bool after_return;
    struct sl_text_taken *taken;
};

static sl_rc keep(struct keeping *k, uint32_t point, struct sl_err *err)
{
    bool ends =
        point == '\n' || point == '\r' || point == 0x85 || point == 0x2028 || point == 0x2029;
    bool second = point == '\n' && k->after_return;

    k->after_return = point == '\r';
    if (second || point == 0xfeff)
        return SL_OK;
    if (ends) {
        while (k->out->len > k->solid && k->out->at[k->out->len - 1] == ' ')
            k->out->len--;
        k->line++;
        return k->solid > k->begin ? text_put('\n', k->out, err) : SL_OK;
    }
    bool blank = text_is_blank(point) || point == '\t';
    if (!blank && is_unseen(point)) {
        if (k->taken->count++ == 0) {
            k->taken->first = point;
            k->taken->line = k->line;
        }
        return SL_OK;
    }
    SL_TRY(text_put(blank ? ' ' : point, k->out, err));
    if (!blank)
        k->solid = k->out->len;
    return SL_OK;
}

sl_rc sl_text_kept(struct sl_view file, struct sl_buf *ret, struct sl_text_taken *taken,
                   struct sl_err *err)
{
    struct text_points points = text_points_over(file);
    struct keeping k = { ret, ret->len, ret->len, 1, false, taken };
    uint32_t point = 0;

    *taken = (struct sl_text_taken){ 0 };
    while (points.in.left > 0) {
        if (!text_points_next(&points, &point))
            return sl_fail(err, SL_E_USAGE,
                           _("line %lu is not valid text\n"
                             "  save the file again as UTF-8"),
                           k.line);
        SL_TRY(keep(&k, point, err));
    }
    ret->len = k.solid;
    sl_wipe(&point, sizeof point);
    return SL_OK;
}
