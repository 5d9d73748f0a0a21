/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Replaces base/user_paths.c. Users type and see "E:\x", while the program, its key folders and its
 * keepers hold "/media/E/x", which Linux reads too. Commands are quoted for cmd and PowerShell.
 */
#include "base/user_paths.h"

#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <windows.h>

#include "base/message.h"
#include "environment.h"
#include "text.h"

#define DRIVE_PREFIX     "/media/"
#define DRIVE_PREFIX_LEN (sizeof DRIVE_PREFIX - 1)
#define FULL_UNITS       32768

const bool sl_on_windows = true;

static bool starts_with(const char *text, const char *prefix)
{
    return strncmp(text, prefix, strlen(prefix)) == 0;
}

static void replace_char(char *text, size_t len, char from, char to)
{
    for (size_t i = 0; i < len; i++)
        text[i] = text[i] == from ? to : text[i];
}

/* Returns the length of `text` before the first of `ends` (NULL-terminated). */
static size_t length_before_any(const char *text, const char *const *ends)
{
    size_t len = 0;

    for (; text[len] != '\0'; len++)
        for (const char *const *end = ends; *end != NULL; end++)
            if (starts_with(text + len, *end))
                return len;
    return len;
}

/* Returns the length of "NAME=", if the text starts with that. */
static size_t length_of_name_equals_prefix(const char *text)
{
    const size_t len = strcspn(text, "=/\\:\"");

    return text[len] == '=' ? len + 1 : 0;
}

/* A keeper's folder may be followed by labels such as ",device=NAME", which are not part of the
 * path. */
static size_t length_before_labels(const char *path)
{
    static const char *const labels[] = { ",device=", ",operator=", ",country=", NULL };

    return length_before_any(path, labels);
}

/* ---- converting paths that the user typed ---- */

static bool has_drive_letter(const char *path)
{
    return (path[0] | 0x20) >= 'a' && (path[0] | 0x20) <= 'z' && path[1] == ':';
}

/* Returns the absolute path, which the caller frees, or NULL on failure. */
static char *to_absolute_path(const char *path)
{
    wchar_t *wide = sl_windows_text_to_wide(path), full[FULL_UNITS];
    const DWORD units = GetFullPathNameW(wide, FULL_UNITS, full, NULL);

    free(wide);
    return units > 0 && units < FULL_UNITS ? sl_windows_text_to_utf8(full) : NULL;
}

/* "\x" and "E:x" depend on the current drive and folder. A bare "E:" is always the whole disk,
 * because an offload of "E:" must not leave anything out. Takes and returns an allocated path. */
static char *expand_drive_relative_path(char *path)
{
    if (has_drive_letter(path) ? strchr("/\\", path[2]) != NULL
                               : path[0] != '\\' || path[1] == '\\')
        return path;
    char *full = to_absolute_path(path);
    if (full == NULL)
        return path;
    free(path);
    return full;
}

/* Returns an allocated copy without what Windows adds when a path is copied. */
static char *clean_pasted_path(const char *path, size_t len)
{
    /* Explorer's "Copy as path" adds quotation marks. */
    if (len >= 2 && path[0] == '"' && path[len - 1] == '"') {
        path++;
        len -= 2;
    }
    /* A path that is copied from Explorer's "Properties" dialog begins with the invisible character
     * U+202A. */
    const size_t prefix = starts_with(path, "\xe2\x80\xaa")                            ? 3
                          : starts_with(path, "\\\\?\\") && has_drive_letter(path + 4) ? 4
                                                                                       : 0;
    return memcpy(sl_windows_text_alloc(len + 1), path + prefix, len - prefix);
}

const char *sl_user_path_to_internal(const char *typed)
{
    const size_t name_len = length_of_name_equals_prefix(typed);
    const char *location = typed + name_len, *labels = location + length_before_labels(location);

    if (strpbrk(location, "\\:\"") == NULL ||
        (strstr(location, "://") != NULL && !has_drive_letter(location)))
        return typed;
    char *path =
        expand_drive_relative_path(clean_pasted_path(location, (size_t)(labels - location)));
    size_t len = strlen(path);
    replace_char(path, len, '\\', '/');
    while (len > 1 && path[len - 1] == '/')
        path[--len] = '\0';

    const size_t bytes = strlen(typed) + len + sizeof DRIVE_PREFIX;
    char *ret = sl_windows_text_alloc(bytes);
    if (has_drive_letter(path))
        (void)snprintf(ret, bytes, "%.*s" DRIVE_PREFIX "%c%s%s", (int)name_len, typed,
                       path[0] & ~0x20, path + 2, labels);
    else
        (void)snprintf(ret, bytes, "%.*s%s%s", (int)name_len, typed, path, labels);
    free(path);
    return sl_windows_text_intern(ret);
}

bool sl_user_path_resolve(const struct sl_os *, const char *path, char *ret, size_t capacity)
{
    char *full = to_absolute_path(path);
    const bool fits = full != NULL && (size_t)snprintf(ret, capacity, "%s",
                                                       sl_user_path_to_internal(full)) < capacity;

    free(full);
    return fits;
}

