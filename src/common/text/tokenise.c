/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Splits any text into words, so that file names can be found in it whichever program wrote it. It
 * knows nothing about any format except which characters end a value.
 */
#include <stdlib.h>
#include <string.h>
#include <utf8proc.h>

#include "base/hex.h"
#include "base/message.h"
#include "text/internal.h"
#include "text/text.h"

struct splitting {
    sl_text_word *each;
    void *who;
    struct sl_view rest;
    char word[SL_WORD_MAX + 1], written[SL_WORD_MAX + 1];
    size_t len;
    bool too_long;
    unsigned gap;  /* before the word */
    bool tag;      /* within < and > */
    uint8_t quote; /* ... and within these marks; 0: outside of any */
};

/* ---- one byte after the other, without codes ---- */

/* Those that XML has for what it needs itself. */
static bool is_named(struct sl_view *rest, uint8_t *ret)
{
    static const struct {
        const char *code;
        uint8_t is;
    } codes[] = {
        { "&amp;", '&' }, { "&lt;", '<' }, { "&gt;", '>' }, { "&quot;", '"' }, { "&apos;", '\'' },
    };

    for (size_t i = 0; i < sizeof codes / sizeof *codes; i++) {
        size_t len = strlen(codes[i].code);
        if (rest->len < len || memcmp(rest->at, codes[i].code, len) != 0)
            continue;
        *rest = (struct sl_view){ rest->at + len, rest->len - len };
        *ret = codes[i].is;
        return true;
    }
    return false;
}

/* One "\u00e9" at `offset`; 0 if there is none. */
static uint32_t json_unit(struct sl_view text, size_t offset)
{
    uint8_t unit[2];

    if (text.len < offset + 6 || memcmp(text.at + offset, "\\u", 2) != 0 ||
        !sl_hex_read_any((struct sl_view){ text.at + offset + 2, 4 }, unit, 2))
        return 0;
    return (uint32_t)unit[0] << 8 | unit[1];
}

static size_t json_escape(struct sl_view text, uint32_t *ret)
{
    const uint32_t first = json_unit(text, 0), second = json_unit(text, 6);
    const bool pair = first >= 0xd800 && first < 0xdc00 && second >= 0xdc00 && second < 0xe000;

    *ret = pair ? 0x10000 + ((first - 0xd800) << 10) + (second - 0xdc00) : first;
    return pair ? 12 : 6;
}

/* "&#233;" or "&#xE9;" */
static size_t xml_escape(struct sl_view text, uint32_t *ret)
{
    if (text.len < 4 || text.at[1] != '#')
        return 0;
    const uint32_t base = text.at[2] == 'x' ? 16 : 10;
    *ret = 0;
    for (size_t i = base == 16 ? 3 : 2; i < text.len && i < sizeof "&#x10FFFF"; i++) {
        const uint8_t pair[2] = { '0', text.at[i] };
        uint8_t digit = 0;
        if (!sl_hex_read_any((struct sl_view){ pair, 2 }, &digit, 1) || digit >= base)
            return text.at[i] == ';' ? i + 1 : 0;
        *ret = *ret * base + digit;
    }
    return 0;
}

/* Decodes an escaped character to UTF-8, and returns its length; 0 if there is none. */
static size_t next_escape(struct sl_view *rest, uint8_t ret[4])
{
    uint32_t point = 0;
    size_t len = 0;

    if (rest->len > 1 && memcmp(rest->at, "\\\\", 2) == 0) { /* the second starts no escape */
        point = '\\';
        len = 2;
    } else if (*rest->at == '\\') {
        len = json_escape(*rest, &point);
    } else if (*rest->at == '&') {
        len = xml_escape(*rest, &point);
    }
    if (len == 0 || point < ' ' || !utf8proc_codepoint_valid((utf8proc_int32_t)point))
        return 0;
    *rest = (struct sl_view){ rest->at + len, rest->len - len };
    return (size_t)utf8proc_encode_char((utf8proc_int32_t)point, ret);
}

/* "%04d" stands for a frame number, not for a control character and a "d". */
static bool is_frame_pattern(struct sl_view text)
{
    return text.len > 3 && text.at[1] == '0' && text.at[2] >= '1' && text.at[2] <= '9' &&
           text.at[3] == 'd';
}

/* The next one. True: it stood there as a code, and ends no value. */
static bool next_byte(struct sl_view *rest, uint8_t *ret)
{
    const uint8_t *at = rest->at;

    if (*at == '&' && is_named(rest, ret))
        return true;
    bool coded = *at == '%' && rest->len > 2 && !is_frame_pattern(*rest) &&
                 sl_hex_read_any((struct sl_view){ at + 1, 2 }, ret, 1);
    size_t len = coded ? 3 : 1;
    *ret = coded ? *ret : *at;
    *rest = (struct sl_view){ at + len, rest->len - len };
    return coded;
}

/* ---- words ---- */

