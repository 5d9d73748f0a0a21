/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Formats messages, and converts the paths in them to the notation of the user's system.
 */
#include "cli/format_text.h"

#include <stdio.h>
#include <string.h>

#include "base/user_paths.h"

int sl_cli_vasprintf_converting_paths(char **ret, const char *fmt, va_list ap)
{
    const int len = vasprintf(ret, fmt, ap);

    if (len < 0 || strcmp(fmt, "%s") == 0 || strlen(*ret) != (size_t)len)
        return len;
    sl_user_paths_convert_message(*ret);
    return (int)strlen(*ret);
}
