/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Wraps lines between words for a terminal, without splitting quoted names, commands or
 * right-to-left text. Also keeps the words of verification codes and fingerprints whole.
 */
#include "cli/wrap.h"

#include <safelight.h>
#include <stdio.h>
#include <string.h>

#include "base/message.h"
#include "cli/terminal_line.h"

/* A verification code has six words; a fingerprint has more groups than that. */
#define CODE_WORDS       6u
#define GROUP_DIGITS_MAX 4u

static struct sl_view skip_bytes(struct sl_view text, size_t bytes)
{
    return (struct sl_view){ text.at + bytes, text.len - bytes };
}

static bool is_char_in_set(uint8_t byte, const char *set)
{
    return byte != '\0' && strchr(set, byte) != NULL;
}

/* Messages show these commands without quotes. A command extends to the end of its line or
 * clause. */
static bool starts_with_shell_command(struct sl_view text)
{
    static const char *const programs[] = { "safelight ", "ssh-keygen ", "ssh-keyscan ",
                                            "udisksctl ", "apt " };

    for (size_t i = 0; i < sizeof programs / sizeof *programs; i++) {
        size_t len = strlen(programs[i]);
        if (text.len > len && memcmp(text.at, programs[i], len) == 0)
            return true;
    }
    return false;
}

/* Returns the length of the quoted text at the start of `text`, with its quotes, or 0 if there is
 * none. A folder's name may itself contain a quote ('/media/makers' disk'), so the text ends at the
 * last closing quote before another opening quote. */
static size_t quoted_prefix_length(struct sl_view text)
{
    size_t len = 0;

    if (!is_char_in_set(text.at[0], "'`"))
        return 0;
    for (size_t i = 1; i < text.len; i++) {
        if (text.at[i] != text.at[0])
            continue;
        if (i + 1 == text.len || is_char_in_set(text.at[i + 1], " ,.;:?!)]"))
            len = i + 1;
        else if (len > 0 && text.at[i - 1] == ' ')
            break;
    }
    return len;
}

/* Returns how many bytes at the start of `line` must not be split: a word, a quoted name or a
 * command. */
static size_t unbreakable_prefix_length(struct sl_view line)
{
    bool in_command = false;
    size_t at = 0;

    while (at < line.len) {
        bool at_word_start = at == 0 || is_char_in_set(line.at[at - 1], " (");
        size_t quoted = at_word_start ? quoted_prefix_length(skip_bytes(line, at)) : 0;
        in_command |= at_word_start && starts_with_shell_command(skip_bytes(line, at));
        if (quoted == 0 && line.at[at] == ' ' &&
            (!in_command || is_char_in_set(line.at[at - 1], ",;:)")))
            break;
        at += quoted > 0 ? quoted : 1;
    }
    return at;
}

static bool has_right_to_left_text(struct sl_view line)
{
    static const struct {
        uint32_t first, last;
    } ranges[] = { { 0x590, 0x8ff },
                   { 0xfb1d, 0xfdff },
                   { 0xfe70, 0xfefc },
                   { 0x10800, 0x10fff },
                   { 0x1e800, 0x1efff } };

    while (line.len > 0) {
        size_t len = 0;
        uint32_t code_point = sl_utf8_decode_char(line, &len);
        for (size_t i = 0; i < sizeof ranges / sizeof *ranges; i++)
            if (len > 0 && code_point >= ranges[i].first && code_point <= ranges[i].last)
                return true;
        line = skip_bytes(line, len > 0 ? len : 1);
    }
    return false;
}

static sl_rc append_spaces(size_t count, struct sl_buf *out, struct sl_err *err)
{
    for (size_t i = 0; i < count; i++)
        SL_TRY(sl_buf_put(out, (struct sl_view){ (const uint8_t *)" ", 1 }, err));
    return SL_OK;
}

static size_t display_width(struct sl_view text)
{
    char copy[SL_CLI_LINE_MAX];

    (void)snprintf(copy, sizeof copy, "%.*s", (int)text.len, (const char *)text.at);
    return sl_cli_line_text_width(copy);
}

/* Returns the length in bytes of the verification code (words or numbers) or the fingerprint at the
 * start of `text`, or 0. Codes are recognised by their form, because many of them arrive inside a
 * translated message. A false match only adds a break to a line that is too long anyway. */
