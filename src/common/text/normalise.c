/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Normalises a text file that a user saved: converts it to UTF-8, and unifies line ends and spaces.
 * Each input character produces at most one output character.
 */
#include "base/message.h"
#include "text/internal.h"
#include "text/text.h"

struct normaliser {
    struct sl_buf *out;
    size_t trimmed_len;  /* length of *out without the spaces at the end of the current line */
    bool after_cr;       /* an LF that follows belongs to the same line ending */
    unsigned long lines; /* number of complete lines */
};

static sl_rc append_normalised_char(struct normaliser *state, uint32_t point, struct sl_err *err)
{
    bool ends_line = point == '\n' || point == '\r' || point == 0x85 || point == 0x2028;
    bool is_lf_after_cr = point == '\n' && state->after_cr;

    state->after_cr = point == '\r';
    if (text_is_invisible_mark(point) || is_lf_after_cr)
        return SL_OK;
    if (ends_line) {
        state->out->len = state->trimmed_len;
        state->lines++;
    }
    SL_TRY(text_append_utf8(ends_line              ? '\n'
                            : text_is_space(point) ? ' '
                                                   : point,
                            state->out, err));
    if (ends_line || !(text_is_space(point) || point == '\t'))
        state->trimmed_len = state->out->len;
    return SL_OK;
}

sl_rc sl_text_normalise(struct sl_view file, struct sl_buf *ret, struct sl_err *err)
{
    struct text_decoder decoder = text_make_decoder(file);
    struct normaliser state = { .out = ret, .trimmed_len = ret->len };
    uint32_t point = 0;

    SL_TRY(sl_text_refuse_unmarked_utf16(file, err));
    while (decoder.in.left > 0) {
        struct sl_view byte = { decoder.in.at, 1 };
        if (text_next_code_point(&decoder, &point)) {
            SL_TRY(append_normalised_char(&state, point, err));
            continue;
        }
        if (decoder.encoding != TEXT_UTF8 || byte.at[0] == 0)
            return sl_fail(err, SL_E_USAGE,
                           _("line %lu is not valid text\n"
                             "  save the file again as UTF-8"),
                           state.lines + 1);
        /* A byte in another encoding is copied unchanged, because it may be in a comment. */
        SL_TRY(sl_buf_put(ret, byte, err));
        state.trimmed_len = ret->len;
        state.after_cr = false;
    }
    ret->len = state.trimmed_len;
    sl_wipe(&point, sizeof point);
    return SL_OK;
}

sl_rc sl_text_convert_if_utf16(struct sl_view file, struct sl_buf *ret, struct sl_err *err)
{
    struct text_decoder decoder = text_make_decoder(file);
    size_t start_len = ret->len;
    uint32_t point = 0;

    SL_TRY(sl_text_refuse_unmarked_utf16(file, err));
    while (decoder.encoding != TEXT_UTF8 && decoder.in.left > 0) {
        if (!text_next_code_point(&decoder, &point)) {
            ret->len = start_len;
            decoder.encoding = TEXT_UTF8;
        } else if (point != 0xfeff || ret->len > start_len) {
            SL_TRY(text_append_utf8(point, ret, err));
        }
    }
    return decoder.encoding == TEXT_UTF8 ? sl_buf_put(ret, file, err) : SL_OK;
}
