/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Splits the command line. The C library's own argv is unusable: PowerShell completes a folder name
 * as "E:\my card\", and the library reads its last two characters as an escaped quote, so the
 * argument runs to the end of the line.
 */
#include "command_line.h"

#include <stdlib.h>
#include <string.h>

static bool is_argument_end(char c)
{
    return c == '\0' || c == ' ' || c == '\t';
}

/* Decides whether a quote after a backslash closes a quoted path, instead of being escaped.
 * `argument` is the text before the backslash. */
static bool is_closing_quote_of_path(const char *argument, size_t len, const char *quote)
{
    if (len == 0 || memchr(argument, '"', len) != NULL ||
        !(is_argument_end(quote[1]) || quote[1] == ','))
        return false;
    const char *next = strchr(quote + 1, '"');
    /* This quote closes the argument if no later quote could: there is none, or the next one opens
     * a new value. */
    return next == NULL || is_argument_end(next[-1]) || next[-1] == '=';
}

/* Decodes the argument at `start` in place, and returns the rest of the line. */
static char *unquote_argument(char *start, bool typed_by_user)
{
    char *in = start, *out = start;
    bool quoted = false;

    while (*in != '\0' && (quoted || !is_argument_end(*in))) {
        const size_t backslashes = strspn(in, "\\");
        if (in[backslashes] != '"') {
            *out++ = *in++;
            continue;
        }
        in += backslashes;
        const bool ends_path = typed_by_user && quoted && backslashes == 1 &&
                               is_closing_quote_of_path(start, (size_t)(out - start), in);
        const size_t kept = ends_path ? 1 : backslashes / 2;
        memset(out, '\\', kept);
        out += kept;
        if (backslashes % 2 == 1 && !ends_path)
            *out++ = '"';
        else if (quoted && in[1] == '"')
            *out++ = *in++;
        else
            quoted = !quoted;
        in++;
    }
    in += strspn(in, " \t");
    *out = '\0';
    return in;
}

char **sl_windows_split_command_line(char *line, bool typed_by_user, int *count)
{
    char **arguments = calloc(strlen(line) / 2 + 3, sizeof *arguments);

    if (arguments == NULL)
        return NULL;
    *count = 0;
    do {
        arguments[(*count)++] = line;
        line = unquote_argument(line, typed_by_user);
    } while (*line != '\0');
    return arguments;
}
