/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Paths and shell quoting on a POSIX system, where users see the program's own paths.
 */
#include "base/user_paths.h"

#include <stdbool.h>
#include <stdio.h>
#include <string.h>

#include "base/message.h"
#include "base/own.h"

const bool sl_on_windows = false;

bool sl_user_path_resolve(const struct sl_os *os, const char *path, char *ret, size_t capacity)
{
    SL_AUTO_CLEAR(buf) out = sl_buf_upto(capacity);
    const char *argv[] = { "realpath", "-z", "-m", "--", path, NULL };

    if (os->run(os->self, argv, &out) != 0 || out.len < 2 || out.at[out.len - 1] != '\0')
        return false;
    memcpy(ret, out.at, out.len);
    return true;
}

const char *sl_user_path_temp_folder(void)
{
    return "/var/tmp"; /* /tmp is avoided, because it is in RAM on many machines. */
}

const char *sl_user_path_to_internal(const char *typed)
{
    return typed;
}

void sl_user_path_for_display(char *)
{
}

void sl_user_path_for_json(char *)
{
}

void sl_user_paths_convert_message(char *)
{
}

/* Returns whether `c` needs no quoting at any position in a shell argument. This includes all
 * non-ASCII bytes. */
static bool is_shell_safe_char(char c)
{
    return (c >= '0' && c <= '9') || (c >= 'A' && c <= 'Z') || (c >= 'a' && c <= 'z') ||
           (c & 0x80) != 0 || strchr("%+-./:@_", c) != NULL;
}

const char *sl_shell_quote(const char *arg, char *out, size_t capacity)
{
    size_t used = 0, len = 0;

    while (arg[len] != '\0' && (is_shell_safe_char(arg[len]) || (arg[len] == '~' && len > 0)))
        len++;
    if (len > 0 && arg[len] == '\0') {
        (void)snprintf(out, capacity, "%s", arg);
        return out;
    }
    out[used++] = '\'';
    for (; *arg != '\0' && used + 6 <= capacity; arg++) {
        if (*arg == '\'') {
            memcpy(out + used, "'\\'", 3);
            used += 3;
        }
        out[used++] = *arg;
    }
    out[used++] = '\'';
    out[used] = '\0';
    return out;
}
