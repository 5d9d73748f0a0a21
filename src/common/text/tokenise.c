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
        { "&amp;", '&' },  { "&lt;", '<' },    { "&gt;", '>' },
        { "&quot;", '"' }, { "&apos;", '\'' }, { "&#39;", '\'' },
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

/* The next one. True: it stood there as a code, and ends no value. */
static bool next_byte(struct sl_view *rest, uint8_t *ret)
{
    const uint8_t *at = rest->at;

    if (*at == '&' && is_named(rest, ret))
        return true;
    bool coded =
        *at == '%' && rest->len > 2 && sl_hex_read_any((struct sl_view){ at + 1, 2 }, ret, 1);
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

static sl_rc split(struct splitting *s, struct sl_err *err)
{
    s->gap = SL_GAP_LINE | SL_GAP_END;
    while (s->rest.len > 0) {
        uint8_t b = 0;
        bool coded = next_byte(&s->rest, &b);
        unsigned gap = gap_of(b, coded);
        if (gap == 0) {
            if (s->len == 0 && s->tag && s->quote == 0)
                s->gap |= SL_GAP_TAG;
            s->too_long |= s->len == SL_WORD_MAX;
            if (!s->too_long)
                s->word[s->len++] = (char)b;
            continue;
        }
        SL_TRY(end_word(s, err));
        s->gap |= gap;
        if (!coded)
            follow_tag(s, b);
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
