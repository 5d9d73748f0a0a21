/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Generates every form (case, accents, encoding) in which programs may write a word into their
 * files.
 */
#include <stdlib.h>
#include <utf8proc.h>

#include "base/message.h"
#include "text/internal.h"
#include "text/text.h"

typedef uint32_t change(uint32_t point, bool first);

static uint32_t as_it_is(uint32_t point, bool first)
{
    (void)first;
    return point;
}

static uint32_t small(uint32_t point, bool first)
{
    (void)first;
    return (uint32_t)utf8proc_tolower((utf8proc_int32_t)point);
}

static uint32_t capitals(uint32_t point, bool first)
{
    (void)first;
    return (uint32_t)utf8proc_toupper((utf8proc_int32_t)point);
}

static uint32_t with_a_capital(uint32_t point, bool first)
{
    return first ? (uint32_t)utf8proc_totitle((utf8proc_int32_t)point) : small(point, first);
}

/* Keyboards differ in ye and kaf, which look alike. */
static uint32_t persian(uint32_t point, bool first)
{
    (void)first;
    return point == 0x064a ? 0x06cc : point == 0x0643 ? 0x06a9 : point;
}

static uint32_t arabic(uint32_t point, bool first)
{
    (void)first;
    return point == 0x06cc ? 0x064a : point == 0x06a9 ? 0x0643 : point;
}

static sl_rc put_utf16(struct sl_view text, bool little, struct sl_buf *ret, struct sl_err *err)
{
    struct text_points p = { TEXT_UTF8, sl_cur_over(text) };
    uint32_t point = 0;

    while (p.in.left > 0 && text_points_next(&p, &point)) {
        const bool pair = point > 0xffff;
        const uint32_t units[] = { pair ? 0xd800 + ((point - 0x10000) >> 10) : point,
                                   0xdc00 + ((point - 0x10000) & 0x3ff) };
        for (size_t i = 0; i < (pair ? 2u : 1u); i++) {
            const uint8_t high = (uint8_t)(units[i] >> 8), low = (uint8_t)units[i];
            const uint8_t bytes[] = { little ? low : high, little ? high : low };
            SL_TRY(sl_buf_put(ret, (struct sl_view){ bytes, sizeof bytes }, err));
        }
    }
    return SL_OK;
}

static sl_rc show_encoded(struct sl_view text, sl_text_way *each, void *who, struct sl_err *err)
{
    SL_TRY(each(who, text, err));
    for (unsigned little = 0; little < 2; little++) {
        SL_AUTO_CLEAR(buf) wide = sl_buf_upto(text.len * 2);
        SL_TRY(put_utf16(text, little != 0, &wide, err));
        SL_TRY(each(who, sl_buf_view(&wide), err));
    }
    return SL_OK;
}

static sl_rc show_changed(struct sl_view word, change *to, sl_text_way *each, void *who,
                          struct sl_err *err)
{
    static const utf8proc_option_t forms[] = { UTF8PROC_COMPOSE, UTF8PROC_DECOMPOSE };
    SL_AUTO_CLEAR(buf) changed = sl_buf_upto(word.len * 4);
    struct text_points p = { TEXT_UTF8, sl_cur_over(word) };
    uint32_t point = 0;

    for (bool first = true; p.in.left > 0; first = text_is_blank(point) || point == '-') {
        if (!text_points_next(&p, &point))
            return SL_OK; /* no UTF-8, which has no letters to change */
        SL_TRY(text_put(to(point, first), &changed, err));
    }
    for (size_t i = 0; i < sizeof forms / sizeof *forms; i++) {
        utf8proc_uint8_t *mapped = NULL;
        utf8proc_ssize_t len = utf8proc_map(changed.at, (utf8proc_ssize_t)changed.len, &mapped,
                                            UTF8PROC_STABLE | forms[i]);
        if (len < 0)
            return sl_fail_memory(err);
        sl_rc rc = show_encoded((struct sl_view){ mapped, (size_t)len }, each, who, err);
        free(mapped);
        SL_TRY(rc);
    }
    return SL_OK;
}

sl_rc sl_text_written(struct sl_view word, sl_text_way *each, void *who, struct sl_err *err)
{
    static change *const changes[] = { as_it_is, small, capitals, with_a_capital, persian, arabic };

    SL_TRY(each(who, word, err));
    for (size_t i = 0; i < sizeof changes / sizeof *changes; i++)
        SL_TRY(show_changed(word, changes[i], each, who, err));
    return SL_OK;
}
