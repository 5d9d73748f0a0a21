/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Splits a Windows command line into arguments.
 */
#pragma once

#include <stdbool.h>

/* Splits `line` (UTF-8) in place, by the rules of Microsoft's C library. If `typed_by_user` is set,
 * the last backslash of "E:\my card\" ends a path and does not escape the quote. Returns a
 * NULL-terminated list with space for one more argument, or NULL without memory. */
char **sl_windows_split_command_line(char *line, bool typed_by_user, int *count);