/* 0: a word goes on with it. */
static unsigned gap_of(uint8_t b, bool coded)
{
    if (b == '/' || b == '\\')
        return SL_GAP_PATH;
    if (b == '\n' || b == '\r')
        return coded ? SL_GAP_SPACE : SL_GAP_LINE | SL_GAP_END;
    if (b == '"' || b == '<' || b == '>' || b == '\t' || b == 0)
        return coded ? SL_GAP_SPACE : SL_GAP_END;
    if (b == ':')
        return SL_GAP_COLON;
    return b <= ' ' || b == 0x7f || strchr("'(),;=?*[]{}|&", b) != NULL ? SL_GAP_SPACE : 0;
}

static void follow_tag(struct splitting *s, uint8_t b)
{
    if (b == '<') {
        s->tag = true;
        s->quote = 0;
    } else if (s->quote == 0 && b == '>') {
        s->tag = false;
    } else if (s->tag && (b == '"' || b == '\'')) {
        s->quote = s->quote == 0 ? b : s->quote == b ? 0 : s->quote;
    }
}

/* Small letters; what is no UTF-8 keeps its bytes. */
static sl_rc fold(struct splitting *s, struct sl_err *err)
{
    utf8proc_uint8_t *folded = NULL;
    bool plain = true;

    for (size_t i = 0; i < s->len; i++) {
        plain &= (uint8_t)s->word[i] < 0x80;
        if (s->word[i] >= 'A' && s->word[i] <= 'Z')
            s->word[i] = (char)(s->word[i] - 'A' + 'a');
    }
    if (plain)
        return SL_OK;
    utf8proc_ssize_t len =
        utf8proc_map((const utf8proc_uint8_t *)s->word, (utf8proc_ssize_t)s->len, &folded,
                     UTF8PROC_STABLE | UTF8PROC_COMPOSE | UTF8PROC_CASEFOLD | UTF8PROC_IGNORE);
    if (len == UTF8PROC_ERROR_NOMEM)
        return sl_fail_memory(err);
    if (len >= 0 && (size_t)len <= SL_WORD_MAX) { /* 0: a mark that nobody sees */
        memcpy(s->word, folded, (size_t)len);
        s->len = (size_t)len;
    }
    free(folded);
    return SL_OK;
}

static sl_rc end_word(struct splitting *s, struct sl_err *err)
{
    if (s->too_long)
        s->gap |= SL_GAP_END;
    if (s->len > 0 && !s->too_long) {
        memcpy(s->written, s->word, s->len);
        s->written[s->len] = '\0';
        SL_TRY(fold(s, err));
    }
    if (s->len > 0 && !s->too_long) {
        s->word[s->len] = '\0';
        SL_TRY(s->each(s->who, s->word, s->written, s->gap, err));
        s->gap = 0;
    }
    s->len = 0;
    s->too_long = false;
    return SL_OK;
}

/* Removes a no-break or wide space from the end of the word. Its bytes may have been escaped one
 * by one, so it is known only when the last one has arrived. */
static bool drop_wide_space(struct splitting *s)
{
    for (size_t bytes = 2, len = 0; bytes <= 3 && bytes <= s->len; bytes++) {
        const struct sl_view end = { (const uint8_t *)s->word + s->len - bytes, bytes };
        if (text_is_blank(sl_utf8_point(end, &len)) && len == bytes) {
            s->len -= bytes;
            return true;
        }
    }
    return false;
}

static sl_rc take_byte(struct splitting *s, uint8_t b, bool coded, struct sl_err *err)
{
    unsigned gap = gap_of(b, coded);

    if (gap == 0) {
        if (s->len == 0 && s->tag && s->quote == 0)
            s->gap |= SL_GAP_TAG;
        s->too_long |= s->len == SL_WORD_MAX;
        if (!s->too_long)
            s->word[s->len++] = (char)b;
        if (b < 0x80 || !drop_wide_space(s))
            return SL_OK;
        gap = SL_GAP_SPACE;
    }
    SL_TRY(end_word(s, err));
    s->gap |= gap;
    if (!coded)
        follow_tag(s, b);
    return SL_OK;
}

static sl_rc split(struct splitting *s, struct sl_err *err)
{
    s->gap = SL_GAP_LINE | SL_GAP_END;
    while (s->rest.len > 0) {
        uint8_t bytes[4];
        const size_t escaped = next_escape(&s->rest, bytes);
        const bool coded = escaped > 0 || next_byte(&s->rest, bytes);
        for (size_t i = 0; i == 0 || i < escaped; i++)
            SL_TRY(take_byte(s, bytes[i], coded, err));
    }
    SL_TRY(end_word(s, err));
    return s->each(s->who, "", "", s->gap | SL_GAP_LINE | SL_GAP_END, err);
}

sl_rc sl_text_name_words(struct sl_view name, sl_text_word *each, void *who, struct sl_err *err)
{
    struct splitting s = { .each = each, .who = who, .rest = name };

    return split(&s, err);
}

sl_rc sl_text_words(struct sl_view file, sl_text_word *each, void *who, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) utf8 = sl_buf_upto(SL_TEXT_ROOM(file.len));

    if (text_points_over(file).how == TEXT_UTF8)
        return sl_text_name_words(file, each, who, err);
    SL_TRY(sl_text_utf8(file, &utf8, err));
    return sl_text_name_words(sl_buf_view(&utf8), each, who, err);
}
