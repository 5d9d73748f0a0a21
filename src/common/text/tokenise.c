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
#include "text/mail_escapes.h"
#include "text/text.h"

struct tokeniser {
    sl_text_word_fn *visit;
    void *ctx;
    struct sl_view rest;
    char word[SL_WORD_MAX + 1], written[SL_WORD_MAX + 1];
    size_t len;
    bool too_long;
    unsigned gap;  /* SL_GAP_ flags for the separators before the current word */
    bool in_tag;   /* between the < and > of a tag */
    uint8_t quote; /* the quotation mark that is open inside the tag; 0: none */
};

/* ---- decoding escapes ---- */

/* Decodes an escaped character to UTF-8, and returns its length; 0 if there is none. */
static size_t decode_unicode_escape(struct sl_view *rest, uint8_t ret[4])
{
    uint32_t point = 0;
    size_t len = 0;

    /* Consume both backslashes, so that the second one does not start an escape. */
    if (rest->len > 1 && memcmp(rest->at, "\\\\", 2) == 0) {
        point = '\\';
        len = 2;
    } else if (*rest->at == '\\') {
        len = text_decode_json_escape(*rest, &point);
    } else if (*rest->at == '&') {
        len = text_decode_entity(*rest, &point);
    }
    if (point < ' ' || !utf8proc_codepoint_valid((utf8proc_int32_t)point))
        return 0;
    *rest = (struct sl_view){ rest->at + len, rest->len - len };
    return (size_t)utf8proc_encode_char((utf8proc_int32_t)point, ret);
}

/* In a file name, "%04d" is a placeholder for a frame number. It must not be percent-decoded to a
 * control character and a "d". */
static bool is_frame_number_format(struct sl_view text)
{
    return text.len > 3 && text.at[1] == '0' && text.at[2] >= '1' && text.at[2] <= '9' &&
           text.at[3] == 'd';
}

/* Reads the next byte. Returns true if it was escaped (as in "%22"), because an escaped
 * byte never ends a value. */
static bool next_unescaped_byte(struct sl_view *rest, uint8_t *ret)
{
    const uint8_t *at = rest->at;

    bool was_escaped = *at == '%' && rest->len > 2 && !is_frame_number_format(*rest) &&
                       sl_hex_decode_any_case((struct sl_view){ at + 1, 2 }, ret, 1);
    size_t len = was_escaped ? 3 : 1;
    *ret = was_escaped ? *ret : *at;
    *rest = (struct sl_view){ at + len, rest->len - len };
    return was_escaped;
}

/* ---- collecting words ---- */

/* Returns the byte's SL_GAP_ flags, or 0 if the byte is part of a word. */
static unsigned classify_separator(uint8_t byte, bool was_escaped)
{
    if (byte == '/' || byte == '\\')
        return SL_GAP_PATH;
    if (byte == '\n' || byte == '\r')
        return was_escaped ? SL_GAP_SPACE : SL_GAP_LINE | SL_GAP_END;
    if (byte == '"' || byte == '<' || byte == '>' || byte == '\t' || byte == 0)
        return was_escaped ? SL_GAP_SPACE : SL_GAP_END;
    if (byte == ':')
        return SL_GAP_COLON;
    return byte <= ' ' || byte == 0x7f || strchr("'(),;=?*[]{}|&", byte) != NULL ? SL_GAP_SPACE : 0;
}

static void track_xml_tag(struct tokeniser *state, uint8_t byte)
{
    if (byte == '<') {
        state->in_tag = true;
        state->quote = 0;
    } else if (state->quote == 0 && byte == '>') {
        state->in_tag = false;
    } else if (state->in_tag && (byte == '"' || byte == '\'')) {
        state->quote = state->quote == 0 ? byte : state->quote == byte ? 0 : state->quote;
    }
}

/* Converts the current word to lower case and NFC. If the word is not UTF-8, only its ASCII letters
 * change. */
