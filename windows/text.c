/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Converts short texts between UTF-16 and UTF-8, and stores those that must outlive a call.
 */
#include "text.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <windows.h>

static struct interned_text {
    struct interned_text *next;
    char *text;
} * interned;
static SRWLOCK interned_lock = SRWLOCK_INIT;

static void *allocate_or_exit(size_t bytes)
{
    void *memory = calloc(1, bytes);

    if (memory == NULL) {
        (void)fputs("safelight: out of memory\n", stderr);
        ExitProcess(1);
    }
    return memory;
}

char *sl_windows_text_alloc(size_t bytes)
{
    return allocate_or_exit(bytes);
}

char *sl_windows_text_to_utf8(const wchar_t *wide)
{
    const size_t bytes = 3 * wcslen(wide) + 1;
    char *text = allocate_or_exit(bytes);

    (void)WideCharToMultiByte(CP_UTF8, 0, wide, -1, text, (int)bytes, NULL, NULL);
    return text;
}

wchar_t *sl_windows_text_to_wide(const char *text)
{
    const size_t units = strlen(text) + 1;
    wchar_t *wide = allocate_or_exit(units * sizeof *wide);

    (void)MultiByteToWideChar(CP_UTF8, 0, text, -1, wide, (int)units);
    return wide;
}

char *sl_windows_text_intern(char *text)
{
    AcquireSRWLockExclusive(&interned_lock);
    struct interned_text *node = interned;
    while (node != NULL && strcmp(node->text, text) != 0)
        node = node->next;
    if (node == NULL) {
        node = allocate_or_exit(sizeof *node);
        *node = (struct interned_text){ interned, text };
        interned = node;
    } else {
        free(text);
    }
    ReleaseSRWLockExclusive(&interned_lock);
    return node->text;
}
