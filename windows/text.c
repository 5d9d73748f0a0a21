/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Converts short texts between UTF-16 and UTF-8, and stores those that must outlive a call.
 */
#include "text.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <windows.h>

static struct kept {
    struct kept *next;
    char *text;
} * kept;
static SRWLOCK kept_lock = SRWLOCK_INIT;

static void *allocate(size_t bytes)
{
    void *memory = calloc(1, bytes);

    if (memory == NULL) {
        (void)fputs("safelight: out of memory\n", stderr);
        ExitProcess(1);
    }
    return memory;
}

char *sl_windows_text_new(size_t bytes)
{
    return allocate(bytes);
}

char *sl_windows_text_utf8(const wchar_t *wide)
{
    const size_t bytes = 3 * wcslen(wide) + 1;
    char *text = allocate(bytes);

    (void)WideCharToMultiByte(CP_UTF8, 0, wide, -1, text, (int)bytes, NULL, NULL);
    return text;
}

wchar_t *sl_windows_text_wide(const char *text)
{
    const size_t units = strlen(text) + 1;
    wchar_t *wide = allocate(units * sizeof *wide);

    (void)MultiByteToWideChar(CP_UTF8, 0, text, -1, wide, (int)units);
    return wide;
}

char *sl_windows_text_keep(char *text)
{
    AcquireSRWLockExclusive(&kept_lock);
    struct kept *one = kept;
    while (one != NULL && strcmp(one->text, text) != 0)
        one = one->next;
    if (one == NULL) {
        one = allocate(sizeof *one);
        *one = (struct kept){ kept, text };
        kept = one;
    } else {
        free(text);
    }
    ReleaseSRWLockExclusive(&kept_lock);
    return one->text;
}
