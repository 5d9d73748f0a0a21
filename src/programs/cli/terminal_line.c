/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Measures the display width of UTF-8 text, and builds a terminal line of limited width from text,
 * names and bars.
 */
#include "cli/terminal_line.h"

#include <stdarg.h>
#include <stdio.h>
#include <string.h>
#include <wchar.h>

#include "base/message.h"

#define ESCAPED_NAME_BYTES 512u

/* Returns the display width of the first character, and stores its length in *bytes. A character
 * that the locale does not know counts as two columns, because it may be wide. */
static unsigned first_char_width(struct sl_view rest, size_t *bytes)
{
    uint32_t code_point = sl_utf8_decode_char(rest, bytes);

    if (*bytes == 0) {
        *bytes = 1;
        return 1;
    }
    int width = code_point < 0x80 ? 1 : wcwidth((wchar_t)code_point);
    return width < 0 ? 2 : (unsigned)width;
}

unsigned sl_cli_line_text_width(const char *text)
{
    struct sl_view rest = sl_view_of(text);
    unsigned columns = 0;

    while (rest.len > 0) {
        size_t bytes = 0;
        columns += first_char_width(rest, &bytes);
        rest.at += bytes;
        rest.len -= bytes;
    }
    return columns;
}

static bool append_if_fits(struct sl_cli_line *line, const char *text, size_t bytes,
                           unsigned columns)
{
    if (line->used + columns > line->columns || line->bytes + bytes >= sizeof line->text)
        return false;
    memcpy(line->text + line->bytes, text, bytes);
    line->bytes += bytes;
    line->text[line->bytes] = '\0';
    line->used += columns;
    return true;
}

bool sl_cli_line_append(struct sl_cli_line *line, const char *fmt, ...)
{
    char text[SL_CLI_LINE_MAX];
    va_list ap;

    va_start(ap, fmt);
    int len = vsnprintf(text, sizeof text, fmt, ap);
    va_end(ap);
    return len >= 0 && (size_t)len < sizeof text &&
           append_if_fits(line, text, (size_t)len, sl_cli_line_text_width(text));
}

bool sl_cli_line_append_fixed_width(struct sl_cli_line *line, const char *name, unsigned columns)
{
    char escaped[ESCAPED_NAME_BYTES];
    struct sl_view rest = sl_view_of(name);
    unsigned used_columns = 0;
    size_t at = 0;

    rest = (struct sl_view){ (const uint8_t *)sl_message_escape(rest, escaped, sizeof escaped), 0 };
    rest.len = strlen(escaped);
    bool truncated = sl_cli_line_text_width(escaped) > columns;
    if (line->used + columns > line->columns ||
        line->bytes + rest.len + columns >= sizeof line->text)
        return false;
    while (at < rest.len) {
        size_t bytes = 0;
        unsigned width = first_char_width((struct sl_view){ rest.at + at, rest.len - at }, &bytes);
        if (used_columns + width + (truncated ? 1 : 0) > columns)
            break;
        used_columns += width;
        at += bytes;
    }
    (void)append_if_fits(line, escaped, at, used_columns);
    if (truncated && used_columns < columns)
        (void)append_if_fits(line, "~", 1, 1);
    for (used_columns += truncated ? 1 : 0; used_columns < columns; used_columns++)
        (void)append_if_fits(line, " ", 1, 1);
    return true;
}

bool sl_cli_line_append_bar(struct sl_cli_line *line, unsigned steps, uint64_t done,
                            uint64_t pending, uint64_t total)
{
    char bar[SL_CLI_LINE_BAR_STEPS_MAX + 3];
    double divisor = total > 0 ? (double)total : 1.0;
    double done_steps = (double)done / divisor * steps,
           pending_steps = (double)pending / divisor * steps;

    steps = steps < SL_CLI_LINE_BAR_STEPS_MAX ? steps : SL_CLI_LINE_BAR_STEPS_MAX;
    bar[0] = '[';
    memset(bar + 1, '.', steps);
    for (unsigned i = 0; i < steps; i++) {
        if ((double)i + 1.0 <= done_steps)
            bar[i + 1] = '#';
        else if (pending > 0 && (double)i < done_steps + pending_steps)
            bar[i + 1] = '-';
    }
    bar[steps + 1] = ']';
    bar[steps + 2] = '\0';
    return sl_cli_line_append(line, "%s", bar);
}
