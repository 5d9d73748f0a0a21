/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Splits the command line. The C library's own arguments will not do: it reads the quoted folder
 * names that PowerShell completes, which end in a backslash, as running to the end of the line.
 */
#include "command_line.h"

#include <stdlib.h>
#include <string.h>

static bool ends_argument(char c)
{
    return c == '\0' || c == ' ' || c == '\t';
}

/* Judges a quote that follows a backslash. `argument` is what came before the backslash. */
static bool closes_path(const char *argument, size_t len, const char *quote)
{
    if (len == 0 || memchr(argument, '"', len) != NULL ||
        !(ends_argument(quote[1]) || quote[1] == ','))
        return false;
    const char *next = strchr(quote + 1, '"');
    return next == NULL || ends_argument(next[-1]) || next[-1] == '='; /* no other closes it */
}

/* Decodes the argument at `start` in place, and returns the rest of the line. */
static char *read_argument(char *start, bool typed)
{
    char *in = start, *out = start;
    bool quoted = false;

    while (*in != '\0' && (quoted || !ends_argument(*in))) {
        const size_t slashes = strspn(in, "\\");
        if (in[slashes] != '"') {
            *out++ = *in++;
            continue;
        }
        in += slashes;
        const bool path =
            typed && quoted && slashes == 1 && closes_path(start, (size_t)(out - start), in);
        const size_t kept = path ? 1 : slashes / 2;
        memset(out, '\\', kept);
        out += kept;
        if (slashes % 2 == 1 && !path)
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

char **sl_windows_split_command_line(char *line, bool typed, int *count)
{
    char **arguments = calloc(strlen(line) / 2 + 3, sizeof *arguments);

    if (arguments == NULL)
        return NULL;
    *count = 0;
    do {
        arguments[(*count)++] = line;
        line = read_argument(line, typed);
    } while (*line != '\0');
    return arguments;
}
