/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Produces the user's copy of a stored report. It buffers the beginning until the position for the
 * verdict is found, inserts the verdict, and passes on the rest. Pictures are removed unless they
 * were requested.
 */
#include "report/report.h"

#include "report/internal.h"

#define VERDICT_BYTES (1u << 20) /* enough for all the verdict's sentences after escaping */

struct sl_report_copy sl_report_copy_init(enum sl_report_format format,
                                          const struct sl_report_verdict *verdict_info,
                                          const struct sl_report_receiver *receiver)
{
    return (struct sl_report_copy){ .format = format,
                                    .verdict_info = verdict_info,
                                    .receiver = receiver,
                                    .header = sl_buf_upto(SL_REPORT_HEADER_BYTES) };
}

void sl_report_copy_clear(struct sl_report_copy *c)
{
    sl_buf_clear(&c->header);
}

static sl_rc write_to_receiver(const struct sl_report_copy *c, const void *text, size_t len,
                               struct sl_err *err)
{
    return len > 0
               ? c->receiver->put(c->receiver->ctx, c->format, (struct sl_view){ text, len }, err)
               : SL_OK;
}

/* Passes text on, without <img> tags unless thumbnails were requested. A tag may span two pieces,
 * so bytes that could start one are held back until that is decided. */
static sl_rc write_filtering_thumbnails(struct sl_report_copy *c, struct sl_view text,
                                        struct sl_err *err)
{
    static const char img_tag[] = REPORT_IMG_TAG;
    const size_t tag_len = sizeof img_tag - 1;
    /* `held_back` counts the bytes of a possible "<img" that came in earlier pieces. */
    size_t from = 0, held_back = c->img_tag_matched;

    if (c->format != SL_REPORT_HTML || c->receiver->pictures)
        return write_to_receiver(c, text.at, text.len, err);
    for (size_t i = 0; i < text.len; i++) {
        if (c->img_tag_matched == tag_len) {
            c->img_tag_matched = text.at[i] == '>' ? 0 : tag_len;
            from = i + 1;
            held_back = 0;
        } else if (text.at[i] != (uint8_t)img_tag[c->img_tag_matched]) {
            SL_TRY(write_to_receiver(c, img_tag, held_back, err));
            held_back = 0;
            c->img_tag_matched = text.at[i] == '<' ? 1 : 0;
        } else if (++c->img_tag_matched == tag_len) {
            SL_TRY(write_to_receiver(c, text.at + from, i + 1 - from - (tag_len - held_back), err));
        }
    }
    if (c->img_tag_matched == tag_len || text.len == 0)
        return SL_OK;
    return write_to_receiver(c, text.at + from, text.len - from - (c->img_tag_matched - held_back),
                             err);
}

static sl_rc write_header_with_verdict(struct sl_report_copy *c, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) piece = sl_buf_upto(VERDICT_BYTES);
    struct sl_view header = sl_buf_view(&c->header);
    size_t at = 0;

    SL_TRY(
        sl_report_format_verdict_to_insert(c->format, header, c->verdict_info, &at, &piece, err));
    SL_TRY(write_filtering_thumbnails(c, (struct sl_view){ header.at, at }, err));
    SL_TRY(c->receiver->put(c->receiver->ctx, c->format, sl_buf_view(&piece), err));
    c->verdict_written = true;
    return write_filtering_thumbnails(c, (struct sl_view){ header.at + at, header.len - at }, err);
}

sl_rc sl_report_copy_put_with_verdict(struct sl_report_copy *c, struct sl_view text,
                                      struct sl_err *err)
{
    if (!c->verdict_written) {
        size_t free_space = SL_REPORT_HEADER_BYTES - c->header.len;
        struct sl_view first = { text.at, text.len < free_space ? text.len : free_space };
        SL_TRY(sl_buf_put(&c->header, first, err));
        text = (struct sl_view){ text.at + first.len, text.len - first.len };
        if (c->header.len == SL_REPORT_HEADER_BYTES)
            SL_TRY(write_header_with_verdict(c, err));
    }
    return write_filtering_thumbnails(c, text, err);
}

sl_rc sl_report_copy_end(struct sl_report_copy *c, struct sl_err *err)
{
    if (!c->verdict_written)
        SL_TRY(write_header_with_verdict(c, err));
    return c->receiver->end(c->receiver->ctx, c->format, err);
}
