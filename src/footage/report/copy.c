/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Produces the user's copy of a stored report. It buffers the beginning until the position for the
 * verdict is found, inserts the verdict, and passes on the rest. Pictures are removed unless they
 * were requested.
 */
#include "report/report.h"

#include "report/internal.h"

#define VERDICT_BYTES (1u << 20) /* more than all its sentences, escaped */

struct sl_report_copy sl_report_copy_of(enum sl_report_kind kind,
                                        const struct sl_report_verdict *said,
                                        const struct sl_report_taker *to)
{
    return (struct sl_report_copy){
        .kind = kind, .said = said, .to = to, .head = sl_buf_upto(SL_REPORT_VERDICT_WITHIN)
    };
}

void sl_report_copy_clear(struct sl_report_copy *c)
{
    sl_buf_clear(&c->head);
}

static sl_rc give(const struct sl_report_copy *c, const void *text, size_t len, struct sl_err *err)
{
    return len > 0 ? c->to->put(c->to->who, c->kind, (struct sl_view){ text, len }, err) : SL_OK;
}

/* A picture may begin in one piece and end in a later one: what may be the beginning of one is
 * given only once it is seen not to be. */
static sl_rc pass(struct sl_report_copy *c, struct sl_view text, struct sl_err *err)
{
    static const char picture[] = REPORT_PICTURE;
    const size_t whole = sizeof picture - 1;
    size_t from = 0, earlier = c->picture; /* of that beginning, what stood in earlier pieces */

    if (c->kind != SL_REPORT_HTML || c->to->pictures)
        return give(c, text.at, text.len, err);
    for (size_t i = 0; i < text.len; i++) {
        if (c->picture == whole) {
            c->picture = text.at[i] == '>' ? 0 : whole;
            from = i + 1;
            earlier = 0;
        } else if (text.at[i] != (uint8_t)picture[c->picture]) {
            SL_TRY(give(c, picture, earlier, err));
            earlier = 0;
            c->picture = text.at[i] == '<' ? 1 : 0;
        } else if (++c->picture == whole) {
            SL_TRY(give(c, text.at + from, i + 1 - from - (whole - earlier), err));
        }
    }
    if (c->picture == whole || text.len == 0)
        return SL_OK;
    return give(c, text.at + from, text.len - from - (c->picture - earlier), err);
}

static sl_rc begin(struct sl_report_copy *c, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) piece = sl_buf_upto(VERDICT_BYTES);
    struct sl_view head = sl_buf_view(&c->head);
    size_t at = 0;

    SL_TRY(sl_report_put_verdict(c->kind, head, c->said, &at, &piece, err));
    SL_TRY(pass(c, (struct sl_view){ head.at, at }, err));
    SL_TRY(c->to->put(c->to->who, c->kind, sl_buf_view(&piece), err));
    c->begun = true;
    return pass(c, (struct sl_view){ head.at + at, head.len - at }, err);
}

sl_rc sl_report_copy_put(struct sl_report_copy *c, struct sl_view text, struct sl_err *err)
{
    if (!c->begun) {
        size_t room = SL_REPORT_VERDICT_WITHIN - c->head.len;
        struct sl_view first = { text.at, text.len < room ? text.len : room };
        SL_TRY(sl_buf_put(&c->head, first, err));
        text = (struct sl_view){ text.at + first.len, text.len - first.len };
        if (c->head.len == SL_REPORT_VERDICT_WITHIN)
            SL_TRY(begin(c, err));
    }
    return pass(c, text, err);
}

sl_rc sl_report_copy_end(struct sl_report_copy *c, struct sl_err *err)
{
    if (!c->begun)
        SL_TRY(begin(c, err));
    return c->to->end(c->to->who, c->kind, err);
}
