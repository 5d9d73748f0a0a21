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

typedef uint32_t char_map_fn(uint32_t point, bool starts_word);

static uint32_t map_unchanged(uint32_t point, bool starts_word)
{
    (void)starts_word;
    return point;
}

static uint32_t map_to_lower_case(uint32_t point, bool starts_word)
{
    (void)starts_word;
    return (uint32_t)utf8proc_tolower((utf8proc_int32_t)point);
}

static uint32_t map_to_upper_case(uint32_t point, bool starts_word)
{
    (void)starts_word;
    return (uint32_t)utf8proc_toupper((utf8proc_int32_t)point);
}

static uint32_t map_to_title_case(uint32_t point, bool starts_word)
{
    return starts_word ? (uint32_t)utf8proc_totitle((utf8proc_int32_t)point)
                       : map_to_lower_case(point, starts_word);
}

/* Persian and Arabic keyboards give different code points for the letters ye and kaf, which look
 * alike. */
static uint32_t map_to_persian(uint32_t point, bool starts_word)
{
    (void)starts_word;
    return point == 0x064a ? 0x06cc : point == 0x0643 ? 0x06a9 : point;
}

static uint32_t map_to_arabic(uint32_t point, bool starts_word)
{
    (void)starts_word;
    return point == 0x06cc ? 0x064a : point == 0x06a9 ? 0x0643 : point;
}

static sl_rc append_as_utf16(struct sl_view text, bool little_endian, struct sl_buf *ret,
                             struct sl_err *err)
{
    struct text_decoder decoder = { TEXT_UTF8, sl_cur_over(text) };
    uint32_t point = 0;

    while (decoder.in.left > 0 && text_next_code_point(&decoder, &point)) {
        const bool pair = point > 0xffff;
        const uint32_t units[] = { pair ? 0xd800 + ((point - 0x10000) >> 10) : point,
                                   0xdc00 + ((point - 0x10000) & 0x3ff) };
        for (size_t i = 0; i < (pair ? 2u : 1u); i++) {
            const uint8_t high = (uint8_t)(units[i] >> 8), low = (uint8_t)units[i];
            const uint8_t bytes[] = { little_endian ? low : high, little_endian ? high : low };
            SL_TRY(sl_buf_put(ret, (struct sl_view){ bytes, sizeof bytes }, err));
        }
    }
    return SL_OK;
}

static sl_rc visit_each_encoding(struct sl_view text, sl_text_variant_fn *visit, void *ctx,
                                 struct sl_err *err)
{
    SL_TRY(visit(ctx, text, err));
    for (unsigned little_endian = 0; little_endian < 2; little_endian++) {
        SL_AUTO_CLEAR(buf) wide = sl_buf_upto(text.len * 2);
        SL_TRY(append_as_utf16(text, little_endian != 0, &wide, err));
        SL_TRY(visit(ctx, sl_buf_view(&wide), err));
    }
    return SL_OK;
}

static sl_rc visit_mapped_variants(struct sl_view word, char_map_fn *map, sl_text_variant_fn *visit,
                                   void *ctx, struct sl_err *err)
{
    static const utf8proc_option_t forms[] = { UTF8PROC_COMPOSE, UTF8PROC_DECOMPOSE };
    SL_AUTO_CLEAR(buf) changed = sl_buf_upto(word.len * 4);
    struct text_decoder decoder = { TEXT_UTF8, sl_cur_over(word) };
    uint32_t point = 0;

    for (bool starts_word = true; decoder.in.left > 0;
         starts_word = text_is_space(point) || point == '-') {
        if (!text_next_code_point(&decoder, &point))
            return SL_OK; /* A word that is not UTF-8 has no letters that could be mapped. */
        SL_TRY(text_append_utf8(map(point, starts_word), &changed, err));
    }
    for (size_t i = 0; i < sizeof forms / sizeof *forms; i++) {
        utf8proc_uint8_t *mapped = NULL;
        utf8proc_ssize_t len = utf8proc_map(changed.at, (utf8proc_ssize_t)changed.len, &mapped,
                                            UTF8PROC_STABLE | forms[i]);
        if (len < 0)
            return sl_fail_memory(err);
        sl_rc rc = visit_each_encoding((struct sl_view){ mapped, (size_t)len }, visit, ctx, err);
        free(mapped);
        SL_TRY(rc);
    }
    return SL_OK;
}

sl_rc sl_text_for_each_variant(struct sl_view word, sl_text_variant_fn *visit, void *ctx,
                               struct sl_err *err)
{
    static char_map_fn *const maps[] = { map_unchanged,     map_to_lower_case, map_to_upper_case,
                                         map_to_title_case, map_to_persian,    map_to_arabic };

    SL_TRY(visit(ctx, word, err));
    for (size_t i = 0; i < sizeof maps / sizeof *maps; i++)
        SL_TRY(visit_mapped_variants(word, maps[i], visit, ctx, err));
    return SL_OK;
}