/* windows/main.c sets TMPDIR to the program's folder. Windows' TEMP is not used, because it is in
 * the user's profile on the laptop. */
const char *sl_user_path_temp_folder(void)
{
    const char *folder = sl_windows_getenv("TMPDIR");

    return folder != NULL ? folder : ".";
}

/* ---- converting paths for display ---- */

static bool is_alphanumeric(char c)
{
    return (c >= '0' && c <= '9') || ((c | 0x20) >= 'a' && (c | 0x20) <= 'z');
}

/* Rewrites the first `len` bytes of `text` from "/media/E/x" to "E:\x", if they are a path on a
 * drive. */
static void rewrite_as_windows_path(char *text, size_t len)
{
    if (!starts_with(text, DRIVE_PREFIX) || text[DRIVE_PREFIX_LEN] < 'A' ||
        text[DRIVE_PREFIX_LEN] > 'Z')
        return;
    const char *rest = text + DRIVE_PREFIX_LEN + 1;
    if (is_alphanumeric(*rest) || *rest == '_' || *rest == '-')
        return;
    if (*rest == '/') {
        rest++;
        replace_char(text, len, '/', '\\');
    }
    memcpy(text, (char[]){ text[DRIVE_PREFIX_LEN], ':', '\\' }, 3);
    memmove(text + 3, rest, strlen(rest) + 1);
}

void sl_user_path_for_display(char *path)
{
    path += length_of_name_equals_prefix(path);
    rewrite_as_windows_path(path, length_before_labels(path));
}

void sl_user_path_for_json(char *path)
{
    if (strstr(path, DRIVE_PREFIX) != NULL && sl_windows_getenv("SAFELIGHT_INTERNAL_PATHS") == NULL)
        sl_user_path_for_display(path);
}

void sl_user_paths_convert_message(char *message)
{
    /* A path may contain spaces, so it is taken to end only at one of these strings. */
    static const char *const ends[] = { "\n", "' ", "',", ":",  "»",   "\"",       "; ",
                                        "  ", " /", " '", "=/", " --", ",device=", NULL };

    /* Restore the backslashes that sl_message_escape() escaped. They occur when the user typed a
     * Windows path where no path was expected. */
    for (char *at = message; (at = strstr(at, "\\x5c")) != NULL; at++)
        memmove(at + 1, at + 4, strlen(at + 4) + 1);
    for (char *at = message; (at = strstr(at, DRIVE_PREFIX)) != NULL; at++) {
        /* Convert only at the start of a path: in "camera/A001/media/E", "media/E" is a folder of a
         * card. */
        const char *token = at;
        while (token > message && strchr(" \n='(/\\", token[-1]) == NULL)
            token--;
        if (at == message ||
            (!is_alphanumeric(at[-1]) && (token == message || strchr("/\\", token[-1]) == NULL)))
            rewrite_as_windows_path(at, length_before_any(at, ends));
    }
}

/* ---- quoting arguments for cmd and PowerShell ---- */

/* Returns the ASCII quotation mark that the character at `at` acts as, or 0. PowerShell treats
 * U+2018 to U+201B as ', and U+201C to U+201E as ". */
static char classify_quote_char(const char *at)
{
    if (!starts_with(at, "\xe2\x80"))
        return *at == '\'' || *at == '"' ? *at : '\0';
    const unsigned char last = (unsigned char)at[2];
    return last < 0x98 || last > 0x9e ? '\0' : last < 0x9c ? '\'' : '"';
}

/* Returns the quotation mark that the argument needs, or 0. Double quotes work in both cmd and
 * PowerShell, unless one of them would expand something inside. */
static char choose_shell_quote(const char *argument)
{
    char quote = argument[0] == '\0' ? '"' : '\0';

    for (const char *at = argument; *at != '\0'; at++) {
        if (classify_quote_char(at) == '"' || *at == '$' || *at == '`' ||
            (*at == '%' && strchr(at + 1, '%') != NULL))
            return '\'';
        if (!is_alphanumeric(*at) && strchr("+-./:\\_~", *at) == NULL)
            quote = '"';
    }
    return quote;
}

/* Quotes an argument of a command that the user may paste into a shell. It may be hostile, because
 * the thief of a kit chooses the names of rolls. Single quotes protect only in PowerShell, so
 * within them a character on which cmd would act becomes '?': the command may fail, but it runs
 * nothing else. */
const char *sl_shell_quote(const char *argument, char *out, size_t capacity)
{
    char *shown = memcpy(sl_windows_text_alloc(strlen(argument) + 1), argument, strlen(argument));
    size_t used = 0;

    sl_user_path_for_display(shown);
    const char quote = choose_shell_quote(shown);
    if (quote != '\0')
        out[used++] = quote;
    for (const char *at = shown; *at != '\0' && used + 6 <= capacity; at++) {
        if (quote == '\'' && classify_quote_char(at) == '\'')
            out[used++] = '\'';
        out[used++] = quote == '\'' && strchr("&|<>^%\"", *at) != NULL ? '?' : *at;
    }
    if (quote == '"' && out[used - 1] == '\\')
        out[used++] = '\\';
    if (quote != '\0')
        out[used++] = quote;
    out[used] = '\0';
    free(shown);
    return out;
}
