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

#define DRIVES     "/media/"
#define DRIVES_LEN (sizeof DRIVES - 1)
#define FULL_UNITS 32768

const bool sl_on_windows = true;

static bool begins(const char *text, const char *with)
{
    return strncmp(text, with, strlen(with)) == 0;
}

static void replace(char *text, size_t len, char from, char to)
{
    for (size_t i = 0; i < len; i++)
        text[i] = text[i] == from ? to : text[i];
}

/* Returns the length of `text` before the first of `ends` (NULL-terminated). */
static size_t length_before(const char *text, const char *const *ends)
{
    size_t len = 0;

    for (; text[len] != '\0'; len++)
        for (const char *const *end = ends; *end != NULL; end++)
            if (begins(text + len, *end))
                return len;
    return len;
}

/* Returns the length of "NAME=", if the text starts with that. */
static size_t name_length(const char *text)
{
    const size_t len = strcspn(text, "=/\\:\"");

    return text[len] == '=' ? len + 1 : 0;
}

static size_t length_before_labels(const char *path)
{
    static const char *const labels[] = { ",device=", ",operator=", ",country=", NULL };

    return length_before(path, labels);
}

/* ---- from the user ---- */

static bool has_drive(const char *path)
{
    return (path[0] | 0x20) >= 'a' && (path[0] | 0x20) <= 'z' && path[1] == ':';
}

/* Returns an allocated path with a drive, or NULL. */
static char *full_path(const char *path)
{
    wchar_t *wide = sl_windows_text_wide(path), full[FULL_UNITS];
    const DWORD units = GetFullPathNameW(wide, FULL_UNITS, full, NULL);

    free(wide);
    return units > 0 && units < FULL_UNITS ? sl_windows_text_utf8(full) : NULL;
}

/* "\x" and "E:x" depend on the current drive and folder. A bare "E:" is always the whole disk,
 * because an offload of "E:" must not leave anything out. Takes and returns an allocated path. */
static char *complete(char *path)
{
    if (has_drive(path) ? strchr("/\\", path[2]) != NULL : path[0] != '\\' || path[1] == '\\')
        return path;
    char *full = full_path(path);
    if (full == NULL)
        return path;
    free(path);
    return full;
}

/* Returns an allocated copy without what Windows adds when a path is copied. */
static char *bare_copy(const char *path, size_t len)
{
    if (len >= 2 && path[0] == '"' && path[len - 1] == '"') { /* Explorer's "Copy as path" */
        path++;
        len -= 2;
    }
    const size_t prefix = begins(path, "\xe2\x80\xaa") ? 3 /* invisible, from "Properties" */
                          : begins(path, "\\\\?\\") && has_drive(path + 4) ? 4
                                                                           : 0;
    return memcpy(sl_windows_text_new(len + 1), path + prefix, len - prefix);
}

const char *sl_path_from_user(const char *typed)
{
    const size_t name = name_length(typed);
    const char *place = typed + name, *labels = place + length_before_labels(place);

    if (strpbrk(place, "\\:\"") == NULL || (strstr(place, "://") != NULL && !has_drive(place)))
        return typed;
    char *path = complete(bare_copy(place, (size_t)(labels - place)));
    size_t len = strlen(path);
    replace(path, len, '\\', '/');
    while (len > 1 && path[len - 1] == '/')
        path[--len] = '\0';

    const size_t bytes = strlen(typed) + len + sizeof DRIVES;
    char *ret = sl_windows_text_new(bytes);
    if (has_drive(path))
        (void)snprintf(ret, bytes, "%.*s" DRIVES "%c%s%s", (int)name, typed, path[0] & ~0x20,
                       path + 2, labels);
    else
        (void)snprintf(ret, bytes, "%.*s%s%s", (int)name, typed, path, labels);
    free(path);
    return sl_windows_text_keep(ret);
}

bool sl_path_resolve(const struct sl_os *, const char *path, char *ret, size_t room)
{
    char *full = full_path(path);
    const bool fits =
        full != NULL && (size_t)snprintf(ret, room, "%s", sl_path_from_user(full)) < room;

    free(full);
    return fits;
}