static size_t verification_code_length(struct sl_view text)
{
    char start[SL_CODE_TEXT], numbers[SL_CODE_TEXT];
    size_t len = 0, count = 0;

    (void)snprintf(start, sizeof start, "%.*s", (int)text.len, (const char *)text.at);
    start[strspn(start, " 0123456789abcdefghijklmnopqrstuvwxyz")] = '\0';
    sl_code_as_numbers(start, numbers);
    const bool in_words = numbers[0] != '\0';
    for (size_t at = 0, end = strlen(start); at < end; at = len + 1, count++) {
        const size_t word_len = strcspn(start + at, " ");
        const bool is_group = word_len > 0 && word_len <= GROUP_DIGITS_MAX &&
                              strspn(start + at, "0123456789abcdef") == word_len;
        if (in_words ? count == CODE_WORDS : !is_group)
            break;
        len = at + word_len;
    }
    return count >= CODE_WORDS ? len : 0;
}

/* Appends one line without its newline, and breaks it only before a code or between its words. */
static sl_rc append_line_wrapping_codes(struct sl_view line,
                                        const struct sl_cli_wrap_layout *layout, struct sl_buf *out,
                                        struct sl_err *err)
{
    size_t indent = 0, code_end = 0;

    if (display_width(line) <= layout->columns)
        return sl_buf_put(out, line, err);
    while (indent < line.len && line.at[indent] == ' ')
        indent++;
    for (size_t at = 0, used = 0; at < line.len;) {
        size_t spaces = 0;
        for (; at < line.len && line.at[at] == ' '; at++)
            spaces++;
        const struct sl_view word = { line.at + at,
                                      unbreakable_prefix_length(skip_bytes(line, at)) };
        size_t must_fit = display_width(word);
        if (at >= code_end) {
            must_fit = verification_code_length(skip_bytes(line, at));
            code_end = at + must_fit;
        }
        if (must_fit > 0 && used > 0 && used + spaces + must_fit > layout->columns) {
            SL_TRY(sl_buf_put(out, sl_view_of("\n"), err));
            spaces = indent + layout->extra_indent;
            used = 0;
        }
        SL_TRY(append_spaces(spaces, out, err));
        SL_TRY(sl_buf_put(out, word, err));
        used += spaces + display_width(word);
        at += word.len;
    }
    return SL_OK;
}

/* Appends one line without its newline, and wraps it between words. */
static sl_rc append_wrapped_line(struct sl_view line, const struct sl_cli_wrap_layout *layout,
                                 struct sl_buf *out, struct sl_err *err)
{
    size_t indent = 0, used;

    while (indent < line.len && line.at[indent] == ' ')
        indent++;
    SL_TRY(append_spaces(indent, out, err));
    used = indent;
    for (size_t at = indent, len = 0; at < line.len; at += len + 1) {
        len = unbreakable_prefix_length(skip_bytes(line, at));
        size_t width = display_width((struct sl_view){ line.at + at, len });
        if (at > indent && used + 1 + width >= layout->columns) {
            used = indent + layout->extra_indent;
            SL_TRY(sl_buf_put(out, (struct sl_view){ (const uint8_t *)"\n", 1 }, err));
            SL_TRY(append_spaces(used, out, err));
        } else if (at > indent) {
            used++;
            SL_TRY(append_spaces(1, out, err));
        }
        SL_TRY(sl_buf_put(out, (struct sl_view){ line.at + at, len }, err));
        used += width;
    }
    return SL_OK;
}

static sl_rc wrap_lines(const char *text, bool codes_only, const struct sl_cli_wrap_layout *layout,
                        struct sl_buf *out, struct sl_err *err)
{
    struct sl_view rest = sl_view_of(text);

    while (rest.len > 0) {
        bool has_newline = memchr(rest.at, '\n', rest.len) != NULL;
        struct sl_view line = sl_view_until(&rest, '\n');
        if (layout->columns == 0)
            SL_TRY(sl_buf_put(out, line, err));
        else if (codes_only || has_right_to_left_text(line))
            SL_TRY(append_line_wrapping_codes(line, layout, out, err));
        else
            SL_TRY(append_wrapped_line(line, layout, out, err));
        SL_TRY(
            sl_buf_put(out, (struct sl_view){ (const uint8_t *)"\n", has_newline ? 1 : 0 }, err));
    }
    return SL_OK;
}

sl_rc sl_cli_wrap_text(const char *text, const struct sl_cli_wrap_layout *layout,
                       struct sl_buf *out, struct sl_err *err)
{
    return wrap_lines(text, false, layout, out, err);
}

sl_rc sl_cli_wrap_only_verification_codes(const char *text, const struct sl_cli_wrap_layout *layout,
                                          struct sl_buf *out, struct sl_err *err)
{
    return wrap_lines(text, true, layout, out, err);
}
