/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Environment variables in UTF-8. The C library's own getenv() gives the ANSI code page, which
 * loses letters.
 */
#pragma once

#include <stddef.h>

/* Variables that name a file or folder are returned as internal paths. */
char *sl_windows_getenv(const char *name);
int sl_windows_setenv(const char *name, const char *value, int replace);
int sl_windows_unsetenv(const char *name);