static sl_rc case_fold_word(struct tokeniser *state, struct sl_err *err)
{
    utf8proc_uint8_t *folded = NULL;
    bool is_ascii = true;

    for (size_t i = 0; i < state->len; i++) {
        is_ascii &= (uint8_t)state->word[i] < 0x80;
        if (state->word[i] >= 'A' && state->word[i] <= 'Z')
            state->word[i] = (char)(state->word[i] - 'A' + 'a');
    }
    if (is_ascii)
        return SL_OK;
    utf8proc_ssize_t len =
        utf8proc_map((const utf8proc_uint8_t *)state->word, (utf8proc_ssize_t)state->len, &folded,
                     UTF8PROC_STABLE | UTF8PROC_COMPOSE | UTF8PROC_CASEFOLD | UTF8PROC_IGNORE);
    if (len == UTF8PROC_ERROR_NOMEM)
        return sl_fail_memory(err);
    /* The length is 0 if the word had only invisible marks. */
    if (len >= 0 && (size_t)len <= SL_WORD_MAX) {
        memcpy(state->word, folded, (size_t)len);
        state->len = (size_t)len;
    }
    free(folded);
    return SL_OK;
}

static sl_rc emit_word(struct tokeniser *state, struct sl_err *err)
{
    if (state->too_long)
        state->gap |= SL_GAP_END;
    if (state->len > 0 && !state->too_long) {
        memcpy(state->written, state->word, state->len);
        state->written[state->len] = '\0';
        SL_TRY(case_fold_word(state, err));
    }
    if (state->len > 0 && !state->too_long) {
        state->word[state->len] = '\0';
        SL_TRY(state->visit(state->ctx, state->word, state->written, state->gap, err));
        state->gap = 0;
    }
    state->len = 0;
    state->too_long = false;
    return SL_OK;
}

/* Removes a no-break or wide space from the end of the word, and returns whether it ends the word.
 * Its bytes may have been escaped one by one, so it is known only when the last one has arrived. A
 * hair space is ignored, like the half space that it replaces. */
static bool drop_trailing_unicode_space(struct tokeniser *state)
{
    for (size_t bytes = 2, len = 0; bytes <= 3 && bytes <= state->len; bytes++) {
        const struct sl_view end = { (const uint8_t *)state->word + state->len - bytes, bytes };
        const uint32_t point = sl_utf8_decode_char(end, &len);
        if (text_is_space(point) && len == bytes) {
            state->len -= bytes;
            return point != TEXT_HAIR_SPACE;
        }
    }
    return false;
}

static sl_rc tokenise_byte(struct tokeniser *state, uint8_t byte, bool was_escaped,
                           struct sl_err *err)
{
    unsigned gap = classify_separator(byte, was_escaped);

    if (gap == 0) {
        if (state->len == 0 && state->in_tag && state->quote == 0)
            state->gap |= SL_GAP_TAG;
        state->too_long |= state->len == SL_WORD_MAX;
        if (!state->too_long)
            state->word[state->len++] = (char)byte;
        if (byte < 0x80 || !drop_trailing_unicode_space(state))
            return SL_OK;
        gap = SL_GAP_SPACE;
    }
    SL_TRY(emit_word(state, err));
    state->gap |= gap;
    if (!was_escaped)
        track_xml_tag(state, byte);
    return SL_OK;
}

static sl_rc split_into_words(struct tokeniser *state, struct sl_err *err)
{
    state->gap = SL_GAP_LINE | SL_GAP_END;
    while (state->rest.len > 0) {
        uint8_t bytes[4];
        const size_t escape_len = decode_unicode_escape(&state->rest, bytes);
        const bool was_escaped = escape_len > 0 || next_unescaped_byte(&state->rest, bytes);
        for (size_t i = 0; i == 0 || i < escape_len; i++)
            SL_TRY(tokenise_byte(state, bytes[i], was_escaped, err));
    }
    SL_TRY(emit_word(state, err));
    return state->visit(state->ctx, "", "", state->gap | SL_GAP_LINE | SL_GAP_END, err);
}

sl_rc sl_text_for_each_word_in_name(struct sl_view name, sl_text_word_fn *visit, void *ctx,
                                    struct sl_err *err)
{
    struct tokeniser state = { .visit = visit, .ctx = ctx, .rest = name };

    return split_into_words(&state, err);
}

sl_rc sl_text_for_each_word(struct sl_view file, sl_text_word_fn *visit, void *ctx,
                            struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) utf8 = sl_buf_upto(SL_TEXT_OUTPUT_MAX(file.len));

    if (!sl_text_is_utf16(file))
        return sl_text_for_each_word_in_name(file, visit, ctx, err);
    SL_TRY(sl_text_convert_if_utf16(file, &utf8, err));
    return sl_text_for_each_word_in_name(sl_buf_view(&utf8), visit, ctx, err);
}
