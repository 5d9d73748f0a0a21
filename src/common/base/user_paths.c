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

bool sl_path_resolve(const struct sl_os *os, const char *path, char *ret, size_t room)
{
    SL_AUTO_CLEAR(buf) out = sl_buf_upto(room);
    const char *argv[] = { "realpath", "-z", "-m", "--", path, NULL };

    if (os->run(os->self, argv, &out) != 0 || out.len < 2 || out.at[out.len - 1] != '\0')
        return false;
    memcpy(ret, out.at, out.len);
    return true;
}

const char *sl_path_temporary(void)
{
    return "/var/tmp"; /* not /tmp, which is memory on many machines */
}

const char *sl_path_from_user(const char *typed)
{
    return typed;
}

void sl_path_for_user(char *)
{
}

void sl_path_for_json(char *)
{
}

void sl_paths_for_user(char *)
{
}

/* What no shell acts on, wherever it stands in a word; and all that is not ASCII. */
static bool means_itself(char c)
{
    return (c >= '0' && c <= '9') || (c >= 'A' && c <= 'Z') || (c >= 'a' && c <= 'z') ||
           (c & 0x80) != 0 || strchr("%+-./:@_", c) != NULL;
}

const char *sl_type(const char *word, char *out, size_t room)
{
    size_t used = 0, len = 0;

    while (word[len] != '\0' && (means_itself(word[len]) || (word[len] == '~' && len > 0)))
        len++;
    if (len > 0 && word[len] == '\0') {
        (void)snprintf(out, room, "%s", word);
        return out;
    }
    out[used++] = '\'';
    for (; *word != '\0' && used + 6 <= room; word++) {
        if (*word == '\'') {
            memcpy(out + used, "'\\'", 3);
            used += 3;
        }
        out[used++] = *word;
    }
    out[used++] = '\'';
    out[used] = '\0';
    return out;
}
