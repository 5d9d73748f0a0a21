/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Short texts that come from the command line and the environment. Without memory for them, these
 * functions end the program.
 */
#pragma once

#include <stddef.h>

/* The caller frees the results. */
char *sl_windows_text_alloc(size_t bytes); /* filled with zeros */
char *sl_windows_text_to_utf8(const wchar_t *wide);
wchar_t *sl_windows_text_to_wide(const char *text);

/* Takes an allocated text, and returns an equal one that remains valid until the process ends.
 * Equal texts are stored once. */
char *sl_windows_text_intern(char *text);
