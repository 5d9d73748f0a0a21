/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Normalises prose that a person wrote, pasted or saved, before it is stored for others to read.
 * Unifies line ends and spaces, and removes invisible characters.
 */
#include <utf8proc.h>

#include "base/message.h"
#include "text/internal.h"
#include "text/text.h"

/* These invisible characters are kept: the zero-width joiners shape Persian letters, and the
 * direction marks order the words in text that mixes two scripts. */
static bool is_meaningful_invisible(uint32_t point)
{
    return (point >= 0x200c && point <= 0x200f) || point == 0x061c;
}

static bool is_unwanted_invisible(uint32_t point)
{
    utf8proc_category_t category = utf8proc_category((utf8proc_int32_t)point);

    return !is_meaningful_invisible(point) &&
           (category == UTF8PROC_CATEGORY_CC || category == UTF8PROC_CATEGORY_CF);
}

struct prose_normaliser {
    struct sl_buf *out;
    /* length of *out up to its last visible character; its length at the start */
    size_t trimmed_len, start_len;
    unsigned long line;
    bool after_cr;
    struct sl_text_removed_chars *removed;
};

static sl_rc append_prose_char(struct prose_normaliser *state, uint32_t point, struct sl_err *err)
{
    bool ends_line =
        point == '\n' || point == '\r' || point == 0x85 || point == 0x2028 || point == 0x2029;
    bool is_lf_after_cr = point == '\n' && state->after_cr;

    state->after_cr = point == '\r';
    if (is_lf_after_cr || point == 0xfeff)
        return SL_OK;
    if (ends_line) {
        while (state->out->len > state->trimmed_len && state->out->at[state->out->len - 1] == ' ')
            state->out->len--;
        state->line++;
        return state->trimmed_len > state->start_len ? text_append_utf8('\n', state->out, err)
                                                     : SL_OK;
    }
    bool is_space = text_is_space(point) || point == '\t';
    if (!is_space && is_unwanted_invisible(point)) {
        if (state->removed->count++ == 0) {
            state->removed->first = point;
            state->removed->line = state->line;
        }
        return SL_OK;
    }
    SL_TRY(text_append_utf8(is_space ? ' ' : point, state->out, err));
    if (!is_space)
        state->trimmed_len = state->out->len;
    return SL_OK;
}

sl_rc sl_text_normalise_prose(struct sl_view file, struct sl_buf *ret,
                              struct sl_text_removed_chars *removed, struct sl_err *err)
{
    struct text_decoder decoder = text_make_decoder(file);
    struct prose_normaliser state = { ret, ret->len, ret->len, 1, false, removed };
    uint32_t point = 0;

    *removed = (struct sl_text_removed_chars){ 0 };
    SL_TRY(sl_text_refuse_unmarked_utf16(file, err));
    while (decoder.in.left > 0) {
        if (!text_next_code_point(&decoder, &point))
            return sl_fail(err, SL_E_USAGE,
                           _("line %lu is not valid text\n"
                             "  save the file again as UTF-8"),
                           state.line);
        SL_TRY(append_prose_char(&state, point, err));
    }
    ret->len = state.trimmed_len;
    sl_wipe(&point, sizeof point);
    return SL_OK;
}
