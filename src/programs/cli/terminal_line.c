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

#define NAME_ROOM 512u

/* Of the character at the start of `rest`, whose length goes to *bytes. Where the language of this
 * machine knows nothing of it, it may be a wide one. */
static unsigned width_at(struct sl_view rest, size_t *bytes)
{
    uint32_t point = sl_utf8_point(rest, bytes);

    if (*bytes == 0) {
        *bytes = 1;
        return 1;
    }
    int width = point < 0x80 ? 1 : wcwidth((wchar_t)point);
    return width < 0 ? 2 : (unsigned)width;
}

unsigned sl_cli_columns(const char *text)
{
    struct sl_view rest = sl_view_of(text);
    unsigned columns = 0;

    while (rest.len > 0) {
        size_t bytes = 0;
        columns += width_at(rest, &bytes);
        rest.at += bytes;
        rest.len -= bytes;
    }
    return columns;
}

static bool append(struct sl_cli_line *l, const char *text, size_t bytes, unsigned columns)
{
    if (l->used + columns > l->columns || l->bytes + bytes >= sizeof l->text)
        return false;
    memcpy(l->text + l->bytes, text, bytes);
    l->bytes += bytes;
    l->text[l->bytes] = '\0';
    l->used += columns;
    return true;
}

bool sl_cli_line_add(struct sl_cli_line *l, const char *fmt, ...)
{
    char more[SL_CLI_LINE_MAX];
    va_list ap;

    va_start(ap, fmt);
    int len = vsnprintf(more, sizeof more, fmt, ap);
    va_end(ap);
    return len >= 0 && (size_t)len < sizeof more &&
           append(l, more, (size_t)len, sl_cli_columns(more));
}

bool sl_cli_line_name(struct sl_cli_line *l, const char *name, unsigned columns)
{
    char shown[NAME_ROOM];
    struct sl_view rest = sl_view_of(name);
    unsigned taken = 0;
    size_t at = 0;

    rest = (struct sl_view){ (const uint8_t *)sl_plain(rest, shown, sizeof shown), 0 };
    rest.len = strlen(shown);
    bool cut = sl_cli_columns(shown) > columns;
    if (l->used + columns > l->columns || l->bytes + rest.len + columns >= sizeof l->text)
        return false;
    while (at < rest.len) {
        size_t bytes = 0;
        unsigned width = width_at((struct sl_view){ rest.at + at, rest.len - at }, &bytes);
        if (taken + width + (cut ? 1 : 0) > columns)
            break;
        taken += width;
        at += bytes;
    }
    (void)append(l, shown, at, taken);
    if (cut && taken < columns)
        (void)append(l, "~", 1, 1);
    for (taken += cut ? 1 : 0; taken < columns; taken++)
        (void)append(l, " ", 1, 1);
    return true;
}

bool sl_cli_line_bar(struct sl_cli_line *l, unsigned steps, uint64_t done, uint64_t coming,
                     uint64_t all)
{
    char drawn[SL_CLI_STEPS_MAX + 3];
    double whole = all > 0 ? (double)all : 1.0;
    double full = (double)done / whole * steps, under_way = (double)coming / whole * steps;

    steps = steps < SL_CLI_STEPS_MAX ? steps : SL_CLI_STEPS_MAX;
    drawn[0] = '[';
    memset(drawn + 1, '.', steps);
    for (unsigned i = 0; i < steps; i++) {
        if ((double)i + 1.0 <= full)
            drawn[i + 1] = '#';
        else if (coming > 0 && (double)i < full + under_way)
            drawn[i + 1] = '-';
    }
    drawn[steps + 1] = ']';
    drawn[steps + 2] = '\0';
    return sl_cli_line_add(l, "%s", drawn);
}