/* windows/main.c sets the variable. TEMP is not used, because it is in the user's profile. */
const char *sl_path_temporary(void)
{
    const char *folder = sl_windows_getenv("TMPDIR");

    return folder != NULL ? folder : ".";
}

/* ---- for the user ---- */

static bool is_alphanumeric(char c)
{
    return (c >= '0' && c <= '9') || ((c | 0x20) >= 'a' && (c | 0x20) <= 'z');
}

/* Rewrites the first `len` bytes of `text`, if they are a path on a drive. */
static void show(char *text, size_t len)
{
    if (!begins(text, DRIVES) || text[DRIVES_LEN] < 'A' || text[DRIVES_LEN] > 'Z')
        return;
    const char *rest = text + DRIVES_LEN + 1;
    if (is_alphanumeric(*rest) || *rest == '_' || *rest == '-')
        return;
    if (*rest == '/') {
        rest++;
        replace(text, len, '/', '\\');
    }
    memcpy(text, (char[]){ text[DRIVES_LEN], ':', '\\' }, 3);
    memmove(text + 3, rest, strlen(rest) + 1);
}

void sl_path_for_user(char *path)
{
    path += name_length(path);
    show(path, length_before_labels(path));
}

void sl_path_for_json(char *path)
{
    if (strstr(path, DRIVES) != NULL && sl_windows_getenv("SAFELIGHT_INTERNAL_PATHS") == NULL)
        sl_path_for_user(path);
}

void sl_paths_for_user(char *message)
{
    /* A path may hold spaces, so it runs until something else clearly begins. */
    static const char *const ends[] = { "\n", "' ", "',", ":",  "»",   "\"",       "; ",
                                        "  ", " /", " '", "=/", " --", ",device=", NULL };

    /* sl_plain() escapes the backslashes of a path that was typed in the wrong place. */
    for (char *at = message; (at = strstr(at, "\\x5c")) != NULL; at++)
        memmove(at + 1, at + 4, strlen(at + 4) + 1);
    for (char *at = message; (at = strstr(at, DRIVES)) != NULL; at++) {
        const char *word = at; /* "camera/A001/media/E" is a folder of a card */
        while (word > message && strchr(" \n='(/\\", word[-1]) == NULL)
            word--;
        if (at == message ||
            (!is_alphanumeric(at[-1]) && (word == message || strchr("/\\", word[-1]) == NULL)))
            show(at, length_before(at, ends));
    }
}

/* ---- quoting ---- */

/* PowerShell takes U+2018 to U+201B for ', and U+201C to U+201E for ". */
static char quote_at(const char *at)
{
    if (!begins(at, "\xe2\x80"))
        return *at == '\'' || *at == '"' ? *at : '\0';
    const unsigned char last = (unsigned char)at[2];
    return last < 0x98 || last > 0x9e ? '\0' : last < 0x9c ? '\'' : '"';
}

/* Double quotes suit both shells, unless one of them would expand something inside. */
static char quote_for(const char *word)
{
    char quote = word[0] == '\0' ? '"' : '\0';

    for (const char *at = word; *at != '\0'; at++) {
        if (quote_at(at) == '"' || *at == '$' || *at == '`' ||
            (*at == '%' && strchr(at + 1, '%') != NULL))
            return '\'';
        if (!is_alphanumeric(*at) && strchr("+-./:\\_~", *at) == NULL)
            quote = '"';
    }
    return quote;
}

/* Whoever steals a kit chooses the names of rolls. Single quotes protect only in PowerShell, so
 * within them a character on which cmd would act becomes '?': the command may fail, but it runs
 * nothing else. */
const char *sl_type(const char *word, char *out, size_t room)
{
    char *shown = memcpy(sl_windows_text_new(strlen(word) + 1), word, strlen(word));
    size_t used = 0;

    sl_path_for_user(shown);
    const char quote = quote_for(shown);
    if (quote != '\0')
        out[used++] = quote;
    for (const char *at = shown; *at != '\0' && used + 6 <= room; at++) {
        if (quote == '\'' && quote_at(at) == '\'')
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
